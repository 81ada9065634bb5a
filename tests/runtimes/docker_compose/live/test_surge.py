"""The same surge without `autoscale` and with it. The provider is slow, so that payment's bulkhead is the limit."""

import asyncio
import json
import os
import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

import aiohttp
import pytest

from docker_compose.live.conftest import compose, say
from faults.verdict import verify
from outside.autoscale import autoscale
from outside.provider import Provider
from outside.recording import RecordingShop
from outside.shop import fresh
from outside.waiting import eventually
from quicksand.clients.prometheus import Prometheus
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.compose import ComposeStack

pytestmark = pytest.mark.long

ORDERS_A_SECOND = 20
AFTER_STEP = 1200  # orders: the surge lasts until a slow machine has started an instance, and then for so many more
MAX_ORDERS = 6000
CALLS, LATENCY_MS = 6, 600  # an instance charges ten cards a second
OPTIONS = ("payment", "--max", "3", "--pause", "10", "--calm", "20")
PATIENCE_SECONDS = 300.0
FORGOTTEN_SECONDS = 900.0  # InstanceGone fires for ten minutes after another test has removed an instance
PAGES = 'ALERTS{alertname=~"InstanceGone|TargetDown",alertstate="firing",service="payment"}'
OUTCOMES = """
    SELECT count(*) FILTER (WHERE status = 'pending'), count(*), count(outbox.id), coalesce(
        percentile_cont(0.5) WITHIN GROUP (ORDER BY extract(epoch FROM outbox.created_at - orders.created_at)), 0)
    FROM orders LEFT JOIN outbox ON subject = orders.id AND type = 'order.confirmed.v1' WHERE customer LIKE '{name}%'
"""


class Surge(NamedTuple):
    orders: int
    pending: float
    accepted: float
    confirmed: float
    median_seconds: float

    def __str__(self) -> str:
        return (
            f"of {self.orders} orders {self.accepted:.0f} were accepted and {self.confirmed:.0f} confirmed,"
            f" half of them within {self.median_seconds:.1f} s"
        )


@pytest.fixture
def narrow(project: ComposeStack, tmp_path: Path) -> Iterator[None]:
    """The project's files give payment a small bulkhead."""
    override = tmp_path / "narrow.yml"
    override.write_text(json.dumps({"services": {"payment": {"environment": {"QS_EFFECT_CONCURRENCY": str(CALLS)}}}}))

    def up() -> None:
        done = compose(project, "up", "--detach", "--wait", "payment")
        assert done.returncode == 0, done.stderr

    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("COMPOSE_FILE", os.pathsep.join(["docker-compose.yml", str(override)]))
        up()
        yield
    up()


async def surge(project: ComposeStack, shop: RecordingShop, goes_on: Callable[[int], bool]) -> Surge:
    """Each customer asks once, while `goes_on(orders so far)`. Returns when every accepted order has its outcome."""
    sku, name = await shop.stock_up(MAX_ORDERS), fresh("surge")
    orders, began = 0, time.monotonic()

    async def order(number: int) -> None:
        with suppress(aiohttp.ClientError, TimeoutError):
            await shop.place(f"{name}-{number}", {sku: 1}, token="tok_ok", key=fresh("key"))

    async def outcomes() -> Surge:
        row = await asyncio.to_thread(project.sql, OUTCOMES.format(name=name), "orders")
        return Surge(orders, *map(float, row.split("|")))

    async with asyncio.TaskGroup() as group:
        while orders < MAX_ORDERS and goes_on(orders):
            group.create_task(order(orders))
            orders += 1
            await asyncio.sleep(began + orders / ORDERS_A_SECOND - time.monotonic())
    return await eventually(outcomes, lambda found: not found.pending, seconds=PATIENCE_SECONDS, poll_seconds=3.0)


def outlasts_first_step(log: Path) -> Callable[[int], bool]:
    before_step = 0

    def goes_on(orders: int) -> bool:
        nonlocal before_step
        if "went from" not in log.read_text():
            before_step = orders
        return orders < before_step + AFTER_STEP

    return goes_on


@pytest.mark.usefixtures("narrow")
async def test_it_confirms_more_orders_of_a_surge_and_gives_the_instances_back_without_an_alert(
    project: ComposeStack, session: aiohttp.ClientSession, told: Path, tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    shop = RecordingShop(session, project.url("edge"), Tokens.load(project.name))
    shop.told = told
    prometheus, log = Prometheus(project.url("prometheus")), tmp_path / "autoscale.log"

    async def values(query: str) -> list[float]:
        return [series.values[0] for series in await asyncio.to_thread(prometheus.at, query, time.time())]

    await eventually(lambda: values(PAGES), lambda firing: not firing, seconds=FORGOTTEN_SECONDS, poll_seconds=5.0)
    began = time.time()
    async with Provider(session, project.url("provider")).faults(latency_ms=LATENCY_MS):
        async with autoscale(project, log, *OPTIONS):
            with_it = await surge(project, shop, outlasts_first_step(log))
            await eventually(
                lambda: values('service:up:count{service="payment"}'),
                lambda counts: counts == [1],
                seconds=PATIENCE_SECONDS,
                poll_seconds=2.0,
            )
        without = await surge(project, shop, lambda orders: orders < with_it.orders)
    say(request, f"{log.read_text()}with autoscale:    {with_it}\nwithout autoscale: {without}")

    assert "payment went from 1 to 2: its backlog would take" in log.read_text()
    assert project.instances("payment") == ["payment"]
    assert with_it.confirmed > without.confirmed
    assert await values(f"max_over_time({PAGES}[{time.time() - began:.0f}s])") == []
    verdict = await verify(project.name, told, wait_seconds=PATIENCE_SECONDS)
    assert verdict.ok, str(verdict)
