"""The stack of three machines under load, and what its customers notice of a fault."""

import asyncio
import operator
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, nullcontext
from itertools import pairwise
from pathlib import Path

import pytest

from docker_compose.live.conftest import say
from faults import capacity
from faults.load import Load
from faults.verdict import verify
from outside.rotated import other_than_overload, reasons
from outside.waiting import eventually
from quicksand.clients.history import record_fault, unknown
from quicksand.runtimes.swarm import SwarmStack
from shop.history.client_record import read
from swarm.conftest import EveryEdge

SKUS = tuple(f"ticket-{number}" for number in range(8))
MANY = 1_000_000
PAUSE_SECONDS = 15.0  # customers who asked again sooner would need more of the processors than the stack
LEARNT = 10  # orders that show that the shop sells again
HEALED_SECONDS = 600.0  # a machine that is half as fast as another needs twice the time
REFUSED = 503
LONG_SECONDS = 5.0
LOOK_SECONDS = 5.0  # each look asks three engines for all of their containers
REST_SECONDS = 600.0


class Watched:
    """A stack under load: what its customers notice of a fault is printed, as it goes."""

    def __init__(
        self,
        stack: SwarmStack,
        shop: EveryEdge,
        load: Load,
        told: Path,
        request: pytest.FixtureRequest,
        per_second: float,
    ) -> None:
        self.stack = stack
        self._shop = shop
        self._load = load
        self._told = told
        self._request = request
        self._per_second = per_second

    @asynccontextmanager
    async def fault(self, words: str, *, unnoticed: bool = False) -> AsyncIterator[None]:
        """Inside, something is broken and healed. Returns when nothing is lacking and orders flow.

        If `unnoticed`, no request may fail, and only overload may be the reason for a 503. The load is then a closed
        loop: containers that start can leave an instance beside them so little CPU that one request takes seconds.
        The downtime is only reported: it includes the start of a node's containers on a host that is shared.
        """
        async with self._load.closed_loop(max(2, self._per_second)) if unnoticed else nullcontext():
            began, rejections = time.time(), reasons(self._shop)
            yield
            await eventually(self._lacking, operator.not_, seconds=HEALED_SECONDS, poll_seconds=LOOK_SECONDS)
            await self.ordered()
        pauses, refused, failed = self._seen(began)
        took = time.time() - began
        answers = f"{refused} requests refused, {failed} failed"
        without = " and ".join(f"{pause:.1f}" for pause in pauses)
        say(self._request, f"{words:<46}{without} s without an order, {answers}, over in {took:.0f} s")
        say(self._request, f"rejected: {dict(rejections)}")
        if unnoticed:
            assert not failed
            assert other_than_overload(rejections) == set()

    async def ordered(self) -> None:
        """Wait until some more orders have been accepted."""
        wanted = len(self._load.accepted) + LEARNT

        async def accepted() -> int:
            return len(self._load.accepted)

        await eventually(accepted, lambda now: now >= wanted, seconds=HEALED_SECONDS)

    async def _lacking(self) -> str:
        return await asyncio.to_thread(self.stack.lacking)

    def _seen(self, began: float) -> tuple[list[float], int, int]:
        """The times without an accepted order since then, in seconds, and how many were refused or failed.

        Of the times only the long ones, or the longest. There are two where the provider is lost as well: an order
        that is not paid for within ten seconds is the last one that the shop accepts.

        Who is refused with 503 knows that nothing was done, and may ask again: these processors are busy.
        """
        placed = [line for line in read(self._told).placed if line.at >= began]
        times = sorted(line.at for line in placed if line.accepted)
        gaps = [after - before for before, after in pairwise([began, *times])]
        refused = sum(line.status == REFUSED for line in placed)
        failed = sum(unknown(line.status) for line in placed) - refused
        return [gap for gap in gaps if gap > LONG_SECONDS] or [max(gaps)], refused, failed


@asynccontextmanager
async def under_load(
    stack: SwarmStack, shop: EveryEdge, told: Path, request: pytest.FixtureRequest
) -> AsyncIterator[Watched]:
    """Orders flow inside, at a share of the measured throughput. Afterwards `verify` must find nothing wrong."""
    pace = await capacity.of_cluster(stack, shop)
    for sku in SKUS:
        await shop.stock_up(MANY, sku=sku)
    record_fault(told, "machines lost, cut off, drained and replaced")
    load = Load(shop, told, SKUS, "swarm", longest_pause_seconds=PAUSE_SECONDS)
    watched = Watched(stack, shop, load, told, request, pace)
    say(request, f"offering {pace:.1f} orders/s")

    async with asyncio.TaskGroup() as group:
        group.create_task(load.run(MANY, pace))
        await watched.ordered()
        yield watched
        load.stop()

    verdict = await verify(stack.name, told, wait_seconds=REST_SECONDS)
    say(request, f"{len(load.accepted)} orders: {verdict}")
    assert verdict.ok, f"verify is red\n{verdict}"
