"""The rows of a transaction. This is the one place that chooses between bulk writes and SQLAlchemy's session.

A transaction first keeps its rows in the *buffer*. The buffer holds *plain* rows, which are simple enough for bulk SQL
(see `plain`). They are loaded once for a whole batch of handlers, and written with the transaction's last statement, or
earlier if a read could observe them.

The transaction moves its rows to the *session* when a handler asks for the session, or uses a row that is not plain. If
that handler shares the transaction with others, it gets `NeedsOwnTransactionError` instead, and runs again alone.

A usual handler needs only the buffer: `lock_ahead` loads the batch's rows, `locked` gives the handler its row, and
`write` sends the changes.
"""

import asyncio
from collections.abc import Callable, Collection
from functools import cache
from itertools import islice
from typing import Any
from uuid import UUID

from sqlalchemy import Select, bindparam, select
from sqlalchemy.orm import Session, selectinload
from sqlalchemy.orm.attributes import instance_state
from sqlalchemy.util import greenlet_spawn

from chassis.data.aggregate import Aggregate
from chassis.data.driver.access import Access, DriverAccess, SessionAccess
from chassis.data.errors import NeedsOwnTransactionError
from chassis.data.orm import plain, rows
from chassis.data.orm.buffer import Buffer, Key
from chassis.data.orm.rows import Model
from chassis.data.orm.session import RECENT_ROWS, Owner, Snapshot, TransactionSession
from chassis.data.writes import Write, write_all


class UnitOfWork:
    """Loads and writes the rows of the handlers that run in one transaction, one after the other."""

    def __init__(self, access: DriverAccess, owner: Callable[[], Owner | None]) -> None:
        self._access = access
        self._owner = owner  # a weak reference: a cycle would leave every row to the garbage collector
        self._session: TransactionSession | None = None
        self.in_session = False
        self.is_shared = False  # whether the current code is one of several handlers
        self.error: Exception | None = None  # an error that must fail the transaction, even if a handler catches it
        self._buffer = Buffer()
        self._buffering = not access.has_listeners  # listeners must see every row and transaction
        self._handler_rows: dict[Key, None] = {}  # an ordered set: the buffer's rows that the current handler uses
        self._held: dict[Any, None] = {}  # the identity keys of locked rows, oldest first
        # The statements for the next `write`; changes that a `Changes.check` rule makes are written after them.
        self.staged: list[Write] = []

    def _buffers(self, model: Model) -> bool:
        return self._buffering and plain.is_plain(model)

    @property
    def access(self) -> Access:
        """The access for a statement that must run inside the handler's savepoints, and after its autoflush."""
        return self._access if self._buffering else SessionAccess(self.session())

    def require_alone(self, *, lasting: bool = True) -> None:
        """Raise `NeedsOwnTransactionError` in a batch. `lasting=False` means that later calls may be batched again."""
        if self.is_shared:
            self.error = NeedsOwnTransactionError(lasting=lasting)
            raise self.error

    def session(self, *, lasting: bool = True) -> TransactionSession:
        """Return the session, and move the buffer's rows into it. Raises as `require_alone` does."""
        self.require_alone(lasting=lasting)
        if self._session is None:
            self._session = TransactionSession(self._access.engine, owner=self._owner(), held=self._held)
        if not self.in_session:
            self._held.update((_identity(*key), None) for key in self._handler_rows)  # this includes inserted rows
            for snapshot in self._buffer.used.values():
                self._session.sync_session.adopt(snapshot)
            self.in_session, self._buffering = True, False
            self._buffer, self._handler_rows = Buffer(), {}
        return self._session

    def begin_again(self) -> None:
        """Call the listeners of `after_begin` at the session's next use, as after a commit."""
        if self._session and self.in_session:
            self._session.sync_session.begins_again = bool(self._session.sync_session.dispatch.after_begin)

    def leave_session(self) -> None:
        """After a flush, move the plain rows back to the buffer. For tests that run many handlers in a transaction."""
        if self._session and not (self._access.has_listeners or self._session.in_nested_transaction()):
            for row in [each for each in self._session if isinstance(each, Aggregate) and plain.is_plain(type(each))]:
                self._session.expunge(row)
                self._buffer.add(row)
            self.in_session, self._buffering = False, True

    async def _write_early(self) -> None:
        try:
            if writes := self._buffer.take_writes():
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
        catalog, recent = self._access.catalog, [*islice(reversed(self._handler_rows), RECENT_ROWS)]
        affected = buffer.affects(model, ids, catalog, recent)
        # With many rows, move to the session, because each early write would scan all rows of the buffer.
        is_large = affected and len(self._handler_rows) > RECENT_ROWS
        if is_large or not buffer.can_write(recent, catalog):
            self.session(lasting=False)
        elif affected:
            outdated = {*buffer.objects} if buffer.is_opaque(catalog, model) else {*buffer.pending(buffer.used)}
            await self._write_early()
            buffer.current -= outdated
        return self.access

    async def lock(self, model: type[Aggregate], ids: Collection[Any], seconds: float | None) -> None:
        """Lock the rows. Plain rows are also loaded into the buffer, unless the buffer has them already."""
        await self._lock(await self.reader(model, ids), model, ids, seconds)

    async def lock_ahead(self, model: type[Aggregate], ids: Collection[Any], seconds: float) -> None:
        """Lock a batch's rows before its handlers run. Skips tables under row-level security, as no tenant is set."""
        if self._access.catalog.secured.isdisjoint(table.name for table in model.__mapper__.tables):
            await self._lock(self._access, model, {*ids}, seconds)
        else:
            await self._access.fetch(rows.SET_TIMEOUT, {"timeout": rows.timeout_of(seconds)})

    async def _lock(self, access: Access, model: type[Aggregate], ids: Collection[Any], seconds: float | None) -> None:
        buffered = self._buffers(model)
        wanted = [id_ for id_ in ids if not (buffered and (model, id_) in self._buffer.current)]
        found = await rows.lock(access, model, wanted, seconds) if wanted else {}
        if buffered:
            self._buffer.load(model, wanted, found)
        existing = (id_ for id_ in ids if self._buffer.objects[model, id_] is not None) if buffered else found
        self._held.update((_identity(model, id_), None) for id_ in existing)

    async def locked(self, model: type[Aggregate], id_: Any) -> Aggregate | None:
        """Lock the row, and return it with its current values."""
        key, buffer = (model, id_), self._buffer
        from_buffer = self._is_locked_ahead(key)
        if not from_buffer and isinstance(id_, UUID) and self._buffers(model):
            await self.lock(model, [id_], None)
            from_buffer = self._buffering  # locking may have moved the rows to the session
        if from_buffer:
            self._handler_rows[key] = None
            return buffer.use(key)
        return await self.session().run_sync(_lock_in_session, model, id_)

    def _is_locked_ahead(self, key: Key) -> bool:
        """Whether `lock_ahead` has loaded the row for the batch, so that it needs no statement. That is usual."""
        is_handlers_first_row = not self._handler_rows
        is_up_to_date = key in self._buffer.current
        is_untouched = key not in self._buffer.used  # no earlier handler of the batch has received it
        return is_handlers_first_row and is_up_to_date and is_untouched

    def create(self, row: Aggregate) -> None:
        if self._buffer.has(row):
            return
        if self._buffering and self._buffer.accepts(row):
            self._buffer.add(row)
            self._handler_rows[type(row), row.id] = None
        else:
            self.session(lasting=not self._buffers(type(row))).sync_session.adopt(Snapshot(row))

    def partition_of(self, id_: UUID, asking: Aggregate) -> int | None:
        if self.in_session:
            return self.session().sync_session.partition_of(id_, asking)
        return self._buffer.partition_of(id_, self._handler_rows)

    def has(self, row: Aggregate) -> bool:
        """Whether this transaction writes the row, or has deleted it."""
        if not self.in_session:
            return self._buffer.has(row)
        return instance_state(row).session is self.session().sync_session

    def holds(self, row: Aggregate) -> bool:
        """Whether this transaction `has` the row, and the row is also locked or new, so that no other can change it."""
        key = instance_state(row).key
        return self.has(row) and (not self.in_session or key is None or key in self._held)

    async def flush(self, validate: Callable[[], None] | None) -> None:
        """Flush the changes that need the session. All rows that are still pending afterwards are plain."""
        if self.error is not None:
            raise self.error
        if self._buffering:
            if validate:
                validate()
            if self._buffer.can_write(self._handler_rows, self._access.catalog):
                return
        session = self.session(lasting=not self._buffering).sync_session
        if validate or session.may_have_changes:
            await greenlet_spawn(session.flush_all, validate)

    async def end_handler(self) -> None:
        """Prepare for the batch's next handler, by dropping the state that a new transaction would not have."""
        if self._buffer.is_opaque(self._access.catalog):
            await self._write_early()
            self._buffer.current.clear()
        self._buffer.forget_unmapped(self._handler_rows)
        self._handler_rows = {}

    def end_batch(self) -> None:
        """End the batch. Deferred hooks (`Changes.defer`) may then use the rows of all handlers, and the session."""
        self._handler_rows, self.is_shared = dict.fromkeys(self._buffer.used), False

    def take_writes(self) -> list[Write]:
        """Return the buffer's bulk writes, for `write`. Call it after `flush`."""
        return self._buffer.take_writes()

    async def write(self) -> None:
        """Send the staged writes, directly on the faster driver unless there are session listeners or savepoints."""
        is_direct = not (self._access.has_listeners or (self._session and self._session.in_nested_transaction()))
        await write_all(self._access if is_direct else self.access, self._take_staged())
        self._buffer.current.clear()

    def _take_staged(self) -> list[Write]:
        staged, self.staged = self.staged, []
        return staged

    async def commit(self) -> None:
        if self._session is not None:
            await greenlet_spawn(Session.commit, self._session.sync_session)
        await self._access.commit()
        self._held.clear()

    async def rollback(self) -> None:
        self.require_alone(lasting=False)
        if self._session is not None or self._handler_rows:
            # The session's rollback expires the rows.
            await greenlet_spawn(Session.rollback, self.session().sync_session)
        await self._access.rollback()
        self.error = None

    def rolled_back(self) -> None:
        self._buffer, self._handler_rows, self.staged = Buffer(), {}, []
        self._held.clear()

    async def close(self) -> None:
        """Roll back what is not committed, and return the connection to the pool, even if the task is cancelled."""
        if self._session is not None:
            self._session.sync_session.closed = True
            if self._session.in_transaction():
                await asyncio.shield(asyncio.create_task(self._close(self._session)))
            self._session.expunge_all()
        await self._access.close()

    async def _close(self, session: TransactionSession) -> None:
        try:
            await greenlet_spawn(Session.close, session.sync_session)
        finally:
            await self._access.close()


def _identity(model: Model, id_: Any) -> Any:
    return model.__mapper__.identity_key_from_primary_key((id_,))


def _lock_in_session(session: Any, model: type[Aggregate], id_: Any) -> Aggregate | None:
    query, key = _locking(model), _identity(model, id_)
    session.flush_row(key)
    # Reload the relationships that the object has loaded, because `populate_existing` would unload them.
    if (known := session.identity_map.get(key)) is not None:
        loaded = (each for each in model.__mapper__.relationships if each.key in vars(known))
        query = query.options(*(selectinload(each.class_attribute) for each in loaded))
    row: Aggregate | None = session.scalars(query, {"id": id_}).unique().one_or_none()
    if row is not None:
        session.hold(instance_state(row))
    return row


@cache
def _locking(model: type[Aggregate]) -> Select[Any]:
    query = select(model).where(model.id == bindparam("id")).with_for_update(of=model.__mapper__.tables)
    return query.execution_options(populate_existing=True)
