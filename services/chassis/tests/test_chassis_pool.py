"""Connections are given in the order of asking, and come back whatever happens to whoever had them."""

import asyncio

import pytest
from chassis_kit import SettingsOf, Sql, eventually
from sqlalchemy import event, text
from sqlalchemy.exc import DBAPIError
from sqlalchemy.exc import TimeoutError as PoolTimeoutError

from chassis.data.database import Database

SIZE = 2
ONE = text("SELECT 1")


@pytest.fixture
async def small(settings: SettingsOf) -> Database:
    return Database(settings(database_pool_size=SIZE).database)


async def use(database: Database, served: list[int], number: int) -> None:
    async with database.query("primary") as query:
        await query.execute(ONE)
        served.append(number)


async def test_nobody_is_overtaken(small: Database) -> None:
    served: list[int] = []
    newcomers: list[asyncio.Task[None]] = []

    async def all_served() -> bool:
        return len(served) == 6

    async with small.query("primary") as other:
        await other.execute(ONE)
        async with small.query("primary") as one:
            await one.execute(ONE)
            waiting = [asyncio.create_task(use(small, served, number)) for number in range(3)]
            await asyncio.sleep(0)

            def come(*_: object) -> None:
                """Right when a connection comes back, before whoever waits for it hears of that."""
                if len(newcomers) < 3:
                    newcomers.append(asyncio.create_task(use(small, served, 3 + len(newcomers))))

            event.listen(small.engines["primary"].sync_engine, "checkin", come)
        await eventually(all_served)  # on the one connection that is free, one after the other
    await asyncio.wait([*waiting, *newcomers])
    await small.close()
    assert served == [0, 1, 2, 3, 4, 5]


async def test_what_fails_gives_its_connection_back(small: Database) -> None:
    for _ in range(3 * SIZE):
        with pytest.raises(DBAPIError):
            async with small.query("primary") as query:
                await query.execute(text("SELECT pg_terminate_backend(pg_backend_pid())"))
    await use(small, [], 0)
    await small.close()


async def test_whoever_gives_up_waiting_takes_nobodys_turn(small: Database) -> None:
    small.engines["primary"].pool._timeout = 0.05
    served: list[int] = []
    async with small.query("primary") as one, small.query("primary") as other:
        await one.execute(ONE)
        await other.execute(ONE)
        with pytest.raises(PoolTimeoutError, match="pool 'primary'"):
            await use(small, served, 0)
        waiting = asyncio.create_task(use(small, served, 1))
        await asyncio.sleep(0)
        waiting.cancel()
        await asyncio.wait([waiting])
    for number in range(2, 2 + 2 * SIZE):
        await use(small, served, number)
    assert served == [2, 3, 4, 5]
    await small.close()


async def test_a_connection_that_returns_inside_a_transaction_is_closed_at_once(lone: Database, lone_sql: Sql) -> None:
    async with lone.query("api") as query:
        await (await query.driver()).execute("BEGIN; SELECT pg_advisory_xact_lock(7)")
    await eventually(lambda: lone_sql.fetchval("SELECT pg_try_advisory_xact_lock(7)"), 5)
    async with lone.command() as transaction:
        assert await transaction.scalar(ONE) == 1


@pytest.mark.parametrize("how", ["by SQLAlchemy", "by the driver", "cancelled"])
async def test_a_connection_with_a_statement_in_flight_is_not_handed_out(
    lone: Database, lone_sql: Sql, how: str
) -> None:
    waits = "SELECT pg_advisory_xact_lock(7)"
    async with lone_sql.transaction():
        await lone_sql.execute(waits)
        async with lone.query("api") as query:
            first = await query.driver()
            session = query._session  # the query itself would keep the connection until its statement ends
            stray = asyncio.create_task(session.execute(text(waits)) if how == "by SQLAlchemy" else first.fetch(waits))
            await eventually(lambda: lone_sql.fetchval("SELECT count(*) FROM pg_locks WHERE NOT granted"))
            if how == "cancelled":
                stray.cancel()
        async with lone.query("api") as query:
            assert await query.driver() is not first
            assert await query.scalar(ONE) == 1
    await asyncio.gather(stray, return_exceptions=True)
