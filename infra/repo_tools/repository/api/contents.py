"""Selects the pages, names and members of the API reference. griffe parses the source without importing it."""

import tomllib
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Any

import griffe

from quicksand.base import engines
from quicksand.base.checkout import CHASSIS, PACKAGE

MANIFEST = Path(__file__).with_suffix(".toml")


@dataclass(frozen=True)
class Entry:
    """A documented object (`source`), the `module` from which users import it, and the `members` to show."""

    module: str
    source: griffe.Object
    members: list[griffe.Object]


@dataclass
class Page:
    """A page of the reference. `module` is empty if the page collects names from several modules."""

    name: str
    title: str
    intro: str
    module: str = ""
    entries: list[Entry] = field(default_factory=list)


class Contents:
    """The pages for these packages, as contents.toml (`manifest`) selects them.

    Raises `SystemExit` if the manifest names something that does not exist.
    """

    def __init__(self, manifest: dict[str, Any], *packages: Path) -> None:
        self._loader = griffe.GriffeLoader(search_paths=[each.parent for each in packages], allow_inspection=False)
        for package in packages:
            self._loader.load(package.name, try_relative_path=False)
        self._omit, self._only = manifest.get("omit", {}), manifest.get("only", {})
        for path, names in (*self._omit.items(), *self._only.items()):
            for name in names:
                self._find(f"{path}.{name}")
        modules = self._find("chassis").modules.values()
        pages = {module.name: self._package_page(module) for module in modules if module.exports}
        for name, declared in manifest.get("pages", {}).items():
            if name not in pages:
                module = declared.get("module", "")
                intro = declared.get("intro") or docstring(self._find(module))
                pages[name] = Page(name, declared.get("title", f"`{module}`"), intro, module)
            elif "title" in declared:
                raise SystemExit(f"{MANIFEST}: the page {name} is that of chassis.{name}: rename it")
            pages[name].entries += [entry for path in declared["names"] for entry in self._entries(path)]
        self.pages = sorted(pages.values(), key=lambda page: page.title)

    def undocumented(self) -> Iterator[str]:
        """Yield the public names without a docstring. A class's docstring covers its constructor and its fields."""
        for page in self.pages:
            if not page.intro:
                yield page.module
            for entry in page.entries:
                documentable = [entry.source, *filter(has_section, entry.members)]
                yield from (each.path for each in documentable if not docstring(each))

    def _find(self, path: str) -> griffe.Object:
        try:
            found = self._loader.modules_collection[path]
        except KeyError:
            raise SystemExit(f"{MANIFEST}: {path} does not exist: correct or remove it") from None
        target: griffe.Object = found.final_target if found.is_alias else found
        if target.is_module and target.parent and target.parent.imports.get(target.name) == f"{path}.{target.name}":
            # A function that is exported under its module's name hides that module.
            return self._find(f"{path}.{target.name}")
        return target

    def _package_page(self, module: griffe.Module) -> Page:
        entries = [self._entry(f"{module.path}.{name}") for name in module.exports or ()]
        return Page(module.name, f"`{module.path}`", docstring(module), module.path, entries)

    def _entries(self, path: str) -> list[Entry]:
        """Return the entries for a module's exports or fixtures, or else the one entry for the object itself."""
        entry = self._entry(path)
        names = entry.source.exports or [each.name for each in entry.members if decorator(each, "fixture")]
        return [self._entry(f"{path}.{name}") for name in names] or [entry]

    def _entry(self, path: str) -> Entry:
        source = self._find(path)
        own = [each for each in source.members.values() if isinstance(each, griffe.Object)]
        if path in self._only:
            members = [each for each in own if each.name in self._only[path]]
        else:
            members = [each for each in own if _is_public(each) and each.name not in self._omit.get(path, ())]
        return Entry(path.rpartition(".")[0], source, members)


@cache
def load() -> Contents:
    """Return the contents for this repository."""
    manifest = tomllib.loads(MANIFEST.read_text())
    return Contents(manifest, CHASSIS / "chassis", PACKAGE, *engines.pinned().values())


def docstring(source: griffe.Object) -> str:
    return source.docstring.value if source.docstring else ""


def decorator(source: griffe.Object, suffix: str) -> str:
    """Return the source of the decorator whose name ends with `suffix`, or an empty string."""
    return next(
        (str(each.value) for each in getattr(source, "decorators", ()) if each.callable_path.endswith(suffix)), ""
    )


def has_section(member: griffe.Object) -> bool:
    """Return whether a member gets its own heading. Other members appear in the declaration of their class."""
    if member.is_attribute and member.parent and member.parent.is_class:
        return "property" in member.labels or member.docstring is not None
    return member.name != "__init__"


def _is_public(member: griffe.Object) -> bool:
    if member.name == "__init__":
        return bool(member.lineno)  # hide a dataclass's `__init__`, which griffe synthesizes without a line
    if member.name.startswith("_") or member.name == "model_config" or decorator(member, "_validator"):
        return False
    if not isinstance(owner := member.parent, griffe.Class):
        return True
    if "instance-attribute" in member.labels and member.source.startswith("self."):
        return member.docstring is not None
    inherited = (base.members[member.name] for base in owner.mro() if member.name in base.members)
    # Hide an override with its base's parameters.
    return all(_parameters(each) != _parameters(member) for each in inherited)


def _parameters(member: object) -> list[str]:
    return [each.name for each in getattr(member, "parameters", ())]
