"""`doctor` finds the shop's overdue orders without reading the finished ones."""

from unittest.mock import AsyncMock

from chassis.testing.databases import settings_at
from chassis.testing.provisioning import connected
from quicksand.ops.doctor import overdue, unfinished
from shop.doctor import OVERDUE

ORDERS = """
    INSERT INTO orders (id, partition, version, status, customer, email, items, total_cents, currency,
                        created_at, expires_at)
    SELECT gen_random_uuid(), 0, 1, CASE WHEN n <= 3 THEN 'pending' ELSE 'confirmed' END, 'ann', 'ann@mail.example',
           '[]', 1, 'EUR', now(), now() - interval '1 hour'
    FROM generate_series(1, 20000) AS n;
    ANALYZE orders
"""
READ = "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables WHERE relname = 'orders'"


async def test_only_pending_and_unfinished_orders_are_read(database_of, database_address, monkeypatch):
    await (await database_of("order")).close()
    async with connected(settings_at(database_address, "test_order")) as connection, connection.transaction():
        await connection.execute(ORDERS)
        stuck = await connection.fetchval("SELECT id FROM orders WHERE status = 'confirmed' LIMIT 1")
        monkeypatch.setattr(unfinished, "subjects", AsyncMock(return_value={stuck}))
        before = await connection.fetchval(READ)
        rows = [row async for page in overdue._declared_pages({"order": connection}, "order", OVERDUE) for row in page]
        assert sorted(row["status"] for row in rows) == ["confirmed", "pending", "pending", "pending"]
        assert await connection.fetchval(READ) - before < 50
