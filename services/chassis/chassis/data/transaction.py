"""A database transaction: `Changes`, and SQLAlchemy's session. Its COMMIT is never cancelled."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Collection, Iterable, Mapping, Sequence
from contextlib import asynccontextmanager, suppress
from functools import partial
from typing import TYPE_CHECKING, Any
from uuid import UUID
from weakref import ref

from sqlalchemy import Row
from sqlalchemy.ext.asyncio import AsyncEngine
from sqlalchemy.util import greenlet_spawn

from chassis.data import row_security
from chassis.data.aggregate import Aggregate, Base
from chassis.data.changes import Cause, Changes, Listener
from chassis.data.consistency import Position, written
from chassis.data.driver.access import Access, DriverAccess
from chassis.data.errors import DRIVER_ERRORS, NeedsOwnTransactionError, rolled_back
from chassis.data.orm import rows
from chassis.data.orm.session import Contended, TransactionSession
from chassis.data.orm.unit_of_work import UnitOfWork
from chassis.data.writes import Write
from chassis.runtime import crash_points

ROLLED_BACK = "the handler has rolled back a transaction that it shares: raise, or use a savepoint (`begin_nested`)"
COMMAND = "http"  # the boundary of an HTTP command's transaction
HALF_UNDONE = "a savepoint cannot undo `defer`, `check` or `prepare`, and was rolled back: call them after its block"


class Transaction(Changes):
    """`Changes` that can also run SQL, through SQLAlchemy's `AsyncSession`.

    `execute`, `scalar` and `scalars` are shortcuts to those of `Transaction.session`. Rolling back a savepoint also
    undoes `Changes.create`, `emit()`, `request()`, `schedule()` and `cancel()`. After the end of the transaction, every
    use raises `RuntimeError`. For the differences from plain SQLAlchemy, see docs/reference/fastapi-and-sqlalchemy.md.

    A commit is never cancelled. A commit that is cancelled while it waits for the synchronous standby takes effect on
    the primary only. A retry would then find the work done, and acknowledge data that was never replicated.
    """

    covers_all_tenants: bool
    needs_tenant = False  # whether it runs handlers, which would succeed on the rows that are left without a tenant

    def __init__(
        self,
        session: DriverAccess,
        boundary: str,
        cause: Cause | None = None,
        *,
        listeners: Iterable[Listener],
        commits: set[asyncio.Future[None]],
        shared: Mapping[type, object],
    ) -> None:
        self.access = session
        self.rows = UnitOfWork(self.access, ref(self))
        self.is_serializable = session.opening is not None
        self.rollbacks = 0
        self._boundary = boundary
        self._listeners = listeners
        self._commits = commits
        self._ending = False
        self.is_atomic = False  # whether only the chassis may commit, so that a handler's `commit` just flushes
        self._commit_asked = False  # whether the handler has called `commit` inside `atomic`
        self.has_committed = False
        self.may_have_committed = False  # whether a COMMIT was sent, and is not known to have failed
        self.is_final = False  # whether the next commit is the chassis' own, which ends the transaction
        self.before_commit: Callable[[], Awaitable[None]] | None = None  # runs also before an endpoint's own commit
        self.position: Position | None = None  # the WAL position after an HTTP command's commit
        self.members: Sequence[Changes] = ()  # the changes that a `Group` has written in this transaction
        self.contended: Contended = {}
        self.spare_engine: AsyncEngine | None = None
        self._is_batch = self._follows_hooks = False
        super().__init__(cause, shared)
        if TYPE_CHECKING:
            self.execute, self.scalar, self.scalars = self.session.execute, self.session.scalar, self.session.scalars

    @property
    def session(self) -> TransactionSession:
        """SQLAlchemy's session, with autoflush, and the rows that this handler has locked or created.

        No other handler shares the session. A handler that asks for it in a batch is run again, in its own transaction.
        """
        self._require_open()
        return self.rows.session()

    if not TYPE_CHECKING:  # type checkers use the overloads of `AsyncSession`

        async def execute(self, statement: Any, params: Any = None, **options: Any) -> Any:
            """Run a statement in `Transaction.session`, and return its result."""
            return await self.session.execute(statement, params, **options)

        async def scalar(self, statement: Any, params: Any = None, **options: Any) -> Any:
            """Run a statement in `Transaction.session`, and return the first column of its first row, or `None`."""
            return await self.session.scalar(statement, params, **options)

        async def scalars(self, statement: Any, params: Any = None, **options: Any) -> Any:
            """Run a statement in `Transaction.session`, and return the first column of each row as a `ScalarResult`."""
            return await self.session.scalars(statement, params, **options)

    async def find(self, model: type[Base], keys: Iterable[Any]) -> dict[Any, Row[Any]]:
        """Read rows by primary key, without locks. Returns those that exist, by key."""
        wanted = list(keys)
        return await rows.find(await self.reader(model, wanted), model, wanted)

    async def reader(self, model: type[Base], keys: Collection[Any]) -> Access:
        """Return the connection for a statement that reads these rows, after writing the rows' pending changes."""
        self._require_open()
        if self._follows_hooks:  # an earlier handler of the batch has deferred writes, which this read would miss
            self.rows.require_alone(lasting=False)
        return await self.rows.reader(model, keys)

    async def lock[AggregateT: Aggregate](
        self, model: type[AggregateT], ids: Iterable[UUID], timeout_seconds: float | None = None
    ) -> None:
        """Lock these rows until the commit, in one round trip. The ids are sorted, so two calls cannot deadlock.

        `timeout_seconds` replaces the role's `lock_timeout`, for these locks and all later ones of the transaction.
        """
        self._require_open()
        await self.rows.lock(model, set(ids), timeout_seconds)

    async def locked[AggregateT: Aggregate](self, model: type[AggregateT], id_: UUID) -> AggregateT | None:
        """Lock the row until the commit, and return it with all changes so far. Returns `None` if it does not exist."""
        self._require_open()
        if not hasattr(model, "id"):
            raise TypeError(f"{model.__name__} is no aggregate: lock it with `session.get(.., with_for_update=True)`")
        row = await self.rows.locked(model, id_)
        assert row is None or isinstance(row, model)
        return row

    def create[AggregateT: Aggregate](self, row: AggregateT) -> AggregateT:
        """Add a new aggregate, as `session.add` does."""
        self._require_open()
        self._place_early(row)
        self.rows.create(row)
        return row

    def partition_of(self, id_: UUID, asking: Aggregate) -> int | None:
        if self._is_batch and not self.rows.is_shared:  # a deferred hook has the cause of the batch's last handler
            raise NeedsOwnTransactionError
        return self.rows.partition_of(id_, asking)

    def has(self, row: Aggregate) -> bool:
        """Whether the row belongs to this transaction: it was loaded, locked or created."""
        return self.rows.has(row)

    def holds(self, row: Aggregate) -> bool:
        """Whether the row is locked or new. Unlike `has`, this excludes a row that was loaded without a lock."""
        return self.rows.holds(row)

    async def cover_all_tenants(self) -> None:
        """Let row-level security show and accept the rows of all tenants, until this transaction commits.

        This method is for jobs and scripts. Each table that the transaction uses needs the policy `all_rows`, or the
        commit raises a `ValueError` that names the table. SQLAlchemy's `with_loader_criteria` filters still apply. See
        docs/how-to/tenants.md.
        """
        await self.session.execute(row_security.SET, {"value": "on"})
        self._undo.append(partial(setattr, self, "covers_all_tenants", self.covers_all_tenants))
        self.covers_all_tenants = True

    # The remaining methods are for the chassis' routes, consumers and runners, which call handlers and then commit.

    @asynccontextmanager
    async def atomic(self, *, may_roll_back: bool = False) -> AsyncIterator[None]:
        """Wrap a handler whose changes must commit together with the chassis' inbox row or idempotency key.

        Inside the block, `commit` only flushes. Raises `RuntimeError` if the handler has rolled back, unless
        `may_roll_back` is set.
        """
        before, self.is_atomic, self._commit_asked = self.rollbacks, True, False
        self.turn += 1
        try:
            yield
        finally:
            self.is_atomic, self.turn = False, self.turn + 1
        if self.rollbacks != before and (self._commit_asked or not may_roll_back):
            raise RuntimeError(ROLLED_BACK)
        await self.access.raise_if_aborted()
        await self._flush()

    async def end_handler(self) -> None:
        """End one handler of a batch, before the next one runs."""
        self._is_batch, self._follows_hooks = True, self._has_hooks
        await self.rows.end_handler()

    def savepoint(self) -> Callable[[], None]:
        """Record that the session begins a savepoint. Returns the function that undoes the work deferred after it."""
        length = len(self._undo)

        def roll_back() -> None:
            while len(self._undo) > length:
                if undo := self._undo.pop():
                    undo()
                else:
                    self._half_undone = True

        return roll_back

    def rolled_back(self) -> None:
        """Discard the pending writes, because the database has rolled the transaction back."""
        self.rollbacks += 1
        self.rows.rolled_back()
        self._begin()

    def _begin(self) -> None:
        super()._begin()
        self._half_undone = self.covers_all_tenants = False
        self._had_tenant: set[str] = set()

    @property
    def is_ending(self) -> bool:
        """Whether `commit` is writing the changes."""
        return self._ending

    async def _flush(self) -> None:
        if self._half_undone:
            raise RuntimeError(HALF_UNDONE)
        await self.rows.flush(self._validate if self._validations else None)

    def _take_writes(self) -> list[Write]:
        return self.rows.take_writes()

    async def write(self) -> None:
        """Run the deferred hooks (`defer`) and the rules (`check`), and write all changes without committing."""
        self._require_open()
        if self.rows.in_session:
            await self._flush()  # flush first, because the session's listeners may emit events
        if self._deferred:
            self._undo.append(None)
        self.rows.staged, rules = await self.collect()
        for rule in rules:
            for refused in (await rule(self, [self])).values():
                raise refused
        # Fail the batch if a rule has used the session, because the rule's SQL did not see earlier handlers' rows.
        if rules and self._is_batch and self.rows.in_session:
            raise NeedsOwnTransactionError
        await self.rows.write()
        if rules:  # the rules may have added changes
            await self.write()

    async def prepare(self) -> None:
        """Write all pending rows, events, effects and timers without committing, for example before a test's query."""
        await self.write()

    async def rollback(self) -> None:
        """Roll the transaction back, with its pending events, effects and timers.

        A handler that calls this fails with `RuntimeError`. A handler should raise or use a savepoint instead.
        """
        await self.rows.rollback()
        self.rolled_back()

    async def commit(self) -> None:
        """Write all changes and commit. A cancellation takes effect only after the commit has ended.

        Services rarely need this method, because the chassis commits. In a handler or an idempotent command, the method
        only flushes.
        """
        if self.is_atomic:  # a handler has called this, and the chassis will commit later
            await self._flush_instead_of_commit()
            return
        if self.before_commit:
            await self.before_commit()
        await self._write_last()
        # A conflict was caught. Its work is lost, unless the code has begun again, and now commits that itself.
        if (conflict := self.access.conflict) and (self.is_final or not self.access.has_restarted):
            raise conflict
        await self._check_tenants()
        if not self.is_final:  # the caller goes on after this commit, and may use its rows again
            await greenlet_spawn(self.rows.session().sync_session.remember_locked)
        crash_points.reach(f"{self._boundary}.before_commit")
        await self._commit_uncancelled()
        if self._boundary == COMMAND:
            crash_points.reach("http.after_commit")
        self.has_committed, self.turn = True, self.turn + 1
        # The commit listeners start what follows: the relay publishes the events, and the runner performs the effects.
        for changes in self.members or [self]:
            for listener in self._listeners:
                listener(changes)
        if self._boundary == COMMAND and (driver := self.access.driver):
            with suppress(*DRIVER_ERRORS):  # the command is committed in any case
                self.position = await written(driver)  # on the same connection, so that it comes from the same node

    async def _flush_instead_of_commit(self) -> None:
        await self.session.flush()
        await self._require_tenant()
        self._commit_asked = True
        self.rows.begin_again()

    async def _write_last(self) -> None:
        """Write with `is_ending` set. Events and effects are handed over only then, when no handler can undo them."""
        self._ending = True
        try:
            await self.write()
        finally:
            self._ending = False

    async def _check_tenants(self) -> None:
        if self.covers_all_tenants:
            await row_security.require_all_seen(self.access)
            self.covers_all_tenants = False
        else:
            await self._require_tenant()

    async def _require_tenant(self) -> None:
        # Another transaction's locks would count as this one's if it is nested in a test's, which has no spare engine.
        if (self.needs_tenant or row_security.current_job.get()) and self.access.driver and self.spare_engine:
            await self.access.connect()  # loads `access.catalog`
            if self.access.catalog.secured:
                self._had_tenant |= await row_security.require_tenant(self.access, self._had_tenant)

    async def _commit_uncancelled(self) -> None:
        before, self.may_have_committed = self.may_have_committed, True
        commit = asyncio.ensure_future(self.rows.commit())
        self._commits.add(commit)
        commit.add_done_callback(self._commits.discard)
        cancelled: asyncio.CancelledError | None = None
        while not commit.done():
            try:
                await asyncio.wait([commit])
            except asyncio.CancelledError as error:
                cancelled = error
        if (failure := commit.exception()) and rolled_back(failure):
            self.may_have_committed = before
        if cancelled is not None:
            raise cancelled
        commit.result()

    async def end(self) -> None:
        """Roll back what is not committed, and return the connection to the pool, even if the task is cancelled."""
        self.seal()
        await self.rows.close()
