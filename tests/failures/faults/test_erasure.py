"""A customer is erased while orders flow, and a participant and the coordinator are killed halfway."""

import asyncio

import pytest

from faults.reset import DATABASES
from faults.system import MANY, SKUS, System
from outside.search import places_with
from outside.shop import email_of, fresh
from outside.waiting import eventually

pytestmark = pytest.mark.long

ORDERS = 60  # three batches


async def test_the_address_is_nowhere_after_an_erasure_with_kills(system: System) -> None:
    shop, stack, customer = system.shop, system.stack, fresh("customer")
    address = email_of(customer)

    async def search(text):
        return await asyncio.to_thread(places_with, text, stack, DATABASES)

    async def erased():
        return int(await asyncio.to_thread(stack.sql, "SELECT count(*) FROM orders WHERE email = '[erased]'", "orders"))

    orders = []
    for _ in range(ORDERS):
        orders.append(await shop.placed(customer, {SKUS[0]: 1}))
        await shop.ended(customer, orders[-1])
    assert await search(address) >= {"orders.outbox", "payments.payments", "notifications.effects"}
    await shop.ask("GET", f"/products/{SKUS[0]}", customer=customer)
    assert any(place.startswith("redis") for place in await search("order"))
    assert "order.log" in await search("started")

    load = system.load()
    async with asyncio.TaskGroup() as group:
        group.create_task(load.run(MANY, system.per_second))
        await shop.cancelled(customer, orders[0])
        key = {"Idempotency-Key": fresh("key")}
        accepted = await shop.ask("POST", "/erasures", customer="admin", body={"user": customer}, headers=key)
        assert accepted.status == 202, accepted.text
        await eventually(erased, bool, seconds=120)
        victims = [*system.replicas("notification"), *system.replicas("order")]
        await asyncio.gather(*(asyncio.to_thread(stack.kill, each) for each in victims))
        assert await erased() < ORDERS
        await eventually(
            lambda: shop.ask("GET", accepted.headers["Location"], customer="admin"),
            lambda answer: answer.status == 200 and answer.json()["status"] == "complete",
            seconds=180,
            poll_seconds=0.5,
        )
        assert await search(address) == set()
        await shop.cancelled(customer, orders[1])
        load.stop(least=30)
    assert len(load.accepted) >= 30
    await system.ready(*victims)
    await system.verified()

    stack.sql("UPDATE orders SET email = '[erased]'", "orders")
    assert "email address differs" in str(await system.verdict()), "only a request explains an erased address"
