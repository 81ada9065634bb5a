"""A service's database: connection pools, transactions, and which errors are worth a retry."""

import asyncio
import math
import time
from collections.abc import AsyncIterator, Callable, Mapping, Sequence
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from typing import Any, Literal, TypeVar

import asyncpg
from sqlalchemy import Row, text
from sqlalchemy.exc import DBAPIError
from sqlalchemy.exc import TimeoutError as PoolTimeoutError
from sqlalchemy.ext.asyncio import AsyncSession
from sqlalchemy.orm.exc import StaleDataError
from tenacity import AsyncRetrying, retry_if_exception, stop_after_delay, stop_never, wait_random_exponential

from chassis.data.aggregate import Aggregate, Base
from chassis.data.changes import Cause, Listener
from chassis.data.cluster import TIMELINE, Clock, Cluster
from chassis.data.connect import Connector, NoNodeError, Role, create_engine
from chassis.data.consistency import token_of
from chassis.data.driver.access import SESSION_OPTIONS, Access, DriverAccess, SessionAccess
from chassis.data.driver.compiled import Statement, compiled
from chassis.data.errors import DRIVER_ERRORS, RowLockedError, lock_timed_out, passes
from chassis.data.group import CommandTransaction
from chassis.data.polls import Ages, Polls, Rows
from chassis.data.query import Query
from chassis.data.settings import DatabaseSettings
from chassis.data.systemic import ACTIVITIES, SystemicFault, systemic
from chassis.data.transaction import Transaction
from chassis.data.watch import Watch

__all__ = ["Aggregate", "Base", "Cause", "Database", "Transaction", "retrying", "transient", "unavailable"]

HEARTBEAT = text(f"UPDATE heartbeat SET at = clock_timestamp(), timeline = {TIMELINE}")  # noqa: S608  a constant

TransactionT = TypeVar("TransactionT", bound=Transaction)
Pool = Literal["api", "primary", "replica"]
POOLS: dict[Pool, Role] = {"api": "primary", "primary": "primary", "replica": "replica"}


class Database:
    """A service's own database. HTTP has its own pool, so that a burst of requests does not block other work."""

    retry_seconds = 30.0  # how long requests and migrations are repeated: longer than a failover takes
    systemic_seconds = 3.0  # how long requests are repeated on a full or read-only server; the edge waits 10 s
    close_seconds = 2.0  # how long idle connections wait for their server to hang up
    patience_seconds = 10.0  # how long a batch of events waits; in a longer outage the worker requeues its deliveries

    def __init__(self, settings: DatabaseSettings) -> None:
        self._polls = Polls(self.fetch)
        self.listeners: list[Listener] = [self._polls.forget]
        self.shared: dict[type, object] = {}  # the objects that `Changes.state` returns in every transaction, by class
        self._commits: set[asyncio.Future[None]] = set()  # running COMMITs
        self.faults = {activity: SystemicFault(activity) for activity in ACTIVITIES}
        self.nodes = settings.nodes
        self.cluster = Cluster()
        self.shared[Clock] = self.cluster.clock
        self._connectors = {pool: Connector(settings, role, self.cluster) for pool, role in POOLS.items()}
        self.engines: dict[Pool, Any] = {
            pool: create_engine(connector, settings.pool_size, pool) for pool, connector in self._connectors.items()
        }
        self.watch = Watch(settings.nodes, list(self._connectors.values()), self.cluster)
        self._queries = {
            pool: engine.execution_options(isolation_level="AUTOCOMMIT") for pool, engine in self.engines.items()
        }

    def token(self, session: CommandTransaction) -> str:
        return token_of(self.cluster.identifier, session.position)

    def transaction(self, boundary: str, cause: Cause | None = None) -> AbstractAsyncContextManager[Transaction]:
        """A transaction on the primary. It is committed at the end of the block, or rolled back by an exception.

        `boundary` names the code that owns it, as in the crash points: consumer, effects, sweeper, maintenance,
        parking.
        """
        return self._begin(Transaction, "primary", boundary, cause)

    def command(self, cause: Cause | None = None) -> AbstractAsyncContextManager[CommandTransaction]:
        """The transaction of an HTTP command. It uses the pool of HTTP, and has a consistency token."""
        return self._begin(CommandTransaction, "api", "http", cause)

    @asynccontextmanager
    async def _begin(
        self, kind: type[TransactionT], pool: Pool, boundary: str, cause: Cause | None
    ) -> AsyncIterator[TransactionT]:
        common: Any = {"listeners": self.listeners, "commits": self._commits, "shared": self.shared}
        transaction = kind(self._access(pool), boundary, cause, **common)
        try:
            yield transaction
            await transaction.commit()
        finally:
            await transaction.end()

    def _access(self, pool: Pool, *, autocommit: bool = False) -> Access:
        return DriverAccess(self.engines[pool], autocommit=autocommit)

    async def fetch(
        self, statement: Statement, parameters: Mapping[str, Any] | None = None, *, pool: Pool = "primary"
    ) -> Sequence[Row[*tuple[Any, ...]]]:
        """Run one statement of columns as a transaction of its own, in one round trip. Returns its rows.

        It needs a third of the CPU of `query`, if the statement is a constant. It may write only if no harm is done
        when its COMMIT is cancelled (`Transaction`).
        """
        if compiled(statement) is None:
            access: Access = SessionAccess(AsyncSession(self._queries[pool], **SESSION_OPTIONS))
        else:
            access = self._access(pool, autocommit=True)
        try:
            return await access.fetch(statement, parameters or {})
        finally:
            await access.close()

    async def poll(
        self, statement: Statement, parameters: Mapping[str, Any] | None = None, *, ages: Ages | None = None
    ) -> Rows:
        """As `fetch`, for a read that is repeated. While nobody writes, it returns the previous rows.

        They are as current as those of `fetch`, if they depend only on the content of tables. If the clock can change
        a result, such as an age, `ages(rows)` must be true for it. Then the statement runs again at the next call.
        """
        return await self._polls.rows(statement, parameters or {}, ages)

    @asynccontextmanager
    async def query(self, pool: Pool) -> AsyncIterator[Query]:
        """Read from this pool's node. On the replica, the data may be old.

        Each statement is a transaction of its own, which saves the round trips for BEGIN and COMMIT. So a single
        statement may also write here, if no harm is done when its COMMIT is cancelled (`Transaction`).
        """
        query = Query(AsyncSession(self._queries[pool], close_resets_only=False, **SESSION_OPTIONS))
        try:
            yield query
        except DRIVER_ERRORS as error:
            if query.is_lost:  # whatever the driver calls it
                raise asyncpg.ConnectionDoesNotExistError(f"the connection was lost: {error}") from error
            raise
        finally:
            await query.release()

    def retrying(self, systemic_seconds: float = math.inf) -> AsyncRetrying:
        """Retries for the transaction of somebody who waits, for `retry_seconds`. A full pool is not waited for.

        A lock timeout, and a transient error that is systemic too, such as a full disk, are repeated only within
        `systemic_seconds`: unlike a failover, they do not end by themselves.
        """
        until = time.monotonic() + systemic_seconds

        def may_pass(error: BaseException) -> bool:
            return transient(error) and (time.monotonic() < until or not (systemic(error) or lock_timed_out(error)))

        return retrying(self.retry_seconds, when=may_pass)

    async def writable(self) -> bool:
        """Whether the primary commits a heartbeat. Blocks as long as a COMMIT waits for the standby."""
        try:
            async with self.transaction("maintenance") as transaction:
                await transaction.execute(HEARTBEAT)
        except Exception as error:
            if unavailable(error):
                return False
            raise
        return True

    async def close(self) -> None:
        """Wait until all running COMMITs have ended, then close the pools.

        The event loop cancels remaining tasks when it ends, and a COMMIT that waits for its standby must not be
        cancelled. That wait has no time limit: if the process is killed meanwhile, nothing is cancelled.
        """
        while self._commits:
            await asyncio.wait(self._commits)
        await self.watch.close()
        try:
            async with asyncio.timeout(self.close_seconds):
                await self._dispose()
        except TimeoutError:  # a frozen node never hangs up
            for connector in self._connectors.values():
                for node in self.nodes:
                    connector.leave(node)
            await self._dispose()

    async def _dispose(self) -> None:
        for engine in self.engines.values():
            await engine.dispose()


def transient(error: BaseException) -> bool:
    """Whether the transaction may succeed if it is repeated as a whole."""
    if isinstance(error, DBAPIError):
        return error.connection_invalidated or passes(error.orig)
    if isinstance(error, asyncpg.PostgresError):  # from direct calls of the driver, which SQLAlchemy does not wrap
        return passes(error)
    if isinstance(error, RowLockedError):
        return not error.lasting
    return isinstance(error, NoNodeError | ConnectionError | StaleDataError)


def unavailable(error: BaseException) -> bool:
    """Whether the database is unavailable or overloaded, so that waiting helps."""
    return transient(error) or isinstance(error, PoolTimeoutError)


def retrying(seconds: float | None = None, *, when: Callable[[BaseException], bool] = unavailable) -> AsyncRetrying:
    """Retries for a whole transaction, with full jitter from 50 ms to 1 s; for so many seconds, or without limit."""
    return AsyncRetrying(
        retry=retry_if_exception(when),
        wait=wait_random_exponential(multiplier=0.05, max=1),
        stop=stop_after_delay(seconds) if seconds is not None else stop_never,
        reraise=True,
    )
