"""Compares the tools' Python names between two source trees, using griffe.

A release offers what its manual names and what an `__all__` exports, with those classes' public members.
"""

import re
from collections.abc import Iterator
from contextlib import suppress
from functools import cache
from pathlib import Path

import griffe

from quicksand import former
from quicksand.base.project import PROJECT
from quicksand.dev.compatibility.chassis import explain

SOURCES = ("infra", "loadtest")  # early releases had a part of `quicksand` in each
IN_MANUAL = re.compile(r"\b(quicksand(?:\.\w+)+)(?: import \(?((?:\w+, *)*\w+))?")
VARIADIC = {griffe.ParameterKind.var_positional, griffe.ParameterKind.var_keyword}


def breaks(old: Path, new: Path) -> Iterator[str]:
    """Yield each name that a project can no longer import, call or extend as before."""
    before, now = griffe.Module("quicksand"), griffe.Module("quicksand")
    exported, still_exported = _all_exported(old), _all_exported(new)
    named = {path for path in _in_manual(old) if (found := _find(old, path)) is not None and not found.is_module}
    for path in sorted(exported | named):
        moved = former.successor(path) or path
        offered, current = _find(old, path), _find(new, moved)
        if current is None and moved not in still_exported:  # griffe does not see the names of `a, b = ..`
            yield f"{path} is gone"
        elif offered is not None and current is not None and not offered.is_module:
            for side, found in ((before, offered), (now, current)):
                side.members[path] = griffe.Alias(path, found, parent=side)
                side.members[path].public = True
    yield from (explain(each) for each in griffe.find_breaking_changes(before, now) if _affects_callers(each))


def _affects_callers(found: griffe.Breakage) -> bool:
    """Whether a change can break a caller. Another initial value cannot, and neither can a new name for `*args`."""
    if found.kind is griffe.BreakageKind.PARAMETER_REMOVED and isinstance(found.obj, griffe.Function):
        return found.old_value.kind not in VARIADIC & {each.kind for each in found.obj.parameters}
    return found.kind is not griffe.BreakageKind.ATTRIBUTE_CHANGED_VALUE


@cache
def _load(source: Path) -> griffe.ModulesCollection:
    loader = griffe.GriffeLoader(search_paths=[source], allow_inspection=False)
    for package in ("quicksand", PROJECT.package):  # some of the tools' modules have moved to the project's package
        if (source / package).is_dir():
            loader.load(package, try_relative_path=False)
    return loader.modules_collection


def _find(tree: Path, path: str) -> griffe.Object | None:
    for source in SOURCES:
        with suppress(KeyError, griffe.AliasResolutionError):
            found: griffe.Object | griffe.Alias = _load(tree / source)[path]
            if isinstance(found, griffe.Alias):
                return _find(tree, found.target_path)
            if isinstance(found, griffe.Attribute) and isinstance(found.value, griffe.ExprName):  # as in `A = B`
                return _find(tree, found.value.canonical_path) or found
            return found
    return None


def _all_exported(tree: Path) -> set[str]:
    packages = (_load(tree / source).members.get("quicksand") for source in SOURCES)
    return {path for package in packages if package is not None for path in _exported(package)}


def _exported(module: griffe.Module) -> Iterator[str]:
    yield from (f"{module.path}.{name}" for name in module.exports or ())
    for member in module.members.values():
        if isinstance(member, griffe.Module):
            yield from _exported(member)


def _in_manual(tree: Path) -> Iterator[str]:
    for page in (tree / "docs").rglob("*.md"):
        for path, names in IN_MANUAL.findall(page.read_text(encoding="utf-8")):
            yield from (f"{path}.{name}" for name in re.findall(r"\w+", names)) if names else [path]
