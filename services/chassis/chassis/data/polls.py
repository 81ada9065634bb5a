"""Caches the results of periodic reads while nothing writes to the database, so that an idle service costs little.

A Postgres transaction gets an id when it first writes, or locks a table against readers. So the data stays the same as
long as no new id is assigned and all transactions with an id have ended. The polls that are due at the same time check
this condition together, in one round trip. If the condition holds, each poll returns its previous rows.
"""

import asyncio
from collections.abc import Awaitable, Callable, Mapping, Sequence
from typing import Any

from sqlalchemy import Row, text

from chassis.data.driver.compiled import Statement

GATHER_SECONDS = 0.002  # a check waits this long, so that other polls that are due at the same time can share it
MAX_RESULTS = 100  # the cache is bounded, in case a poll's parameters change with each call
WAIT_SECONDS = 0.25  # how long to wait for another poll's check, whose connection may hang
# Returns the next transaction id, or NULL while a transaction with an id is running. The result includes the server's
# start time, because after a failover or a restore another server may reuse the ids.
SNAPSHOT = text("""
    SELECT CASE WHEN age(CAST(oldest AS xid)) = 0 THEN concat(pg_postmaster_start_time(), ' ', oldest) END
    FROM pg_snapshot_xmin(pg_current_snapshot()) AS oldest
""")

Rows = Sequence[Row[*tuple[Any, ...]]]
# A predicate that says whether a result ages: whether time alone can change its rows. Such a result is not cached.
Ages = Callable[[Rows], bool]
Fetch = Callable[[Statement, Mapping[str, Any]], Awaitable[Rows]]


class Polls:
    """Caches the results of one database's polls. `fetch` runs the check on the primary."""

    def __init__(self, fetch: Fetch) -> None:
        self._fetch = fetch
        self._snapshot: str | None = None
        self._results: dict[tuple[Statement, str], Rows] = {}  # all were read after `_snapshot` was taken
        # Polls wait on this event to share the upcoming check; it is set when that check ends.
        self._next_check: asyncio.Event | None = None

    def forget(self, _: object = None) -> None:
        """Drop all cached results. Also called after each commit of this process, which is known to change the data."""
        self._results = {}  # a new dict, so that a read in flight adds its stale rows to the old dict

    async def rows(
        self, statement: Statement, parameters: Mapping[str, Any], ages: Ages | None, fetch: Fetch | None = None
    ) -> Rows:
        """Implement `Database.poll`. Pass `fetch` to run the statement on another pool than the check."""
        key = statement, repr(parameters)
        if key in self._results:
            await self._check()
        results = self._results
        if key in results:
            return results[key]
        rows = await (fetch or self._fetch)(statement, parameters)
        if not (ages and ages(rows)) and len(results) < MAX_RESULTS:
            results[key] = rows
        return rows

    async def _check(self) -> None:
        """Run `SNAPSHOT`, or share another poll's upcoming run. Drop all results if the data may have changed."""
        if self._next_check is not None:
            try:
                async with asyncio.timeout(WAIT_SECONDS):
                    await self._next_check.wait()
            except TimeoutError:
                self.forget()
            return
        ended = self._next_check = asyncio.Event()
        snapshot = None
        try:
            try:
                await asyncio.sleep(GATHER_SECONDS)
            finally:
                self._next_check = None
            [[snapshot]] = await self._fetch(SNAPSHOT, {})
        finally:
            if snapshot is None or snapshot != self._snapshot:
                self._snapshot = snapshot
                self.forget()
            ended.set()
