"""Reads docker-compose.yml and resolves its `include` and `extends`, without calling Compose.

Only the Compose rules that our files use are implemented. A test compares the result with that of Compose itself.
"""

from collections.abc import Callable, Iterator
from copy import deepcopy
from functools import lru_cache
from pathlib import Path
from posixpath import dirname, join, normpath
from typing import Any

import yaml

from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import DeclarationError

Row = dict[str, Any]
Read = Callable[[str], str]  # returns a file's text, given its path relative to the checkout

ROOT = "docker-compose.yml"
COMMON = "infra/compose/common.yml"  # the base services that the other files extend
OWN = "services/*/compose.yml"  # hand-written files in the services' folders, which are included last
# A merge replaces the lists under these keys, and appends to all other lists.
REPLACED = ("command", "entrypoint", "test")


class _Loader(yaml.CSafeLoader):
    """Reads Compose's `!override` and `!reset` as plain values."""


def _untagged(loader: _Loader, _: str, node: yaml.Node) -> object:
    if isinstance(node, yaml.MappingNode):
        return loader.construct_mapping(node, deep=True)
    return loader.construct_sequence(node, deep=True) if isinstance(node, yaml.SequenceNode) else node.value


_Loader.add_multi_constructor("!", _untagged)


def below(tree: Path) -> Read:
    """Return a function that reads files relative to `tree`."""
    return lambda path: (tree / path).read_text()


HERE = below(CHECKOUT)  # reads this checkout's files


def texts(read: Read = HERE) -> dict[str, str]:
    """Return the text of each Compose file, by its path relative to the checkout."""
    return {path: read(path) for path in (ROOT, *_included(read), COMMON)}


def merged(read: Read = HERE) -> Row:
    """Merge all Compose files into one document. Variables are not interpolated."""
    found = Row()
    for path in (*_included(read), ROOT):
        document = _document(read, path)
        services = document.get("services") or {}
        document["services"] = {name: _service(read, path, one) for name, one in services.items()}
        found = _merge(found, document)
    return {key: found[key] for key in ("name", "services", "networks", "volumes", "secrets")}


def directory_of(path: str) -> str:
    """Return the base directory of a file's relative paths. All included files share the directory of `COMMON`."""
    return "" if path == ROOT else dirname(COMMON)


def _document(read: Read, path: str) -> Row:
    """Parse a file. Raises `DeclarationError` if it is not a Compose file."""
    try:
        document = deepcopy(parsed(read(path))) or {}
    except yaml.YAMLError as error:
        raise DeclarationError(f"{path} is not YAML: {' '.join(str(error).split())}") from None
    if not isinstance(document, dict):
        raise DeclarationError(f"{path} is no Compose file: begin it with the line services:")
    return document


@lru_cache
def parsed(text: str) -> Any:
    """Parse YAML. Do not modify the result, which is cached: each `extends` reads the extended file again."""
    return yaml.load(text, _Loader)  # noqa: S506  it is a SafeLoader


def _included(read: Read) -> Iterator[str]:
    for entry in _document(read, ROOT).get("include", ()):
        yield from entry["path"]


def _service(read: Read, path: str, definition: Row) -> Row:
    """Return a service's definition with its `extends` resolved."""
    own = _rebase_paths(directory_of(path), definition)
    if not (base := own.pop("extends", None)):
        return own
    file = normpath(join(directory_of(path), base["file"])) if "file" in base else path
    return _merge(_service(read, file, _document(read, file)["services"][base["service"]]), own)


def _rebase_paths(directory: str, definition: Row) -> Row:
    """Rewrite a service's paths to be relative to the checkout instead of `directory`."""

    def rebase(path: str) -> str:
        return normpath(join(directory, path))

    own = dict(definition)
    if "volumes" in own:
        own["volumes"] = [f"./{rebase(each)}" if str(each).startswith(".") else each for each in own["volumes"]]
    if isinstance(own.get("env_file"), str):
        own["env_file"] = rebase(own["env_file"])
    if isinstance(own.get("build"), dict) and "context" in own["build"]:
        own["build"] = own["build"] | {"context": rebase(own["build"]["context"])}
    return own


def _merge(base: Row, own: Row) -> Row:
    """Merge two mappings recursively. On a conflict, `own` wins."""
    return base | {
        key: _combine(base[key], value) if key in base and key not in REPLACED else value for key, value in own.items()
    }


def _combine(base: Any, own: Any) -> Any:
    if isinstance(base, dict) and isinstance(own, dict):
        return _merge(base, own)
    return [*base, *own] if isinstance(base, list) and isinstance(own, list) else own
