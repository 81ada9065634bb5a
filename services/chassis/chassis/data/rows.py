"""Set-wise statements: rows are read, locked and written in one statement for each table, however many there are.

SQLAlchemy's unit of work costs several times as much for a row that is written, and a round trip for each table.
"""

from collections.abc import Iterable, Sequence
from functools import cache
from typing import Any

from pydantic_core import to_json
from sqlalchemy import (
    ARRAY,
    BigInteger,
    Boolean,
    Date,
    DateTime,
    Integer,
    Row,
    Select,
    SmallInteger,
    String,
    Text,
    Uuid,
    any_,
    bindparam,
    cast,
    func,
    inspect,
    select,
    true,
)
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.orm import DeclarativeBase, make_transient_to_detached

from chassis.data.access import SessionAccess
from chassis.data.writes import Write

PLAIN = {BigInteger, Boolean, Date, DateTime, Integer, JSONB, SmallInteger, String, Text, Uuid}

Model = type[DeclarativeBase]

LOCK_SECONDS = 0.25  # how long a transaction that several commands or events share waits for a row lock
# A condition that sets `lock_timeout` for the rest of the transaction, before its statement locks the first row.
TIMEOUT_IS_SET = select(func.set_config("lock_timeout", bindparam("timeout"), true())).scalar_subquery().is_not(None)

# The rows are passed as JSON, so that the server knows their types from the table.
ROWS = """unnest(CAST(:{name}_rows AS text[])) AS given (text)
    CROSS JOIN LATERAL json_populate_record(CAST(NULL AS "{table}"), CAST(given.text AS json)) AS row"""


@cache
def locking(model: Model, *, timed: bool = False) -> Select[Any]:
    """The query that locks the rows with these `ids`, in sorted order. It is cached, as building it costs as much.

    A `timed` one has the parameter `timeout`, too (`timeout_of`).
    """
    (key,) = model.__table__.primary_key
    query = select(model).where(key == any_(bindparam("ids", type_=ARRAY(key.type)))).order_by(key)
    return (query.where(TIMEOUT_IS_SET) if timed else query).with_for_update().execution_options(populate_existing=True)


def timeout_of(seconds: float) -> str:
    """The value of `lock_timeout`, in milliseconds. It is at least 1, because 0 is no timeout."""
    return str(max(1, round(1000 * seconds)))


async def lock_plain(access: SessionAccess, model: Model, keys: Iterable[Any], seconds: float) -> dict[Any, Row[Any]]:
    """As `find`, but locks the rows in sorted order. From now on the transaction waits so long for any lock."""
    parameters = {"keys": list(keys), "timeout": timeout_of(seconds)}
    return {row.key: row for row in await access.fetch(_locking_plain(model), parameters)}


@cache
def _locking_plain(model: Model, *, timed: bool = True) -> Select[Any]:
    query = _finding(model).order_by(*model.__table__.primary_key).with_for_update()
    return query.where(TIMEOUT_IS_SET) if timed else query


async def lock_free(access: SessionAccess, model: Model, keys: Iterable[Any]) -> dict[Any, Row[Any]]:
    """As `find`, but locks the rows, and leaves out those that others have locked."""
    return {row.key: row for row in await access.fetch(_locking_free(model), {"keys": list(keys)})}


@cache
def _locking_free(model: Model) -> Select[Any]:
    return _finding(model).with_for_update(skip_locked=True)


async def lock_detached(access: SessionAccess, model: Model, keys: Iterable[Any], seconds: float | None) -> list[Any]:
    """As `lock_plain`, but returns objects that belong to no session. The model must be `is_loadable`."""
    parameters = {"keys": list(keys), "timeout": timeout_of(seconds or 0)}
    rows = await access.fetch(_locking_plain(model, timed=seconds is not None), parameters)
    objects = [inspect(model).class_manager.new_instance() for _ in rows]
    for object_, row in zip(objects, rows, strict=True):
        vars(object_).update(zip(_columns(model), row[1:], strict=True))
        make_transient_to_detached(object_)
    return objects


def is_loadable(model: Model) -> bool:
    """Whether a row's object is only its columns, so that it can be loaded and written without a session."""
    mapper = inspect(model)
    alone = mapper.inherits is None and mapper.polymorphic_on is None
    return alone and is_plain(model) and not mapper.class_manager.dispatch.load


async def find(access: SessionAccess, model: Model, keys: Iterable[Any]) -> dict[Any, Row[Any]]:
    """Read rows by primary key, without locks. Returns those that exist, by key."""
    return {row.key: row for row in await access.fetch(_finding(model), {"keys": list(keys)})}


@cache
def _finding(model: Model) -> Select[Any]:
    """The query for the rows with these `keys`. It returns plain rows, whose first column `key` is the primary key."""
    (key,) = model.__table__.primary_key
    # The subquery hides the number of keys from the planner. For a single key it would otherwise plan each time anew.
    keys = cast(select(bindparam("keys", type_=ARRAY(key.type))).scalar_subquery(), ARRAY(key.type))
    return select(key.label("key"), *model.__table__.c).where(key == any_(keys))


def is_plain(model: Model) -> bool:
    """Whether rows can be written here. SQLAlchemy writes the others, and tells its listeners of them."""
    listeners = inspect(model).dispatch
    return _has_plain_columns(model) and not (
        listeners.before_insert or listeners.after_insert or listeners.before_update or listeners.after_update
    )


@cache
def _has_plain_columns(model: Model) -> bool:
    """Whether the columns have common types only, without values that the server chooses."""
    columns = model.__table__.c
    return {*inspect(model).attrs.keys()} == {*columns.keys()} and all(
        type(column.type) in PLAIN and _is_known(column) for column in columns
    )


def inserts(rows: Iterable[DeclarativeBase]) -> list[Write]:
    """The INSERTs of new rows. Unset columns get their defaults, or NULL."""
    return _writes(_insert, ((row, _all_set(row)) for row in rows))


def updates(rows: Iterable[DeclarativeBase]) -> list[Write]:
    """The UPDATEs of changed rows. They set only the columns that have changed."""
    changed = ((row, tuple(sorted(inspect(row).committed_state))) for row in rows)
    return _writes(_update, ((row, columns) for row, columns in changed if columns))


def _is_known(column: Any) -> bool:
    chosen = column.server_default, column.onupdate, column.server_onupdate
    return not any(chosen) and (column.default is None or column.default.is_scalar)


def _writes(statement: Any, rows: Iterable[tuple[DeclarativeBase, Sequence[str]]]) -> list[Write]:
    texts: dict[tuple[str, str], list[str]] = {}
    for row, columns in rows:
        values = {name: getattr(row, name) for name in ("id", *columns)}
        texts.setdefault(statement(type(row), columns), []).append(to_json(values).decode())
    return [Write(name, sql, {"rows": rows}) for (name, sql), rows in texts.items()]


def _all_set(row: DeclarativeBase) -> tuple[str, ...]:
    columns = _columns(type(row))
    for name, default in columns.items():
        if name not in vars(row):
            setattr(row, name, default)
    return tuple(columns)


@cache
def _columns(model: Model) -> dict[str, Any]:
    """The names of all columns, with their defaults."""
    return {column.key: getattr(column.default, "arg", None) for column in model.__table__.c}


@cache
def _insert(model: Model, columns: Sequence[str]) -> tuple[str, str]:
    """The name and the SQL of the write."""
    table, name = model.__tablename__, f"new_{model.__tablename__}"
    names, values = (", ".join(f'{row}"{column}"' for column in columns) for row in ("", "row."))
    rows = ROWS.format(name=name, table=table)
    return name, f'INSERT INTO "{table}" ({names}) SELECT {values} FROM {rows} ORDER BY row.id'  # noqa: S608  names from the code


@cache
def _update(model: Model, columns: Sequence[str]) -> tuple[str, str]:
    """The name and the SQL of the write."""
    table, positions = model.__tablename__, [*_columns(model)]
    name = "_".join(("changed", table, *(str(positions.index(column)) for column in columns)))
    values = ", ".join(f'"{column}" = row."{column}"' for column in columns)
    return name, f'UPDATE "{table}" SET {values} FROM {ROWS.format(name=name, table=table)} WHERE "{table}".id = row.id'  # noqa: S608  names from the code
