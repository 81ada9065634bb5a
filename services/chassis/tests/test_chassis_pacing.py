"""Batches are delayed under load only. Stages are simulated on a clock that the test advances."""

import asyncio
from collections import deque
from statistics import median

import pytest

from chassis.runtime.pacing import MAX_DELAY_SECONDS, DutyCycle, Linger, Pacing

CAPACITY = 32


class Stage:
    """A batch takes `batch_seconds`, and a tenth of that more for each item. Then it waits for `commit_seconds`."""

    commit_seconds = 0.0

    def __init__(self, kind: type[Pacing], batch_seconds: float = 0.005, capacity: int = CAPACITY) -> None:
        self.now, self.cpu_seconds, self.batch_seconds = 0.0, 0.0, batch_seconds
        self.pacing = kind(capacity, lambda: self.now, lambda: self.cpu_seconds)
        self.delays, self.sizes, self.busy_seconds = [], [], 0.0

    async def run(self, per_second: float, count: int = 2000) -> None:
        """Items arrive evenly."""
        self.delays, self.sizes, self.busy_seconds = [], [], 0.0
        arrivals = deque(self.now + (number + 1) / per_second for number in range(count))
        while arrivals:
            self.now = max(self.now, arrivals[0])
            self.delays.append(self.pacing.delay_seconds)
            self.now += self.delays[-1]
            size = 0
            while arrivals and arrivals[0] <= self.now and size < self.pacing.capacity:
                arrivals.popleft()
                size += 1
            await self.batch(size, self.batch_seconds * (1 + size / 10))

    async def batch(self, size: int, seconds: float) -> None:
        await self.pacing.wait(full=True)
        self.now += seconds + self.commit_seconds
        self.cpu_seconds += seconds
        self.busy_seconds += seconds
        self.sizes.append(size)
        self.pacing.end(size)


@pytest.mark.parametrize("kind", [DutyCycle, Linger])
async def test_nothing_waits_at_a_low_load(kind):
    await (stage := Stage(kind)).run(20)
    assert (max(stage.delays), max(stage.sizes)) == (0, 1)


async def test_the_first_stage_does_not_delay_for_a_slow_disk():
    stage = Stage(DutyCycle)
    stage.commit_seconds = 0.03
    await stage.run(20)
    assert max(stage.delays) == 0


async def test_a_batch_that_sleeps_uses_no_cpu_time():
    pacing = DutyCycle(CAPACITY)
    for _ in range(10):
        await pacing.wait(full=True)
        await asyncio.sleep(0.02)
        pacing.end(1)
    assert pacing.delay_seconds == 0


@pytest.mark.parametrize("batch_seconds", [0.003, 0.009])
async def test_under_load_the_first_stage_keeps_near_its_share_of_the_time(batch_seconds):
    await (stage := Stage(DutyCycle, batch_seconds)).run(100)
    assert DutyCycle.share * 0.9 < stage.busy_seconds / stage.now < DutyCycle.share * 1.6  # full batches get more


@pytest.mark.parametrize("kind", [DutyCycle, Linger])
async def test_delays_do_not_limit_the_throughput(kind):
    stage = Stage(kind)
    per_second = 0.95 * CAPACITY / (stage.batch_seconds * (1 + CAPACITY / 10))
    await stage.run(per_second, 20_000)
    assert stage.now < 1.02 * 20_000 / per_second


@pytest.mark.parametrize("kind", [DutyCycle, Linger])
async def test_delays_end_with_the_load(kind):
    await (stage := Stage(kind)).run(500)
    assert median(stage.delays) > 0
    await stage.run(20, 100)
    assert max(stage.delays[50:]) == 0


async def test_the_first_items_after_an_idle_time_do_not_wait_for_the_load_before_it():
    await (stage := Stage(Linger, 0.02, 100)).run(350)
    assert median(stage.delays) > 0
    await stage.run(2, 10)
    assert max(stage.delays) == 0


async def test_large_batches_do_not_sustain_themselves_after_a_peak():
    calm, recovering = Stage(Linger, 0.02, 100), Stage(Linger, 0.02, 100)
    await calm.run(120)
    await recovering.run(350)
    await recovering.run(120)
    assert median(recovering.sizes) <= median(calm.sizes) + 1


@pytest.mark.parametrize("kind", [DutyCycle, Linger])
async def test_a_stalled_batch_delays_no_other(kind):
    await (stage := Stage(kind)).run(20)
    await stage.batch(1, 60)
    await stage.run(20, 100)
    assert max(stage.delays) == 0


@pytest.mark.parametrize("kind", [DutyCycle, Linger])
async def test_a_delay_is_bounded_however_slow_the_stage_is(kind):
    await (stage := Stage(kind, 2)).run(2, 500)
    assert max(stage.delays) == pytest.approx(MAX_DELAY_SECONDS)
