"""The experiment's tables: a temporary schema `two_phase` in two of the stack's databases."""

from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from typing import Any, NamedTuple

import asyncpg

from quicksand.base.services import SERVICES
from quicksand.stack import Stack, StackError

PRODUCTS = 4
ORDERS = """
    CREATE SCHEMA two_phase;
    CREATE TABLE products (sku int PRIMARY KEY, available int NOT NULL);
    CREATE TABLE orders (id uuid PRIMARY KEY, sku int NOT NULL, status text NOT NULL);
"""
STOCK = "INSERT INTO products SELECT number - 1, 1000000000 FROM generate_series(1, $1) AS number"
PAYMENTS = "CREATE SCHEMA two_phase; CREATE TABLE charges (order_id uuid PRIMARY KEY, cents int NOT NULL);"
PREPARED = """
    SELECT gid FROM pg_prepared_xacts WHERE database = current_database() AND starts_with(gid, 'two_phase/')
"""
# Ends the sessions of dead clients. Such a session may be waiting for a lock, and would then prepare a new transaction.
END_OTHERS = """
    SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity
    WHERE application_name = 'two_phase' AND datname = current_database() AND pid <> pg_backend_pid()
"""
SETTINGS = {
    "application_name": "two_phase",
    "search_path": "two_phase",
    "lock_timeout": "60s",  # the role's default of 5 s would cut short the lock wait that is measured here
}


class Databases(NamedTuple):
    orders: asyncpg.Connection[Any]
    payments: asyncpg.Connection[Any]


def addresses(stack: Stack) -> tuple[str, str]:
    """Return the URLs of both databases, logging in as each database's owner, who may create a schema."""
    first, second = (stack.dsn(f"{name}_owner", SERVICES[name].database) for name in ("order", "payment"))
    return first, second


@asynccontextmanager
async def connected(urls: tuple[str, str]) -> AsyncIterator[Databases]:
    """Connect to both databases for the duration of the block."""
    async with AsyncExitStack() as opened:
        connections = []
        for url in urls:
            connections.append(await asyncpg.connect(url, server_settings=SETTINGS))
            opened.push_async_callback(connections[-1].close)
        yield Databases(*connections)


@asynccontextmanager
async def prepared(urls: tuple[str, str]) -> AsyncIterator[Databases]:
    """Create the tables, and remove them after the block, even on an error. Raises `StackError`."""
    async with connected(urls) as databases:
        if await databases.orders.fetchval("SHOW max_prepared_transactions") == "0":
            raise StackError(
                "this stack's Postgres prepares no transactions, because it was made before that was allowed: start"
                " another one with: quicksand up --stack two-phase --base-port 9080"
            )
        await _clear(databases)  # the leftovers of a killed run
        try:
            await databases.orders.execute(ORDERS)
            await databases.payments.execute(PAYMENTS)
            await databases.orders.execute(STOCK, PRODUCTS)
            yield databases
        finally:
            await _clear(databases)


async def _clear(databases: Databases) -> None:
    for connection in databases:
        await connection.execute(END_OTHERS)
        for (gid,) in await connection.fetch(PREPARED):
            await connection.execute(f"ROLLBACK PREPARED '{gid}'")
        await connection.execute("DROP SCHEMA IF EXISTS two_phase CASCADE")
