"""Adaptive batching. A stage takes the items that arrived while it was busy, and delays a batch only under load.

A *stage* is a step of the pipeline that works in batches, such as an event consumer. Most of a stage's cost is per
batch. Without any delay, each of the stages of a saga would start a small batch as soon as its previous batch ends.
Together the stages would use all CPUs at a moderate load, and wait for each other. So the first stage forms the batches
(`DutyCycle`), and the later stages keep each batch together (`Linger`).

All delays are multiples of the stage's own recent batch durations. So the delays adapt to the host's speed. The
first stage delays only to save CPU, so it counts CPU time, and not the wait for a slow disk or a distant database.
"""

import asyncio
import time
from abc import ABC, abstractmethod
from collections.abc import Callable

Clock = Callable[[], float]  # returns seconds

SMOOTHING = 1 / 8  # the weight of the newest batch in the moving averages
OUTLIER = 2  # caps a batch's duration at this multiple of the average, so that a stall causes no delay
MAX_DELAY_SECONDS = 0.2
IDLE_SECONDS = 2 * MAX_DELAY_SECONDS  # after this long without a batch, earlier batch sizes are ignored


class Pacing(ABC):
    """Decides when the next batch of one stage begins.

    `capacity` is the size of a full batch, in items. `busy_clock` measures the duration of a batch.
    """

    def __init__(self, capacity: int, clock: Clock = time.monotonic, busy_clock: Clock = time.monotonic) -> None:
        self.capacity = capacity
        self._clock, self._busy_clock = clock, busy_clock
        self._busy_before = busy_clock()
        self._began = self._ended = clock()
        self._full = False
        self._average_items = 1.0
        self._average_seconds = self._seconds = 0.005  # `_seconds` is the duration of the last batch
        # How many items arrive while a batch runs. This measures load better than the batch size, which also grows with
        # the delay.
        self._backlog = 0.0

    @property
    def delay_seconds(self) -> float:
        """How long a batch that is ready now would wait. It is 0 after a full batch."""
        return 0 if self._full else max(0, min(MAX_DELAY_SECONDS, self._delay_seconds()))

    async def wait(self, *, full: bool = False) -> None:
        """Wait until the next batch may begin, and record its start. A batch that is `full` begins at once."""
        if not full and (delay := self.delay_seconds):
            await asyncio.sleep(delay)
        self._began, self._busy_before = self._clock(), self._busy_clock()

    def end(self, items: float) -> None:
        """Record that a batch of this size has ended."""
        self._full = items >= self.capacity
        if items:
            now = self._clock()
            self._seconds = min(self._busy_clock() - self._busy_before, OUTLIER * self._average_seconds)
            self._backlog = items * self._seconds / max(now - self._ended, 1e-6)
            self._average_seconds += SMOOTHING * (self._seconds - self._average_seconds)
            weight = 1 if self._began - self._ended > IDLE_SECONDS else SMOOTHING
            self._average_items += weight * (items - self._average_items)
            self._ended = now

    @abstractmethod
    def _delay_seconds(self) -> float: ...


class DutyCycle(Pacing):
    """Paces the first stage, where work enters: its batches use at most `share` of a CPU, apart from bursts.

    Below that load nothing waits. Above that load, batches are delayed, and so grow until the stage is within its
    share. The fuller the batches are, the more the stage may use, so throughput is not limited. The implementation is
    a token bucket of the CPU time that the process uses during a batch.
    """

    share = 0.12
    burst_batches = 2

    def __init__(self, capacity: int, clock: Clock = time.monotonic, busy_clock: Clock = time.process_time) -> None:
        super().__init__(capacity, clock, busy_clock)
        self._paid_at = clock()  # when the bucket has refilled the busy time used so far

    def end(self, items: float) -> None:
        super().end(items)
        rest = (1 / self.share - 1) * max(0, 1 - items / self.capacity)
        latest = self._clock() + self._burst_seconds + MAX_DELAY_SECONDS
        self._paid_at = min(latest, max(self._paid_at, self._began) + self._seconds * (1 + rest))

    @property
    def _burst_seconds(self) -> float:
        return self.burst_batches * self._average_seconds / self.share

    def _delay_seconds(self) -> float:
        return self._paid_at - self._burst_seconds - self._clock()


class Linger(Pacing):
    """Paces a later stage: while items come in groups, wait briefly for the rest of a group, like Kafka's `linger.ms`.

    A batch from the previous stage arrives in pieces: in a message for each partition, or as the responses to calls. If
    many items arrive during a batch, the system is near saturation. Then the stage waits longer, which gains
    throughput.
    """

    share = 0.4  # the basic delay, as a share of a batch's duration
    from_items = 1.5  # the average batch size from which items count as coming in groups
    saturated_backlog = 6  # the delay grows if more items than this arrive during a batch
    backlog_per_share = 3  # this many further items add one batch duration to the delay
    max_share = 5

    def _delay_seconds(self) -> float:
        if self._average_items <= self.from_items or self._clock() - self._ended > IDLE_SECONDS:
            return 0
        share = self.share + max(0, self._backlog - self.saturated_backlog) / self.backlog_per_share
        room = max(0, 1 - self._average_items / self.capacity)
        return min(self.max_share, share) * room * min(self._seconds, self._average_seconds)
