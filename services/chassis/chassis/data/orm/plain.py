"""Set-wise INSERT and UPDATE for *plain* rows: those that end up in the table exactly as a session would store them.

SQLAlchemy's flush costs several times as much for each row, and a round trip for each table or updated aggregate.
Whatever this module does not know is not plain, and is left to the session.
"""

import math
import zlib
from collections.abc import Callable, Iterable
from datetime import MAXYEAR, MINYEAR, date, datetime, time
from decimal import Decimal
from enum import Enum
from functools import cache
from typing import Any, NamedTuple
from uuid import UUID

import sqlalchemy as sa
from pydantic_core import to_json
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.orm.attributes import instance_state

from chassis.data.aggregate import Aggregate
from chassis.data.driver.compiled import DIALECT
from chassis.data.driver.internals import mark_stored, previous_values
from chassis.data.orm.rows import Model
from chassis.data.orm.session import has_load_listeners
from chassis.data.writes import RowWrite, Write


def _is_datetime(value: object, kind: sa.DateTime) -> bool:
    """The driver takes a naive value as local time, and the first and last one as infinity."""
    if type(value) is not datetime or not MINYEAR < value.year < MAXYEAR:
        return False
    offset = value.utcoffset()
    return (offset is not None and offset.total_seconds() % 60 == 0) if kind.timezone else offset is None


# By column type: whether a value is plain.
ACCEPTS: dict[type, Callable[[Any, Any], bool]] = {
    **dict.fromkeys((sa.SmallInteger, sa.Integer, sa.BigInteger), lambda value, _: type(value) is int),
    **dict.fromkeys((sa.String, sa.Text), lambda value, _: isinstance(value, str)),
    **dict.fromkeys((sa.Float, sa.Double), lambda value, _: type(value) is float and math.isfinite(value)),
    **dict.fromkeys((sa.JSON, JSONB), lambda value, _: isinstance(value, dict | list | str | int | float)),
    sa.Boolean: lambda value, _: type(value) is bool,
    sa.Date: lambda value, _: type(value) is date and MINYEAR < value.year < MAXYEAR,
    sa.DateTime: _is_datetime,
    sa.Enum: lambda value, _: isinstance(value, Enum | str),
    sa.Numeric: lambda value, _: type(value) in (Decimal, int),
    sa.Time: lambda value, kind: type(value) is time and value.tzinfo is None and not kind.timezone,
    sa.Uuid: lambda value, _: isinstance(value, UUID),
}
# The rows are passed as JSON, so that the server knows their types from the table.
ROWS = """unnest(CAST(:{name}_rows AS text[])) AS given (text)
    CROSS JOIN LATERAL json_populate_record(CAST(NULL AS "{table}"), CAST(given.text AS json)) AS row"""


class Column(NamedTuple):
    """`encode` is SQLAlchemy's conversion of a value to text, for the types that need one."""

    kind: Any
    accepts: Callable[[Any, Any], bool]
    encode: Callable[[Any], Any] | None
    default: Any


def is_loadable(model: Model) -> bool:
    """Whether loading a row only copies its columns into an object. Listeners can be added at any time."""
    return _has_only_columns(model) and not has_load_listeners(model)


def is_plain(model: Model) -> bool:
    """Whether the model's rows can be loaded and written without a session, given plain values."""
    on = model.__mapper__.dispatch
    listened = on.before_insert or on.after_insert or on.before_update or on.after_update
    return not listened and is_loadable(model) and bool(columns_of(model))


def has_plain_values(row: Aggregate) -> bool:
    """Whether `take_writes` can write this row of a plain model. An SQL expression, for example, is not plain."""
    values, columns = vars(row), columns_of(type(row))
    usual = _usual_types(type(row))
    for name in previous_values(row) if instance_state(row).key else columns:
        value = values.get(name)
        if not (value is None or type(value) is usual.get(name) or columns[name].accepts(value, columns[name].kind)):
            return False
    return True


def take_writes(rows: Iterable[Aggregate]) -> list[Write]:
    """The INSERTs of new rows and the UPDATEs of changed columns. From now on the rows count as written."""
    texts: dict[tuple[str, str], list[str]] = {}
    for row in rows:
        model, values = type(row), vars(row)
        columns = columns_of(model)
        if instance_state(row).has_identity:
            if names := _changed(row):
                changed = {name: values.get(name) for name in ("id", *names)}
                texts.setdefault(_update(model, names), []).append(_encoded(changed, columns))
        else:
            given = _set_defaults(values, columns)
            texts.setdefault(_insert(model, tuple(given)), []).append(_encoded(given, columns))
        mark_stored(row)
    return [RowWrite(name, sql, {"rows": rows}) for (name, sql), rows in texts.items()]


@cache
def columns_of(model: Model) -> dict[str, Column]:
    """The model's columns in the table's sequence; none if one has another type, or a value that is computed."""
    table, columns = model.__table__, {}
    if (
        table.schema
        or model.__mapper__.version_id_generator
        or [key.name for key in model.__mapper__.primary_key] != ["id"]
    ):
        return {}
    column: Any
    for column in table.c:
        kind, default = column.type, column.default
        computed = column.server_default or column.onupdate or column.server_onupdate or column.system
        if type(kind) not in ACCEPTS or computed or not (default is None or default.is_scalar):
            return {}
        encode = kind.dialect_impl(DIALECT).bind_processor(DIALECT) if isinstance(kind, sa.JSON | sa.Enum) else None
        columns[column.name] = Column(kind, ACCEPTS[type(kind)], encode, default and default.arg)
    return columns


@cache
def _usual_types(model: Model) -> dict[str, type]:
    """By column: a type all of whose values are plain."""
    kinds = {name: column.kind for name, column in columns_of(model).items()}
    return {name: kind.python_type for name, kind in kinds.items() if kind.python_type in (int, str, bool, UUID)}


@cache
def _has_only_columns(model: Model) -> bool:
    """Whether each attribute is the column of the same name, without inheritance or deferred loading."""
    mapper = sa.inspect(model)
    columns = mapper.local_table.c
    if mapper.inherits is not None or mapper.polymorphic_on is not None or len(mapper.attrs) != len(columns):
        return False
    return all(mapper.columns.get(each.name) is each and not mapper.attrs[each.name].deferred for each in columns)


def _changed(row: Aggregate) -> tuple[str, ...]:
    values, previous = vars(row), previous_values(row)
    return tuple(sorted(name for name in previous if (values.get(name) == previous[name]) is not True))


def _set_defaults(values: dict[str, Any], columns: dict[str, Column]) -> dict[str, Any]:
    """Complete a new row as a flush does. Returns the values to insert: unset JSON is left to the server."""
    given = {}
    for name, column in columns.items():
        if values.get(name) is None and not (name in values and column.kind.should_evaluate_none):
            values[name] = column.default
            if column.default is None and column.kind.should_evaluate_none:
                continue
        given[name] = values[name]
    return given


def _encoded(values: dict[str, Any], columns: dict[str, Column]) -> str:
    for name, value in values.items():
        if encode := columns[name].encode:
            values[name] = encode(value)
    return to_json(values).decode()


def _source(model: Model, name: str) -> str:
    """SQL for a column's new value. JSON arrives as a string, so that its null differs from NULL."""
    kind = columns_of(model)[name].kind
    if isinstance(kind, sa.JSON):
        return f"""CAST(row."{name}" #>> '{{}}' AS {kind.compile(DIALECT)})"""
    return f'row."{name}"'


def _write_name(verb: str, *identity: object) -> str:
    """A name that is unique although the server keeps only 63 characters of it."""
    return f"{verb}_{zlib.crc32(repr(identity).encode()):x}"


@cache
def _insert(model: Model, names: tuple[str, ...]) -> tuple[str, str]:
    """The name and the SQL of the write."""
    table, name = model.__table__.description, _write_name("new", model, names)
    targets, sources = ", ".join(f'"{each}"' for each in names), ", ".join(_source(model, each) for each in names)
    rows = ROWS.format(name=name, table=table)
    return name, f'INSERT INTO "{table}" ({targets}) SELECT {sources} FROM {rows}'  # noqa: S608  names from the code


@cache
def _update(model: Model, names: tuple[str, ...]) -> tuple[str, str]:
    """The name and the SQL of the write."""
    table, name = model.__table__.description, _write_name("changed", model, names)
    values = ", ".join(f'"{each}" = {_source(model, each)}' for each in names)
    return name, f'UPDATE "{table}" SET {values} FROM {ROWS.format(name=name, table=table)} WHERE "{table}".id = row.id'  # noqa: S608  names from the code
