"""A node that hangs is left as soon as another one answers as the primary, and not before."""

import asyncio
import itertools
import socket
import time
from collections.abc import AsyncIterator, Callable
from pathlib import Path
from typing import Any

import pytest
from chassis_kit import PATIENCE_SECONDS, Node, Note, SettingsOf, Sql, eventually
from chassis_wire import Wire, wire_to_postgres
from pydantic import SecretStr
from sqlalchemy import text

from chassis.data.cluster import Cluster
from chassis.data.connect import KERNEL_LIMITS, Connector, NoNodeError
from chassis.data.database import Database, Transaction, transient
from chassis.data.ids import uuid7
from chassis.data.settings import DatabaseSettings
from quicksand.runtimes.native import NativeStack

HANGS_SECONDS = 0.2


@pytest.fixture
async def two_ways(
    settings: SettingsOf, sql: object, wire: Wire, tmp_path: Path, node: Callable[[str], Node]
) -> AsyncIterator[Database]:
    """The primary, at the end of a wire and without one: two nodes of which one can hang while the other leads."""
    wired, direct = (str(tmp_path), node("primary")[1]), node("primary")
    database = Database(settings(database_hosts=",".join(f"{host}:{port}" for host, port in (wired, direct))).database)
    yield database
    wire.resume()
    await database.close()


async def driver_to(database: Database, pool: Any = "primary") -> Any:
    """A connection that is idle in the pool afterwards."""
    async with database.query(pool) as query:
        return await query.driver()


async def hang_in_a_statement(transaction: Transaction, wire: Wire) -> None:
    wire.stop()
    await transaction.execute(text("SELECT 1"))


async def hang_in_the_commit(_: Transaction, wire: Wire) -> None:
    wire.lose_answers()


@pytest.mark.parametrize("hang", [hang_in_a_statement, hang_in_the_commit])
async def test_a_transaction_on_a_node_that_hangs_is_run_again_on_the_one_that_leads(
    two_ways: Database, wire: Wire, sql: Sql, hang: Callable[[Transaction, Wire], Any]
) -> None:
    two_ways.watch.timeout_seconds = HANGS_SECONDS
    attempts = 0
    idle = await driver_to(two_ways, "api")

    async def write() -> None:
        nonlocal attempts
        async for attempt in two_ways.retrying(idempotent=hang is hang_in_the_commit):
            with attempt:
                attempts += 1
                async with two_ways.transaction("consumer") as transaction:
                    transaction.session.add(Note(subject=uuid7(), word=f"attempt {attempts}"))
                    await transaction.session.flush()
                    if attempts == 1:
                        await hang(transaction, wire)

    writing = asyncio.create_task(write())

    async def written() -> bool:
        await two_ways.watch.look()
        return writing.done()

    await eventually(written)
    await writing
    assert attempts == 2
    assert (await sql.fetch("SELECT word FROM notes ORDER BY id"))[-1]["word"] == "attempt 2"
    assert idle.is_closed(), "whoever took it next would hang, too"


async def test_a_node_that_hangs_is_waited_for_where_no_other_leads(wired: Database, wire: Wire) -> None:
    wired.watch.timeout_seconds = HANGS_SECONDS
    async with wired.query("primary") as query:
        await query.execute(text("SELECT 1"))
        wire.stop()
        waiting = asyncio.create_task(query.scalar(text("SELECT 2")))
        await wired.watch.look()
        await wired.watch.look()
        assert not waiting.done()
        wire.resume()
        assert await waiting == 2


async def test_closing_does_not_wait_for_a_node_that_hangs(wired, wire):
    drivers = [await driver_to(wired, pool) for pool in ("api", "primary")]
    wired.close_seconds = 0.1
    wire.stop()
    await asyncio.wait_for(wired.close(), PATIENCE_SECONDS)
    assert all(driver.is_closed() for driver in drivers)
    wire.resume()


async def test_a_statement_whose_connection_is_terminated_at_any_turn_can_be_retried(database):
    for turns in itertools.count():
        driver = await driver_to(database, "primary")
        fetching = asyncio.create_task(database.fetch(text(f"SELECT {turns}")))  # new, so it has to be prepared
        for _ in range(turns):
            time.sleep(0.002)  # noqa: ASYNC251  the server's response is there at the next turn
            await asyncio.sleep(0)
        if fetching.done():
            break
        driver.terminate()
        (outcome,) = await asyncio.gather(fetching, return_exceptions=True)
        assert outcome == [(turns,)] or transient(outcome), repr(outcome)
    assert fetching.result() == [(turns,)]
    assert turns > 2


async def test_a_node_that_is_well_is_not_left(two_ways: Database, pair: Database) -> None:
    for database in (two_ways, pair):
        database.watch.timeout_seconds = PATIENCE_SECONDS  # however slow the machine is
        drivers = [await driver_to(database, pool) for pool in ("api", "primary", "replica")]
        for _ in range(3):
            await database.watch.look()
        assert not any(driver.is_closed() for driver in drivers)


@pytest.mark.usefixtures("on_the_replica")
async def test_a_replica_that_hangs_is_left(
    settings: SettingsOf, sql: object, tmp_path: Path, node: Callable[[str], Node]
) -> None:
    async with wire_to_postgres(tmp_path, Path(node("replica")[0]), node("replica")[1]) as to_replica:
        nodes = ((str(tmp_path), node("replica")[1]), node("primary"))
        database = Database(settings(database_hosts=",".join(f"{host}:{port}" for host, port in nodes)).database)
        database.watch.timeout_seconds = HANGS_SECONDS
        driver = await driver_to(database, "replica")
        to_replica.stop()

        async def left() -> bool:
            await database.watch.look()
            return bool(driver.is_closed())

        await eventually(left)
        to_replica.down()
        await database.close()


async def test_a_primary_that_was_replaced_is_not_written_to(settings: SettingsOf) -> None:
    cluster = Cluster()
    connector = Connector(settings().database, "primary", cluster)
    (await connector.connect()).terminate()
    cluster.timeline += 1  # another node has answered as the primary, after a promotion
    with pytest.raises(NoNodeError, match=f"was the primary until timeline {cluster.timeline} began"):
        await connector.connect()


async def test_the_kernel_ends_a_connection_to_a_host_that_is_gone(stack: NativeStack) -> None:
    over_tcp = DatabaseSettings(
        hosts=f"127.0.0.1:{stack.ports['postgres-primary']}",
        name="orders",
        user="order_app",
        password=SecretStr(stack.secret("order_app")),
    )
    connection: Any = await Connector(over_tcp, "primary", Cluster()).connect()
    end = connection._transport.get_extra_info("socket")
    assert end.getsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE)
    assert {option: end.getsockopt(socket.IPPROTO_TCP, option) for option in KERNEL_LIMITS} == KERNEL_LIMITS
    await connection.close()
