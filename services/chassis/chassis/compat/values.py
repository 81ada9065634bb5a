"""Converts wrongly typed values in a row before it is written, because earlier releases accepted such values."""

from contextlib import suppress
from datetime import UTC, datetime
from typing import Any

from pydantic import TypeAdapter
from pydantic_core import to_json, to_jsonable_python
from sqlalchemy import BigInteger, Boolean, Date, DateTime, Integer, SmallInteger, String, Text
from sqlalchemy.sql import SQLColumnExpression

from chassis.compat.names import deprecated

# The column types for which a string value is parsed.
PARSED = (BigInteger, Boolean, Date, DateTime, Integer, SmallInteger)


def coerce_values(row: Any) -> None:
    """Convert the values that the driver would reject: a UUID or a URL for text, a string for a number or a time."""
    values, columns = vars(row), row.__mapper__.columns
    for name, value in values.items():
        if value is not None and name in columns and not isinstance(value, SQLColumnExpression):
            with suppress(ValueError):  # keep an invalid value: the driver will report the error
                values[name] = _coerced(value, columns[name].type)
            if values[name] is not value:
                deprecated(f"this {type(value).__name__} in {type(row).__name__}.{name}", "the column's type")


def _coerced(value: Any, kind: Any) -> Any:
    if type(kind) in (String, Text) and not isinstance(value, str):
        text = to_jsonable_python(value)
        return text if isinstance(text, str) else to_json(value).decode()
    if type(kind) in PARSED and isinstance(value, str):
        value = TypeAdapter(kind.python_type).validate_python(value)
    if type(kind) is DateTime and not kind.timezone and isinstance(value, datetime) and value.tzinfo:
        return value.astimezone(UTC).replace(tzinfo=None)
    return value
