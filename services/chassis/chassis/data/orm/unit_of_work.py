"""The rows of a transaction. This is the one place that decides between set-wise writes and SQLAlchemy's session.

Each handler begins on the *buffer*: plain rows (`plain`) that are loaded for the whole batch, and written
with its last statement. They are written earlier if a read could observe them.

A handler moves to the *session* when it uses it, or has a row that is not plain. It takes its rows along, and from then
on only the session writes them. Before the next handler the session is flushed and emptied. So the path of a handler,
and the objects that it sees, depend on its own code only, never on its batch.
"""

import asyncio
import re
from collections.abc import Callable, Collection
from functools import cache
from itertools import islice
from typing import Any
from uuid import UUID

from sqlalchemy import Connection, Engine, Select, bindparam, event, select
from sqlalchemy.exc import InvalidRequestError
from sqlalchemy.orm import Session, selectinload
from sqlalchemy.orm.attributes import instance_state
from sqlalchemy.util import await_only, greenlet_spawn
from sqlalchemy.util.concurrency import in_greenlet

from chassis.data.aggregate import Aggregate
from chassis.data.driver.access import SESSION_LISTENERS, Access, DriverAccess, SessionAccess
from chassis.data.errors import NeedsOwnTransactionError
from chassis.data.orm import plain, rows
from chassis.data.orm.buffer import Buffer, Key
from chassis.data.orm.rows import Model
from chassis.data.orm.session import RECENT_ROWS, Owner, Snapshot, TransactionSession
from chassis.data.writes import Write, write_all

# SQL whose effect lasts until the end of the transaction, so that the next handler would inherit it.
TRANSACTION_STATE = re.compile(r"^\s*(?:SET|CREATE\s+TEMP)|set_config\(", re.IGNORECASE)


class UnitOfWork:
    """Loads and writes the rows of the handlers that run in one transaction, one after the other."""

    def __init__(self, access: Access, owner: Callable[[], Owner | None]) -> None:
        self._access = access
        self._owner = owner  # a weak reference: a cycle would leave every row to the garbage collector
        self._session: TransactionSession | None = None
        self.in_session = False  # whether the current handler has moved to the session
        self.error: Exception | None = None  # of an early write; a handler may have caught it, and another caused it
        self._buffer = Buffer()
        self._backlog: Buffer | None = None  # what earlier handlers left pending when this one moved
        self._own: dict[Key, None] = {}  # the buffer's rows that the current handler uses
        self._held: dict[Any, None] = {}  # the identity keys of locked rows
        self._held_by_batch: dict[Any, None] = {}
        self.staged: list[Write] = []  # collected for the next `write`; a rule's own changes must follow them
        self.is_shared = False  # by several handlers
        self._has_state = False
        self._connection: Connection | None = None  # once the session has used it
        # Listeners of all sessions expect to hear of every row and transaction.
        self._buffering = isinstance(access, DriverAccess) and not any(SESSION_LISTENERS)

    def _buffers(self, model: Model) -> bool:
        return self._buffering and not self.in_session and plain.is_plain(model)

    @property
    def access(self) -> Access:
        """For a statement that must run inside the current handler's savepoints, and after its autoflush."""
        return SessionAccess(self.session()) if self.in_session or not self._buffering else self._access

    def session(self) -> TransactionSession:
        """The session. The current handler moves there with its rows."""
        if self._session is None:
            joining = "control_fully" if isinstance(self._access, DriverAccess) else "create_savepoint"
            ours: dict[str, Any] = {"connect": self._connect, "owner": self._owner(), "held": self._held}
            self._session = TransactionSession(
                self._access.engine, expire_on_commit=False, join_transaction_mode=joining, **ours
            )
        if not self.in_session:
            self.in_session = True
            buffer, self._buffer = self._buffer, Buffer()
            for key in self._own:
                if snapshot := buffer.used.pop(key, None):
                    self._attach(snapshot)
            self._backlog, self._own = buffer, {}
        return self._session

    def _attach(self, snapshot: Snapshot) -> None:
        session, state = self.session().sync_session, instance_state(snapshot.row)
        if state.transient:
            session.created[state.mapper] = None
        if state.detached and self._buffering:
            session.hold(state)
        session.add(snapshot.row)
        session.watch(snapshot)

    def _connect(self) -> Connection | Engine:
        """The session calls this before each statement."""
        bind = self._access.bind()
        if isinstance(bind, Connection) and in_greenlet():
            if self._backlog is not None:
                await_only(self._write_backlog())
            if self._connection is None:
                self._connection = bind
                event.listen(bind, "before_cursor_execute", self._note_statement)
                event.listen(bind, "commit", self._reject_commit)
                event.listen(bind, "rollback", self._note_rollback)
        return bind

    def _reject_commit(self, _: Connection) -> None:
        if (owner := self._owner()) and owner.is_atomic:
            raise RuntimeError("a handler is one transaction, so it must not commit its connection: use `flush`")

    def _note_rollback(self, _: Connection) -> None:
        if (owner := self._owner()) and owner.is_atomic:
            owner.rolled_back()

    def _note_statement(self, _: object, __: object, sql: str, *___: object) -> None:
        self._has_state = self._has_state or bool(TRANSACTION_STATE.search(sql))

    async def _write_backlog(self) -> None:
        backlog, self._backlog = self._backlog, None
        if backlog is not None:
            await self._write(backlog)

    async def _write(self, buffer: Buffer) -> None:
        try:
            if writes := buffer.take_writes():
                await write_all(self._access, self._take_staged())
                await write_all(self._access, writes)
        except Exception as error:
            self.error = error
            raise

    async def reader(self, model: Model, ids: Collection[Any]) -> Access:
        """Write the changes that a read of these rows could observe. Returns the access for that read."""
        buffer = self._buffer
        if not (self._buffering and buffer.used):
            return self.access
        await self._access.connect()
        opaque = self._access.opaque_tables
        affected = buffer.affects(model, ids, opaque)
        is_large = affected and len(self._own) > RECENT_ROWS  # each early write looks at all rows
        if is_large or not buffer.can_write(islice(reversed(self._own), RECENT_ROWS)):
            self.session()
        elif affected:
            outdated = {*buffer.objects} if buffer.is_opaque(opaque, model) else {*buffer.pending(buffer.used)}
            await self._write(buffer)
            buffer.current -= outdated
        return self.access

    async def lock(self, model: type[Aggregate], ids: Collection[Any], seconds: float | None) -> None:
        """Lock the rows. Plain ones are loaded into the buffer, unless they are there."""
        access = await self.reader(model, ids)
        buffered = self._buffers(model)
        wanted = [id_ for id_ in ids if not (buffered and (model, id_) in self._buffer.current)]
        found = await rows.lock(access, model, wanted, seconds) if wanted else {}
        if buffered:
            self._buffer.load(model, wanted, found)
        existing = (id_ for id_ in ids if self._buffer.objects[model, id_] is not None) if buffered else found
        self._held.update((_identity(model, id_), None) for id_ in existing)

    async def locked(self, model: type[Aggregate], id_: Any) -> Aggregate | None:
        """The row as it is stored now, locked."""
        key, buffer = (model, id_), self._buffer
        # The usual case needs no checks: the handler's first row, which its batch has loaded and nobody has used.
        is_ready = not self._own and key in buffer.current and key not in buffer.used
        if not is_ready and isinstance(id_, UUID) and self._buffers(model):
            await self.lock(model, [id_], None)
            is_ready = not self.in_session
        if is_ready:
            self._own[key] = None
            return buffer.use(key)
        return await self.session().run_sync(self._lock_in_session, model, id_)

    def _lock_in_session(self, session: Any, model: type[Aggregate], id_: Any) -> Aggregate | None:
        query, key = _locking(model), _identity(model, id_)
        session.flush_row(key)
        if (known := session.identity_map.get(key)) is not None:  # `populate_existing` would unload its relationships
            loaded = (each for each in model.__mapper__.relationships if each.key in vars(known))
            query = query.options(*(selectinload(each.class_attribute) for each in loaded))
        row: Aggregate | None = session.scalars(query, {"id": id_}).unique().one_or_none()
        if row is not None:
            session.hold(instance_state(row))
        return row

    def create(self, row: Aggregate) -> None:
        if self._buffer.has(row):
            return
        if self._buffers(type(row)) and self._buffer.accepts(row):
            self._buffer.add(row)
            self._own[type(row), row.id] = None
        else:
            self._attach(Snapshot(row))

    def has(self, row: Aggregate) -> bool:
        """Whether this transaction writes the row, or has deleted it."""
        if not self.in_session:
            return self._buffer.has(row)
        return instance_state(row).session is self.session().sync_session

    def holds(self, row: Aggregate) -> bool:
        """Whether it has the row, and no other transaction can change it."""
        key = instance_state(row).key
        return self.has(row) and (not self.in_session or key is None or key in self._held)

    async def flush(self) -> None:
        """Let the session write what is left to it. All rows that are still pending afterwards are plain."""
        if self.error is not None:
            raise self.error
        if self.in_session or not self._buffering or not self._buffer.can_write(self._own):
            session = self.session().sync_session
            await self._write_backlog()
            await greenlet_spawn(session.flush_all)

    def begin_handler(self, model: Model, id_: Any) -> None:
        """Of the rows that the batch has locked, only this one counts as locked by the next handler."""
        self._held_by_batch |= self._held
        self._held.clear()
        if (key := _identity(model, id_)) in self._held_by_batch:
            self._held[key] = None

    async def end_handler(self) -> None:
        """After `flush`: forget what a new transaction would not know. Raises `NeedsOwnTransactionError`."""
        self.is_shared = True
        if self.in_session:
            session = self.session().sync_session
            if self._has_state or session.is_customized:
                raise NeedsOwnTransactionError
            session.expunge_all()
        elif self._buffer.is_opaque(self._access.opaque_tables):
            await self._write(self._buffer)
            self._buffer.current.clear()
        self._buffer.forget_unmapped(self._own)
        self.in_session, self._own = False, {}

    async def refresh(self) -> None:
        """For tests, which keep their objects from one handler to the next: read the columns of all of them again."""
        await self.flush()
        for row in list(self.session()) if self.in_session else ():
            try:
                await self.session().refresh(row, instance_state(row).mapper.column_attrs.keys())
            except InvalidRequestError:  # it was deleted
                self.session().expunge(row)

    def end_batch(self) -> None:
        """The code that runs from now on, such as deferred hooks, may have the rows of all handlers."""
        self._own = dict.fromkeys(self._buffer.used)
        self._held |= self._held_by_batch
        self._held_by_batch = {}

    def take_writes(self) -> list[Write]:
        """After `flush`: the set-wise writes, for `write`."""
        return self._buffer.take_writes()

    async def write(self) -> None:
        """Send the staged writes."""
        await write_all(self.access, self._take_staged())
        self._buffer.current.clear()

    def _take_staged(self) -> list[Write]:
        staged, self.staged = self.staged, []
        return staged

    async def commit(self) -> None:
        if self._session is not None:
            await greenlet_spawn(Session.commit, self._session.sync_session)
        await self._access.commit()
        self._held.clear()
        self._buffering = False  # its rows are not locked any more, so only the session may write them

    async def rollback(self) -> None:
        if self._session is not None or self._own:
            await greenlet_spawn(Session.rollback, self.session().sync_session)  # it expires the rows
        await self._access.rollback()
        if not self.is_shared:
            self.error = None

    def rolled_back(self) -> None:
        self._buffer, self._backlog, self._own, self.staged = Buffer(), None, {}, []
        self._held.clear()

    async def close(self) -> None:
        """Roll back what is not committed, and return the connection. A cancellation does not interrupt that."""
        if self._session is None:
            await self._access.close()
        else:
            self._session.sync_session.closed = True
            await asyncio.shield(asyncio.create_task(self._close(self._session)))

    async def _close(self, session: TransactionSession) -> None:
        try:
            await greenlet_spawn(Session.close, session.sync_session)
        finally:
            await self._access.close()


def _identity(model: Model, id_: Any) -> Any:
    return model.__mapper__.identity_key_from_primary_key((id_,))


@cache
def _locking(model: type[Aggregate]) -> Select[Any]:
    query = select(model).where(model.id == bindparam("id")).with_for_update(of=model.__mapper__.tables)
    return query.execution_options(populate_existing=True)
