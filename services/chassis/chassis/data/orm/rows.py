"""Reads and locks rows by primary key: one statement for each table, however many rows there are."""

from collections.abc import Iterable
from functools import cache
from operator import itemgetter
from typing import Any

from sqlalchemy import ARRAY, Row, Select, any_, bindparam, cast, func, inspect, select, true, tuple_
from sqlalchemy.orm import DeclarativeBase

from chassis.data.driver.access import Access

LOCK_SECONDS = 0.25  # how long a transaction that several commands or events share waits for a row lock
# An always-true WHERE condition that sets `lock_timeout` for the rest of the transaction, before any row is locked.
TIMEOUT_IS_SET = select(func.set_config("lock_timeout", bindparam("timeout"), true())).scalar_subquery().is_not(None)
SET_TIMEOUT = select(TIMEOUT_IS_SET)

Model = type[DeclarativeBase]
Found = dict[Any, Row[Any]]  # by primary key; a composite one is a tuple


async def find(access: Access, model: Model, keys: Iterable[Any]) -> Found:
    """Read rows without locks. Returns those that exist."""
    return await _fetch(access, model, _finding(model), {"keys": list(keys)})


async def lock(access: Access, model: Model, keys: Iterable[Any], seconds: float | None) -> Found:
    """Like `find`, but locks the rows in sorted order. `seconds` sets the transaction's lock timeout."""
    if seconds is None:
        return await _fetch(access, model, _locking(model), {"keys": list(keys)})
    parameters = {"keys": list(keys), "timeout": timeout_of(seconds)}
    return await _fetch(access, model, _locking(model, timed=True), parameters)


def timeout_of(seconds: float) -> str:
    """Format seconds as milliseconds for `lock_timeout`. The result is at least 1, because 0 means no timeout."""
    return str(max(1, round(1000 * seconds)))


async def lock_free(access: Access, model: Model, keys: Iterable[Any]) -> Found:
    """Lock and return the rows that are free, and skip those that other transactions have locked."""
    return await _fetch(access, model, _locking(model, skip_locked=True), {"keys": list(keys)})


async def _fetch(access: Access, model: Model, query: Select[Any], parameters: dict[str, Any]) -> Found:
    key_of = itemgetter(*range(len(model.__mapper__.primary_key)))
    return {key_of(row): row for row in await access.fetch(query, parameters)}


@cache
def _locking(model: Model, *, timed: bool = False, skip_locked: bool = False) -> Select[Any]:
    mapper = inspect(model)
    query = _finding(model).order_by(*mapper.primary_key).with_for_update(skip_locked=skip_locked)
    return query.where(TIMEOUT_IS_SET) if timed else query


@cache
def _finding(model: Model) -> Select[Any]:
    """Return the query for the rows with the parameter `keys`. It selects the primary key, then all columns."""
    mapper = inspect(model)
    columns = [each.class_attribute for each in mapper.column_attrs] if mapper.inherits else [*mapper.local_table.c]
    # Select the key by the model's attributes, because `with_loader_criteria` filters do not apply to table columns.
    query, primary_key = select().select_from(model), map(mapper.get_property_by_column, mapper.primary_key)
    attributes = [each.class_attribute for each in primary_key]
    if len(attributes) > 1:
        among = tuple_(*mapper.primary_key).in_(bindparam("keys", expanding=True))
        return query.add_columns(*(each.label(None) for each in attributes), *columns).where(among)
    label = None if any(column.key == "key" for column in columns) else "key"
    (key,) = mapper.primary_key
    # The subquery hides the number of keys from the planner, which would otherwise replan each query for one key.
    keys = cast(select(bindparam("keys", type_=ARRAY(key.type))).scalar_subquery(), ARRAY(key.type))
    return query.add_columns(attributes[0].label(label), *columns).where(key == any_(keys))
