"""Periodic reads that are skipped while nothing is committed, so that an idle service costs little.

Postgres' snapshot names the transactions that have ended. While it stays the same, so does all data. The polls that are
due at the same time read it together, in one round trip. If it has not changed, each returns its previous rows.
"""

import asyncio
from collections.abc import Awaitable, Callable, Mapping, Sequence
from typing import Any

from sqlalchemy import Row, text

from chassis.data.compiled import Statement

GATHER_SECONDS = 0.002  # the timers of one tick (`runtime.ticks`) fire within this time
MAX_RESULTS = 100  # more are not kept, in case a poll's parameters change with each call
# After a failover or a restore, another server may give the same numbers to other transactions.
SNAPSHOT = text("SELECT concat(pg_postmaster_start_time(), ' ', pg_current_snapshot())")

Rows = Sequence[Row[*tuple[Any, ...]]]
Ages = Callable[[Rows], bool]


class Polls:
    """The results of one database's polls. `fetch` runs a statement on the primary."""

    def __init__(self, fetch: Callable[[Statement, Mapping[str, Any]], Awaitable[Rows]]) -> None:
        self._fetch = fetch
        self._snapshot: str | None = None
        self._results: dict[tuple[Statement, str], Rows] = {}  # each was read after `_snapshot`
        self._next_check: asyncio.Event | None = None  # it has not been sent yet, and is set when it has ended

    def forget(self, _: object = None) -> None:
        """Drop all results. After a commit of this process, this saves the check."""
        self._results = {}  # not cleared in place: a read in flight still adds its rows to the old one

    async def rows(self, statement: Statement, parameters: Mapping[str, Any], ages: Ages | None) -> Rows:
        """As `Database.poll`."""
        key = statement, repr(parameters)
        if key in self._results:
            await self._check()
        results = self._results
        if key in results:
            return results[key]
        rows = await self._fetch(statement, parameters)
        if not (ages and ages(rows)) and len(results) < MAX_RESULTS:
            results[key] = rows
        return rows

    async def _check(self) -> None:
        """Drop all results unless a snapshot that is taken after this call is the same as before."""
        if self._next_check is not None:
            await self._next_check.wait()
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
