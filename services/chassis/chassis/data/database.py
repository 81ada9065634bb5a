"""A service's database: connection pools, transactions, and which errors are worth a retry."""

import asyncio
import math
import re
import time
from collections.abc import AsyncIterator, Callable, Mapping, Sequence
from contextlib import AbstractAsyncContextManager, asynccontextmanager, nullcontext
from copy import copy
from functools import cached_property, partial
from typing import Any, Literal
from weakref import WeakKeyDictionary

import asyncpg
from sqlalchemy import Row, text
from sqlalchemy.exc import DBAPIError
from sqlalchemy.exc import TimeoutError as PoolTimeoutError
from sqlalchemy.ext.asyncio import AsyncEngine, AsyncSession
from sqlalchemy.orm.exc import StaleDataError
from tenacity import AsyncRetrying, retry_if_exception, stop_after_delay, stop_never, wait_random_exponential

from chassis.data import autocommit
from chassis.data.aggregate import Aggregate, Base
from chassis.data.changes import Cause, Listener
from chassis.data.cluster import TIMELINE, Clock, Cluster
from chassis.data.connect import ConnectError, Connector, NoNodeError, Role, create_engine
from chassis.data.consistency import token_of
from chassis.data.driver.access import SESSION_OPTIONS, DriverAccess, SessionAccess
from chassis.data.driver.compiled import Statement, compiled, writes
from chassis.data.driver.listeners import has_listeners
from chassis.data.errors import (
    DRIVER_ERRORS,
    ContentionError,
    DomainError,
    RowLockedError,
    is_conflict,
    is_serialization_failure,
    lock_timed_out,
    retryable,
    rolled_back,
)
from chassis.data.orm.session import Contended
from chassis.data.polls import Ages, Polls, Rows
from chassis.data.query import Query
from chassis.data.serializable import CONFLICTS_BEFORE_TURN, Serializable, Turn
from chassis.data.settings import DatabaseSettings
from chassis.data.systemic import ACTIVITIES, SystemicFault, systemic
from chassis.data.transaction import COMMAND, Transaction
from chassis.data.watch import Watch
from chassis.telemetry import get_logger
from chassis.telemetry.transient import transient_checks

__all__ = ["Aggregate", "Base", "Cause", "Database", "Transaction", "retrying", "transient", "unavailable"]

HEARTBEAT = text(f"UPDATE heartbeat SET at = clock_timestamp(), timeline = {TIMELINE}")  # noqa: S608  a constant

Pool = Literal["api", "primary", "replica", "reserve"]
POOLS: dict[Pool, Role] = {"api": "primary", "primary": "primary", "replica": "replica"}  # each has `pool_size`
RESERVE_CONNECTIONS = 3
NOT_RETRIED = "not retried, as it may have been committed: if the block is safe to repeat, pass `idempotent=True`"
# Matches maintenance and DDL, which need no tenant, unless they store a query's rows.
NO_TENANT = re.compile(r"(?is)\s*(vacuum|reindex|cluster|alter|drop|create(?!.*\b(table|view)\b.*\bas\b))\b")
AFTER_CONFLICT = (
    "a concurrent transaction has rolled this one back: repeat it in `async for attempt in database.retrying()`,"
    " and split it into batches if it takes over a second"
)


class Database:
    """A service's database, with connection pools that follow a failover.

    A periodic `Every` job receives the database as its argument, and a `Part` gets it with `shared.get(Database)`.
    There are three pools, so that a burst of requests cannot block other work: `"primary"` for background work, `"api"`
    for HTTP requests on the primary, and `"replica"`, which falls back to the primary. A small fourth pool,
    `"reserve"`, is for the chassis' internal work.
    """

    retry_seconds = 30.0  # how long requests and migrations are retried: longer than a failover takes
    systemic_seconds = 3.0  # how long requests are retried on a full or read-only server; below the edge's 10 s timeout
    close_seconds = 2.0  # how long `close` waits for the server to close idle connections
    # How long a batch of events is retried in an outage, before the consumer requeues the events.
    patience_seconds = 10.0

    def __init__(self, settings: DatabaseSettings) -> None:
        self._polls = Polls(lambda *statement: Database.fetch(self.upkeep, *statement, reset=False))
        self._is_upkeep = False
        self.is_serializable = settings.serializable is not False
        # For a task's retry: the rows on which it had a conflict, and its number of serialization failures in a row.
        self._conflicts = WeakKeyDictionary[Any, tuple[Contended, int]]()
        self._commit_counts = WeakKeyDictionary[Any, int]()  # by task
        self.listeners: list[Listener] = [self._polls.forget]
        self.shared: dict[type, object] = {}  # the objects that `Changes.state` returns in every transaction, by class
        self._commits: set[asyncio.Future[None]] = set()  # running COMMITs
        self.faults = {activity: SystemicFault(activity) for activity in ACTIVITIES}
        self.nodes = settings.nodes
        self.cluster = Cluster()
        self.shared[Clock] = self.cluster.clock
        roles: dict[Pool, Role] = {**POOLS, "reserve": "primary"}
        self._connectors = {pool: Connector(settings, role, self.cluster) for pool, role in roles.items()}
        self.engines: dict[Pool, Any] = {
            pool: create_engine(connector, settings.pool_size if pool in POOLS else RESERVE_CONNECTIONS, pool)
            for pool, connector in self._connectors.items()
        }
        self.spare_engine: AsyncEngine | None = self.engines["reserve"]
        self._serializable = Serializable(self.engines["reserve"], follows_peers=settings.serializable is None)
        self.watch = Watch(settings.nodes, list(self._connectors.values()), self.cluster)
        self._queries = {
            pool: engine.execution_options(isolation_level="AUTOCOMMIT") for pool, engine in self.engines.items()
        }

    @cached_property
    def upkeep(self) -> Database:
        """A view of this database for the chassis' leases, heartbeats and relay, which must not wait for a connection.

        The view uses the reserve pool while the pool `"primary"` is exhausted. The view's `fetch` and `poll` bypass the
        service's SQLAlchemy listeners. It uses READ COMMITTED, so it must not write the service's own tables.
        """
        view = copy(self)
        view._is_upkeep, view.is_serializable = True, False  # noqa: SLF001  this class
        return view

    def engine(self, pool: Pool) -> AsyncEngine:
        """Return the pool's engine. The `upkeep` view gets the reserve pool's engine while `"primary"` is exhausted."""
        engine: AsyncEngine = self.engines[pool]
        is_exhausted = self._is_upkeep and pool == "primary" and getattr(engine.pool, "is_exhausted", False)
        return self.engines["reserve"] if is_exhausted else engine

    def _has_listeners(self) -> bool:
        return not self._is_upkeep and has_listeners(self.engines["primary"])

    @property
    def groups_commands(self) -> bool:
        """Whether concurrent commands may share a transaction: not with SQLAlchemy listeners."""
        return not has_listeners(self.engines["api"])

    def token(self, session: Transaction) -> str:
        """Return the consistency token with which a client can read what this transaction has committed."""
        return token_of(self.cluster.identifier, session.position)

    def transaction(
        self, boundary: str, cause: Cause | None = None, *, serializable: bool | None = None
    ) -> AbstractAsyncContextManager[Transaction]:
        """Open a `Transaction` on the primary. The end of the block commits it, and an exception rolls it back.

        `boundary` is any short name for the calling code, and only names the fault-injection point
        `<boundary>.before_commit`. Without a `cause`, the transaction gets a new correlation id. `serializable`
        overrides the service's isolation level; transactions at different levels do not protect each other.

        The block is not retried, even after a conflict: `Every` retries a failed job, and other code can use
        `Database.retrying`. Raises SQLAlchemy's errors, or `ConnectError`. If the connection is lost during the commit,
        its result is unknown.

        ```python
        async with database.transaction("sweeper") as transaction:
            booking = await transaction.locked(Booking, booking_id)
            if booking and booking.apply(TimedOut(), transaction):
                emit(transaction, booking, BookingExpired.of(booking))
        ```
        """
        return self._begin("primary", boundary, cause, serializable=serializable)

    def command(self, cause: Cause | None = None) -> AbstractAsyncContextManager[Transaction]:
        """Open the transaction of an HTTP command. It uses the pool `"api"`, and provides a consistency token."""
        return self._begin("api", COMMAND, cause)

    @asynccontextmanager
    async def _begin(
        self, pool: Pool, boundary: str, cause: Cause | None, *, serializable: bool | None = None
    ) -> AsyncIterator[Transaction]:
        common: Any = {"listeners": self.listeners, "commits": self._commits, "shared": self.shared}
        serializable, task = self.is_serializable if serializable is None else serializable, asyncio.current_task()
        contended, failures = self._conflicts.pop(task, ({}, 0))
        turn = Turn() if failures >= CONFLICTS_BEFORE_TURN else None
        opening = partial(self._serializable.opening, turn) if serializable else None
        transaction = Transaction(DriverAccess(self.engine(pool), opening=opening), boundary, cause, **common)
        transaction.contended, transaction.spare_engine = contended, self.spare_engine
        try:
            yield transaction
            transaction.is_final = True
            await transaction.commit()
        except Exception as raised:  # noqa: BLE001  it is raised again
            # Code that turns every database error into its own, such as a 500, must not hide a conflict from the retry.
            error = transaction.access.conflict or raised
            # Do not retry a request that has already committed once, because the retry would repeat the saved changes.
            if is_conflict(error) and transaction.has_committed and pool == "api":
                get_logger().warning("a conflict after a route's own `commit` cannot be retried: use `flush` instead")
                raise DomainError("a concurrent request has changed the data; only a part was saved") from error
            if is_serialization_failure(error):
                error.add_note(AFTER_CONFLICT)
            if transient(error):
                self._conflicts[task] = transaction.contended, failures + 1 if is_serialization_failure(error) else 0
            raise error  # noqa: B904  each keeps its own cause
        finally:
            if transaction.may_have_committed and boundary != "fetch":  # `fetch` counts only its writes
                self._count_commit()
            async with turn or nullcontext():
                await transaction.end()

    @property
    def commit_count(self) -> int:
        """How many transactions of the current task have committed, or may have."""
        return self._commit_counts.get(asyncio.current_task(), 0)

    def _count_commit(self) -> None:
        self._commit_counts[asyncio.current_task()] = self.commit_count + 1

    async def fetch(
        self,
        statement: Statement,
        parameters: Mapping[str, Any] | None = None,
        *,
        pool: Pool = "primary",
        reset: bool = True,
    ) -> Sequence[Row[*tuple[Any, ...]]]:
        """Run one statement as a transaction of its own, and return its rows. It is retried after a conflict.

        The statement must select columns, not models. A statement that is a module-level constant needs less CPU here
        than in `Database.query`. Pass `reset=False` if the statement changes no session setting: the pool then skips
        the round trip that resets the connection. At READ COMMITTED, the statement takes one round trip, and a write
        that is cancelled may be committed on the primary only, and lost in a failover.

        The service's SQLAlchemy listeners run first, for example to set a tenant. A statement that Postgres rejects in
        a transaction, such as a procedure that commits, is rolled back. It then runs again in autocommit mode, at READ
        COMMITTED, with the listeners' settings.

        ```python
        rows = await database.fetch(text("SELECT id FROM bookings WHERE slot = :slot"), {"slot": "a"})
        ```
        """
        may_have_committed = not self._is_upkeep and writes(statement)
        try:
            return await self._fetch(statement, parameters or {}, pool, reset=reset)
        except Exception as error:
            may_have_committed &= not (isinstance(error, ConnectError | PoolTimeoutError) or rolled_back(error))
            raise
        finally:
            if may_have_committed:
                self._count_commit()

    async def _fetch(
        self, statement: Statement, parameters: Mapping[str, Any], pool: Pool, *, reset: bool
    ) -> Sequence[Row[*tuple[Any, ...]]]:
        serializable = self.is_serializable and pool != "replica"  # a standby has no such level, and takes no writes
        if (serializable or self._has_listeners()) and not NO_TENANT.match(getattr(statement, "text", "")):
            try:
                if serializable:
                    repeat = retrying(self.retry_seconds, when=is_serialization_failure)
                    return await repeat(self._fetch_serializable, statement, parameters, pool, reset=reset)
                async with self.query(pool) as query:
                    return await SessionAccess(query).fetch(statement, parameters)  # type: ignore[arg-type]  # it has `execute`
            except DBAPIError as error:
                if not autocommit.needs_autocommit(error):
                    raise
            async with AsyncSession(self._queries[pool], **SESSION_OPTIONS) as session:
                return await autocommit.fetch(session, statement, parameters)
        if compiled(statement) is None:
            async with AsyncSession(self._queries[pool], **SESSION_OPTIONS) as session:
                return await SessionAccess(session).fetch(statement, parameters)
        access = DriverAccess(self.engine(pool), autocommit=True)
        access.needs_reset |= reset
        try:
            return await access.fetch(statement, parameters)
        finally:
            await access.close()

    async def _fetch_serializable(
        self, statement: Statement, parameters: Mapping[str, Any], pool: Pool, *, reset: bool
    ) -> Sequence[Row[Any]]:
        async with self._begin(pool, "fetch", None) as transaction:
            transaction.access.needs_reset |= reset
            return await transaction.rows.access.fetch(statement, parameters)

    async def poll(
        self, statement: Statement, parameters: Mapping[str, Any] | None = None, *, ages: Ages | None = None
    ) -> Rows:
        """Like `fetch`, for a repeated read: while nothing writes to the database, it returns the previous rows.

        The rows are as current as those of `fetch` if they depend only on the content of tables. If the passing of time
        alone can change the rows, as for an age, `ages(rows)` must return true. Those rows are then not cached.
        """
        if self._has_listeners():  # the rows may depend on the tenant
            return await self.fetch(statement, parameters)
        fetch = partial(Database.fetch, self.upkeep, reset=False)
        return await self._polls.rows(statement, parameters or {}, ages, fetch)

    @asynccontextmanager
    async def query(self, pool: Pool) -> AsyncIterator[Query]:
        """Open a `Query` for the block. With the pool `"primary"` it reads current data; `"replica"` may be stale.

        Each statement runs in autocommit mode, so two statements may see different data. Nothing is retried. Raises the
        errors of SQLAlchemy and asyncpg, or `ConnectError`. Write with `Database.transaction`, which protects its
        commit from cancellation.

        ```python
        async with database.query("replica") as query:
            pending = await query.scalar(select(func.count()).where(Booking.status == "pending"))
        ```
        """
        session = AsyncSession(self._queries[pool], close_resets_only=False, **SESSION_OPTIONS)
        query = Query(session, has_listeners=has_listeners(self.engines[pool]))
        try:
            yield query
        except DRIVER_ERRORS as error:
            if query.is_lost:  # the driver reports a lost connection with various errors, so unify them
                raise asyncpg.ConnectionDoesNotExistError(f"the connection was lost: {error}") from error
            raise
        finally:
            await query.release()

    def retrying(self, systemic_seconds: float = math.inf, *, idempotent: bool = False) -> AsyncRetrying:
        """Return a tenacity loop that retries a transaction after transient errors, for up to 30 s.

        A failover, a deadlock and a lost connection are transient; an exhausted pool is not. Errors that need an
        operator, such as a lock timeout or a full disk, are retried only for `systemic_seconds`. The last error is
        raised. A block that has committed, or has lost its connection during a commit, is not retried, unless you
        declare it `idempotent`.

        ```python
        async for attempt in database.retrying():
            with attempt:
                async with database.transaction("cleanup") as transaction:
                    await transaction.execute(delete(Booking).where(Booking.status == "expired"))
        ```
        """
        until, commits = time.monotonic() + systemic_seconds, self.commit_count

        def may_retry(error: BaseException) -> bool:
            if transient(error) and not idempotent and self.commit_count != commits:
                error.add_note(NOT_RETRIED)
                return False
            return transient(error) and (time.monotonic() < until or not (systemic(error) or lock_timed_out(error)))

        return retrying(self.retry_seconds, when=may_retry)

    async def writable(self) -> bool:
        """Whether the primary commits a heartbeat. Blocks as long as a COMMIT waits for the standby."""
        try:
            async with self.upkeep.transaction("maintenance") as transaction:
                await transaction.execute(HEARTBEAT)
        except Exception as error:
            if unavailable(error):
                return False
            raise
        return True

    async def close(self) -> None:
        """Wait for all running commits, then close the pools. `Service` does this when it stops.

        The wait has no timeout: the event loop cancels remaining tasks when it ends, and a commit that waits for its
        standby must not be cancelled.
        """
        while self._commits:
            await asyncio.wait(self._commits)
        await self.watch.close()
        try:
            async with asyncio.timeout(self.close_seconds):
                await self._dispose()
        except TimeoutError:  # a frozen node never closes its side of a connection
            for connector in self._connectors.values():
                for node in self.nodes:
                    connector.disconnect(node)
            await self._dispose()

    async def _dispose(self) -> None:
        for engine in self.engines.values():
            await engine.dispose()


def transient(error: BaseException) -> bool:
    """Whether the transaction may succeed if it is repeated as a whole."""
    if isinstance(error, DBAPIError):
        return error.connection_invalidated or retryable(error.orig)
    if isinstance(error, asyncpg.PostgresError):  # from direct calls of the driver, which SQLAlchemy does not wrap
        return retryable(error)
    if isinstance(error, RowLockedError):
        return not error.lasting
    return isinstance(error, NoNodeError | ConnectionError | StaleDataError | ContentionError)


def unavailable(error: BaseException) -> bool:
    """Whether the database is unavailable or overloaded, so that waiting helps."""
    return transient(error) or isinstance(error, PoolTimeoutError)


transient_checks.extend([unavailable, lock_timed_out])


def retrying(seconds: float | None = None, *, when: Callable[[BaseException], bool] = unavailable) -> AsyncRetrying:
    """Return a retry loop for a whole transaction, with full jitter from 50 ms to 1 s. `seconds=None` is no limit."""
    return AsyncRetrying(
        retry=retry_if_exception(when),
        wait=wait_random_exponential(multiplier=0.05, max=1),
        stop=stop_after_delay(seconds) if seconds is not None else stop_never,
        reraise=True,
    )
