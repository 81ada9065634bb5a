"""Renews the leases on effects whose call is running or whose result is unwritten, so that leases can be short."""

import asyncio
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from uuid import UUID

from chassis.data import Database
from chassis.effects.effect import Attempt
from chassis.effects.leases import extend, outdated, renew
from chassis.effects.results import Results
from chassis.runtime import Loop

RENEWALS_PER_LEASE = 5
MAX_INTERVAL_SECONDS = 2.0  # renew at least this often, because monitoring takes a renewal as a sign of progress


class Renewals:
    """Renews the leases of this process' calls that may outlast a lease. `running` has the ids of their effects."""

    def __init__(self, database: Database, lease_seconds: float, results: Results) -> None:
        self._database = database.upkeep
        self._results = results
        self.lease_seconds = lease_seconds
        self.running: set[UUID] = set()
        self._renewed: dict[UUID, tuple[Attempt, Callable[[], None]]] = {}
        self._writing = asyncio.Lock()
        self.loop = Loop("effect leases", self.step, min(lease_seconds / RENEWALS_PER_LEASE, MAX_INTERVAL_SECONDS))
        self.loop.backoff_cap_seconds = self.loop.interval_seconds

    @contextmanager
    def keeping(self, attempt: Attempt, cancel: Callable[[], None]) -> Iterator[None]:
        """Mark the effect as `running` inside the block, and renew its lease until the block ends or `end` is called.

        `cancel` is called if a renewal finds the effect superseded, or taken over by a later attempt.
        """
        self.running.add(attempt.id)
        self._renewed[attempt.id] = attempt, cancel
        try:
            yield
        finally:
            self.end(attempt)
            self.running.remove(attempt.id)

    def end(self, attempt: Attempt) -> None:
        """Stop renewing this attempt's lease."""
        self._renewed.pop(attempt.id, None)

    async def written(self) -> None:
        """Wait for any renewal in flight. Call it before `leases.extend`, which skips rows locked by a renewal."""
        async with self._writing:
            pass

    async def step(self) -> None:
        recent = time.monotonic() - self.loop.interval_seconds
        calls = [attempt for attempt, _ in self._renewed.values() if attempt.leased_at < recent]
        # Results can outlast a lease too, if calls finish faster than results are written, or if the pool is exhausted.
        unwritten = [attempt for attempt in self._results.unwritten if attempt.leased_at < recent]
        if not (calls or unwritten):
            return
        async with self._writing, self._database.transaction("effects", serializable=False) as transaction:
            await extend(transaction, unwritten, self.lease_seconds)
            await renew(transaction, calls, self.lease_seconds)
            ended = await outdated(transaction, calls)
        for attempt, cancel in [*self._renewed.values()]:
            if attempt.token in ended:
                self.end(attempt)
                cancel()
