"""Renews the leases of running calls. So a lease can be short, and a crash delays a long job only by that time."""

import asyncio
import time
from collections.abc import Iterator
from contextlib import contextmanager
from uuid import UUID

from chassis.data import Database
from chassis.effects.effect import Attempt
from chassis.effects.leases import renew
from chassis.runtime import Loop

RENEWALS_PER_LEASE = 5
MAX_INTERVAL_SECONDS = 2.0  # a renewal also shows monitoring that the effect is not stalled


class Renewals:
    """The calls of this process that may outlast a lease. `running` has the ids of their effects."""

    def __init__(self, database: Database, lease_seconds: float) -> None:
        self._database = database
        self.lease_seconds = lease_seconds
        self.running: set[UUID] = set()
        self._renewed: dict[UUID, Attempt] = {}
        self._writing = asyncio.Lock()
        self.loop = Loop("effect leases", self.step, min(lease_seconds / RENEWALS_PER_LEASE, MAX_INTERVAL_SECONDS))
        self.loop.backoff_cap_seconds = self.loop.interval_seconds

    @contextmanager
    def keeping(self, attempt: Attempt) -> Iterator[None]:
        """Inside, the effect is `running`, and its lease is renewed until `end`."""
        self.running.add(attempt.id)
        self._renewed[attempt.id] = attempt
        try:
            yield
        finally:
            self.end(attempt)
            self.running.remove(attempt.id)

    def end(self, attempt: Attempt) -> None:
        self._renewed.pop(attempt.id, None)

    async def written(self) -> None:
        """Wait for a renewal in flight. `leases.extend` would skip the rows that it has locked."""
        async with self._writing:
            pass

    async def step(self) -> None:
        recent = time.monotonic() - self.loop.interval_seconds
        if attempts := [attempt for attempt in self._renewed.values() if attempt.leased_at < recent]:
            async with self._writing, self._database.transaction("effects", serializable=False) as transaction:
                await renew(transaction, attempts, self.lease_seconds)
