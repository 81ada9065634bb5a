"""Builds a package's import graph and finds its cycles. Imports in functions and under `TYPE_CHECKING` count, too."""

import ast
from collections.abc import Iterator, Mapping
from graphlib import CycleError, TopologicalSorter
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple


class Module(NamedTuple):
    file: Path
    imports: Mapping[str, int]  # each imported module, with the number of a line that imports it


def read(package: Path) -> dict[str, Module]:
    """Return the modules below this folder, by dotted name."""
    files = {
        ".".join(file.relative_to(package.parent).with_suffix("").parts).removesuffix(".__init__"): file
        for file in sorted(package.rglob("*.py"))
    }
    return {name: Module(file, dict(_imports(file, files))) for name, file in files.items()}


def _imports(file: Path, modules: Mapping[str, Path]) -> Iterator[tuple[str, int]]:
    """Yield each imported module with its line number. Relative imports are ignored, because ruff forbids them."""
    for node in ast.walk(ast.parse(file.read_bytes())):
        if isinstance(node, ast.Import):
            yield from ((alias.name, node.lineno) for alias in node.names)
        elif isinstance(node, ast.ImportFrom) and node.module:
            names = (f"{node.module}.{alias.name}" for alias in node.names)
            yield from ((name if name in modules else node.module, node.lineno) for name in names)


def cycles(modules: Mapping[str, Module]) -> Iterator[list[str]]:
    """Yield import cycles that share no edge. Each begins and ends with its alphabetically first module."""
    graph = {name: sorted(module.imports.keys() & modules.keys() - {name}) for name, module in modules.items()}
    while True:
        try:
            TopologicalSorter(graph).prepare()
        except CycleError as error:
            cycle: list[str] = error.args[1][:0:-1]
        else:
            return
        start = cycle.index(min(cycle))
        cycle = [*cycle[start:], *cycle[: start + 1]]
        for name, imported in pairwise(cycle):
            graph[name].remove(imported)
        yield cycle
