"""Loads hand-written TOML files and validates their fields.

Every command imports this module, so it avoids pydantic, which is slow to import.
"""

import json
import re
import tomllib
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any, NamedTuple

from quicksand.base import text
from quicksand.base.errors import DeclarationError, StackError


class Rule(NamedTuple):
    """A field's validation rule. `expected` completes the error message "FIELD must be .."."""

    expected: str
    accepts: Callable[[Any], bool]


def matches(pattern: str, value: object) -> bool:
    return isinstance(value, str) and re.fullmatch(pattern, value, re.ASCII) is not None


def all_match(pattern: str, values: object) -> bool:
    return isinstance(values, list) and all(matches(pattern, value) for value in values)


FLAG = Rule("true or false", lambda value: isinstance(value, bool))


def load(file: Path) -> dict[str, Any]:
    """Parse the file. Raises `DeclarationError` if it is unreadable or invalid."""
    try:
        return tomllib.loads(text.read(file))
    except StackError as error:
        raise DeclarationError(str(error)) from None
    except tomllib.TOMLDecodeError as error:
        raise DeclarationError(f"{file} is not valid TOML: {error}") from None


def check(file: Path, declared: Mapping[str, Any], rules: Mapping[str, Rule]) -> None:
    """Raise `DeclarationError` for a field that is missing, is unknown, or violates its rule."""
    if wrong := rules.keys() ^ declared.keys():
        raise DeclarationError(
            f"{file}: {', '.join(sorted(wrong))} is missing or unknown: the fields are {', '.join(rules)}"
        )
    for field, rule in rules.items():
        if not rule.accepts(declared[field]):
            found = json.dumps(declared[field], default=str, ensure_ascii=False)
            raise DeclarationError(f"{file}: {field} must be {rule.expected}, not {found}")
