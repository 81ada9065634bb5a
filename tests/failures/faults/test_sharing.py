"""Replicas share their service's partitions. They take over those of a replica that is killed, frozen or stopped.

And the number of partitions can change while orders flow.
"""

import asyncio
import random
from functools import partial

import pytest

from faults.system import System
from outside.books import PARTITIONS
from outside.waiting import eventually
from quicksand.base.services import SERVICES
from quicksand.ops.partitions import change
from quicksand.stack import partitions

pytestmark = pytest.mark.long

AFTERWARDS = 60  # orders

SHARES = """
    SELECT count(number) AS count FROM members LEFT JOIN partitions ON holder = name AND active
    WHERE expires_at > now() GROUP BY name ORDER BY name
"""


async def shared(system: System, *expected: int) -> None:
    """Wait until the live replicas of every service have so many partitions."""

    async def shares() -> list[list[int]]:
        every = [await system.books.fetch(f"{service}s", SHARES) for service in SERVICES]
        return [[row["count"] for row in rows] for rows in every]

    await eventually(shares, lambda found: found == [list(expected)] * len(SERVICES))


async def test_partitions_of_a_lost_replica_are_taken_over_and_shared_again_when_it_is_back(system: System) -> None:
    """Which service loses its second replica in which way is drawn. `verify` checks that each order kept its order."""
    half = PARTITIONS // 2
    choose = random.Random(system.seed)  # noqa: S311  a choice that can be repeated
    killed, frozen, stopped = choose.sample([system.replicas(service)[1] for service in SERVICES], 3)
    async with system.ordering(AFTERWARDS):
        await shared(system, half, half)
        system.stack.freeze(frozen)
        await asyncio.gather(system.gone(killed), asyncio.to_thread(system.stack.stop, stopped))
        await shared(system, PARTITIONS)
        system.stack.resume(frozen)
        await system.ready(killed, stopped)
        await shared(system, half, half)
        await asyncio.sleep(AFTERWARDS / system.per_second)  # both work
    await system.verified()


async def test_a_partition_is_added_and_retired_while_orders_flow(system: System) -> None:
    async def confirmed_there() -> int:
        query = "SELECT count(*) FROM orders WHERE partition = $1 AND status = 'confirmed'"
        count: int = await system.books.value("orders", query, PARTITIONS)
        return count

    async with system.ordering(AFTERWARDS):
        await asyncio.to_thread(change, system.stack.name, PARTITIONS + 1)
        await eventually(confirmed_there, bool)
        await asyncio.to_thread(change, system.stack.name, PARTITIONS)
    await system.verified()

    # As a service that is added afterwards, whose migration knows only the declared partitions.
    sql = partial(system.stack.sql, database="notifications")
    await asyncio.to_thread(sql, f"DELETE FROM partitions WHERE number = {PARTITIONS}")  # noqa: S608  a constant
    await asyncio.to_thread(partitions.equalize, system.stack)
    assert await asyncio.to_thread(sql, "SELECT max(number) FROM partitions") == str(PARTITIONS)
