"""Bulk INSERT and UPDATE for *plain* rows: rows so simple that a bulk write stores exactly what a session would.

SQLAlchemy's flush costs several times as much for each row, and a round trip for each table or updated aggregate.
Any model or value that this module does not recognize is not plain, and is left to the session.
"""

import math
import zlib
from collections.abc import Callable, Iterable
from contextlib import suppress
from datetime import MAXYEAR, MINYEAR, UTC, date, datetime, time
from decimal import Decimal
from enum import Enum
from functools import cache, partial
from typing import Any, NamedTuple
from uuid import UUID

import sqlalchemy as sa
from pydantic_core import to_json
from sqlalchemy.dialects.postgresql import JSONB, TIMESTAMP
from sqlalchemy.orm.attributes import instance_state

from chassis.data.aggregate import Aggregate
from chassis.data.driver.catalog import Catalog
from chassis.data.driver.compiled import DIALECT
from chassis.data.driver.internals import mark_stored, previous_values
from chassis.data.orm.rows import Model
from chassis.data.orm.session import has_load_listeners
from chassis.data.writes import Rows, RowWrite, Write
from chassis.telemetry import get_logger


def _is_datetime(value: object, kind: sa.DateTime) -> bool:
    """Whether the value is a plain datetime. The driver would store `datetime.min` and `max` as infinity."""
    return type(value) is datetime and MINYEAR < value.year < MAXYEAR and (kind.timezone or value.tzinfo is None)


# For each column type, a function that tells whether a value is plain.
ACCEPTS: dict[type, Callable[[Any, Any], bool]] = {
    **dict.fromkeys((sa.SmallInteger, sa.Integer, sa.BigInteger), lambda value, _: type(value) is int),
    **dict.fromkeys((sa.String, sa.Text), lambda value, _: isinstance(value, str)),
    **dict.fromkeys((sa.Float, sa.Double), lambda value, _: type(value) is float and math.isfinite(value)),
    **dict.fromkeys((sa.JSON, JSONB), lambda value, _: isinstance(value, dict | list | str | int | float)),
    **dict.fromkeys((sa.DateTime, sa.TIMESTAMP, TIMESTAMP), _is_datetime),
    sa.Boolean: lambda value, _: type(value) is bool,
    sa.Date: lambda value, _: type(value) is date and MINYEAR < value.year < MAXYEAR,
    sa.Enum: lambda value, _: isinstance(value, Enum | str),
    sa.Numeric: lambda value, _: type(value) in (Decimal, int),
    sa.Time: lambda value, kind: type(value) is time and value.tzinfo is None and not kind.timezone,
    sa.Uuid: lambda value, _: isinstance(value, UUID),
}
COMPUTED = object()  # the value of `Column.default` for an automatic timestamp
CLOCKS = {"now()", "current_timestamp", "clock_timestamp()"}  # the SQL that a timestamp may have as its default
# The rows are passed as JSON, so that the server knows their types from the table.
ROWS = """unnest(CAST(:{name}_rows AS text[])) AS given (text)
    CROSS JOIN LATERAL json_populate_record(CAST(NULL AS "{table}"), CAST(given.text AS json)) AS row"""


class Column(NamedTuple):
    """A column of a plain model. `encode` is SQLAlchemy's conversion to text, for the types that need one."""

    kind: Any
    accepts: Callable[[Any, Any], bool]
    encode: Callable[[Any], Any] | None
    default: Any


def is_loadable(model: Model) -> bool:
    """Whether loading a row only copies its columns into an object. Not cached, as listeners can be added later."""
    return _has_only_columns(model) and not has_load_listeners(model)


def is_plain(model: Model) -> bool:
    """Whether the model's rows can be loaded and written without a session, given plain values."""
    on = model.__mapper__.dispatch
    # The session's own listener of `before_insert` is always present.
    listened = len(on.before_insert) > 1 or on.after_insert or on.before_update or on.after_update
    if listened or not is_loadable(model):
        return _not_plain(model, "it has a listener, a relationship, inheritance, or a renamed or deferred column")
    return bool(columns_of(model))


@cache
def _not_plain(model: Model, reason: str) -> bool:
    """Log once why the model is not plain, and return `False`."""
    get_logger().info("a model needs the session, so its handlers are not batched", model=model.__name__, reason=reason)
    return False


def has_plain_values(row: Aggregate, catalog: Catalog) -> bool:
    """Whether `take_writes` can write this row of a plain model. An SQL expression, for example, is not plain.

    This also calls the Python defaults of the row's timestamps now, because they may need the handler's context.
    """
    model, values, columns, is_new = type(row), vars(row), columns_of(type(row)), not instance_state(row).key
    for column in timestamps(model):
        default = column.default if is_new else column.onupdate
        is_due = values.get(column.name) is None if is_new else (names := _changed(row)) and column.name not in names
        if is_due and default and default.is_callable:
            setattr(row, column.name, default.arg(None))
    usual = _usual_types(model)
    for name in columns if is_new else previous_values(row):
        value = values.get(name)
        if not (value is None or type(value) is usual.get(name) or columns[name].accepts(value, columns[name].kind)):
            return _not_plain(model, f"{name} is assigned an SQL expression, or an unusual value")
        # Postgres checks uniqueness row by row, so such updates must keep their order, which a bulk write does not.
        if not is_new and f"{model.__table__.description}.{name}" in catalog.unique:
            return _not_plain(model, f"{name} is updated, and a unique or exclusion constraint depends on it")
    return True


def take_writes(rows: Iterable[Aggregate]) -> list[Write]:
    """Return the INSERTs of new rows and the UPDATEs of changed columns. From now on the rows count as written."""
    texts: dict[tuple[str, str], list[str]] = {}
    stamped: dict[tuple[str, str], dict[str, Aggregate]] = {}
    for row in rows:
        model, values, is_new = type(row), vars(row), not instance_state(row).key
        given = _set_defaults(values, model) if is_new else {name: values.get(name) for name in ("id", *_changed(row))}
        if is_new or len(given) > 1:
            write = _statement(model, tuple(given), is_new=is_new)
            texts.setdefault(write, []).append(_encoded(given, columns_of(model)))
            if timestamps(model):
                stamped.setdefault(write, {})[str(row.id)] = row
        mark_stored(row)
    return [
        RowWrite(
            *write, {"rows": rows}, partial(_set_timestamps, stamped[write]) if write in stamped else Write.returned
        )
        for write, rows in texts.items()
    ]


def _set_timestamps(rows: dict[str, Aggregate], returned: Rows) -> None:
    for values in returned:
        for column in timestamps(type(row)) if (row := rows.get(values["id"])) else ():
            # NULL or infinity cannot be parsed, and the object already has that value.
            with suppress(TypeError, ValueError):
                value = datetime.fromisoformat(values[column.name])
                vars(row)[column.name] = value.astimezone(UTC) if value.tzinfo else value


@cache
def timestamps(model: Model) -> list[Any]:
    """Return the columns that are set automatically. In a plain model these are timestamps, like `updated_at`."""
    columns: Any = model.__table__.c
    by_server = {each for each in columns if each.server_default or each.server_onupdate or each.system}
    return [
        each for each in columns if each in by_server or each.onupdate or (each.default and not each.default.is_scalar)
    ]


def _is_clock(default: Any) -> bool:
    if default.is_callable:
        return hasattr(default.arg, "__wrapped__")  # SQLAlchemy wraps a function that needs no execution context
    return default.is_clause_element and str(default.arg).lower() in CLOCKS


@cache
def columns_of(model: Model) -> dict[str, Column]:
    """Return the model's columns in table order, or `{}` if its key, a type or a computed value is not plain."""
    table, mapper, columns = model.__table__, model.__mapper__, {}
    if table.schema or mapper.version_id_generator or [key.name for key in mapper.primary_key] != ["id"]:
        _not_plain(model, "it has a schema, a version counter, or another primary key than `id`")
        return {}
    column: Any
    for column in table.c:
        kind, is_computed = column.type, column in {*timestamps(model)}
        accepts = ACCEPTS.get(type(kind))
        is_timestamp = accepts is _is_datetime and all(map(_is_clock, filter(None, (column.default, column.onupdate))))
        if accepts is None or (is_computed and not is_timestamp):
            _not_plain(model, f"{column.name} has {'a computed value' if accepts else f'the type {kind!r}'}")
            return {}
        encode = kind.dialect_impl(DIALECT).bind_processor(DIALECT) if isinstance(kind, sa.JSON | sa.Enum) else None
        encode = _in_utc if accepts is _is_datetime and kind.timezone else encode
        columns[column.name] = Column(
            kind, accepts, encode, COMPUTED if is_computed else column.default and column.default.arg
        )
    return columns


def _in_utc(value: datetime | None) -> datetime | None:
    return value and value.astimezone(UTC)  # a naive value is local time, as for the driver


@cache
def _usual_types(model: Model) -> dict[str, type]:
    """Map column names to a Python type whose values are always plain, as a shortcut for `Column.accepts`."""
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


def _set_defaults(values: dict[str, Any], model: Model) -> dict[str, Any]:
    """Complete a new row as a flush does. Returns the values to insert, without unset JSON and timestamps."""
    given = {}
    for name, column in columns_of(model).items():
        if values.get(name) is None and not (name in values and column.kind.should_evaluate_none):
            values[name] = None if column.default is COMPUTED else column.default
            if column.default is COMPUTED or (column.default is None and column.kind.should_evaluate_none):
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


@cache
def _statement(model: Model, names: tuple[str, ...], *, is_new: bool) -> tuple[str, str]:
    """Return the name and the SQL of a write. The name is a hash, because Postgres keeps only 63 characters."""
    table = model.__table__.description
    name = f"{'new' if is_new else 'changed'}_{zlib.crc32(repr((model, names)).encode()):x}"
    defaults = {each.name: each.default if is_new else each.onupdate for each in timestamps(model)}
    values = {f'"{each}"': str(sql.arg) for each, sql in defaults.items() if sql and sql.is_clause_element}
    values |= {f'"{each}"': _source(model, each) for each in names if is_new or each != "id"}
    rows = ROWS.format(name=name, table=table)
    if is_new:
        sql = f'INSERT INTO "{table}" ({", ".join(values)}) SELECT {", ".join(values.values())} FROM {rows}'  # noqa: S608  names from the code
    else:
        sql = (
            f'UPDATE "{table}" SET {", ".join(map(" = ".join, values.items()))} FROM {rows} WHERE "{table}".id = row.id'  # noqa: S608  likewise
        )
    returned = ", ".join(f'"{table}"."{each}"' for each in ("id", *defaults))
    return name, f"{sql} RETURNING {returned}" if defaults else sql
