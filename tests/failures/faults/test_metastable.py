"""A short fault must not become a long outage, though clients go on asking and ask again.

Load that a system carries before a fault, and cannot carry after it, is a metastable failure (Bronson et al.,
*Metastable Failures in Distributed Systems*, 2021): here consumers that crawl while the shop goes on accepting.
"""

import asyncio
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import pytest

from faults.pipeline import Pipeline
from faults.system import MANY, System
from outside.meters import Meters
from outside.waiting import POLL_SECONDS, eventually, until

pytestmark = [pytest.mark.long, pytest.mark.timed]

DEATHS, APART_SECONDS = 4, 4.5
RECOVERED_SECONDS = 30.0
GIVEN_UP_SECONDS = 300.0
MOST_PENDING_SECONDS = 3.0
SETTINGS = {
    "order": {"QS_ORDER_TTL_SECONDS": "120", "QS_MAX_PENDING_SECONDS": str(MOST_PENDING_SECONDS)},
    "payment": {"QS_CHARGE_GIVE_UP_SECONDS": "60"},
}
NOT_CONFIRMED = "SELECT count(*) FROM orders WHERE status <> 'confirmed'"


@pytest.fixture(scope="module")
async def patient(faults_system: System) -> AsyncIterator[None]:
    """Orders have the time they usually have: who is accepted can be served after the fault."""
    async with faults_system.told_otherwise(SETTINGS):
        yield


@asynccontextmanager
async def flowing(system: System) -> AsyncIterator[Pipeline]:
    """Inside, orders flow at a third of the capacity; at the end every one that was accepted is confirmed."""
    load = system.load()
    pipeline = Pipeline(system, load)
    try:
        async with asyncio.TaskGroup() as group:
            watching = group.create_task(pipeline.watch())
            group.create_task(load.run(MANY, system.per_second, {"tok_ok": 1}))
            await until(pipeline.settled, seconds=GIVEN_UP_SECONDS, poll_seconds=POLL_SECONDS)
            yield pipeline
            load.stop()
            watching.cancel()
    finally:
        print(f"{load.answers}\n{pipeline}")
    await system.verified()
    # All orders there are: some customers were gone before they had their answer.
    assert await system.books.value("orders", NOT_CONFIRMED) == 0, "expired, or given up"


async def killed(system: System, service: str, times: int) -> None:
    """Both replicas at once, so many times."""
    for death in range(times):
        if death:
            await asyncio.sleep(APART_SECONDS)
        for component in system.replicas(service):
            await asyncio.to_thread(system.stack.kill, component)


async def seconds_to_recover(pipeline: Pipeline) -> float:
    """From now on, until all is as it was before the fault."""
    started = time.monotonic()
    await until(lambda: pipeline.normal_again(started), seconds=GIVEN_UP_SECONDS, poll_seconds=POLL_SECONDS)
    return time.monotonic() - started


async def test_four_deaths_of_both_order_replicas_cost_little_more_than_one(patient: None, system: System) -> None:
    async with flowing(system) as pipeline:
        await killed(system, "order", 1)
        once = await seconds_to_recover(pipeline)
        await killed(system, "order", DEATHS)
        often = await seconds_to_recover(pipeline)
    print(f"recovered {once:.1f} s after one death, {often:.1f} s after {DEATHS} in a row")
    # One death shows how long this machine takes to start two processes.
    assert often <= max(RECOVERED_SECONDS, 2 * once)


async def test_while_nothing_is_charged_orders_are_accepted_for_a_while_only_and_all_of_them_are_confirmed(
    patient: None, system: System
) -> None:
    meters = Meters(system.stack, system.session)

    async def refused() -> float:
        return await meters.total("order", "http_requests_refused_total", reason="pending")

    async with flowing(system) as pipeline:
        before = await refused()
        await system.gone(*system.replicas("payment"))
        await eventually(refused, lambda count: count > before)
        await system.ready(*system.replicas("payment"))
        await seconds_to_recover(pipeline)
