"""Reads a service's `template/template.toml`, which says how `new-service --from` copies the service.

The other files in the folder `template` are added to the copy, and replace any file with the same path. In their paths,
NAME stands for the package's name. A file with KIND in its path is written once for each event in `--listens-to`.
A file that ends in `.jinja` is rendered.
"""

import io
import tokenize
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Self

from quicksand.base import toml_file
from quicksand.base.checkout import KIT
from quicksand.base.errors import StackError
from quicksand.dev.scaffold import sources
from quicksand.dev.scaffold.copies.origins import CORRECTIONS

FILE = f"{sources.TEMPLATE}/template.toml"


@dataclass(frozen=True)
class Recipe:
    """The fields of template.toml. Paths are relative to the service's folder."""

    name: str
    needs: Mapping[str, str | int]  # the fields that the copy needs from the user's event, each with a sample value
    optional: Mapping[str, str | int]  # fields that the copy uses only if the event has them
    first_event: str  # a phrase for the user: what the first event in --listens-to does in the copy
    # The phrase for the other events. If it differs from `first_event`, `needs` applies to the first event only.
    other_events: str
    without: Sequence[str]  # patterns of files that are not copied
    names: Mapping[str, str]  # identifiers to rename, each with a Jinja template of its replacement

    @classmethod
    def load(cls, name: str) -> Self:
        """Read the recipe of the service `name`. Raises `StackError` if it has none."""
        known = {file.parents[1].name: file for file in sorted(KIT.glob(f"services/*/{FILE}"))}
        if name not in known:
            raise StackError(f"there is no template '{name}': give --from one of {', '.join(known)}")
        return cls(name, **toml_file.load(known[name]))

    @property
    def folder(self) -> Path:
        return KIT / "services" / self.name

    @property
    def copied(self) -> list[str]:
        """The service's files that are copied: those that are neither excluded nor replaced by a template."""
        replaced = {name.removesuffix(".jinja").replace("NAME", self.name) for name in self.templates}
        files = sources.files(self.folder).keys() - replaced
        return sorted(name for name in files if not any(map(Path(name).match, self.without)))

    @property
    def templates(self) -> list[str]:
        """The files that only a copy has, by their paths in the folder `template`."""
        return sorted(sources.files(self.folder / sources.TEMPLATE).keys() - {Path(FILE).name, Path(CORRECTIONS).name})

    @cached_property
    def sources(self) -> list[str]:
        """The text of each Python file that is copied."""
        return [self.read(name) for name in self.copied if name.endswith(".py")]

    @cached_property
    def identifiers(self) -> set[str]:
        """All identifiers in the copied Python files."""
        files = (tokenize.generate_tokens(io.StringIO(text).readline) for text in self.sources)
        return {token.string for tokens in files for token in tokens if token.type == tokenize.NAME}

    def read(self, name: str) -> str:
        return (self.folder / name).read_text(encoding="utf-8")
