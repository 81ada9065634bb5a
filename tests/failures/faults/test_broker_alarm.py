"""The broker runs out of memory, blocks whoever publishes, and dies, which clears the alarm without a word to anybody.

No service is restarted: each has to notice that the connection it waits on is gone.
"""

import asyncio

import pytest

from faults.system import System
from outside.waiting import eventually
from quicksand.runtimes.native import rabbitmq

pytestmark = pytest.mark.long

BEFORE, DURING, AFTERWARDS = 12, 3, 24  # orders
UNPUBLISHED = "SELECT count(*) FROM outbox WHERE published_at IS NULL"
PENDING = "SELECT count(*) FROM orders WHERE status = 'pending'"


async def alarmed(system: System) -> None:
    """The broker blocks publishers, and everybody who has something to publish has been told."""
    await asyncio.to_thread(rabbitmq.control, system.stack.layout, system.stack.plan, *rabbitmq.NO_MEMORY)
    await system.placed(DURING)
    await eventually(lambda: system.books.value("orders", UNPUBLISHED), lambda events: events >= DURING)


@pytest.mark.parametrize("way", ["kill", "restart"])
async def test_after_an_alarm_and_the_brokers_end_orders_are_accepted_and_confirmed_again(
    way: str, system: System
) -> None:
    await system.placed(BEFORE)
    processes = {name: system.stack.pid(name) for name in system.everything}
    await alarmed(system)
    if way == "kill":
        await asyncio.to_thread(system.stack.kill, "rabbitmq")
        await asyncio.to_thread(system.stack.wait_ready, "rabbitmq")
    else:
        await asyncio.to_thread(system.stack.restart, "rabbitmq")

    await eventually(lambda: system.books.value("orders", UNPUBLISHED), lambda events: events == 0)
    await system.placed(AFTERWARDS)
    await eventually(lambda: system.books.value("orders", PENDING), lambda orders: orders == 0)

    assert {name: system.stack.pid(name) for name in system.everything} == processes
    await system.verified()
