"""A development stack has the sample products, and keeps what was changed or sold of them. Production has none."""

import asyncio

import pytest
from sqlalchemy import text

from chassis.data import Database
from chassis.runtime import BaseProcessSettings, Shared
from order.samples import SampleProducts

OFFERED = text("SELECT sku, price_cents, available, sold FROM products JOIN stock USING (sku) ORDER BY sku")
AT_FIRST = [("concert-balcony", 6000, 1000, 0), ("concert-floor", 4500, 1000, 0), ("festival-day", 12900, 1000, 0)]


@pytest.fixture(autouse=True)
async def no_products(database: Database) -> None:
    await execute(database, "DELETE FROM stock", "DELETE FROM products")


async def execute(database: Database, *statements: str) -> None:
    async with database.transaction("test") as transaction:
        for statement in statements:
            await transaction.execute(text(statement))


async def offered_after_start(database: Database, environment: str = "development") -> list[tuple[object, ...]]:
    shared, part = Shared(), SampleProducts()
    shared.put(database, Database)
    shared.put(BaseProcessSettings.model_construct(environment=environment))
    part.join(shared)
    await part.open()
    async with database.query("primary") as query:
        return [tuple(row) for row in await query.execute(OFFERED)]


async def test_instances_that_start_together_add_each_product_once(database: Database) -> None:
    assert await asyncio.gather(*(offered_after_start(database) for _ in range(3))) == [AT_FIRST] * 3


async def test_startup_adds_missing_samples_and_keeps_prices_and_stock(database: Database) -> None:
    await execute(
        database,
        "INSERT INTO products VALUES ('concert-floor', 'Mine', 7, 'EUR', 4)",
        "INSERT INTO stock VALUES ('concert-floor', 5, 0, 0, 5)",
    )
    assert await offered_after_start(database) == [AT_FIRST[0], ("concert-floor", 7, 0, 5), AT_FIRST[2]]


async def test_production_has_no_sample_products(database: Database) -> None:
    assert await offered_after_start(database, "production") == []
