"""Checks `infra`: the tools import only from lower layers, and no hand-written file refers to the shop."""

import re
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

from quicksand.dev.generate.conflicts import REGION
from quicksand.dev.structure import imports, words

# From the top down. A package may import only from lower layers.
LAYERS = {
    "quicksand": (
        {"__main__"},
        {"control_room"},
        {"demo", "drill", "explore", "system_fixtures"},
        {"load", "system", "dev"},
        {"verify", "observe"},
        {"ops", "cli"},
        {"clients", "contracts"},
        {"runtimes"},
        {"stack", "topology", "metrics"},
        {"base", "failover", "archive"},
        {"former"},
    ),
    "quicksand.runtimes": ({"select"}, {"swarm", "kubernetes"}, {"compose", "remote"}, {"native", "docker"}),
}
SHOP = words.Words(words.SHOP)
# Paths below infra that may name the shop: records of earlier releases, whose tools contained it; this check; tests;
# and generated files that have no notice.
EXEMPT = re.compile(
    r"quicksand/former\.py|quicksand/dev/(compatibility/corrections\.yml|structure/.*)"
    r"|(?!templates/)(.*/)?tests/.*|(.*/)?(__pycache__|node_modules)/.*"
    r"|kubernetes/chart/files/.*|compose/secrets/.*|edge/pages/openapi\.json|rabbitmq/definitions\.json|redis/(functions\.rdb|rights)"
    r"|make/.*"  # parts of this repository's Makefile
    r"|offline/(images\.env|README\.md)"  # they list this repository's images, and no project gets them
)
NOTICE = re.compile(r"(?:.*\n){0,2}\W*Generated (?:from|by) ")


class Violation(NamedTuple):
    rule: str  # layers, cycle, import or word
    file: Path  # relative to the repository
    line: int
    text: str

    @property
    def area(self) -> str:
        """The file's package or folder, such as `infra/quicksand/load` or `infra/edge`."""
        return "/".join(self.file.parts[: 3 if self.file.parts[1] == "quicksand" else 2])

    def __str__(self) -> str:
        return f"{self.file.as_posix()}:{self.line}: {self.text}"


def violations(root: Path) -> Iterator[Violation]:
    """Yield the violations in the repository at `root`."""
    yield from _imports(root)
    yield from _words(root)


def _imports(root: Path) -> Iterator[Violation]:
    modules = imports.read(root / "infra" / "quicksand")
    packages = (*root.glob("services/*/*/__init__.py"), *root.glob("loadtest/*/__init__.py"))
    projects = {file.parent.name for file in packages} - {"chassis"}
    for name, module in modules.items():
        file = module.file.relative_to(root)
        for parent, lines in LAYERS.items():
            if (own := _child(parent, name)) and _height(lines, own) is None:
                yield Violation("layers", file, 1, f"{parent}.{own} is in no layer: add it to LAYERS")
        for imported, line in module.imports.items():
            if imported.partition(".")[0] in projects:
                yield Violation("import", file, line, f"imports {imported}, which is the project's")
            elif _goes_up(name, imported):
                yield Violation("layers", file, line, f"imports {imported}, which is not in a layer below")
    for cycle in imports.cycles(modules):
        first = modules[cycle[0]]
        yield Violation("cycle", first.file.relative_to(root), first.imports[cycle[1]], " imports ".join(cycle))


def _goes_up(name: str, imported: str) -> bool:
    for parent, lines in LAYERS.items():
        own, other = _child(parent, name), _child(parent, imported)
        if own and other and own != other:
            start, end = _height(lines, own), _height(lines, other)
            return start is not None and end is not None and end >= start
    return False


def _child(parent: str, name: str) -> str:
    """Return the subpackage of `parent` that contains the module `name`, or an empty string."""
    return name.removeprefix(f"{parent}.").partition(".")[0] if name.startswith(f"{parent}.") else ""


def _height(lines: Sequence[set[str]], package: str) -> int | None:
    return next((-depth for depth, line in enumerate(lines) if package in line), None)


def _words(root: Path) -> Iterator[Violation]:
    for file in sorted(filter(Path.is_file, (root / "infra").rglob("*"))):
        name = file.relative_to(root / "infra").as_posix()
        if EXEMPT.fullmatch(name):
            continue
        text = file.read_text(encoding="utf-8", errors="replace")
        if not name.startswith("quicksand/"):
            if NOTICE.match(text):
                continue
            text = REGION.sub(lambda region: "\n" * region[0].count("\n"), text)
        if file.name == "requirements.txt":  # third-party libraries
            continue
        for number, line in enumerate([name, *text.split("\n")]):
            if word := SHOP.first(line):
                yield Violation("word", file.relative_to(root), number or 1, f"'{word}': {line.strip()[:100]}")
