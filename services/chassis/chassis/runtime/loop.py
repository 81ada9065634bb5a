"""`Loop`: a background step that is repeated when woken, or at a fixed interval. Errors do not end it."""

import asyncio
import contextlib
import math
import random
import time
from collections.abc import Awaitable, Callable, Iterator

from chassis.runtime import ticks
from chassis.runtime.pacing import Pacing
from chassis.telemetry import log_failure


def cancellation_is_ours() -> bool:
    """Whether the current task was asked to end. If not, a `CancelledError` is an ordinary failure.

    The AMQP client cancels the tasks that wait for a connection when that connection is stuck. A task that mistakes
    such a cancellation for a request to end ends silently, because a task group ignores cancelled tasks.
    """
    task = asyncio.current_task()
    return task is None or task.cancelling() > 0


@contextlib.contextmanager
def failing_on_foreign_cancellation() -> Iterator[None]:
    """Raise `RuntimeError` instead of `CancelledError` if the block awaits another task that was cancelled."""
    try:
        yield
    except asyncio.CancelledError as error:
        if cancellation_is_ours():
            raise
        raise RuntimeError("the handler has awaited a cancelled task") from error


def jittered(attempt: int, base_seconds: float, cap_seconds: float) -> float:
    """Return a random backoff of up to `base * 2^attempt` (Brooker, *Exponential Backoff And Jitter*, 2015)."""
    ceiling = min(cap_seconds, base_seconds * 2 ** min(attempt, 32))
    return random.uniform(0, ceiling)  # noqa: S311  jitter, not cryptography


class Loop:
    """A background loop that awaits `step()` when woken, and at least every `interval_seconds`.

    A step returns how full its batch was, from 0 (or `None`) to 1. After a full batch, the next step begins at once.
    Otherwise the loop waits at least `window_seconds`. `pacing` may delay a step under load, so that batches grow.

    If a step raises, the error is logged under `name`, and the step is retried with jittered exponential backoff.
    """

    backoff_base_seconds = 0.1
    backoff_cap_seconds = 5.0

    def __init__(
        self,
        name: str,
        step: Callable[[], Awaitable[float | None]],
        interval_seconds: float,
        *,
        window_seconds: float = 0.0,
        pacing: Pacing | None = None,
    ) -> None:
        self.name = name
        self.step = step
        self.interval_seconds = interval_seconds
        self._window_seconds = window_seconds
        self._pacing = pacing
        self._wake_at = math.inf
        self._timer: asyncio.TimerHandle | None = None  # set while the loop rests
        self._woken = asyncio.Event()
        self._urgent = asyncio.Event()
        self._stopping = asyncio.Event()
        self._failures = 0
        self.ended = asyncio.Event()
        self.ended.set()

    def wake(self, *, urgent: bool = False) -> None:
        """Run the next step without waiting for the interval. If `urgent`, do not wait for the window either."""
        self._woken.set()
        if urgent:
            self._urgent.set()

    def wake_within(self, seconds: float) -> None:
        """Run the next step within `seconds`. If a step begins earlier for another reason, this is forgotten."""
        if (at := time.monotonic() + seconds) < self._wake_at:
            self._wake_at = at
            if self._timer:
                self._timer.cancel()
                self._timer = asyncio.get_running_loop().call_later(seconds, self._woken.set)

    def stop(self) -> None:
        """Ask the loop to end after the running step, without waiting for that."""
        self._stopping.set()
        self.wake(urgent=True)

    async def end(self) -> None:
        """Stop the loop, and wait until the running step has ended."""
        self.stop()
        await self.ended.wait()

    async def run(self) -> None:
        """Repeat the step until `stop` is called."""
        self.ended.clear()
        while not self._stopping.is_set():
            if self._pacing:
                await self._pacing.wait()
            self._woken.clear()
            self._urgent.clear()
            self._wake_at = math.inf
            filled = await self._once()
            if self._pacing:
                self._pacing.end(filled * self._pacing.capacity)
            if filled < 1 and not self._stopping.is_set():
                await self._rest()
        self.ended.set()

    async def _once(self) -> float:
        """Run one step, and return how full its batch was. After an error, back off and return 1 to retry at once."""
        try:
            filled = await self.step()
        except (Exception, asyncio.CancelledError) as error:  # no error of a step may end the loop
            if isinstance(error, asyncio.CancelledError) and cancellation_is_ours():
                raise
            self._failures += 1
            log_failure(f"{self.name} failed, will try again", error)
            await asyncio.sleep(jittered(self._failures, self.backoff_base_seconds, self.backoff_cap_seconds))
            return 1
        self._failures = 0
        return filled or 0

    async def _rest(self) -> None:
        self._wake_at = min(self._wake_at, ticks.due(self.interval_seconds, time.monotonic()))
        if self._window_seconds:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(self._window_seconds):
                    await self._urgent.wait()
        self._timer = asyncio.get_running_loop().call_later(max(0, self._wake_at - time.monotonic()), self._woken.set)
        try:
            await self._woken.wait()
        finally:
            self._timer.cancel()
            self._timer = None
