"""Compares the chassis' public names and signatures between two source trees, using griffe."""

import re
from collections.abc import Iterator
from pathlib import Path

import griffe

COLOUR = re.compile(r"\x1b\[\d+m")


def breaks(old: Path, new: Path) -> Iterator[str]:
    """Yield each name that a service can no longer import, call or extend as before."""
    return map(explain, griffe.find_breaking_changes(_public(old), _public(new)))


def explain(found: griffe.Breakage) -> str:
    """Return griffe's explanation, with the package's name in place of the file's."""
    _, _, explanation = COLOUR.sub("", found.explain(griffe.ExplanationStyle.ONE_LINE)).partition(": ")
    return f"{'.'.join(found.obj.path.split('.')[:2])}: {explanation}"


def _public(tree: Path) -> griffe.Object:
    """Load the chassis' public API. The submodules of a package with `__all__` are marked as private."""
    package = griffe.load("chassis", search_paths=[tree / "services" / "chassis"], resolve_aliases=True)
    assert isinstance(package, griffe.Module)
    for subpackage in package.modules.values():
        if subpackage.exports:
            for module in subpackage.modules.values():
                module.public = False
    return package
