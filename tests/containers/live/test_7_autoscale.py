"""The same surge without `autoscale` and with it. The provider is slow, so that payment's bulkhead is the limit."""

import asyncio
import json
import os
import signal
import time
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, suppress
from pathlib import Path
from typing import NamedTuple

import aiohttp
import pytest

from containers.live.conftest import compose, say
from faults.verdict import verify
from outside.provider import Provider
from outside.recording import RecordingShop
from outside.shop import fresh
from outside.waiting import eventually
from quicksand.bearer import Tokens
from quicksand.checkout import PYTHON
from quicksand.compose import Stack
from quicksand.observe.prometheus import Prometheus

pytestmark = pytest.mark.long

ORDERS_A_SECOND, ORDERS = 20, 2000
CALLS, LATENCY_MS = 6, 600  # an instance charges ten cards a second
OPTIONS = ("payment", "--max", "3", "--pause", "10", "--calm", "20")
PATIENCE_SECONDS = 300.0
OUTCOMES = """
    SELECT count(*) FILTER (WHERE status = 'pending'), count(*), count(outbox.id), coalesce(
        percentile_cont(0.5) WITHIN GROUP (ORDER BY extract(epoch FROM outbox.created_at - orders.created_at)), 0)
    FROM orders LEFT JOIN outbox ON subject = orders.id AND type = 'order.confirmed.v1' WHERE customer LIKE '{name}%'
"""


class Surge(NamedTuple):
    pending: float
    accepted: float
    confirmed: float
    median_seconds: float

    def __str__(self) -> str:
        return (
            f"of {ORDERS} orders {self.accepted:.0f} were accepted and {self.confirmed:.0f} confirmed,"
            f" half of them within {self.median_seconds:.1f} s"
        )


@pytest.fixture
def narrow(project: Stack, tmp_path: Path) -> Iterator[None]:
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


async def surge(project: Stack, shop: RecordingShop) -> Surge:
    """Each customer asks once. Returns when every order that was accepted has its outcome."""
    sku, name, began = await shop.stock_up(ORDERS), fresh("surge"), time.monotonic()

    async def order(number: int) -> None:
        await asyncio.sleep(began + number / ORDERS_A_SECOND - time.monotonic())
        with suppress(aiohttp.ClientError, TimeoutError):
            await shop.place(f"{name}-{number}", {sku: 1}, token="tok_ok", key=fresh("key"))

    async def outcomes() -> Surge:
        row = await asyncio.to_thread(project.sql, OUTCOMES.format(name=name), "orders")
        return Surge(*map(float, row.split("|")))

    await asyncio.gather(*map(order, range(ORDERS)))
    return await eventually(outcomes, lambda found: not found.pending, seconds=PATIENCE_SECONDS, poll_seconds=3.0)


@asynccontextmanager
async def autoscale(project: Stack, log: Path) -> AsyncIterator[None]:
    with log.open("w") as file:
        words = (str(PYTHON), "-m", "quicksand.autoscale", "--stack", project.name, *OPTIONS)
        process = await asyncio.create_subprocess_exec(*words, stdout=file, stderr=file)
    try:
        yield
    finally:
        with suppress(ProcessLookupError):
            process.send_signal(signal.SIGINT)
        await process.wait()
        print(await asyncio.to_thread(log.read_text))
    assert process.returncode == 0


@pytest.mark.usefixtures("narrow")
async def test_it_confirms_more_orders_of_a_surge_and_gives_the_instances_back_without_an_alert(
    project: Stack, session: aiohttp.ClientSession, told: Path, tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    shop = RecordingShop(session, project.url("edge"), Tokens.load(project.name))
    shop.told = told
    prometheus, log = Prometheus(project.url("prometheus")), tmp_path / "autoscale.log"

    async def values(query: str) -> list[float]:
        return [series.values[0] for series in await asyncio.to_thread(prometheus.at, query, time.time())]

    async with Provider(session, project.url("provider")).faults(latency_ms=LATENCY_MS):
        without = await surge(project, shop)
        async with autoscale(project, log):
            with_it = await surge(project, shop)
            say(request, f"without autoscale: {without}\nwith autoscale:    {with_it}")
            await eventually(
                lambda: values('max_over_time(service:up:count{service="payment"}[45s])'),  # longer than alerts wait
                lambda counts: counts == [1],
                seconds=PATIENCE_SECONDS,
                poll_seconds=2.0,
            )
    say(request, log.read_text())

    assert "payment went from 1 to 2: its backlog would take" in log.read_text()
    assert project.instances("payment") == ["payment"]
    assert with_it.confirmed > without.confirmed
    assert await values('ALERTS{alertname="InstanceGone",service="payment"}') == []
    verdict = await verify(project.name, told, wait_seconds=PATIENCE_SECONDS)
    assert verdict.ok, str(verdict)
