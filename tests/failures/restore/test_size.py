"""How long a backup and a restore take with RESTORE_GB (1) of further rows. It needs six times that on disk."""

import asyncio
import os

import pytest

from oncall import typed
from outside.waiting import eventually
from restore.story import Scene, deleted_and_restored

GB = float(os.environ.get("RESTORE_GB", "1"))
PATIENCE_SECONDS = 300 + 180 * GB
# Like those of the outbox, so that they compress alike. In a database of their own, which `verify` does not read.
SEED = """
    CREATE TABLE rows_0 AS
    SELECT gen_random_uuid() AS id, 'order.placed.v1' AS type, gen_random_uuid() AS subject, clock_timestamp() AS at,
           jsonb_build_object('customer', 'customer-' || n, 'email', md5(CAST(n AS text)) || '@shop.example',
                              'items', '[{"sku": "concert-floor", "quantity": 2}]', 'total_cents', n % 10000) AS data
    FROM generate_series(1, 350000) AS n
"""
SIZE = "SELECT pg_database_size('ballast')"
UNARCHIVED = "SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'"
CHECKSUM = "SELECT count(*), sum(hashtext(CAST(data AS text))) FROM rows_{}"


async def test_gigabytes_are_restored_while_orders_flow(scene: Scene, monkeypatch: pytest.MonkeyPatch) -> None:
    async def sql(statement: str, database: str = "ballast") -> str:
        return await asyncio.to_thread(scene.stack.sql, statement, database)

    monkeypatch.setattr(typed, "PATIENCE_SECONDS", PATIENCE_SECONDS)
    await sql("CREATE DATABASE ballast", "postgres")
    await sql(SEED)
    tables = 0
    while int(await sql(SIZE)) < GB * 1e9:
        tables += 1
        await sql(f"CREATE TABLE rows_{tables} AS TABLE rows_0")
        await eventually(lambda: sql(UNARCHIVED), lambda files: int(files) < 32, seconds=PATIENCE_SECONDS)
    checksum = await sql(CHECKSUM.format(0))
    await scene.typed("quicksand backup --full")

    await deleted_and_restored(scene)

    assert int(await sql(SIZE)) >= GB * 1e9
    assert await sql(CHECKSUM.format(tables)) == checksum
