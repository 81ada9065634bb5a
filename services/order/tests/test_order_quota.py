"""A customer's pending orders never hold more units than the quota, however they arrive."""

import asyncio

import pytest
from sqlalchemy import text

from chassis.data import Cause, Changes, ContentionError, Database
from chassis.data.group import Group
from chassis.testing import uuid7
from order.errors import QuotaExceededError
from order.models import Order

LIMIT = 4


@pytest.fixture(autouse=True)
async def products(owner_database: Database) -> None:
    await execute(
        owner_database,
        "TRUNCATE orders, stock, products",
        "INSERT INTO products VALUES ('few', 'Ticket', 500, 'EUR', 1)",
        "INSERT INTO products SELECT n, 'Ticket', 500, 'EUR', 1 FROM generate_series(0, 19) AS n",
        "INSERT INTO stock SELECT sku, 9, 9, 0, 0 FROM products",
        "UPDATE stock SET stocked = 2, available = 2 WHERE sku = 'few'",
    )


async def execute(database: Database, *statements: str) -> None:
    async with database.transaction("test") as transaction:
        for statement in statements:
            await transaction.execute(text(statement))


async def place(changes: Changes, customer: str, wanted: dict[str, int], limit: int = LIMIT) -> None:
    options = {"email": "c@shop.example", "ttl_seconds": 60, "max_unpaid_units": limit}
    await Order.place(changes, uuid7(), wanted, customer=customer, **options)


async def together(database: Database, *orders: tuple) -> list[str]:
    """The outcomes of orders that share a commit."""
    async with database.command() as transaction:
        group = Group(transaction)
        members = [group.join(Cause.new()) for _ in orders]
        await asyncio.gather(*(place(member, *order) for member, order in zip(members, orders, strict=True)))
        errors = map((await group.write(members)).get, members)
    return ["retry" if isinstance(each, ContentionError) else each.reason if each else "ok" for each in errors]


async def test_quota_counts_the_other_orders_of_the_same_commit(database: Database) -> None:
    orders = [("ann", {"0": 2, "1": 1}), ("ann", {"2": 2}), ("bob", {"0": 4}), ("ann", {"2": 1})]
    assert await together(database, *orders) == ["ok", "quota_exceeded", "ok", "ok"]
    assert await together(database, ("ann", {"3": 1})) == ["quota_exceeded"]


async def test_a_rejected_order_uses_up_neither_quota_nor_stock(database: Database) -> None:
    orders = [("ann", {"few": 3}), ("ann", {"0": 4}), ("ann", {"few": 2}), ("bob", {"few": 2})]
    assert await together(database, *orders) == ["out_of_stock", "ok", "quota_exceeded", "ok"]


@pytest.mark.parametrize("end", ["status = 'confirmed'", "status = 'cancelled', reason = 'expired'"])
async def test_quota_ignores_orders_that_have_ended(database: Database, end: str) -> None:
    await together(database, ("ann", {"0": LIMIT}))
    await execute(database, f"UPDATE orders SET {end}")  # noqa: S608  a constant
    assert await together(database, ("ann", {"0": LIMIT})) == ["ok"]


async def test_concurrent_transactions_fill_the_quota_exactly(database: Database) -> None:
    """Each has another product, so that no stock row serializes them."""

    async def alone(sku: str) -> None:
        async with database.command() as transaction:
            await place(transaction, "ann", {sku: 1})

    found = await asyncio.gather(*(database.retrying()(alone, str(n)) for n in range(20)), return_exceptions=True)
    assert (found.count(None), sum(isinstance(each, QuotaExceededError) for each in found)) == (LIMIT, 20 - LIMIT)


async def test_a_stalled_transaction_delays_only_its_customer_and_only_with_a_quota(database: Database) -> None:
    async with database.command() as stalled:
        await place(stalled, "ann", {"0": 1})
        await stalled.prepare()
        assert await together(database, ("ann", {"1": 1}), ("bob", {"1": 1})) == ["retry", "ok"]
        assert await together(database, ("ann", {"2": 9}, 0)) == ["ok"]


async def test_quota_counts_a_flushed_order_once(database: Database) -> None:
    async with database.command() as transaction:
        await place(transaction, "ann", {"0": 3})
        await transaction.session.flush()
        await transaction.prepare()
        await place(transaction, "ann", {"0": 1})
    assert await together(database, ("ann", {"0": 1})) == ["quota_exceeded"]
