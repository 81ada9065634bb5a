"""Limits concurrent webhook deliveries, so that deliveries that fail or hang do not starve the others."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from uuid import UUID

REMEMBERED = 10_000  # the maximum number of subjects whose failures are remembered
FORGIVEN = 1  # this many failures are ignored, so that one database stall does not lower a subject's priority


class Slots:
    """A semaphore with priorities and preemption.

    A subject is the id of the row that a delivery is about. A free slot goes to the subject with the fewest consecutive
    failures, and among equals to the newest delivery, which has the most time left. While deliveries wait, a slot's
    holder is cancelled after `slice_seconds`. The older half of the holders is exempt, so that some deliveries complete
    even if all are slow.
    """

    slice_seconds = 1.0

    def __init__(self, count: int) -> None:
        self._count = count
        self._holders: list[asyncio.Event] = []  # the oldest first
        self._waiting: dict[asyncio.Event, int] = {}  # maps each waiter to its subject's number of failures
        self._failures: dict[UUID, int] = {}

    @asynccontextmanager
    async def slot(self, subject: UUID) -> AsyncIterator[None]:
        """Hold a slot for the block. Raises `TimeoutError` if the block is preempted."""
        granted = asyncio.Event()
        self._waiting[granted] = max(0, self._failures.get(subject, 0) - FORGIVEN)
        try:
            self._grant()
            await granted.wait()
            # Count a failure in advance; success clears the count below.
            self._failures[subject] = self._failures.pop(subject, 0) + 1
            if len(self._failures) > REMEMBERED:
                del self._failures[next(iter(self._failures))]
            async with asyncio.timeout(None) as scope:
                preemption = asyncio.create_task(self._preempt(granted, scope))
                try:
                    yield
                finally:
                    preemption.cancel()
            self._failures.pop(subject, None)
        finally:
            if self._waiting.pop(granted, None) is None:
                self._holders.remove(granted)
                self._grant()

    def _grant(self) -> None:
        if self._waiting and len(self._holders) < self._count:
            granted = min(reversed(self._waiting), key=self._waiting.__getitem__)
            del self._waiting[granted]
            self._holders.append(granted)
            granted.set()

    async def _preempt(self, holder: asyncio.Event, scope: asyncio.Timeout) -> None:
        while scope.when() is None:
            await asyncio.sleep(self.slice_seconds)
            if self._waiting and self._holders.index(holder) >= self._count / 2:
                scope.reschedule(0)
