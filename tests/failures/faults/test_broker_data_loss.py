"""The broker's data directory is gone: after `up`, the services republish what it had confirmed."""

import asyncio
import re
import shutil

import pytest

from faults.commands import chassis
from faults.system import SKUS, System
from outside.shop import fresh
from outside.waiting import eventually
from quicksand.ops.doctor.examination import ExaminedStack, examine
from quicksand.runtimes.native import NativeStack

pytestmark = pytest.mark.long

ORDERS = 5
UNPUBLISHED = "SELECT count(*) FROM outbox WHERE published_at IS NULL"
REFUNDED = "SELECT count(*) FROM payments WHERE status = 'refunded'"
PATIENT = {"order": {"QS_ORDER_TTL_SECONDS": "600"}, "payment": {"QS_CHARGE_GIVE_UP_SECONDS": "60"}}


async def doctor(system: System) -> str:
    report = await examine(ExaminedStack.load(system.stack.name))
    return "\n".join(f"{finding.where}: {finding.what}" for finding in report.findings)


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
        assert "rabbitmq: has no queues" in await doctor(system)
        said: list[str] = []
        plan = stack.plan
        up = NativeStack(stack.name, report=said.append).up
        await asyncio.to_thread(up, replicas=plan.replicas, settings=plan.settings, patroni=plan.patroni)

        verdict = await system.verified()

    assert verdict.counts("terminal")["confirmed"] == 1
    assert await system.books.value("payments", REFUNDED) >= ORDERS
    assert "the broker has lost its data" in "\n".join(said)
    assert re.search("order: noticed at .* that the broker had lost its data", await doctor(system))


async def test_doctor_names_the_command_that_repairs_a_purged_queue(system: System) -> None:
    await system.gone(*system.replicas("notification"))
    customer = fresh("customer")
    await system.shop.ended(customer, await system.shop.placed(customer, {SKUS[0]: 1}))
    await eventually(lambda: system.books.value("orders", UNPUBLISHED), lambda count: count == 0)
    partition = await system.books.value("orders", "SELECT partition FROM orders")
    await asyncio.to_thread(system.purge, "orders", f"notification.p{partition:02d}")
    await system.ready(*system.replicas("notification"))

    said = await eventually(lambda: doctor(system), lambda said: "republish order" in said, seconds=60, poll_seconds=2)
    [options] = set(re.findall("quicksand outbox republish order (.*)", said))  # a symptom quotes its cause
    await chassis(system.stack, "order", "outbox", "republish", *options.split())

    await system.verified()
    assert "outbox republish" not in await doctor(system)
