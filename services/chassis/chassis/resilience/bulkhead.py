"""The bulkhead limits the concurrent calls to a dependency, so that a hanging dependency cannot block the process.

A limited number of calls run, a limited number wait in order of arrival, and all others are rejected at once. After
Nygard, *Release It!* (2007).
"""

import asyncio
import math
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from chassis.resilience import metrics
from chassis.resilience.policy import FullError


class Bulkhead:
    """Limits concurrent calls: `limit` may run, `queue` more wait in order of arrival, and others are rejected."""

    def __init__(self, name: str, limit: int, queue: int) -> None:
        self.name = name
        self.limit = limit
        self.queue = queue
        self.in_use = self.waiting = 0
        self._slots = asyncio.Semaphore(limit)
        metrics.BULKHEAD_LIMIT.labels(name).set(limit)
        metrics.BULKHEAD_IN_USE.labels(name).set_function(lambda: self.in_use)
        metrics.BULKHEAD_WAITING.labels(name).set_function(lambda: self.waiting)

    @asynccontextmanager
    async def slot(self, until: float = math.inf) -> AsyncIterator[None]:
        """Hold a slot for the block. Raises `FullError` if the queue is full, or the loop time `until` passes."""
        await self._take(until)
        try:
            yield
        finally:
            self._slots.release()
            self.in_use -= 1

    async def _take(self, until: float) -> None:
        if not self._slots.locked():
            await self._slots.acquire()  # a slot is free, so this does not wait
        elif self.waiting < self.queue:
            await self._wait(until)
        else:
            raise self._full()
        self.in_use += 1

    async def _wait(self, until: float) -> None:
        self.waiting += 1
        try:
            async with asyncio.timeout_at(until):
                await self._slots.acquire()
        except TimeoutError:
            raise self._full() from None
        finally:
            self.waiting -= 1

    def _full(self) -> FullError:
        metrics.GUARDED_CALLS_TOTAL.labels(self.name, "full").inc()
        return FullError(f"{self.name} has {self.in_use} running and {self.waiting} waiting calls")
