"""Records a column's value, so that a later change of it shows, also one that `repr` hides."""

from dataclasses import fields, is_dataclass
from io import BytesIO
from pickle import Pickler
from typing import Any

from pydantic import BaseModel


class _Writer(Pickler):
    """Walks plain JSON in C, and any other value in `reducer_override`. Its output is only compared, never loaded."""

    def __init__(self, file: BytesIO) -> None:
        super().__init__(file)
        self.fast = True  # otherwise equal values would differ by which of their strings are the same object
        self._seen: set[int] = set()

    def reducer_override(self, value: Any) -> Any:
        if value is tuple:
            return NotImplemented
        return tuple, (type(value).__name__, self._content(value))

    def _content(self, value: Any) -> object:  # noqa: PLR0911  a table
        if hasattr(type(value), "get_secret_value"):
            return value.get_secret_value()
        if isinstance(value, dict):
            return dict(value)
        if isinstance(value, list | tuple | set | frozenset):
            return list(value)
        if isinstance(value, type) or not (isinstance(value, BaseModel) or is_dataclass(value)):
            return repr(value)
        if id(value) in self._seen:  # a field may refer to its parent
            return None
        self._seen.add(id(value))
        if isinstance(value, BaseModel):
            return [*map(vars(value).get, type(value).model_fields), value.model_extra]
        return [getattr(value, field.name, None) for field in fields(value)]


def fingerprint(value: object) -> bytes:
    """Return bytes that differ for different values, including secrets and fields with `repr=False`. Never log them."""
    if value is None or type(value) in (str, int, bool):
        return repr(value).encode()
    _Writer(file := BytesIO()).dump(value)
    return file.getvalue()
