"""The session of a transaction: SQLAlchemy's own, with autoflush, and two protections against lost updates.

- An object that was read without a lock is compared with its row before it is written (*optimistic locking*). After a
  conflict, the retry locks the row before it reads it, so that it cannot lose again.
- A dict or list of a locked row that is changed in place is written.
"""

import re
from collections.abc import Callable, Iterable, Iterator
from functools import cache
from itertools import islice
from typing import Any, Protocol
from weakref import WeakKeyDictionary, WeakSet

from sqlalchemy import Connection, Engine, Result, event, literal_column, select, text, tuple_
from sqlalchemy.exc import ProgrammingError
from sqlalchemy.ext.asyncio import AsyncSession
from sqlalchemy.orm import (
    InstanceState,
    Mapper,
    ORMExecuteState,
    QueryContext,
    Session,
    SessionTransaction,
    UOWTransaction,
)
from sqlalchemy.orm.attributes import flag_modified, instance_state
from sqlalchemy.orm.exc import StaleDataError
from sqlalchemy.schema import sort_tables
from sqlalchemy.sql import ClauseElement
from sqlalchemy.types import Indexable, TypeDecorator
from sqlalchemy.util import await_only, greenlet_spawn

from chassis.compat.values import coerce_values
from chassis.data.aggregate import Aggregate
from chassis.data.driver.access import DriverAccess
from chassis.data.driver.compiled import DIALECT
from chassis.data.driver.internals import GuardedConnection, lock_clause, previous_values, save_in_sequence
from chassis.data.errors import ClosedError

RECENT_ROWS = 32  # of a handler, that each read checks for unnoticed changes; all would take quadratic time
KEYS_PER_STATEMENT = 1000  # the protocol limits the number of parameters
ADDRESS = re.compile(r" at 0x[0-9a-f]+>")  # in the default `repr` of an object
# A visible row whose writer is still in progress was written by this transaction, maybe within a savepoint.
IS_OWN_WRITE = text("""
    SELECT bool_or(pg_xact_status(CAST(CAST(CAST(CAST(own AS text) AS bigint) + age(xid(own)) - age AS text) AS xid8))
                   = 'in progress')
    FROM pg_current_xact_id() AS own, unnest(CAST(:ages AS bigint[])) AS age
""")

State = InstanceState[Any]
Contended = dict[Mapper[Any], set[tuple[Any, ...]]]  # primary keys


class Owner(Protocol):
    """The transaction to which a session belongs."""

    access: DriverAccess
    is_atomic: bool  # whether only its boundary may commit
    contended: Contended  # the rows whose conflicts have ended its earlier attempts

    async def commit(self) -> None: ...
    async def rollback(self) -> None: ...

    def savepoint(self) -> Callable[[], None]:
        """A savepoint begins. Returns the function to call if it is rolled back."""

    def rolled_back(self) -> None:
        """The whole transaction was rolled back."""


class Snapshot:
    """The dicts and lists in a row's columns, as text. SQLAlchemy does not notice when they are changed in place."""

    def __init__(self, row: Any) -> None:
        self.row = row
        self.texts = self._read() if instance_state(row).key else {}  # a new row is written whole

    def _read(self) -> dict[str, str]:
        values, names = vars(self.row), _containers(self.row.__mapper__)
        return (
            {name: repr(values[name]) for name in names if isinstance(values.get(name), dict | list)} if names else {}
        )

    def renew(self, names: Iterable[str] | None = None) -> None:
        """Accept the present values of these attributes, or of all, as stored."""
        now = self._read()
        self.texts = now if names is None else self.texts | {name: now[name] for name in names if name in now}

    def changed(self) -> list[str]:
        values = vars(self.row)
        return [name for name, before in self.texts.items() if name in values and repr(values[name]) != before]

    def flag_changes(self) -> None:
        """Tell SQLAlchemy what was changed."""
        for name in self.changed() if self.texts else ():
            flag_modified(self.row, name)


class TrackingSession(Session):
    """Knows which rows the transaction has locked, and what the others were when they were read."""

    def __init__(self, *, owner: Owner, held: dict[Any, None], **options: Any):
        super().__init__(expire_on_commit=False, join_transaction_mode="control_fully", **options)
        self.owner = owner
        self.closed = False
        self._created: dict[Mapper[Any], None] = {}  # the models of `create` since the last flush
        self._held = held  # the identity keys of locked rows, oldest first
        self._watched: dict[State, Snapshot] = {}
        self._mutable: dict[State, Snapshot] = {}  # those of them that have a dict or a list
        self._unlocked: WeakKeyDictionary[State, dict[str, str]] = WeakKeyDictionary()
        self._outdated: WeakSet[State] = WeakSet()  # of those: changed by another transaction, and then by this one
        self._savepoints: WeakKeyDictionary[SessionTransaction, tuple[int, Callable[[], None]]] = WeakKeyDictionary()
        if owner.contended:
            event.listen(self, "do_orm_execute", self._lock_contended)

    def get_bind(self, *_: Any, **__: Any) -> Connection | Engine:
        bind, self.owner.access.needs_reset = self.owner.access.bind(), True
        if isinstance(bind, GuardedConnection):
            bind.guard = self._guard
        return bind

    # The owner ends the transaction, so that rows and their events are committed together.

    def _guard(self, ending: str) -> None:
        if self.owner.is_atomic:
            if ending == "commit":
                raise RuntimeError("a handler is one transaction, so it must not commit its connection: use `flush`")
            self.owner.rolled_back()

    def commit(self) -> None:
        await_only(self.owner.commit())

    def rollback(self) -> None:
        await_only(self.owner.rollback())

    def begin(self, nested: bool = False) -> SessionTransaction:  # noqa: FBT001, FBT002  SQLAlchemy's signature
        """The transaction has begun already, so this is a savepoint."""
        self.flush_all()
        return super().begin(nested=True)

    def close(self) -> None:
        """Does nothing: the session ends with its transaction."""

    reset = close

    def adopt(self, snapshot: Snapshot) -> None:
        """Add a row that was locked or created outside of the session."""
        if (state := instance_state(snapshot.row)).transient:
            self._created[state.mapper] = None
        self.add(snapshot.row)
        self.watch(snapshot)

    def watch(self, snapshot: Snapshot) -> None:
        """Write what is changed in place in this locked or new row."""
        state = instance_state(snapshot.row)
        self._watched[state] = snapshot
        if snapshot.texts:
            self._mutable[state] = snapshot

    def flush(self, objects: Any = None) -> None:
        for snapshot in islice(reversed(self._mutable.values()), RECENT_ROWS):
            snapshot.flag_changes()
        pending = map(instance_state, (*self.new, *self.dirty)) if self._watched and self.may_have_changes else ()
        written = [self._watched[state] for state in pending if state in self._watched]
        for snapshot in written:
            snapshot.flag_changes()
            coerce_values(snapshot.row)
        super().flush(objects)
        for snapshot in written:
            snapshot.renew()
            self.watch(snapshot)

    def hold(self, state: State) -> None:
        """Note that the row is locked, and that its object is current."""
        self._held[state.key] = None
        self._unlocked.pop(state, None)

    def flush_row(self, key: Any) -> None:
        """Flush, with the changes in place of the row that has this identity key."""
        if (row := self.identity_map.get(key)) is not None and instance_state(row) in self._watched:
            self._watched[instance_state(row)].flag_changes()
        self.flush()

    @property
    def may_have_changes(self) -> bool:
        return bool(self._mutable or self.identity_map.check_modified() or self.new or self.deleted)

    def flush_all(self, validate: Callable[[], None] | None = None) -> None:
        """Flush, with the changes in place of all locked rows. `validate` may load expired attributes before that."""
        if validate:
            validate()
        for snapshot in self._mutable.values():
            snapshot.flag_changes()
        self.flush()

    def loaded(self, state: State, context: QueryContext | None, names: Iterable[str] | None) -> None:
        """Note that these attributes, or all, were read from the database."""
        lock = lock_clause(context and context.query)
        if state in self._watched:
            self._watched[state].renew(names)
            self.watch(self._watched[state])
        elif lock is not None or state.key in self._held:
            self.watch(Snapshot(state.obj()))
        if lock is not None and not lock.read and lock.of is None:
            self._held[state.key] = None
        if state.key in self._held and names is None:
            self._unlocked.pop(state, None)
        elif context:
            self._remember(state, names)

    def _remember(self, state: State, names: Iterable[str] | None = None) -> None:
        columns = _columns(state.mapper).intersection(state.dict, names or state.dict)
        values = {**state.dict, **previous_values(state.obj())} if state.modified else state.dict
        self._unlocked.setdefault(state, {}).update({name: repr(values[name]) for name in columns})

    def remember_locked(self) -> None:
        """A commit is about to end the locks. The server may have normalized the values that were assigned."""
        held = [state for state in self.identity_map.all_states() if state.key in self._held]
        self._unlocked.update(self._stored(held, lock=False))

    def detached_to_persistent(self, row: object) -> None:
        if (state := instance_state(row)).key not in self._held:
            self._remember(state)

    def before_flush(self, flush: UOWTransaction, _: object) -> None:
        changed = (row for row in self.dirty if instance_state(row) in self._unlocked and self.is_modified(row))
        states = map(instance_state, (*changed, *self.deleted))
        self._lock_unchanged([state for state in states if state in self._unlocked])
        if self._created:  # a set-wise write would check foreign keys at its end
            updated = (instance_state(row).mapper for row in self.dirty if isinstance(row, Aggregate))
            unrelated = (each for each in (*self._created, *updated) if not each.relationships and not each.inherits)
            mappers: dict[Any, Mapper[Any]] = {mapper.local_table: mapper for mapper in unrelated}
            if len(mappers) > 1:
                save_in_sequence(flush, [mappers[table] for table in sort_tables(mappers)])
        self._created.clear()

    def _lock_unchanged(self, states: list[Any]) -> None:
        """Lock these rows. Raises `StaleDataError` if another transaction has changed one since it was read."""
        for state, stored in self._stored(states):
            differs = any(
                ADDRESS.sub("", read) != ADDRESS.sub("", stored.get(name, read))
                for name, read in self._unlocked[state].items()
                if not isinstance(state.dict.get(name), ClauseElement)
            )
            if not differs or (state not in self._outdated and self._is_own_write(state.mapper, state.identity)):
                self.hold(state)
            elif _has_only_expressions(state.obj()) and state.obj() not in self.deleted:
                self._outdated.add(state)
            else:
                for each in states:
                    self.owner.contended.setdefault(each.mapper.base_mapper, set()).add(each.identity)
                raise StaleDataError(f"a {state.class_.__name__} was changed by another transaction after it was read")

    def _stored(self, states: Iterable[Any], *, lock: bool = True) -> Iterator[tuple[Any, dict[str, str]]]:
        """Yields each object with the stored values of its loaded columns."""
        by_mapper: dict[Mapper[Any], dict[tuple[str, ...], Any]] = {}
        for state in states:  # by text, because a new object may have a string for a UUID
            by_mapper.setdefault(state.mapper, {})[*map(str, state.identity)] = state
        for mapper, by_key in by_mapper.items():
            names = sorted(_columns(mapper) & {name for state in by_key.values() for name in state.dict})
            keys = [state.identity for state in by_key.values()]
            columns = [mapper.class_manager[name] for name in names]
            for key, values in self._read(mapper, keys, *columns, lock=lock):
                if state := by_key.get(tuple(map(str, key))):
                    yield state, dict(zip(names, map(repr, values), strict=True))

    def _is_own_write(self, mapper: Mapper[Any], key: tuple[Any, ...]) -> bool:
        tables = (DIALECT.identifier_preparer.quote(table.name) for table in mapper.tables)
        connection = self.connection()
        columns: list[Any] = [literal_column(f"age({table}.xmin)") for table in tables]
        try:
            with connection.begin_nested():
                [(_, ages)] = self._read(mapper, [key], *columns, lock=False)
        except ProgrammingError:  # a view has no `xmin`
            return False
        return bool(connection.scalar(IS_OWN_WRITE, {"ages": ages}))

    def _lock_contended(self, execution: ORMExecuteState) -> None:
        """Lock as late as possible: the code may have to choose its tenant first."""
        related = (each.mapper for mapper in execution.all_mappers for each in mapper.relationships)
        for mapper in (each.base_mapper for each in (*execution.all_mappers, *related)):
            identity = mapper.identity_key_from_primary_key
            keys = [key for key in self.owner.contended.get(mapper, ()) if identity(key) not in self._held]
            self._held.update((identity(key), None) for key, _ in self._read(mapper, keys))

    def _read(self, mapper: Mapper[Any], keys: Iterable[Any], *columns: Any, lock: bool = True) -> Iterator[Any]:
        """Read rows by primary key, without a flush. Yields the key and these columns of each."""
        key, wanted = mapper.primary_key, iter(keys)
        query = select(*key, *columns).select_from(mapper).order_by(*key)
        query = query.with_for_update(key_share=True, of=mapper.tables) if lock else query
        while some := [*islice(wanted, KEYS_PER_STATEMENT)]:
            for row in self.connection().execute(query.where(tuple_(*key).in_(some))):
                yield row[: len(key)], row[len(key) :]

    def pending_to_persistent(self, row: object) -> None:
        self.hold(instance_state(row))
        if isinstance(row, Aggregate) and (snapshot := Snapshot(row)).texts:
            self.watch(snapshot)

    def after_transaction_create(self, scope: SessionTransaction) -> None:
        if self.closed:
            scope.close()
            raise ClosedError
        if scope.nested:
            self._savepoints[scope] = len(self._held), self.owner.savepoint()

    def after_soft_rollback(self, scope: SessionTransaction) -> None:
        while scope.parent is not None and not scope.nested:  # a failed flush rolls back what is around it
            scope = scope.parent
        if scope.parent is None:
            self.owner.rolled_back()
        elif savepoint := self._savepoints.pop(scope, None):
            count, undo = savepoint
            for state, snapshot in self._mutable.items():
                if state.persistent and snapshot.changed():
                    self.expire(snapshot.row)
            while len(self._held) > count:  # the server has released these locks
                if (row := self.identity_map.get(self._held.popitem()[0])) is not None:
                    self._remember(instance_state(row))
            undo()


class TransactionSession(AsyncSession):
    sync_session_class = TrackingSession
    sync_session: TrackingSession

    async def flush(self, objects: Any = None) -> None:
        await greenlet_spawn(self.sync_session.flush_all)

    async def exec(self, statement: Any, **options: Any) -> Any:
        """SQLModel's name for `execute`."""
        return as_in_sqlmodel(statement, await self.execute(statement, **options))


def as_in_sqlmodel(statement: Any, result: Result[Any]) -> Any:
    """SQLModel's `select` of one model or column yields values, not rows. It is optional, so it is not imported."""
    is_scalar = type(statement).__name__ == "SelectOfScalar" and len(statement.column_descriptions) == 1
    return result.scalars() if is_scalar else result


def has_load_listeners(model: Any) -> bool:
    """Whether code of the service runs when a row is loaded or refreshed."""
    dispatch = model.__mapper__.class_manager.dispatch
    return len(dispatch.load) + len(dispatch.refresh) > 2


def _has_only_expressions(row: object) -> bool:
    """An SQL expression works on the current value, so it loses no update."""
    return all(isinstance(vars(row).get(name), ClauseElement) for name in previous_values(row))


@cache
def _containers(mapper: Mapper[Any]) -> list[str]:
    """The columns that may hold a dict or a list."""
    return [name for name in _columns(mapper) if isinstance(mapper.columns[name].type, Indexable | TypeDecorator)]


@cache
def _columns(mapper: Mapper[Any]) -> set[str]:
    """The attributes that are stored, unlike those of `column_property`."""
    return {name for name, column in mapper.columns.items() if getattr(column, "table", None) in mapper.tables}


@event.listens_for(Mapper, "load", raw=True)
@event.listens_for(Mapper, "refresh", raw=True)
def _loaded(state: State, context: object, names: Iterable[str] | None = None) -> None:
    if isinstance(session := state.session, TrackingSession) and state.key is not None:
        session.loaded(state, context if isinstance(context, QueryContext) else None, names)


LISTENERS = "before_flush pending_to_persistent detached_to_persistent after_transaction_create after_soft_rollback"
for _name in LISTENERS.split():
    event.listen(TrackingSession, _name, getattr(TrackingSession, _name))
