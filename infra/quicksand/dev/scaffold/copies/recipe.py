"""How a service is copied: its `template/template.toml`. The Jinja files beside that one exist only in a copy."""

import io
import re
import tokenize
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Self

from quicksand.base import toml_file
from quicksand.base.checkout import KIT
from quicksand.base.errors import StackError
from quicksand.dev.scaffold import sources

FILE = f"{sources.TEMPLATE}/template.toml"
ANYTHING = "[..]"  # in the old text of an edit


@dataclass(frozen=True)
class Recipe:
    """Paths of sources are relative to the service's folder. Every new text and new path is a Jinja template."""

    name: str
    subject: str  # what the source's events are about; a copy has the word of the user's event instead
    needs: Mapping[str, str | int]  # the fields that the user's event must be mapped to, each with a sample value
    optional: Mapping[str, str | int]  # those that are mapped if the event has them
    first_event: str  # what it does
    other_events: str  # if they do something else, they need no fields
    without: Sequence[str]  # patterns of files that are not copied
    also: Mapping[str, str]  # files from elsewhere, and their paths in the project
    words: Mapping[str, str]  # regular expressions, and what replaces them in every file
    edits: Mapping[str, Sequence[tuple[str, str]]]  # by file: pairs of an old text and a new one

    @classmethod
    def load(cls, name: str) -> Self:
        """Raises `StackError` unless this service can be copied."""
        known = {file.parents[1].name: file for file in sorted(KIT.glob(f"services/*/{FILE}"))}
        if name not in known:
            raise StackError(f"there is no template '{name}': give --from one of {', '.join(known)}")
        return cls(name, **toml_file.load(known[name]))

    @property
    def folder(self) -> Path:
        return KIT / "services" / self.name

    @property
    def copied(self) -> list[str]:
        """The files of its own folder that a copy has, too."""
        return sorted(name for name in sources.files(self.folder) if not any(map(Path(name).match, self.without)))

    @cached_property
    def identifiers(self) -> list[set[str]]:
        """Those of each Python file that is copied."""
        texts = (self.read(name) for name in (*self.copied, *self.also) if name.endswith(".py"))
        files = (tokenize.generate_tokens(io.StringIO(text).readline) for text in texts)
        return [{token.string for token in tokens if token.type == tokenize.NAME} for tokens in files]

    def read(self, name: str) -> str:
        return (self.folder / name).read_text(encoding="utf-8")

    def edited(self, name: str, rename: Callable[[str], str], render: Callable[[str], str]) -> str:
        """A file with its edits rendered, and the rest renamed. Raises `StackError` if an edit no longer applies."""
        text, edits = self.read(name), self.edits.get(name, ())
        for number, (old, _) in enumerate(edits):
            pattern = ".*?".join(map(re.escape, old.split(ANYTHING)))
            text, count = re.subn(pattern, f"\0{number}\0", text, flags=re.DOTALL)
            if not count:
                raise StackError(f"{name} does not contain {old!r}: correct services/{self.name}/{FILE}")
        return re.sub("\0(\\d+)\0", lambda mark: render(edits[int(mark[1])][1]), rename(text))
