"""Each release's instances serve beside today's, on the same data. Nobody notices an upgrade, or its undoing."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import pytest

from faults.byhand import ByHand
from faults.load import Load
from faults.system import System
from outside.release import Release
from outside.waiting import eventually
from quicksand.base.services import SERVICES
from quicksand.clients.history import unknown
from repo_tools.compatibility.release import RELEASES
from shop.history.client_record import read
from shop.history.lines import Cancelled, OrderSeen, Placed

pytestmark = [pytest.mark.long, pytest.mark.upgrade]

ORDERS = 50  # that are accepted while the instances are as they are
ASKED = Placed | Cancelled | OrderSeen
ITS_OWN_CHASSIS, TODAYS_CHASSIS = ("chassis",), ()  # the packages that come from the release, too


@asynccontextmanager
async def older(system: System, release: Release, number: int, chassis: tuple[str, ...]) -> AsyncIterator[None]:
    """Inside, one instance of each service runs the release's code. Each ends by itself before its successor starts."""
    names = [system.replicas(service)[number] for service in SERVICES]
    found = await asyncio.gather(*(asyncio.to_thread(release.variables, system.stack, name) for name in names))
    code = [release.code(*chassis, service) for service in SERVICES]
    processes = [
        ByHand(system.stack, name, variables={**variables, "PYTHONPATH": path})
        for name, variables, path in zip(names, found, code, strict=True)
    ]
    try:
        await asyncio.gather(*(asyncio.to_thread(system.stack.stop, name) for name in names))
        await asyncio.gather(*(process.start() for process in processes))
        yield
        await asyncio.gather(*(process.end() for process in processes))
    finally:
        await asyncio.gather(*(process.stop() for process in processes))
        await system.ready(*names)


async def more(load: Load) -> None:
    """Wait until so many more orders are accepted."""

    async def accepted() -> int:
        return len(load.accepted)

    wanted = len(load.accepted) + ORDERS
    await eventually(accepted, lambda count: count >= wanted)


async def test_every_instance_goes_back_to_a_release_and_forward_twice(system: System, release: Release) -> None:
    async with system.ordering(ORDERS) as load:
        for chassis in (ITS_OWN_CHASSIS, TODAYS_CHASSIS if release.commit == RELEASES[-1].commit else ITS_OWN_CHASSIS):
            for service in SERVICES:
                await asyncio.to_thread(release.migrate, system.stack, service)
            async with older(system, release, 1, chassis):
                await more(load)
                async with older(system, release, 0, chassis):
                    await more(load)
                await more(load)
            await more(load)
    failed = [line for line in read(system.told).lines if isinstance(line, ASKED) and unknown(line.status)]
    assert failed == []
    await system.verified()
