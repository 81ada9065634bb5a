"""For each drill's fault, the overview shows the failures that the load generator saw. A case takes 80 s."""

import argparse
import asyncio
import math
import time

import pytest

from outside.waiting import eventually
from quicksand.clients.history import record_fault
from quicksand.clients.prometheus import RATE_SECONDS, SCRAPE_SECONDS, Prometheus, Window
from quicksand.drill.declared import Drill, drills
from quicksand.drill.faults import whole
from quicksand.drill.running import loaded
from quicksand.load import record
from quicksand.load.plan import Plan
from quicksand.load.target import Target
from quicksand.load.verdict import Check
from quicksand.observe.boards import find
from quicksand.runtimes.native import Stack

ON_ONE_HOST = {name: drill for name, drill in drills().items() if not name.startswith("machine-")}
RATE, CALM_SECONDS, FAULT_SECONDS, REPAIR_SECONDS = 3.0, 8.0, 25.0, 240.0
MEASURED_SECONDS = RATE_SECONDS - SCRAPE_SECONDS  # between the first and the last sample of a rate
SHARE_TOLERANCE = 0.1  # a panel's windows begin at scrapes, the generator's at any second


@pytest.mark.parametrize("drill", ON_ONE_HOST.values(), ids=ON_ONE_HOST)
async def test_the_overview_shows_the_failures_that_clients_saw(panels_stack: Stack, drill: Drill) -> None:
    plan = await asyncio.to_thread(under_load, panels_stack, drill)
    started, requests = float((plan.directory / "started").read_text()), list(record.requests(plan.directory))
    ends = [(request.due + request.seconds, not 0 < request.status < 500) for request in requests]
    window = Window(started, started + max(at for at, _ in ends) + RATE_SECONDS + SCRAPE_SECONDS)
    prometheus = Prometheus(panels_stack.url("prometheus"))

    async def scraped_until() -> float:
        return prometheus.at('timestamp(up{job="edge"})', time.time())[0].values[0]

    await eventually(scraped_until, lambda at: at >= window.end, seconds=4 * RATE_SECONDS, poll_seconds=1)

    failed, errors = sum(bad for _, bad in ends), SCRAPE_SECONDS * sum(shown(prometheus, "Server errors", window))
    seen, availability = lowest_availability(ends), min(shown(prometheus, "Availability", window))
    print(f"{drill.name}: clients {failed} failures, {seen:.1%}; the overview {errors:.0f}, {availability:.1%}")
    # A client sends a request again when its connection is closed without a response, and the edge counts both.
    unanswered = sum(request.status == 0 for request in requests)
    assert 0.9 * failed - 1 <= errors <= 1.1 * (failed + 2 * unanswered) + 1
    assert availability == pytest.approx(seen, abs=SHARE_TOLERANCE)
    assert availability < 1 or not failed


def under_load(stack: Stack, drill: Drill) -> Plan:
    """Inject the drill's fault for a while, without waiting for its alerts. `drill pictures` can draw the run."""
    plans = []

    async def act(plan: Plan) -> list[Check]:
        plans.append(plan)
        await asyncio.sleep(CALM_SECONDS)
        record_fault(plan.directory / record.TOLD, drill.name)
        async with drill.fault.at_work(stack):
            await asyncio.sleep(FAULT_SECONDS)
        await eventually(lambda: asyncio.to_thread(whole, stack), bool, seconds=REPAIR_SECONDS, poll_seconds=1)
        await asyncio.sleep(CALM_SECONDS)
        return []

    drill.fault.check(stack)
    arguments, panel = argparse.Namespace(id=None, rate=RATE, seed="1"), drill.symptom.shown()[1]
    loaded(arguments, Target.of(stack), drill.name, act, panels=[panel])
    return plans[0]


def shown(prometheus: Prometheus, title: str, window: Window) -> list[float]:
    """The values of a tile of the overview, at each scrape."""
    board, panel = find(title)
    assert board.uid == "overview"
    (query,) = panel.expressions.values()
    return [value for line in prometheus.over(query, window) for value in line.values if math.isfinite(value)]


def lowest_availability(ends: list[tuple[float, bool]]) -> float:
    """The least share of good responses in any window. `ends`: when each request ended, and whether it failed."""
    seconds = range(-MEASURED_SECONDS, math.ceil(max(at for at, _ in ends)))
    windows = ([bad for at, bad in ends if start <= at < start + MEASURED_SECONDS] for start in seconds)
    return min(1 - sum(window) / len(window) for window in windows if window)
