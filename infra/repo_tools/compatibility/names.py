"""Compares the Python names and signatures that a release has shown, using griffe."""

import re
from collections.abc import Iterator
from contextlib import suppress
from functools import cache
from pathlib import Path

import griffe

from repo_tools.compatibility import shown

SOURCES = {"chassis": "services/chassis", "quicksand": "infra"}
DOTTED = re.compile(rf"\b((?:{'|'.join(SOURCES)})(?:\.\w+)*)(?: import (\([^)]*\)|\w+(?:, *\w+)*))?")
COLOUR = re.compile(r"\x1b\[\d+m")
VARIADIC = {griffe.ParameterKind.var_positional, griffe.ParameterKind.var_keyword}


def breaks(old: Path, new: Path) -> Iterator[str]:
    """Yield each name that a program can no longer import, call or extend as before."""
    before, now = griffe.Module("shown"), griffe.Module("shown")
    for path in sorted({*_named(old), *_in_api_reference(old)}):
        offered, current = _find(old, path), _find(new, path)
        if offered is None:  # such as the file quicksand.toml
            continue
        if current is None:
            yield f"{path} is gone"
        elif not offered.is_module:
            for side, found in ((before, offered), (now, current)):
                side.members[path] = griffe.Alias(path, found, parent=side)
                side.members[path].public = True
    yield from (_explain(each) for each in griffe.find_breaking_changes(before, now) if _affects_programs(old, each))


def _named(tree: Path) -> Iterator[str]:
    for path, names in DOTTED.findall(shown.text(tree)):
        yield from (f"{path}.{name}" for name in re.findall(r"\w+", names)) if names else [path]


def _in_api_reference(tree: Path) -> Iterator[str]:
    """Yield the names of the chassis' pages. The tools' pages have an import for each name."""
    for page in (tree / "docs" / "reference" / "api").glob("*.md"):
        text = page.read_text(encoding="utf-8")
        if package := re.match(r"# `(chassis\.\w+)`", text):
            yield from (f"{package[1]}.{name}" for name in re.findall(r"^## `([\w.]+)`", text, re.MULTILINE))


def _affects_programs(old: Path, found: griffe.Breakage) -> bool:
    """Whether a change can break a program. Another initial value cannot, and neither can a new name for `*args`."""
    if found.obj.name != "__init__" and not shown.has(old, found.obj.name.rpartition(".")[2]):
        return False
    if found.kind is griffe.BreakageKind.PARAMETER_REMOVED and isinstance(found.obj, griffe.Function):
        return found.old_value.kind not in VARIADIC & {each.kind for each in found.obj.parameters}
    if found.kind is griffe.BreakageKind.CLASS_REMOVED_BASE and isinstance(found.obj, griffe.Class):
        return not (found.obj.type_parameters and found.old_value[0].canonical_path == "typing.Generic")
    if found.kind is griffe.BreakageKind.OBJECT_CHANGED_KIND and found.new_value is griffe.Kind.TYPE_ALIAS:
        return False  # it still serves as an annotation
    return found.kind is not griffe.BreakageKind.ATTRIBUTE_CHANGED_VALUE


def _explain(found: griffe.Breakage) -> str:
    """Return griffe's explanation, with the package's name in place of the file's."""
    _, _, explanation = COLOUR.sub("", found.explain(griffe.ExplanationStyle.ONE_LINE)).partition(": ")
    return f"{'.'.join(found.obj.path.split('.')[:2])}: {explanation}"


@cache
def _load(tree: Path) -> griffe.ModulesCollection:
    loader = griffe.GriffeLoader(search_paths=[tree / source for source in SOURCES.values()], allow_inspection=False)
    for package in SOURCES:
        loader.load(package, try_relative_path=False)
    return loader.modules_collection


def _find(tree: Path, path: str) -> griffe.Object | None:
    with suppress(KeyError, griffe.AliasResolutionError):
        found: griffe.Object | griffe.Alias = _load(tree)[path]
        return found.final_target if isinstance(found, griffe.Alias) else found
    return None
