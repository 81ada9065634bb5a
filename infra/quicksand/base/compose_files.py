"""docker-compose.yml with all that it includes and extends, for programs that read it without Compose.

It follows Compose's rules as far as our files use them; the test of the release's bundle compares the two.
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
Read = Callable[[str], str]  # the text of a file, by its path below the checkout

ROOT = "docker-compose.yml"
COMMON = "infra/compose/common.yml"  # what the others extend
OWN = "services/*/compose.yml"  # the project's own, which are included last
REPLACED = ("command", "entrypoint", "test")  # these lists replace the one before; others are added to it


class _Loader(yaml.SafeLoader):
    """Reads Compose's `!override` and `!reset` as plain values."""


def _untagged(loader: _Loader, _: str, node: yaml.Node) -> object:
    if isinstance(node, yaml.MappingNode):
        return loader.construct_mapping(node, deep=True)
    return loader.construct_sequence(node, deep=True) if isinstance(node, yaml.SequenceNode) else node.value


_Loader.add_multi_constructor("!", _untagged)


def below(tree: Path) -> Read:
    """Reads the files of this checkout."""
    return lambda path: (tree / path).read_text()


HERE = below(CHECKOUT)


def texts(read: Read = HERE) -> dict[str, str]:
    """The text of each file, by its path below the checkout."""
    return {path: read(path) for path in (ROOT, *_included(read), COMMON)}


def merged(read: Read = HERE) -> Row:
    """All of them as one file in the root file's place. Variables stay as they are written."""
    found = Row()
    for path in (*_included(read), ROOT):
        document = _document(read, path)
        services = document.get("services") or {}
        document["services"] = {name: _service(read, path, one) for name, one in services.items()}
        found = _over(found, document)
    return {key: found[key] for key in ("name", "services", "networks", "volumes", "secrets")}


def directory_of(path: str) -> str:
    """What the paths in this file are relative to. The included files are one list, and share its first directory."""
    return "" if path == ROOT else dirname(COMMON)


def _document(read: Read, path: str) -> Row:
    """Raises `DeclarationError` for a file that is no Compose file."""
    try:
        document = deepcopy(parsed(read(path))) or {}
    except yaml.YAMLError as error:
        raise DeclarationError(f"{path} is not YAML: {' '.join(str(error).split())}") from None
    if not isinstance(document, dict):
        raise DeclarationError(f"{path} is no Compose file: begin it with the line services:")
    return document


@lru_cache
def parsed(text: str) -> Any:
    """The document. Do not modify it: it is cached, because every service that extends a file reads it again."""
    return yaml.load(text, _Loader)  # noqa: S506  it is a SafeLoader


def _included(read: Read) -> Iterator[str]:
    for entry in _document(read, ROOT).get("include", ()):
        yield from entry["path"]


def _service(read: Read, path: str, written: Row) -> Row:
    """A service with what it extends."""
    own = _from_root(directory_of(path), written)
    if not (base := own.pop("extends", None)):
        return own
    file = normpath(join(directory_of(path), base["file"])) if "file" in base else path
    return _over(_service(read, file, _document(read, file)["services"][base["service"]]), own)


def _from_root(directory: str, written: Row) -> Row:
    """The service, with its paths relative to the checkout instead of this directory."""

    def moved(path: str) -> str:
        return normpath(join(directory, path))

    own = dict(written)
    if "volumes" in own:
        own["volumes"] = [f"./{moved(each)}" if str(each).startswith(".") else each for each in own["volumes"]]
    if isinstance(own.get("env_file"), str):
        own["env_file"] = moved(own["env_file"])
    if isinstance(own.get("build"), dict) and "context" in own["build"]:
        own["build"] = own["build"] | {"context": moved(own["build"]["context"])}
    return own


def _over(base: Row, own: Row) -> Row:
    """Both together; where they disagree, `own` counts."""
    return base | {
        key: _both(base[key], value) if key in base and key not in REPLACED else value for key, value in own.items()
    }


def _both(base: Any, own: Any) -> Any:
    if isinstance(base, dict) and isinstance(own, dict):
        return _over(base, own)
    return [*base, *own] if isinstance(base, list) and isinstance(own, list) else own
