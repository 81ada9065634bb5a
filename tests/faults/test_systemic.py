"""A broken environment needs no person after its repair, and a poisonous event still does."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import partial

import pytest

from chassis.messaging.consuming.streaks import LENGTH
from faults.commands import chassis
from faults.mutants.processes import POISON, STREAK
from faults.system import SKUS, System
from outside.books import DATABASES
from outside.meters import Meters
from outside.shop import fresh
from outside.waiting import eventually
from quicksand.services import SERVICES

pytestmark = pytest.mark.long

ORDERS = 20
PAID = {"tok_ok": 1}
PARKED = "SELECT subject, reason FROM parked ORDER BY position"
UP = 'haproxy_backend_active_servers{proxy="order"} '


@asynccontextmanager
async def revoked(system: System, service: str, right: str) -> AsyncIterator[None]:
    """Inside, the service lacks this right."""
    run = partial(system.stack.control, "postgres-primary", "-d", SERVICES[service].database, "-c")
    await asyncio.to_thread(run, f"REVOKE {right} FROM {service}_app")
    try:
        yield
    finally:
        await asyncio.to_thread(run, f"GRANT {right} TO {service}_app")


async def has_fault(system: System, service: str, activity: str) -> None:
    """Wait until an instance shows it."""
    total = partial(Meters(system.stack, system.session).total, service, "systemic_fault", activity=activity)
    await eventually(total, bool)


async def at_the_edge(system: System) -> int:
    """How many instances of the order service the edge uses."""
    async with system.session.get(f"http://127.0.0.1:{system.stack.ports['edge-metrics']}/metrics") as answer:
        return int((await answer.text()).partition(UP)[2].split()[0])


@pytest.mark.parametrize(
    ("service", "right", "activity"),
    [
        ("order", "UPDATE ON stock", "consumer"),
        ("notification", "INSERT ON outbox", "effects"),
        ("payment", "UPDATE ON outbox", "relay"),
    ],
)
async def test_a_revoked_right_parks_nothing(system: System, service: str, right: str, activity: str) -> None:
    if service == "notification":
        system.undisturbed()  # no mail may be sent twice
    async with system.ordering(ORDERS, tokens=PAID):
        await eventually(lambda: system.books.value("payments", "SELECT count(*) FROM payments"), bool)
        async with revoked(system, service, right):
            await has_fault(system, service, activity)
            await asyncio.sleep(3)  # longer than an effect's lease

    await system.verified()

    assert [await system.books.fetch(database, PARKED) for database in DATABASES] == [[], [], []]


async def test_a_poison_among_events_that_fail_alike_is_the_only_one_that_stays_parked(system: System) -> None:
    async def waits_for_a_person() -> bool:
        await system.shop.placed(fresh("customer"), {SKUS[0]: 1})
        rows = await system.books.fetch("payments", PARKED)
        return {row["subject"] for row in rows} == {order_id} and rows[0]["reason"] == "KeyError: 'PRICE_LIST'"

    async with system.by_hand("payment", mutant="poison_in_a_streak", alone=True):
        order_id = await system.shop.placed(fresh(POISON), {SKUS[0]: 1})
        await eventually(lambda: system.books.fetch("payments", PARKED), bool)
        await system.placed(2 * STREAK, tokens=PAID)
        ever_parked = partial(Meters(system.stack, system.session).total, "payment", "messages_parked_total")
        await eventually(ever_parked, lambda count: count >= LENGTH)
        await eventually(waits_for_a_person, bool)

    verdict = await system.verdict()
    assert not verdict.ok, "verify does not name the poison"
    await system.verified(explained=(str(order_id),))
    await chassis(system.stack, "payment", "parked", "replay")
    await system.verified()


async def test_the_edge_prefers_the_instance_that_is_well_and_keeps_the_last_one(system: System) -> None:
    async def place() -> int:
        return (await system.shop.place(fresh("customer"), {SKUS[0]: 1})).status

    async def steps_back() -> bool:
        await place()
        return await at_the_edge(system) == 1

    async with system.by_hand("order", mutant="orders_refused"):
        await eventually(partial(at_the_edge, system), lambda count: count == 2)
        await eventually(steps_back, bool)
        assert [await place() for _ in range(6)] == [202] * 6

        await system.gone("order-2")

        async def is_refused_by_the_service() -> bool:
            answer = await system.shop.place(fresh("customer"), {SKUS[0]: 1})
            return answer.status == 503 and answer.headers["Retry-After"] == "2"

        await eventually(is_refused_by_the_service, bool)
        for _ in range(8):  # for longer than the edge takes to leave an instance out
            await asyncio.sleep(0.25)
            assert await at_the_edge(system) == 1

    await system.verified()
