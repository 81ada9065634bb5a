"""Runs queries on the replica if it is fresh enough for the caller, else on the primary.

If a query fails on the replica, or takes too long, it is retried on the primary. So a failing replica delays queries,
but causes no errors.

A stream or a background task reads after its endpoint has returned. Each such *late read* borrows a connection for one
statement, and is retried separately.
"""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from functools import partial
from typing import Any, Literal, Protocol
from weakref import WeakValueDictionary

from sqlalchemy.ext.asyncio import AsyncSession

from chassis.data import metrics
from chassis.data.connect import NoNodeError, role_of
from chassis.data.consistency import ANYTHING, PRIMARY_ONLY, Position, replayed
from chassis.data.database import Database, transient
from chassis.data.query import CLOSED, Query, Read

POLL_SECONDS = 0.001  # the interval between checks of the replica's WAL position
CANCEL_SECONDS = 0.25  # how long the replica gets to cancel a timed-out query, before the connection is terminated
LATE_READS = 4  # the limit on concurrent late reads, so that streams leave the rest of the pool to requests
LATE_READS_PER_CALLER = 2

ServedBy = Literal["cache", "replica", "primary"]


class Replica(Protocol):
    """The replica's health, as far as queries need it. The service's optional `ReplicaReads` component provides it."""

    avoid: str | None  # why the replica must not be used now, or `None`

    def suspect(self) -> None:
        """Report a failed query."""


class SlowReplicaError(NoNodeError):
    """The replica did not respond in time."""


class Reading:
    """One attempt at a query that must see the WAL up to `need`. `served_by` is set when a query is opened."""

    caller: str | None = None  # the client whose limit of late reads applies; all anonymous clients share one limit

    def __init__(self, reads: Reads, need: Position, avoid: str | None, deadline: asyncio.Timeout) -> None:
        self.need = need
        self.served_by: ServedBy | None = None
        self._reads = reads
        self._avoid = "token" if need == PRIMARY_ONLY else avoid  # the reason for not using the replica
        self._deadline = deadline
        self._late = self._closed = False

    def session(self) -> AbstractAsyncContextManager[Query]:
        """Open a query on the replica if it is fresh enough, else on the primary."""
        return self._unconnected(Reading.session) if self._late else self._on_any()

    def fresh(self) -> AbstractAsyncContextManager[Query]:
        """Open a query on the primary, for data that must be current."""
        return self._unconnected(Reading.fresh) if self._late else self._on_primary("primary", "fresh")

    def extend(self, query: Query, opener: Opener) -> None:
        """Let a query make late reads after its `async with` block has ended, until `close` is called."""
        query.borrow = partial(self._borrow, opener)

    def end_attempt(self) -> None:
        """Make all queries that are opened from now on use late reads."""
        self._late = True

    def close(self) -> None:
        """Make all further reads raise `RuntimeError`."""
        self._late = self._closed = True

    async def _borrow[T](self, opener: Opener, read: Read[T]) -> T:
        if self._closed:
            raise RuntimeError(CLOSED)

        async def attempt(reading: Reading) -> T:
            async with opener(reading) as query:
                return await read(query)

        return await self._reads.run_late(self.need, attempt, self.caller)

    @asynccontextmanager
    async def _unconnected(self, opener: Opener) -> AsyncIterator[Query]:
        query = Query(AsyncSession())
        await query.release()
        self.extend(query, opener)
        try:
            yield query
        finally:
            query.borrow = None

    @asynccontextmanager
    async def _on_any(self) -> AsyncIterator[Query]:
        reason = self._avoid
        if reason is None:
            async with self._on_replica() as query:
                reason = await self._unfit(query)
                if reason is None:
                    metrics.QUERIES_TOTAL.labels("replica", "replica", "").inc()
                    yield query
                    return
        async with self._on_primary("replica", reason) as query:
            yield query

    @asynccontextmanager
    async def _on_replica(self) -> AsyncIterator[Query]:
        """Open a query on the replica. The timeout excludes the cleanup, which is slow to cancel on a frozen node."""
        loop, self.served_by = asyncio.get_running_loop(), "replica"
        deadline = loop.time() + self._reads.replica_seconds
        self._deadline.reschedule(deadline)
        try:
            async with self._reads.database.query("replica") as query:
                terminating = loop.call_at(deadline + CANCEL_SECONDS, (await query.connect()).terminate)
                try:
                    yield query
                finally:
                    terminating.cancel()
        finally:
            if not self._deadline.expired():
                self._deadline.reschedule(None)

    @asynccontextmanager
    async def _on_primary(self, intent: str, reason: str) -> AsyncIterator[Query]:
        self.served_by = "primary"
        metrics.QUERIES_TOTAL.labels("primary", intent, reason).inc()
        async with self._reads.database.query("api") as query:
            yield query

    async def _unfit(self, query: Query) -> str | None:
        """Return why this query's node is unusable, or `None`. Call it before the query takes a snapshot."""
        driver = await query.connect()
        if role_of(driver) == "primary":
            return "away"  # the pool found no replica
        if self.need == ANYTHING:
            return None
        deadline = asyncio.get_running_loop().time() + self._reads.wait_seconds
        while await replayed(driver) < self.need:
            if asyncio.get_running_loop().time() >= deadline:
                return "behind"
            await asyncio.sleep(POLL_SECONDS)
        return None


Opener = Callable[[Reading], AbstractAsyncContextManager[Query]]  # `Reading.session` or `Reading.fresh`


class Reads:
    """Runs queries, with retries."""

    replica_seconds = 1.0  # timeout of a query on the replica
    wait_seconds = 0.01  # how long to wait until the replica has reached a token's position

    def __init__(self, database: Database) -> None:
        self.database = database
        self.replica: Replica | None = None  # `None` unless the service has a `ReplicaReads` component
        self._late_slots = asyncio.Semaphore(LATE_READS)
        self._caller_slots = WeakValueDictionary[str | None, asyncio.Semaphore]()
        self._late: set[asyncio.Task[Any]] = set()

    async def run[T](self, need: Position, query: Callable[[Reading], Awaitable[T]]) -> T:
        """Run a query and return its result. After a transient error it is retried as a whole on the primary."""
        commits = self.database.commit_count  # the endpoint may open a transaction of its own
        try:
            return await self._attempt(need, self.replica.avoid if self.replica else "none", query)
        except Exception as error:
            if not transient(error) or self.database.commit_count != commits:
                raise
        return await self.database.retrying(self.database.systemic_seconds)(self._attempt, need, "failed", query)

    async def run_late[T](self, need: Position, query: Callable[[Reading], Awaitable[T]], caller: str | None) -> T:
        """Like `run`, for a late read.

        The read runs in a separate task, which is cancelled only once. Starlette cancels a stream again at every
        `await`, which would interrupt SQLAlchemy while it returns the connection.
        """
        share = self._caller_slots.setdefault(caller, asyncio.Semaphore(LATE_READS_PER_CALLER))
        await share.acquire()
        try:
            await self._late_slots.acquire()
        except BaseException:
            share.release()
            raise
        task = asyncio.create_task(self.run(need, query))
        self._late.add(task)
        task.add_done_callback(partial(self._end_late, share))
        try:
            return await asyncio.shield(task)
        finally:
            task.cancel()

    def _end_late(self, share: asyncio.Semaphore, task: asyncio.Task[Any]) -> None:
        self._late.remove(task)
        self._late_slots.release()
        share.release()

    async def _attempt[T](self, need: Position, avoid: str | None, query: Callable[[Reading], Awaitable[T]]) -> T:
        deadline = asyncio.timeout(None)
        reading = Reading(self, need, avoid, deadline)
        try:
            async with deadline:
                return await query(reading)
        except TimeoutError as error:
            if not deadline.expired():
                raise
            self._suspect()
            raise SlowReplicaError(f"the replica took longer than {self.replica_seconds:g} s") from error
        except Exception as error:
            if reading.served_by == "replica" and transient(error):
                self._suspect()
            raise

    def _suspect(self) -> None:
        if self.replica is not None:
            self.replica.suspect()
