"""Reads the project's `quicksand.toml`, and imports the modules with which the project extends the tools."""

import json
from collections.abc import Mapping
from dataclasses import dataclass
from importlib import import_module
from pathlib import Path
from types import ModuleType
from typing import Any

from quicksand.base import toml_file
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import DeclarationError, StackError

FILE = "quicksand.toml"
WORD = "[a-z][a-z0-9_]*"
# Each text field with its pattern and an example.
FIELDS = {
    "name": ("[a-z][a-z0-9-]*", "hotel"),
    "package": (WORD, "hotel"),
    "subject": (WORD, "booking"),
    "subjects": (WORD, "bookings"),
}
# `subject` and `subjects` become command options (`logs --booking`), so they must differ from these built-in options.
OPTIONS = {"faults", "follow", "help", "id", "lines", "rate", "runtime", "seed", "stack", "subject"}
TABLES = ("explore", "receiver", "slos")  # each is validated by the module that uses it; none uses [explore] of 1.5
KEYS = (*FIELDS, *TABLES, "extras")  # `extras` is read by quicksand.base.extras


@dataclass(frozen=True)
class Project:
    name: str  # also the name of the project's default stack
    package: str  # loadtest/PACKAGE has the project's load script, invariants and demo
    subject: str  # the noun for what a saga is about, such as "booking"; used in messages, options and panels
    subjects: str  # the plural of `subject`
    tables: Mapping[str, Mapping[str, Any]]

    @property
    def a_subject(self) -> str:
        """The subject with its indefinite article."""
        return f"{'an' if self.subject[0] in 'aeio' else 'a'} {self.subject}"

    def module(self, name: str) -> ModuleType | None:
        """Import `loadtest/PACKAGE/NAME`; None if it does not exist. Raises `DeclarationError` if the import fails."""
        wanted = f"{self.package}.{name}"
        try:
            return import_module(wanted)
        except StackError:
            raise
        except Exception as error:
            if isinstance(error, ModuleNotFoundError) and f"{wanted}.".startswith(f"{error.name}."):
                return None
            place = f"loadtest/{wanted.replace('.', '/')}"
            raise DeclarationError(f"{place} cannot be imported: {type(error).__name__}: {error}") from error


def read(file: Path) -> Project:
    """Parse and validate a quicksand.toml. Raises `DeclarationError` naming what is wrong."""
    declared = toml_file.load(file)
    if unknown := sorted(declared.keys() - {*KEYS}):
        raise DeclarationError(f"{file}: {unknown[0]} is unknown: choose from {', '.join(KEYS)}")
    for field, (pattern, example) in FIELDS.items():
        value = declared.get(field)
        if not toml_file.matches(pattern, value):
            found = "is missing" if value is None else f"cannot be {json.dumps(value, default=str)}"
            raise DeclarationError(
                f'{file}: {field} {found}: write a word in lower case, such as {field} = "{example}"'
            )
    if taken := sorted({declared["subject"], declared["subjects"]} & OPTIONS):
        raise DeclarationError(f"{file}: the commands have an option --{taken[0]} already: choose another subject")
    tables = {name: declared.get(name, {}) for name in TABLES}
    if wrong := [name for name, table in tables.items() if not isinstance(table, dict)]:
        raise DeclarationError(f"{file}: {wrong[0]} must be a table, below the line [{wrong[0]}]")
    return Project(**{field: declared[field] for field in FIELDS}, tables=tables)


PROJECT = read(CHECKOUT / FILE)
