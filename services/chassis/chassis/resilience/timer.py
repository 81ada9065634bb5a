"""A timeout for calls to other systems that excludes this process' own event loop lag."""

import asyncio
from collections.abc import Callable

TICKS = 10


class FairTimer:
    """Calls `expire` after `seconds`, not counting the time in which the event loop was late.

    A lagging process reads a response late, which is not the server's fault. So the time is counted in ticks. A tick
    counts as a tenth of `seconds`, however late the tick fires, and data that has arrived meanwhile is read before the
    next tick. `lag_seconds` is the total delay of all ticks.
    """

    def __init__(self, seconds: float, expire: Callable[[], object]) -> None:
        self.lag_seconds = 0.0
        self._loop = asyncio.get_running_loop()
        self._tick_seconds = max(0.0, seconds) / TICKS
        self._left = TICKS
        self._expire = expire
        self._wait()

    def _wait(self) -> None:
        self._due = self._loop.time() + self._tick_seconds
        self._handle = self._loop.call_at(self._due, self._tick)

    def _tick(self) -> None:
        self.lag_seconds += self._loop.time() - self._due
        self._left -= 1
        if self._left:
            self._wait()
        else:
            self._expire()

    def cancel(self) -> None:
        """Stop the timer. Does nothing if it has expired."""
        self._handle.cancel()
