"""When orders are a standing queue: not one of the last that are old enough has an outcome; slow ones are no queue."""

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


async def stands(database: Database) -> bool:
    queue = StandingQueue(UNFINISHED, TARGET_SECONDS)
    await queue.sample(database)
    return queue.stands


async def test_an_empty_shop_has_no_queue(orders: Database) -> None:
    assert not await stands(orders)


async def test_orders_that_are_all_older_than_the_target_and_pending_are_a_standing_queue(orders: Database) -> None:
    await placed(orders, LAST, 11)
    assert await stands(orders)


async def test_what_is_younger_than_the_target_says_nothing(orders: Database) -> None:
    await placed(orders, LAST, 11)
    await placed(orders, 3, 9, "confirmed")
    assert await stands(orders)
    await placed(orders, 3 * LAST, 9)
    assert await stands(orders)


@pytest.mark.parametrize(("status", "reason"), [("confirmed", None), ("cancelled", "payment_declined")])
async def test_one_that_was_served_in_time_ends_it_however_many_slow_ones_there_are(
    orders: Database, status: str, reason: str | None
) -> None:
    await placed(orders, 5 * LAST, 60)
    await placed(orders, LAST - 1, 11)
    await placed(orders, 1, 11, status, reason)
    assert not await stands(orders)


async def test_a_few_slow_or_parked_orders_close_nothing(orders: Database) -> None:
    await placed(orders, LAST - 1, 60)
    assert not await stands(orders)


async def test_what_customers_have_called_off_says_nothing(orders: Database) -> None:
    await placed(orders, LAST, 12)
    await placed(orders, LAST, 11, "cancelled", "customer_request")
    assert await stands(orders)


async def test_when_nobody_waits_any_more_there_is_no_queue(orders: Database) -> None:
    await placed(orders, 3 * LAST, 60, "cancelled", "provider_unavailable")
    assert not await stands(orders)


async def test_orders_that_wait_for_their_customers_are_no_queue(orders: Database) -> None:
    await placed(orders, LAST, 11)
    async with orders.transaction("maintenance") as transaction:
        await transaction.execute(text("UPDATE orders SET action = '{}'"))
    assert not await stands(orders)


@pytest.mark.parametrize(("customers", "others_are_shed"), [(1, False), (3, False), (4, True)])
async def test_the_queue_of_a_few_customers_sheds_only_them(orders, customers, others_are_shed):
    for number in range(LAST):
        await placed(orders, 1, 11)
        await orders.fetch(text("UPDATE orders SET customer = :c WHERE customer = 'c'"), {"c": str(number % customers)})
    queue = StandingQueue(UNFINISHED, TARGET_SECONDS)
    await queue.sample(orders)
    assert (queue.sheds("0"), queue.sheds("ann")) == (True, others_are_shed)
