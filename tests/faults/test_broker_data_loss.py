"""The broker's data directory is gone: after `up`, the services republish what it had confirmed."""

import asyncio
import shutil

import pytest

from faults.system import SKUS, System
from outside.shop import fresh
from outside.waiting import eventually
from quicksand.native import Stack

ORDERS = 5
UNPUBLISHED = "SELECT count(*) FROM outbox WHERE published_at IS NULL"
REFUNDED = "SELECT count(*) FROM payments WHERE status = 'refunded'"
PATIENT = {"order": {"QS_ORDER_TTL_SECONDS": "600"}, "payment": {"QS_CHARGE_GIVE_UP_SECONDS": "60"}}


@pytest.mark.long
async def test_events_that_were_lost_with_the_brokers_data_arrive_in_order(system: System) -> None:
    shop, stack, customer = system.shop, system.stack, fresh("customer")
    async with system.told_otherwise(PATIENT):
        paid = [await shop.placed(customer, {SKUS[0]: 1}) for _ in range(ORDERS)]
        for order in paid:
            assert (await shop.ended(customer, order))["status"] == "confirmed"
        await system.gone(*system.replicas("payment"))
        for order in paid:
            await shop.cancelled(customer, order)
        overtaken, _ = [await shop.placed(customer, {SKUS[0]: 1}) for _ in range(2)]
        await eventually(lambda: system.books.value("orders", UNPUBLISHED), lambda count: count == 0)

        await system.gone("rabbitmq")
        shutil.rmtree(stack.layout.data("rabbitmq") / "mnesia")
        await shop.cancelled(customer, overtaken)  # waits in the outbox, while its order.placed is lost
        await system.ready("rabbitmq")
        said: list[str] = []
        plan = stack.plan
        up = Stack(stack.name, report=said.append).up
        await asyncio.to_thread(up, replicas=plan.replicas, settings=plan.settings, patroni=plan.patroni)

        verdict = await system.verified()

    assert verdict.counts("terminal")["confirmed"] == 1
    assert await system.books.value("payments", REFUNDED) >= ORDERS
    assert "the broker has lost its data" in "\n".join(said)
