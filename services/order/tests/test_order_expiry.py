"""Overdue orders are cancelled, also beside one that cannot be."""

from datetime import UTC, datetime

import pytest
from sqlalchemy import text

from chassis.data import Database, HotRows
from chassis.testing import uuid7
from order import stock, sweeper
from order.events import PaymentActionRequired
from order.models import Order


@pytest.mark.parametrize(
    "obstacle",
    [
        "UPDATE stock SET available = 3, reserved = 0 WHERE sku = 'damaged'; COMMIT",
        "SELECT FROM stock WHERE sku = 'damaged' FOR UPDATE",
        """SELECT FROM orders WHERE items @> '[{"sku": "damaged"}]' FOR UPDATE""",
    ],
    ids=["stock does not add up", "stock is locked", "orders are locked"],
)
async def test_sweeper_expires_orders_behind_a_full_batch_of_failing_ones(
    database: Database, monkeypatch: pytest.MonkeyPatch, obstacle: str
) -> None:
    monkeypatch.setattr(stock, "ROWS", HotRows(stock.Stock))
    monkeypatch.setattr(sweeper, "BATCH", 2)
    monkeypatch.setattr(sweeper, "OVERDUE", sweeper.OVERDUE.limit(2))
    async with database.transaction("test") as transaction:
        for table in ("orders", "stock", "products"):
            await transaction.execute(text(f"DELETE FROM {table}"))  # noqa: S608  names of ours
        for sku in ("whole", "damaged"):
            await transaction.execute(text("INSERT INTO products VALUES (:sku, 'Ticket', 500, 'EUR', 1)"), {"sku": sku})
            await transaction.execute(text("INSERT INTO stock VALUES (:sku, 3, 3, 0, 0)"), {"sku": sku})
    async with database.transaction("test") as transaction:
        transaction.now = datetime.now(UTC)
        for sku in ("damaged", "damaged", "whole", "whole"):
            await Order.place(transaction, uuid7(), {sku: 1}, customer="c", email="c@shop.example", ttl_seconds=-1)

    async with database.transaction("test") as transaction:
        for statement in obstacle.split("; "):
            await transaction.execute(text(statement))
        job = sweeper.Sweeper()
        while await job.expire_orders(database):
            pass

    async with database.query("primary") as query:
        rows = await query.execute(text("SELECT items -> 0 ->> 'sku' AS sku, status FROM orders ORDER BY sku"))
        assert list(rows) == [("damaged", "pending")] * 2 + [("whole", "cancelled")] * 2


async def test_sweeper_skips_an_order_whose_expiry_was_just_extended(
    database: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(stock, "ROWS", HotRows(stock.Stock))
    id_, fetch = uuid7(), database.fetch
    async with database.transaction("test") as transaction:
        await transaction.execute(text("INSERT INTO products VALUES ('late', 'Ticket', 500, 'EUR', 1)"))
        await transaction.execute(text("INSERT INTO stock VALUES ('late', 3, 3, 0, 0)"))
    async with database.transaction("test") as transaction:
        transaction.now = datetime.now(UTC)
        await Order.place(transaction, id_, {"late": 1}, customer="c", email="c@a.example", ttl_seconds=-1)

    async def fetch_then_ask_the_customer(*arguments):
        found = await fetch(*arguments)
        assert id_ in [row.id for row in found]
        async with database.transaction("test") as transaction:
            transaction.now = datetime.now(UTC)
            event = PaymentActionRequired(subject=id_, url="https://bank.example", client_secret=None, ttl_seconds=600)
            (await transaction.locked(Order, id_)).apply(event, transaction)
        return found

    monkeypatch.setattr(database, "fetch", fetch_then_ask_the_customer)
    await sweeper.Sweeper().expire_orders(database)

    async with database.query("primary") as query:
        assert (await query.get(Order, id_)).status == "pending"
