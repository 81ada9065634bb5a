"""Replaces personal values inside JSON and text."""

import re
from collections.abc import Collection, Iterable
from typing import Any

from chassis.personal.aliases import Fields
from chassis.personal.marks import ERASED
from chassis.telemetry.masking import ADDRESS


class Redaction:
    """Replaces one user's personal data in events and in columns that are not marked as personal.

    `values` are the known values of the user's personal fields. `keep` lists paths in events that are not personal.

    Only addresses (`name@domain`) are replaced wherever they occur, even inside a text. Other values are replaced only
    in personal fields, because a user named "EUR" must not cause every "EUR" to be erased. The user's id is never
    replaced, even if it is an address.
    """

    def __init__(self, fields: Fields, values: Iterable[Any], user: str, keep: Collection[str]) -> None:
        self._fields, self._user, self._keep = fields, user, keep
        self._values = [each for each in values if each is not None and each not in fields.values()]
        addresses = {each for each in self._values if isinstance(each, str) and ADDRESS.fullmatch(each)}
        choices = "|".join(map(re.escape, sorted(addresses))) or "(?!)"
        self._quoted = re.compile(rf"(?<![\w.+-])(?:{choices})(?![\w-]|\.\w)", re.IGNORECASE)

    def event(self, value: Any, path: str = "") -> Any:
        """Redact an event's data. A field at any depth is matched by name only, as its value may be outdated."""
        if value is None or path in self._keep:
            return value
        if (name := path.rpartition(".")[2]) in self._fields:
            return self._fields[name]
        if isinstance(value, dict):
            return {name: self.event(each, f"{path}.{name}" if path else name) for name, each in value.items()}
        return [self.event(each, path) for each in value] if isinstance(value, list) else self.value(value)

    def value(self, value: Any) -> Any:
        """Redact an unmarked column. To spare permanent data, a field inside must match by both name and value."""
        if isinstance(value, dict):
            return {
                name: self._fields[name] if name in self._fields and each in self._values else self.value(each)
                for name, each in value.items()
            }
        if isinstance(value, list):
            return [self.value(each) for each in value]
        return self._quoted.sub(ERASED, value) if type(value) is str and value != self._user else value


def redact_response(value: Any, fields: Fields) -> Any:
    """Remove all `name@domain` addresses, and personal fields at any depth, from a stored HTTP response."""
    if isinstance(value, dict):
        return {name: fields[name] if name in fields else redact_response(each, fields) for name, each in value.items()}
    if isinstance(value, list):
        return [redact_response(each, fields) for each in value]
    return ADDRESS.sub(ERASED, value) if isinstance(value, str) else value
