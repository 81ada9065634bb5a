"""kill -9 of both replicas of each service, of the broker and of the database's replica, while orders flow."""

import asyncio
from itertools import chain

import pytest

from faults.byhand import all_by_hand
from faults.length import length
from faults.system import System
from outside.waiting import eventually

pytestmark = pytest.mark.long

MANY = length(1000, 300)


async def killed_one_after_the_other(system: System, victims: list[tuple[str, ...]], orders: int) -> None:
    """Each is killed when its share of the orders has been sent, and comes back by its supervisor."""
    seconds = orders / system.per_second / (len(victims) + 1)
    async with asyncio.TaskGroup() as group:
        flowing = group.create_task(system.placed(orders))
        for components in victims:
            await asyncio.sleep(seconds)
            assert not flowing.done(), "the orders must still flow"
            for component in components:
                await asyncio.to_thread(system.stack.kill, component)
    for component in chain.from_iterable(victims):
        await asyncio.to_thread(system.stack.wait_ready, component)

    verdict = await system.verified()

    assert verdict.counts("terminal")["accepted"] == orders


def services(system: System) -> list[tuple[str, ...]]:
    """Each service, with all its replicas."""
    return [tuple(system.replicas(service)) for service in ("order", "payment", "notification")]


async def test_everything_but_the_primary_may_be_killed_while_orders_flow(system: System) -> None:
    await killed_one_after_the_other(system, [*services(system), ("rabbitmq",), ("postgres-replica",)], MANY)


async def test_instances_with_concurrent_partitions_may_be_killed_while_orders_flow(system: System) -> None:
    """Each kill also moves the instance's partitions to the other one, and back."""
    async with all_by_hand(system.stack, "concurrent_partitions") as instances:
        await system.shop.opened()
        async with system.ordering(MANY) as load:
            for instance in instances.values():
                wanted = len(load.accepted) + MANY // 10
                await eventually(lambda: asyncio.sleep(0, len(load.accepted)), wanted.__le__)
                await instance.stop()
                await instance.start()
        await system.verified()
