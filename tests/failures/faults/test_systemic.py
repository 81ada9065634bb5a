"""A broken environment or a bug in a handler needs no person after its repair."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from functools import partial

import pytest

from faults.mutants.processes import POISON
from faults.system import SKUS, System
from outside.books import DATABASES
from outside.meters import Meters
from outside.shop import fresh
from outside.waiting import eventually
from quicksand.base.services import SERVICES
from quicksand.drill.faults import Broken

pytestmark = pytest.mark.long

ORDERS = 20
PAID = {"tok_ok": 1}
PARKED = "SELECT subject, reason FROM parked ORDER BY position"
CONFIRMED = "SELECT count(*) FROM orders WHERE status = 'confirmed'"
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


@asynccontextmanager
async def an_order_in_flight(system: System) -> AsyncIterator[None]:
    """Inside, an accepted order waits for the payment service."""
    async with Broken(action="freeze", targets=("payment*",)).at_work(system.stack):
        count = partial(system.books.value, "orders", "SELECT count(*) FROM orders")
        before = await count()
        await eventually(count, lambda now: now > before)
        yield


async def shows(system: System, service: str, metric: str, **labels: str) -> None:
    """Wait until it is above 0 in an instance."""
    await eventually(partial(Meters(system.stack, system.session).total, service, metric, **labels), bool)


async def at_the_edge(system: System) -> int:
    """How many instances of the order service the edge uses."""
    async with system.session.get(f"http://127.0.0.1:{system.stack.ports['edge-metrics']}/metrics") as answer:
        return int((await answer.text()).partition(UP)[2].split()[0])


@pytest.mark.parametrize(
    ("service", "right", "metric", "labels"),
    [
        ("order", "UPDATE ON stock", "retrying_subjects", {}),
        ("order", "INSERT ON inbox", "systemic_fault", {"activity": "consumer"}),
        ("notification", "INSERT ON outbox", "log_problems_total", {"event": "an outcome failed, and will be retried"}),
        ("payment", "UPDATE ON outbox", "systemic_fault", {"activity": "relay"}),
    ],
    ids=["handlers", "inbox", "effects", "relay"],
)
async def test_a_revoked_right_leaves_nothing_to_a_person(
    system: System, service: str, right: str, metric: str, labels: dict[str, str]
) -> None:
    if service == "notification":
        system.undisturbed()  # no mail may be sent twice
    async with system.ordering(ORDERS, tokens=PAID):
        await eventually(lambda: system.books.value("payments", "SELECT count(*) FROM payments"), bool)
        async with AsyncExitStack() as fault:
            async with an_order_in_flight(system):  # without some rights, no further order is accepted
                await fault.enter_async_context(revoked(system, service, right))
            await shows(system, service, metric, **labels)
            await asyncio.sleep(3)  # longer than an effect's lease

    await system.verified()

    assert [await system.books.fetch(database, PARKED) for database in DATABASES] == [[], [], []]


async def test_an_event_with_a_bug_holds_up_only_its_order_and_needs_only_a_deployment(system: System) -> None:
    async with system.by_hand("payment", mutant="poison_raises", alone=True):
        order_id = await system.shop.placed(fresh(POISON), {SKUS[0]: 1})
        await shows(system, "payment", "retrying_subjects")
        await system.placed(ORDERS, tokens=PAID)
        await eventually(lambda: system.books.value("orders", CONFIRMED), lambda count: count == ORDERS)
        rows = await system.books.fetch("payments", PARKED)
        assert (rows[0]["subject"], rows[0]["reason"]) == (order_id, "retrying: ValueError: poison")

    await system.verified()

    assert await system.books.fetch("payments", PARKED) == []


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
