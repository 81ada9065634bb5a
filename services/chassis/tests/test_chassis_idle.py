"""What keeps an idle process cheap: common ticks."""

import asyncio

import pytest

from chassis.runtime import Loop, ticks


def test_loops_that_began_at_different_times_wake_together():
    wakeups = set()
    for number, interval in enumerate((0.5, 1, 1, 1, 1, 2, 2, 5)):
        now = ticks.ORIGIN + number * 0.11
        while (due := ticks.due(interval, now)) < ticks.ORIGIN + 10.1:
            assert now < due <= now + interval + ticks.EARLY_SECONDS
            wakeups.add(round(due - ticks.ORIGIN, 3))
            now = due + 0.003 * (number - 1)  # one timer fires early
    assert len(wakeups) == 20


async def test_a_loop_rests_until_its_tick(monkeypatch):
    monkeypatch.setattr(ticks, "due", lambda _, now: now)
    steps = []

    async def step():
        steps.append(1)
        if len(steps) == 3:
            loop.stop()

    loop = Loop("hourly", step, 3600)
    await asyncio.wait_for(loop.run(), 30)


@pytest.mark.parametrize("interval", [0, 0.1, float("inf")])
def test_short_and_endless_intervals_stay_as_they_are(interval):
    assert ticks.due(interval, 7.0) == 7.0 + interval
