"""Compares the chassis' public names and signatures between two source trees, using griffe."""

import re
from collections.abc import Iterator
from pathlib import Path

import griffe

COLOUR = re.compile(r"\x1b\[\d+m")


def breaks(old: Path, new: Path) -> Iterator[str]:
    """Yield each name that a service can no longer import, call or extend as before."""
    for found in griffe.find_breaking_changes(_public(old), _public(new)):
        # Drop the file name with which griffe's explanation begins.
        _, _, explanation = COLOUR.sub("", found.explain(griffe.ExplanationStyle.ONE_LINE)).partition(": ")
        yield f"{'.'.join(found.obj.path.split('.')[:2])}: {explanation}"


def _public(tree: Path) -> griffe.Object:
    """Load the chassis' public API. The submodules of a package with `__all__` are marked as private."""
    package = griffe.load("chassis", search_paths=[tree / "services" / "chassis"], resolve_aliases=True)
    assert isinstance(package, griffe.Module)
    for subpackage in package.modules.values():
        if subpackage.exports:
            for module in subpackage.modules.values():
                module.public = False
    return package
