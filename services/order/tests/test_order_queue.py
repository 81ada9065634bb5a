"""Load shedding sees a standing queue if none of the latest orders that are older than the target has an outcome."""

import pytest
from sqlalchemy import text

from chassis.data import Database
from chassis.overload import StandingQueue
from chassis.overload.standing_queue import LAST
from chassis.testing import uuid7
from order.models import UNFINISHED

TARGET_SECONDS = 10.0
ADD = text("""
    INSERT INTO orders (id, partition, version, customer, email, status, reason, items, total_cents, currency,
                        created_at, expires_at)
    VALUES (:id, 0, 1, 'c', 'e', :status, :reason, '[]', 1, 'EUR',
            now() - make_interval(secs => :age), now() + make_interval(secs => 100))
""")


@pytest.fixture
async def orders(database: Database) -> Database:
    async with database.transaction("maintenance") as transaction:
        await transaction.execute(text("DELETE FROM orders"))
    return database


async def placed(
    database: Database, count: int, age: float, status: str = "pending", reason: str | None = None
) -> None:
    """So many orders, placed so many seconds ago."""
    async with database.transaction("maintenance") as transaction:
        for _ in range(count):
            await transaction.execute(ADD, {"id": uuid7(), "age": age, "status": status, "reason": reason})


async def has_standing_queue(database: Database) -> bool:
    queue = StandingQueue(UNFINISHED, TARGET_SECONDS)
    await queue.sample(database)
    return queue.stands


async def test_no_standing_queue_without_orders(orders: Database) -> None:
    assert not await has_standing_queue(orders)


async def test_standing_queue_when_all_old_orders_are_pending(orders: Database) -> None:
    await placed(orders, LAST, 11)
    assert await has_standing_queue(orders)


async def test_standing_queue_ignores_orders_younger_than_the_target(orders: Database) -> None:
    await placed(orders, LAST, 11)
    await placed(orders, 3, 9, "confirmed")
    assert await has_standing_queue(orders)
    await placed(orders, 3 * LAST, 9)
    assert await has_standing_queue(orders)


@pytest.mark.parametrize(("status", "reason"), [("confirmed", None), ("cancelled", "payment_declined")])
async def test_no_standing_queue_if_one_recent_order_has_an_outcome(
    orders: Database, status: str, reason: str | None
) -> None:
    await placed(orders, 5 * LAST, 60)
    await placed(orders, LAST - 1, 11)
    await placed(orders, 1, 11, status, reason)
    assert not await has_standing_queue(orders)


async def test_no_standing_queue_with_only_a_few_pending_orders(orders: Database) -> None:
    await placed(orders, LAST - 1, 60)
    assert not await has_standing_queue(orders)


async def test_standing_queue_ignores_orders_that_customers_cancelled(orders: Database) -> None:
    await placed(orders, LAST, 12)
    await placed(orders, LAST, 11, "cancelled", "customer_request")
    assert await has_standing_queue(orders)


async def test_no_standing_queue_once_all_orders_have_ended(orders: Database) -> None:
    await placed(orders, 3 * LAST, 60, "cancelled", "provider_unavailable")
    assert not await has_standing_queue(orders)


async def test_no_standing_queue_of_orders_that_wait_for_3d_secure(orders: Database) -> None:
    await placed(orders, LAST, 11)
    async with orders.transaction("maintenance") as transaction:
        await transaction.execute(text("UPDATE orders SET action = '{}'"))
    assert not await has_standing_queue(orders)


@pytest.mark.parametrize(("customers", "others_are_shed"), [(1, False), (3, False), (4, True)])
async def test_standing_queue_of_a_few_customers_sheds_only_them(orders, customers, others_are_shed):
    for number in range(LAST):
        await placed(orders, 1, 11)
        await orders.fetch(text("UPDATE orders SET customer = :c WHERE customer = 'c'"), {"c": str(number % customers)})
    queue = StandingQueue(UNFINISHED, TARGET_SECONDS)
    await queue.sample(orders)
    assert (queue.sheds("0"), queue.sheds("ann")) == (True, others_are_shed)
