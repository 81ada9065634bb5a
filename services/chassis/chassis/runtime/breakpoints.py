"""An event loop for debugging. Its clock stands still at a breakpoint, so no timeout expires there."""

import asyncio
import time

TICK_SECONDS = 0.05
PAUSE_SECONDS = 0.25


class PausingLoop(asyncio.SelectorEventLoop):
    """An event loop whose clock skips pauses: a gap of `PAUSE_SECONDS` or more between two readings is left out.

    A timer reads the clock every `TICK_SECONDS`, so such a gap means that the process was stopped. A handler that
    awaits something for too long still times out. The base is asyncio's loop, because uvloop's clock cannot be
    replaced.
    """

    def __init__(self) -> None:
        self._read_at = time.monotonic()
        self._paused_seconds = 0.0
        super().__init__()
        self._tick()

    def time(self) -> float:
        before, self._read_at = self._read_at, time.monotonic()
        if self._read_at - before >= PAUSE_SECONDS:
            self._paused_seconds += self._read_at - before
        return self._read_at - self._paused_seconds

    def _tick(self) -> None:
        self.call_later(TICK_SECONDS, self._tick)


def expected() -> bool:
    """Whether the running process is being debugged."""
    return isinstance(asyncio.get_running_loop(), PausingLoop)
