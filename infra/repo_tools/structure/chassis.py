"""Checks the chassis' public API, its size and that services keep to it, and its use of the shop's terms."""

import ast
import io
import tokenize
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import NamedTuple

from quicksand.base.checkout import KIT
from repo_tools.structure import words

SERVICES = KIT / "services"
CHASSIS = SERVICES / "chassis" / "chassis"
MAX_NAMES = 24  # public names per package

# A facade is a package's public API, its `__all__`. Services may import these (package, name) pairs outside any facade.
OUTSIDE_FACADES = {
    ("telemetry", "tracing"),  # not exported because it needs OpenTelemetry, which simulators lack
    ("__main__", "serve"),  # what `python -m <service>` calls
}

ORDER = words.Words(["order"])
DOMAIN = words.Words({*words.SHOP, "customer", "email"} - {"order", "notification"})


class Import(NamedTuple):
    """`from chassis.<package>.<module> import <name>`."""

    package: str
    module: str
    name: str


def violations() -> Iterator[str]:
    """Yield a message for each violation."""
    facades = {file.parent.name: _public(file) for file in sorted(CHASSIS.glob("*/__init__.py"))}
    for package, names in facades.items():
        if len(names) > MAX_NAMES:
            yield f"{package} has {len(names)} public names, and may have {MAX_NAMES}"
    yield from _bypasses(facades)
    for file in sorted({*CHASSIS.rglob("*.py")} - {CHASSIS / "__init__.py"}):
        for number, word in domain_words(file.read_text()):
            yield f"{file.relative_to(KIT)}:{number}: '{word}' is a word of the services' domain"


def _bypasses(facades: Mapping[str, list[str]]) -> Iterator[str]:
    """Yield a message for each import by a service that bypasses the chassis' public API."""
    for file in sorted(SERVICES.glob("*/*/**/*.py")):
        service, folder, *_ = file.relative_to(SERVICES).parts
        if service == "chassis" or folder == "tests" or folder.endswith("_ops"):  # the last runs in the tools
            continue
        for each in imports(file):
            known = each.package == "testing" or each.name in facades.get(each.package, ())
            if each.module or not (known or (each.package, each.name) in OUTSIDE_FACADES):
                yield f"{file.relative_to(KIT)}: {each.name} is not in the facade of chassis.{each.package}"


def imports(file: Path) -> Iterator[Import]:
    """Yield the file's imports from the chassis."""
    for node in ast.walk(ast.parse(file.read_text())):
        if isinstance(node, ast.Import):
            paths = [(alias.name, "") for alias in node.names]
        elif isinstance(node, ast.ImportFrom) and node.module == "chassis":
            paths = [(f"chassis.{alias.name}", "") for alias in node.names]
        elif isinstance(node, ast.ImportFrom):
            paths = [(node.module or "", alias.name) for alias in node.names]
        else:
            continue
        for path, name in paths:
            top, _, inside = path.partition(".")
            if top == "chassis" and inside:
                package, _, module = inside.partition(".")
                yield Import(package, module, name)


def _public(file: Path) -> list[str]:
    for node in ast.parse(file.read_text()).body:
        if isinstance(node, ast.Assign) and isinstance(node.targets[0], ast.Name) and node.targets[0].id == "__all__":
            names: list[str] = ast.literal_eval(node.value)
            return names
    return []


def domain_words(source: str) -> Iterator[tuple[int, str]]:
    """Yield each term of the shop with its line number.

    "Order" counts only in identifiers, because prose about messaging needs it in the sense of a sequence.
    """
    names = (token for token in tokenize.generate_tokens(io.StringIO(source).readline) if token.type == tokenize.NAME)
    yield from ((name.start[0], word) for name in names if (word := ORDER.first(repr(name.string))))
    for number, line in enumerate(source.splitlines(), 1):
        if word := DOMAIN.first(line.replace("__sqlalchemy_greenlet_provider__", "")):  # SQLAlchemy has named that
            yield number, word
