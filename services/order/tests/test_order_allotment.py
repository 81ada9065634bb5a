"""Orders that share a transaction get their stock in order of arrival. A rejected order does not affect the others."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import UTC, datetime

import pytest
from sqlalchemy import text

from chassis.data import Cause, Changes, Database, DomainError
from chassis.data.group import Group
from chassis.testing import uuid7
from order import stock
from order.errors import OutOfStockError
from order.models import Order

STOCK = {"A": 3, "B": 10}


@pytest.fixture
async def shelf(database: Database) -> Database:
    """Three of A and ten of B."""
    async with database.transaction("test") as transaction:
        await transaction.execute(text("DELETE FROM orders"))
        await transaction.execute(text("DELETE FROM stock"))
        await transaction.execute(text("DELETE FROM products"))
        for sku, count in STOCK.items():
            values = {"sku": sku, "count": count}
            await transaction.execute(text("INSERT INTO products VALUES (:sku, 'Ticket', 500, 'EUR', 1)"), values)
            await transaction.execute(text("INSERT INTO stock VALUES (:sku, :count, :count, 0, 0)"), values)
    return database


async def shortages_of_orders(database: Database, *wishes: dict[str, int]) -> list[list[str]]:
    """Orders in one transaction. Returns the products that each is short of."""
    async with database.command() as transaction:
        transaction.now = datetime.now(UTC)
        group = Group(transaction)
        members = [group.join(Cause.new()) for _ in wishes]
        await asyncio.gather(*(place(member, wanted) for member, wanted in zip(members, wishes, strict=True)))
        refused = await group.write(members)
    errors = [refused.get(member) for member in members]
    assert all(error is None or isinstance(error, OutOfStockError) for error in errors)
    return [error.members["products"] if isinstance(error, OutOfStockError) else [] for error in errors]


async def place(changes: Changes, wanted: dict[str, int]) -> None:
    await Order.place(changes, uuid7(), wanted, customer="c", email="c@shop.example", ttl_seconds=60)


async def checked_stock(database: Database) -> dict[str, tuple[int, int]]:
    """Return each product's available and reserved units. Asserts that the orders hold the reserved ones."""
    async with database.query("primary") as query:
        rows = (await query.execute(text("SELECT sku, available, reserved FROM stock"))).all()
        orders = await query.execute(text("SELECT items FROM orders"))
        held = [item for items in orders.scalars() for item in items]
    for row in rows:
        assert row.reserved == sum(item["quantity"] for item in held if item["sku"] == row.sku)
    return {row.sku: (row.available, row.reserved) for row in rows}


async def test_stock_is_granted_in_order_of_arrival(shelf: Database) -> None:
    assert await shortages_of_orders(shelf, {"A": 2}, {"A": 1}, {"A": 1}, {"B": 1}) == [[], [], ["A"], []]
    assert await checked_stock(shelf) == {"A": (0, 3), "B": (9, 1)}


async def test_order_short_of_one_product_reserves_nothing(shelf: Database) -> None:
    assert await shortages_of_orders(shelf, {"A": 4, "B": 10}, {"A": 3, "B": 10}, {"B": 1}) == [["A"], [], ["B"]]
    assert await checked_stock(shelf) == {"A": (0, 3), "B": (0, 10)}


async def test_concurrent_transactions_do_not_oversell(shelf: Database) -> None:
    short = await asyncio.gather(*(shortages_of_orders(shelf, *[{"A": 1, "B": 1}] * 3) for _ in range(6)))
    assert [len(each) for each in short] == [3] * 6
    assert sum(not products for each in short for products in each) == 3
    assert await checked_stock(shelf) == {"A": (0, 3), "B": (7, 3)}


@asynccontextmanager
async def locked(database: Database, sku: str) -> AsyncIterator[None]:
    async with database.transaction("test") as forgotten:
        await forgotten.execute(text("SELECT FROM stock WHERE sku = :sku FOR UPDATE"), {"sku": sku})
        yield


async def statuses(database: Database, *wishes: dict[str, int]) -> list[int]:
    """Orders in one transaction, which is retried as a route does."""

    async def attempt() -> list[int]:
        async with database.command() as transaction:
            transaction.now = datetime.now(UTC)
            group = Group(transaction)
            members = [group.join(Cause.new()) for _ in wishes]
            await asyncio.gather(*(place(member, wanted) for member, wanted in zip(members, wishes, strict=True)))
            refused = await group.write(members)
        return [getattr(refused.get(member), "status", 202) for member in members]

    return await database.retrying()(attempt)


async def test_a_locked_row_fails_only_the_orders_of_its_product(shelf: Database) -> None:
    async with locked(shelf, "A"):
        assert await statuses(shelf, {"B": 1}, {"A": 1}, {"A": 1, "B": 1}, {"B": 1}) == [202, 503, 503, 202]
        assert await shortages_of_orders(shelf, {"B": 1}) == [[]]
        assert await checked_stock(shelf) == {"A": (3, 0), "B": (7, 3)}
    assert await shortages_of_orders(shelf, {"A": 1}, {"B": 1}) == [[], []]
    assert not stock.ROWS.suspects_any(["A", "B"])


async def test_an_order_of_a_locked_product_is_retried_only_while_the_lock_is_new(
    shelf: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    attempts = 0

    async def alone() -> None:
        nonlocal attempts
        attempts += 1
        async with shelf.command() as transaction:
            transaction.now = datetime.now(UTC)
            await place(transaction, {"A": 1})

    monkeypatch.setattr(stock.ROWS, "retry_seconds", 3600)
    async with locked(shelf, "A"):
        waiting = asyncio.create_task(shelf.retrying()(alone))
        while attempts < 3 and not waiting.done():  # noqa: ASYNC110  nothing signals an attempt
            await asyncio.sleep(0.01)
        monkeypatch.setattr(stock.ROWS, "retry_seconds", 0)
        with pytest.raises(DomainError, match=r"^stock of A is locked"):
            await waiting
    assert await shortages_of_orders(shelf, {"A": 3}) == [[]]


async def test_stock_row_that_changes_between_locks_is_not_treated_as_stuck(shelf: Database) -> None:
    async with locked(shelf, "A"):
        assert await statuses(shelf, {"A": 1}) == [503]
    async with shelf.transaction("test") as transaction:
        await transaction.execute(text("UPDATE stock SET stocked = 4, available = 4 WHERE sku = 'A'"))
    async with locked(shelf, "A"):
        assert await statuses(shelf, {"A": 1}) == [503]
        assert not stock.ROWS.suspects_any(["A"])


async def test_a_transaction_that_writes_twice_moves_its_stock_once(shelf: Database) -> None:
    async with shelf.command() as transaction:
        transaction.now = datetime.now(UTC)
        await place(transaction, {"A": 2, "B": 1})
        await transaction.prepare()
        await place(transaction, {"A": 1})
    assert await checked_stock(shelf) == {"A": (0, 3), "B": (9, 1)}
