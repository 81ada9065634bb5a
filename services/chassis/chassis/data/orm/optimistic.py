"""Optimistic locking for every mapped row: before a write, an object read without a lock is compared with its row.

A difference is a conflict, unless this transaction caused it with a statement or a trigger. Such a write by this
transaction hides any earlier change by another transaction, so a second connection then reads the last committed
version of the row.
"""

import re
from collections.abc import Iterable, Iterator
from functools import cache
from itertools import islice
from typing import Any
from weakref import WeakKeyDictionary, WeakSet

from sqlalchemy import Connection, literal_column, select, text, tuple_
from sqlalchemy.exc import DBAPIError, ProgrammingError
from sqlalchemy.ext.asyncio import AsyncEngine
from sqlalchemy.orm import InstanceState, Mapper, Session
from sqlalchemy.sql import ClauseElement

from chassis.data.driver.compiled import DIALECT
from chassis.data.driver.internals import previous_values
from chassis.data.errors import lock_timed_out
from chassis.data.orm.fingerprints import fingerprint
from chassis.data.row_security import FIND_HIDDEN, SETTING

KEYS_PER_STATEMENT = 1000  # the protocol limits the number of parameters
ADDRESS = re.compile(rb" at 0x[0-9a-f]+>")  # in the default `repr` of an object
# Whether this transaction wrote a row, given the age of the row's `xmin`. A visible row whose writer is still in
# progress can only have been written by this transaction, maybe within a savepoint.
IS_OWN_WRITE = text("""
    SELECT bool_or(pg_xact_status(CAST(CAST(CAST(CAST(own AS text) AS bigint) + age(xid(own)) - age AS text) AS xid8))
                   = 'in progress')
    FROM pg_current_xact_id() AS own, unnest(CAST(:ages AS bigint[])) AS age
""")
# `SCOPE` reads the search path and the tables under row-level security. `ENTER_SCOPE` gives the second connection the
# same search path, and access to all tenants' rows.
SCOPE = text("""
    SELECT current_setting('search_path'), array_agg(CAST(CAST(oid AS regclass) AS text))
    FROM pg_class WHERE relname = ANY(CAST(:tables AS text[])) AND row_security_active(oid)
""")
ENTER_SCOPE = text(f"""
    SELECT set_config('search_path', :path, true), set_config('{SETTING}', 'on', true),
           set_config('lock_timeout', '250ms', true)
""")

State = InstanceState[Any]
Values = dict[str, bytes]  # the fingerprint of each value, by attribute


class UnlockedRows(WeakKeyDictionary[State, Values]):
    """The values with which a session's unlocked objects were read. `spare_engine` opens the second connection."""

    def __init__(self, spare_engine: AsyncEngine | None) -> None:
        super().__init__()
        self._spare_engine = spare_engine
        self._written: WeakSet[State] = WeakSet()  # rows that are locked by now, but whose objects may be outdated

    def remember(self, state: State, names: Iterable[str] | None = None) -> None:
        """Record the values that the database has for these attributes, or for all."""
        columns = stored_attributes(state.mapper).intersection(state.dict, names or state.dict)
        values = {**state.dict, **previous_values(state.obj())} if state.modified else state.dict
        self.setdefault(state, {}).update({name: fingerprint(values[name]) for name in columns})

    def differing(self, state: State, stored: Values) -> set[str]:
        """Return the attributes whose `stored` value is not the one read. Skips those assigned an SQL expression."""
        return {
            name
            for name, read in self[state].items()
            if ADDRESS.sub(b"", read) != ADDRESS.sub(b"", stored.get(name, read))
            and not isinstance(state.dict.get(name), ClauseElement)
        }

    def conflicts(self, connection: Connection, state: State, stored: Values | None, *, deleting: bool) -> bool:
        """For a row that differs from its object: whether a write would lose another's change, or delete it twice."""
        if stored is None:  # the row is gone, but this transaction may have deleted it, for example by a cascade
            return not deleting or bool(self._changed_by_others(connection, state, exists=False))
        changed = previous_values(state.obj())
        assigned = {name for name in changed if not isinstance(state.dict.get(name), ClauseElement)}
        if (assigned or deleting) and not _is_own_write(connection, state):
            return True
        overwritten = {name for name in self.differing(state, stored) if deleting or name in assigned}
        if overwritten and overwritten & self._changed_by_others(connection, state):
            return True
        for name in assigned:  # the row is locked, and gets these values now
            self[state].pop(name, None)
        self._written.add(state)
        return False

    def renew(self, connection: Connection, held: Iterable[State]) -> None:
        """Before a commit releases the locks, record the rows' values, except those that other transactions changed."""
        written, self._written = {state for state in self._written if state in self}, WeakSet()
        for state, stored in stored_values(connection, {*held, *written}, lock=False):
            foreign = self._changed_by_others(connection, state) if state in written else ()
            self[state] = stored | {name: self[state][name] for name in foreign}

    def _changed_by_others(self, own: Connection, state: State, *, exists: bool = True) -> set[str]:
        """Return the attributes whose committed values differ from those that were read; all, if that is unknown."""
        if self._spare_engine is None:
            return set()
        path, tables = own.execute(SCOPE, {"tables": [table.name for table in state.mapper.tables]}).one()
        schemas = {"schema_translate_map": own.get_execution_options().get("schema_translate_map")}
        try:
            with Session(self._spare_engine.sync_engine) as session:  # the service's session listeners set the tenant
                second = session.connection(execution_options=schemas)
                second.execute(ENTER_SCOPE, {"path": path})
                committed = dict(stored_values(second, [state], lock=False)).get(state)
        except DBAPIError as error:
            if not lock_timed_out(error):  # a timeout means that this transaction holds or blocks a table lock
                raise
            return {*self[state]}
        if committed is not None:
            return self.differing(state, committed)
        is_inserted = exists and not own.execute(FIND_HIDDEN, {"tables": tables, "commands": ["SELECT"]}).first()
        return set() if is_inserted else {*self[state]}


def stored_values(connection: Connection, states: Iterable[Any], *, lock: bool) -> Iterator[tuple[State, Values]]:
    """Yield each object that has a row, with the stored values of its loaded columns."""
    by_mapper: dict[Mapper[Any], dict[tuple[str, ...], Any]] = {}
    for state in states:  # keys are compared as text, because a new object may have a string in place of a UUID
        by_mapper.setdefault(state.mapper, {})[*map(str, state.identity)] = state
    for mapper, by_key in by_mapper.items():
        names = sorted(stored_attributes(mapper) & {name for state in by_key.values() for name in state.dict})
        keys = [state.identity for state in by_key.values()]
        columns = [mapper.class_manager[name] for name in names]
        for key, values in read_rows(connection, mapper, keys, *columns, lock=lock):
            if state := by_key.get(tuple(map(str, key))):
                yield state, dict(zip(names, map(fingerprint, values), strict=True))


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
    """Return the attributes that are stored in a column, without those that `column_property` computes."""
    return {name for name, column in mapper.columns.items() if getattr(column, "table", None) in mapper.tables}
