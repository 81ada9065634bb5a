"""Reads `template/template.toml` beside an engine, which says what `new-service --from` writes for it.

The folder's `.jinja` files are rendered, with those of the folder `template` beside this module. In their paths, NAME
stands for the service's name. A file with KIND in its path is written once for each event in `--listens-to`, and one
with REVISION only where a copy is replaced. This module uses only the standard library, as `quicksand upgrade` must.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Self

from quicksand.base import toml_file
from quicksand.base.checkout import KIT
from quicksand.base.errors import StackError

FILE = "template/template.toml"


@dataclass(frozen=True)
class Copy:
    """The table `[copy]`: what a release up to 1.5.0 has copied into a project. Modules are those of its package."""

    lacks: str  # completes "This release corrects .."
    recognized_by: Sequence[str]  # files that its package has
    modules: str  # those that the engine replaces, separated by spaces
    tests: str  # likewise the last words of its tests' files
    others: Sequence[str]  # likewise further files of its folder
    imports: Mapping[str, str]  # for a module, the suffix of the engine's module that has its public names now
    defaults: Mapping[str, str | float]  # of its settings, as they were copied
    values: Mapping[str, Sequence[str]]  # for the templates: a module, and the pattern that finds the value there


@dataclass(frozen=True)
class Recipe:
    """The fields of template.toml. `name` is the value of `--from`."""

    name: str
    engine: str
    needs: Mapping[str, str | int]  # the fields that the engine needs from the user's event, each with a sample value
    optional: Mapping[str, str | int]  # fields that it uses only if the event has them
    nouns: str  # a pattern for the words that can name a subject
    first_event: str  # a phrase for the user: what the first event in --listens-to does
    # The phrase for a further event, by a pattern for the last word of its name. Any other event gets a TODO.
    other_events: Mapping[str, str]
    copy: Copy

    @classmethod
    def all(cls) -> dict[str, Self]:
        files = {file.parents[1].name: toml_file.load(file) for file in sorted(KIT.glob(f"services/*/{FILE}"))}
        return {name: cls(name, copy=Copy(**fields.pop("copy")), **fields) for name, fields in files.items()}

    @classmethod
    def load(cls, name: str) -> Self:
        """Read the recipe `name`. Raises `StackError` if there is none."""
        if name not in (known := cls.all()):
            raise StackError(f"there is no template '{name}': give --from one of {', '.join(known)}")
        return known[name]

    @property
    def folder(self) -> Path:
        return KIT / "services" / self.name

    @property
    def templates(self) -> dict[str, Path]:
        """The templates, by the paths that they have in the service's folder."""
        folders = (Path(__file__).with_name("template"), (self.folder / FILE).parent)
        files = ((file.relative_to(folder), file) for folder in folders for file in sorted(folder.rglob("*.jinja")))
        return {path.with_suffix("").as_posix(): file for path, file in files}

    @property
    def public_source(self) -> str:
        """The source that lists the engine's public names. It is not imported: its libraries may be missing yet."""
        return (self.folder / self.engine / "__init__.py").read_text(encoding="utf-8")

    def meaning(self, event_type: str) -> str:
        """Return the phrase for a further event. It is empty if the event's name does not tell what it means."""
        verb = event_type.split(".")[-2]
        return next((phrase for pattern, phrase in self.other_events.items() if re.fullmatch(pattern, verb)), "")
