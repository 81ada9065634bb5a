"""What keeps an idle process cheap: common ticks, and metrics that are formatted only when they have changed."""

import asyncio

import pytest
from prometheus_client import CollectorRegistry, Gauge, Histogram, generate_latest
from prometheus_client.openmetrics import exposition as openmetrics

from chassis.runtime import Loop, ticks
from chassis.telemetry import exposition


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


def test_a_scrape_formats_only_what_has_changed(monkeypatch):
    registry, formatted = CollectorRegistry(), []
    gauge, histogram = Gauge("level", "A.", ["kind"], registry=registry), Histogram("took", "B.", registry=registry)
    monkeypatch.setattr(exposition, "generate_latest", lambda one: formatted.append(one) or generate_latest(one))
    odd = 'a "b"\n\x0b 1'
    changes = [
        (lambda: 0, 0),
        (lambda: gauge.labels(odd), 1),
        (lambda: gauge.labels(odd).set(1e21), 0),
        (lambda: (gauge.clear(), gauge.labels("c")), 1),
        (lambda: histogram.observe(1), 0),
        (gauge.clear, 1),
    ]
    scraped = exposition.Exposition()
    scraped.text(registry.collect())
    for change, count in changes:
        formatted.clear()
        change()
        assert scraped.text(registry.collect()) == generate_latest(registry)
        assert len(formatted) == count


def test_a_scrape_with_exemplars_is_openmetrics():
    registry, scraped = CollectorRegistry(), exposition.Exposition(exemplars=True)
    Gauge("level", "A.", registry=registry)
    histogram = Histogram("took", "B.", registry=registry)
    for trace in ("first", "second"):
        histogram.observe(1, {"trace_id": trace})
        assert scraped.text(registry.collect()) == openmetrics.generate_latest(registry)
