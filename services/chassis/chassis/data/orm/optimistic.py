"""Optimistic locking for every mapped row: an object that was read without a lock is compared with its row.

A difference is a conflict, unless this transaction has caused it with a statement or a trigger. Its version of the row
then hides whether another transaction came first, so a second connection reads the last committed version.
"""

import re
from collections.abc import Iterable, Iterator
from functools import cache
from itertools import islice
from typing import Any
from weakref import WeakKeyDictionary

from sqlalchemy import Connection, literal_column, select, text, tuple_
from sqlalchemy.exc import ProgrammingError
from sqlalchemy.ext.asyncio import AsyncEngine
from sqlalchemy.orm import InstanceState, Mapper, Session
from sqlalchemy.sql import ClauseElement

from chassis.data.driver.compiled import DIALECT
from chassis.data.driver.internals import previous_values
from chassis.data.row_security import SETTING

KEYS_PER_STATEMENT = 1000  # the protocol limits the number of parameters
ADDRESS = re.compile(r" at 0x[0-9a-f]+>")  # in the default `repr` of an object
# A visible row whose writer is still in progress was written by this transaction, maybe within a savepoint.
IS_OWN_WRITE = text("""
    SELECT bool_or(pg_xact_status(CAST(CAST(CAST(CAST(own AS text) AS bigint) + age(xid(own)) - age AS text) AS xid8))
                   = 'in progress')
    FROM pg_current_xact_id() AS own, unnest(CAST(:ages AS bigint[])) AS age
""")
SCOPE = text("""
    SELECT current_setting('search_path'), bool_or(row_security_active(oid))
    FROM pg_class WHERE relname = ANY(CAST(:tables AS text[]))
""")
ENTER_SCOPE = text(f"SELECT set_config('search_path', :path, true), set_config('{SETTING}', 'on', true)")

State = InstanceState[Any]
Values = dict[str, str]  # the `repr` of each, by attribute


class UnlockedRows(WeakKeyDictionary[State, Values]):
    """The values with which a session's objects were read. `spare_engine` is that of its `Owner`."""

    def __init__(self, spare_engine: AsyncEngine | None) -> None:
        super().__init__()
        self._spare_engine = spare_engine

    def remember(self, state: State, names: Iterable[str] | None = None) -> None:
        """Note that these attributes, or all, have their stored values."""
        columns = stored_attributes(state.mapper).intersection(state.dict, names or state.dict)
        values = {**state.dict, **previous_values(state.obj())} if state.modified else state.dict
        self.setdefault(state, {}).update({name: repr(values[name]) for name in columns})

    def differing(self, state: State, stored: Values) -> set[str]:
        """The attributes that were read with other values. An SQL expression uses the current one instead."""
        return {
            name
            for name, read in self[state].items()
            if ADDRESS.sub("", read) != ADDRESS.sub("", stored.get(name, read))
            and not isinstance(state.dict.get(name), ClauseElement)
        }

    def conflicts(self, connection: Connection, state: State, stored: Values | None, *, deleting: bool) -> bool:
        """Whether a write would lose another transaction's change of a row that differs, or repeat its deletion."""
        if stored is None:  # this transaction may have deleted it, as by a cascade
            return not deleting or self._changed_by_others(connection, state, exists=False)
        assigned = {
            name for name in previous_values(state.obj()) if not isinstance(state.dict.get(name), ClauseElement)
        }
        if not (assigned or deleting):
            return False
        if not _is_own_write(connection, state):
            return True
        overwritten = {name for name in self.differing(state, stored) if deleting or name in assigned}
        if overwritten and self._changed_by_others(connection, state, overwritten):
            return True
        for name in assigned:  # the row is locked, and gets these values now
            self[state].pop(name, None)
        return False

    def _changed_by_others(
        self, own: Connection, state: State, names: set[str] | None = None, *, exists: bool = True
    ) -> bool:
        """Whether the committed row may differ from what was read, in these attributes or in any."""
        if self._spare_engine is None:
            return False
        path, is_secured = own.execute(SCOPE, {"tables": [table.name for table in state.mapper.tables]}).one()
        schemas = {"schema_translate_map": own.get_execution_options().get("schema_translate_map")}
        with Session(self._spare_engine.sync_engine) as session:  # its listeners choose the tenant
            second = session.connection(execution_options=schemas)
            second.execute(ENTER_SCOPE, {"path": path})
            committed = dict(stored_values(second, [state], lock=False)).get(state)
        if committed is None:  # if it exists and is not hidden, this transaction has inserted it
            return is_secured or not exists
        return any(names is None or name in names for name in self.differing(state, committed))


def stored_values(connection: Connection, states: Iterable[Any], *, lock: bool) -> Iterator[tuple[State, Values]]:
    """Yield each object that has a row, with the stored values of its loaded columns."""
    by_mapper: dict[Mapper[Any], dict[tuple[str, ...], Any]] = {}
    for state in states:  # by text, because a new object may have a string for a UUID
        by_mapper.setdefault(state.mapper, {})[*map(str, state.identity)] = state
    for mapper, by_key in by_mapper.items():
        names = sorted(stored_attributes(mapper) & {name for state in by_key.values() for name in state.dict})
        keys = [state.identity for state in by_key.values()]
        columns = [mapper.class_manager[name] for name in names]
        for key, values in read_rows(connection, mapper, keys, *columns, lock=lock):
            if state := by_key.get(tuple(map(str, key))):
                yield state, dict(zip(names, map(repr, values), strict=True))


def read_rows(
    connection: Connection, mapper: Mapper[Any], keys: Iterable[Any], *columns: Any, lock: bool
) -> Iterator[Any]:
    """Read rows by primary key, without a flush. Yields the key and these columns of each."""
    key, wanted = mapper.primary_key, iter(keys)
    query = select(*key, *columns).select_from(mapper).order_by(*key)
    query = query.with_for_update(key_share=True, of=mapper.tables) if lock else query
    while some := [*islice(wanted, KEYS_PER_STATEMENT)]:
        for row in connection.execute(query.where(tuple_(*key).in_(some))):
            yield row[: len(key)], row[len(key) :]


def _is_own_write(connection: Connection, state: State) -> bool:
    tables = (DIALECT.identifier_preparer.quote(table.name) for table in state.mapper.tables)
    columns: list[Any] = [literal_column(f"age({table}.xmin)") for table in tables]
    try:
        with connection.begin_nested():
            [(_, ages)] = read_rows(connection, state.mapper, [state.identity], *columns, lock=False)
    except ProgrammingError:  # a view has no `xmin`
        return False
    return bool(connection.scalar(IS_OWN_WRITE, {"ages": ages}))


@cache
def stored_attributes(mapper: Mapper[Any]) -> set[str]:
    """The attributes that have a column, unlike those of `column_property`."""
    return {name for name, column in mapper.columns.items() if getattr(column, "table", None) in mapper.tables}
