"""The session of a transaction: SQLAlchemy's own, with autoflush, and two protections against lost updates.

- An object that was read without a lock is compared with its row before it is written or deleted (`optimistic`).
  After a conflict, the retry locks the row before reading it, so that the conflict cannot recur.
- In-place changes of a column's value, such as a dict or a list, are detected and written.
"""

from collections.abc import Callable, Iterable
from dataclasses import is_dataclass
from functools import cache
from itertools import islice
from typing import Any, Protocol
from weakref import WeakKeyDictionary

from pydantic import BaseModel
from sqlalchemy import Connection, Engine, Result, event
from sqlalchemy.ext.asyncio import AsyncEngine, AsyncSession
from sqlalchemy.orm import (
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
from sqlalchemy.types import Indexable, TypeDecorator
from sqlalchemy.util import await_only, greenlet_spawn
from sqlalchemy.util.concurrency import in_greenlet

from chassis.data.aggregate import Aggregate
from chassis.data.driver.access import DriverAccess
from chassis.data.driver.internals import GuardedConnection, lock_clause, save_in_sequence
from chassis.data.errors import ClosedError
from chassis.data.orm.fingerprints import fingerprint
from chassis.data.orm.optimistic import State, UnlockedRows, read_rows, stored_attributes, stored_values

RECENT_ROWS = 32  # how many recent rows each read checks for in-place changes; checking all would take quadratic time

Contended = dict[Mapper[Any], set[tuple[Any, ...]]]  # the primary keys of rows that had conflicts, by model


class Owner(Protocol):
    """The transaction to which a session belongs."""

    access: DriverAccess
    is_atomic: bool  # whether only the chassis may commit, and the handler may not
    may_have_committed: bool
    contended: Contended  # the rows on which earlier attempts of the transaction had conflicts
    # Opens a second connection; `None` if no other transaction can see this one's rows.
    spare_engine: AsyncEngine | None

    async def commit(self) -> None: ...
    async def rollback(self) -> None: ...
    def place(self, row: Aggregate) -> int: ...

    def savepoint(self) -> Callable[[], None]:
        """Called when a savepoint begins. Returns the function to call if the savepoint is rolled back."""

    def rolled_back(self) -> None:
        """Called after the whole transaction was rolled back."""


class Snapshot:
    """Detects in-place changes of the values in a row's columns, which SQLAlchemy does not notice."""

    def __init__(self, row: Any) -> None:
        self.row = row
        self.before = self._read() if instance_state(row).key else {}  # a new row is written whole

    def _read(self) -> dict[str, bytes]:
        values, names = vars(self.row), _containers(self.row.__mapper__)
        return {name: fingerprint(values[name]) for name in names if _is_mutable(values.get(name))} if names else {}

    def renew(self, names: Iterable[str] | None = None) -> None:
        """Accept the present values of these attributes, or of all, as stored."""
        now = self._read()
        self.before = now if names is None else self.before | {name: now[name] for name in names if name in now}

    def changed(self) -> list[str]:
        values = vars(self.row)
        return [name for name, old in self.before.items() if name in values and fingerprint(values[name]) != old]

    def flag_changes(self) -> None:
        """Flag the attributes that were changed in place as modified."""
        for name in self.changed() if self.before else ():
            flag_modified(self.row, name)


class TrackingSession(Session):
    """A session that tracks which rows the transaction has locked, and the values with which it read the others."""

    def __init__(self, *, owner: Owner, held: dict[Any, None], **options: Any):
        super().__init__(expire_on_commit=False, join_transaction_mode="control_fully", **options)
        self.owner = owner
        self.closed = False
        # Whether to call the `after_begin` listeners, which may set a tenant, at the next use.
        self.begins_again = False
        self._created: dict[Mapper[Any], None] = {}  # the models of the new rows that were adopted since the last flush
        self._added: dict[Any, Aggregate | int | None] = {}  # new aggregates by id; once written, their partitions
        self._aggregates: dict[Mapper[Any], None] = {}  # the models of all aggregates that were loaded or adopted
        self._held = held  # the identity keys of locked rows, oldest first
        self._watched: dict[State, Snapshot] = {}
        self._mutable: dict[State, Snapshot] = {}  # the watched rows that have a mutable value
        self._unlocked = UnlockedRows(owner.spare_engine)
        self._savepoints: WeakKeyDictionary[SessionTransaction, tuple[int, Callable[[], None]]] = WeakKeyDictionary()
        if owner.contended:
            event.listen(self, "do_orm_execute", self._lock_contended)

    def get_bind(self, *_: Any, **__: Any) -> Connection | Engine:
        bind, self.owner.access.needs_reset = self.owner.access.bind(), True
        if isinstance(bind, GuardedConnection):
            bind.guard = self._guard
        if self.begins_again and in_greenlet():
            self.begins_again = False
            announce_begin(self)
        return bind

    # Only the owning transaction may commit or roll back, so that rows and their events are committed together.

    def _guard(self, ending: str) -> None:
        if self.owner.is_atomic:
            if ending == "commit":
                raise RuntimeError("a handler is one transaction, so it must not commit its connection: use `flush`")
            self.owner.rolled_back()
        elif ending == "commit":
            self.owner.may_have_committed = True

    def commit(self) -> None:
        await_only(self.owner.commit())

    def rollback(self) -> None:
        await_only(self.owner.rollback())

    def begin(self, nested: bool = False) -> SessionTransaction:  # noqa: FBT001, FBT002  SQLAlchemy's signature
        """Begin a savepoint, because the transaction has begun already."""
        self.flush_all()
        return super().begin(nested=True)

    def close(self) -> None:
        """Does nothing: the session ends with its transaction."""

    reset = close

    def adopt(self, snapshot: Snapshot) -> None:
        """Add a row that was locked or created outside of the session."""
        if (state := instance_state(snapshot.row)).transient:
            self._created[state.mapper] = None
        self._note_model(state)
        self.add(snapshot.row)
        self.watch(snapshot)

    def _note_model(self, state: State) -> None:
        if issubclass(state.class_, Aggregate):
            self._aggregates[state.mapper] = None

    def partition_of(self, id_: Any, asking: Aggregate) -> int | None:
        """Return the partition of the session's aggregate with this id, if there is one besides `asking`."""
        for mapper in self._aggregates:
            if isinstance(row := self.identity_map.get(mapper.identity_key_from_primary_key((id_,))), Aggregate):
                return row.partition
        if isinstance(added := self._added.get(id_), Aggregate):
            return None if added is asking else self.owner.place(added)
        return added

    def watch(self, snapshot: Snapshot) -> None:
        """Track in-place changes of this row, so that a flush writes them. The session then keeps the row alive."""
        state = instance_state(snapshot.row)
        self._watched[state] = snapshot
        if snapshot.before:
            self._mutable[state] = snapshot

    def flush(self, objects: Any = None) -> None:
        for snapshot in islice(reversed(self._mutable.values()), RECENT_ROWS):
            snapshot.flag_changes()
        pending = map(instance_state, (*self.new, *self.dirty)) if self._watched and self.may_have_changes else ()
        written = [self._watched[state] for state in pending if state in self._watched]
        for snapshot in written:
            snapshot.flag_changes()
        super().flush(objects)
        for snapshot in written:
            snapshot.renew()
            self.watch(snapshot)

    def hold(self, state: State) -> None:
        """Record that the row is locked, and that its object is up to date."""
        self._held[state.key] = None
        self._unlocked.pop(state, None)

    def flush_row(self, key: Any) -> None:
        """Flush, including the in-place changes of the row with this identity key."""
        if (row := self.identity_map.get(key)) is not None and instance_state(row) in self._watched:
            self._watched[instance_state(row)].flag_changes()
        self.flush()

    @property
    def may_have_changes(self) -> bool:
        return bool(self._mutable or self.identity_map.check_modified() or self.new or self.deleted)

    def flush_all(self, validate: Callable[[], None] | None = None) -> None:
        """Flush, including the in-place changes of all rows. `validate` runs first, and may load attributes."""
        if validate:
            validate()
        for snapshot in self._mutable.values():
            snapshot.flag_changes()
        self.flush()

    def loaded(self, state: State, context: QueryContext | None, names: Iterable[str] | None) -> None:
        """Note that these attributes, or all, were read from the database."""
        self._note_model(state)
        lock = lock_clause(context and context.query)
        if state in self._watched:
            self._watched[state].renew(names)
            self.watch(self._watched[state])
        elif lock is not None or state.key in self._held or _containers(state.mapper):
            self.watch(Snapshot(state.obj()))
        if lock is not None and not lock.read and lock.of is None:
            self._held[state.key] = None
        if state.key in self._held and names is None:
            self._unlocked.pop(state, None)
        elif context:
            self._unlocked.remember(state, names)

    def remember_locked(self) -> None:
        """Reread the locked rows before a commit releases them, because Postgres may have normalized written values."""
        held = [state for state in self.identity_map.all_states() if state.key in self._held]
        if held or self._unlocked:
            self._unlocked.renew(self.connection(), held)

    def detached_to_persistent(self, row: object) -> None:
        if (state := instance_state(row)).key not in self._held:
            self._unlocked.remember(state)
        if state not in self._watched and _containers(state.mapper):
            self.watch(Snapshot(row))

    def persistent_to_detached(self, row: object) -> None:
        self._watched.pop(instance_state(row), None)
        self._mutable.pop(instance_state(row), None)

    def before_flush(self, flush: UOWTransaction, _: object) -> None:
        changed = (row for row in self.dirty if instance_state(row) in self._unlocked and self.is_modified(row))
        states = map(instance_state, (*changed, *self.deleted))
        self._lock_unchanged([state for state in states if state in self._unlocked])
        # Write parent tables first. A bulk write needs no such order, because it checks foreign keys at its end, and
        # the same handler must work both ways.
        if self._created:
            updated = (instance_state(row).mapper for row in self.dirty if isinstance(row, Aggregate))
            unrelated = (each for each in (*self._created, *updated) if not each.relationships and not each.inherits)
            mappers: dict[Any, Mapper[Any]] = {mapper.local_table: mapper for mapper in unrelated}
            if len(mappers) > 1:
                save_in_sequence(flush, [mappers[table] for table in sort_tables(mappers)])
        self._created.clear()

    def before_delete(self, state: State) -> None:
        """Check a row for conflicts before the flush deletes it. This covers orphans, which `before_flush` misses."""
        if state in self._unlocked:
            self._lock_unchanged([state], deleting=True)

    def _lock_unchanged(self, states: list[Any], *, deleting: bool = False) -> None:
        """Lock these rows. Raises `StaleDataError` if a write would lose another transaction's change or deletion."""
        if not states:
            return
        connection, unlocked = self.connection(), self._unlocked
        stored = dict(stored_values(connection, states, lock=True))
        deleted = {*map(instance_state, self.deleted)}
        for state in states:
            if state in stored and not unlocked.differing(state, stored[state]):
                self.hold(state)
            elif unlocked.conflicts(connection, state, stored.get(state), deleting=deleting or state in deleted):
                for each in states:
                    self.owner.contended.setdefault(each.mapper.base_mapper, set()).add(each.identity)
                name = state.class_.__name__
                advice = f": retry, or purge with delete({name}).where(..), which ignores that"
                advice = advice if deleting or state in deleted else ""
                raise StaleDataError(f"a {name} was changed by another transaction after it was read{advice}")

    def _lock_contended(self, execution: ORMExecuteState) -> None:
        """Lock the rows of earlier conflicts just before they are read. Any sooner, the tenant might not be set yet."""
        related = (each.mapper for mapper in execution.all_mappers for each in mapper.relationships)
        for mapper in (each.base_mapper for each in (*execution.all_mappers, *related)):
            identity = mapper.identity_key_from_primary_key
            keys = [key for key in self.owner.contended.get(mapper, ()) if identity(key) not in self._held]
            locked = read_rows(self.connection(), mapper, keys, lock=True) if keys else ()
            self._held.update((identity(key), None) for key, _ in locked)

    def transient_to_pending(self, row: object) -> None:
        if isinstance(row, Aggregate) and row.id is not None:
            self._added.setdefault(row.id, row)

    def pending_to_persistent(self, row: object) -> None:
        if isinstance(row, Aggregate):
            self._added[row.id] = vars(row).get("partition")
        self.hold(state := instance_state(row))
        if state not in self._watched and _containers(state.mapper):
            self.watch(Snapshot(row))

    def after_transaction_create(self, scope: SessionTransaction) -> None:
        if self.closed:
            scope.close()
            raise ClosedError
        if scope.nested:
            self._savepoints[scope] = len(self._held), self.owner.savepoint()

    def after_soft_rollback(self, scope: SessionTransaction) -> None:
        while scope.parent is not None and not scope.nested:  # a failed flush rolls back the enclosing scope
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
                    self._unlocked.remember(instance_state(row))
            undo()


class TransactionSession(AsyncSession):
    sync_session_class = TrackingSession
    sync_session: TrackingSession

    async def flush(self, objects: Any = None) -> None:
        await greenlet_spawn(self.sync_session.flush_all)

    async def exec(self, statement: Any, **options: Any) -> Any:
        """SQLModel's name for `execute`."""
        return as_in_sqlmodel(statement, await self.execute(statement, **options))


def announce_begin(session: Session) -> None:
    """Call the listeners of `after_begin` again."""
    connection = session.connection()
    session.dispatch.after_begin(session, session.get_transaction(), connection)


def as_in_sqlmodel(statement: Any, result: Result[Any]) -> Any:
    """Return scalars for SQLModel's `select` of one model or column. Compares names, as SQLModel is optional."""
    is_scalar = type(statement).__name__ == "SelectOfScalar" and len(statement.column_descriptions) == 1
    return result.scalars() if is_scalar else result


def has_load_listeners(model: Any) -> bool:
    """Whether code of the service runs when a row is loaded or refreshed."""
    dispatch = model.__mapper__.class_manager.dispatch
    # The two listeners that are always present are `_loaded`, for both events.
    return len(dispatch.load) + len(dispatch.refresh) > 2


def _is_mutable(value: object) -> bool:
    return isinstance(value, dict | list | set | bytearray | BaseModel) or is_dataclass(value)


@cache
def _containers(mapper: Mapper[Any]) -> list[str]:
    """Return the columns that may hold a mutable value."""
    return [
        name for name in stored_attributes(mapper) if isinstance(mapper.columns[name].type, Indexable | TypeDecorator)
    ]


@event.listens_for(Mapper, "load", raw=True)
@event.listens_for(Mapper, "refresh", raw=True)
def _loaded(state: State, context: object, names: Iterable[str] | None = None) -> None:
    if isinstance(session := state.session, TrackingSession) and state.key is not None:
        session.loaded(state, context if isinstance(context, QueryContext) else None, names)


@event.listens_for(Mapper, "before_insert", raw=True)
def _inserting(_: object, __: object, state: State) -> None:
    """Give a partition to a row from `session.add` or a relationship. Its foreign keys are set only now."""
    if isinstance(session := state.session, TrackingSession) and isinstance(row := state.obj(), Aggregate):
        session.owner.place(row)


@event.listens_for(Mapper, "before_delete", raw=True)
def _deleting(_: object, __: object, state: State) -> None:
    if isinstance(session := state.session, TrackingSession):
        session.before_delete(state)


LISTENERS = """
    before_flush pending_to_persistent detached_to_persistent persistent_to_detached after_transaction_create
    after_soft_rollback transient_to_pending
"""
for _name in LISTENERS.split():
    event.listen(TrackingSession, _name, getattr(TrackingSession, _name))
