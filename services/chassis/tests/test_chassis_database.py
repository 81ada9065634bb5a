"""A transaction: written whole, committed without being cancelled, run again as a whole, its rows locked in order."""

import asyncio
import time
from typing import Any

import asyncpg
import pytest
from chassis_kit import PATIENCE_SECONDS, Note, Noted, Sql, Thing, eventually, make, round_trips
from sqlalchemy import text
from sqlalchemy.exc import IntegrityError

from chassis.data import Changes
from chassis.data.connect import NoNodeError
from chassis.data.database import Database, Transaction, transient
from chassis.data.errors import TRANSIENT_STATES
from chassis.data.ids import uuid7
from chassis.messaging.publishing.outbox import emit
from quicksand.runtimes.native import NativeStack

RAISE = "DO $$ BEGIN RAISE EXCEPTION 'on purpose' USING ERRCODE = '{}'; END $$"


async def write(transaction: Transaction, word: str = "written") -> None:
    transaction.session.add(Note(subject=uuid7(), word=word))
    await transaction.session.flush()


async def words(sql: Sql) -> list[str]:
    return [row["word"] for row in await sql.fetch("SELECT word FROM notes ORDER BY id")]


async def test_what_a_block_raises_leaves_nothing_behind(database: Database, sql: Sql) -> None:
    with pytest.raises(LookupError):
        async with database.command() as transaction:
            await write(transaction)
            raise LookupError
    assert await words(sql) == []


async def test_a_query_leaves_its_connection_with_transactions(database: Database, sql: Sql) -> None:
    backend = text("SELECT pg_backend_pid()")
    async with database.query("primary") as query:
        queried = await query.scalar(backend)
    with pytest.raises(LookupError):
        async with database.transaction("consumer") as transaction:
            assert await transaction.scalar(backend) == queried
            await write(transaction)
            raise LookupError
    assert await words(sql) == []


STATES = ["40001", "40P01", "55P03", "57P01", "57P02", "57P03", "25006", "08006", "53100", "53200", "53300"]


@pytest.mark.parametrize("state", STATES)
async def test_a_transaction_that_may_succeed_is_run_again_as_a_whole(database: Database, sql: Sql, state: str) -> None:
    attempts = 0
    async for attempt in database.retrying():
        with attempt:
            attempts += 1
            async with database.command() as transaction:
                await write(transaction, f"attempt {attempts}")
                if attempts < 3:
                    await transaction.execute(text(RAISE.format(state)))
    assert await words(sql) == ["attempt 3"]


async def test_a_transaction_that_cannot_succeed_is_run_once(database: Database) -> None:
    attempts = 0
    with pytest.raises(IntegrityError):
        async for attempt in database.retrying():
            with attempt:
                attempts += 1
                async with database.command() as transaction:
                    await write(transaction, "refused")
    assert attempts == 1


async def test_a_statement_that_was_planned_before_an_alter_is_planned_anew(database: Database, sql: Sql) -> None:
    await sql.execute("CREATE TABLE altered (word text)")
    try:
        attempts = 0
        async with database.command() as transaction:  # whose plans the pool's next user finds again
            await transaction.execute(text("SELECT * FROM altered"))
        await sql.execute("ALTER TABLE altered ALTER word TYPE varchar(10)")
        async for attempt in database.retrying():
            with attempt:
                attempts += 1
                async with database.command() as transaction:
                    await transaction.execute(text("SELECT * FROM altered"))
        assert attempts == 2
    finally:
        await sql.execute("DROP TABLE altered")


# Classes of errors about the statement or its data, which the next attempt would meet again.
STAY = "03 09 0A 0B 0F 0L 0P 0Z 10 20 21 22 23 24 25 26 27 28 2B 2D 2F 34 38 39 3B 3D 3F 42 44 54 55 57 HV P0 XX"


def test_every_class_of_errors_was_decided() -> None:
    states = [str(each.sqlstate) for each in vars(asyncpg.exceptions).values() if getattr(each, "sqlstate", None)]
    classes = {state[:2] for state in states if state[:2] not in {"00", "01", "02"}}  # success and warnings
    assert len(classes) > 30
    assert classes - {state[:2] for state in TRANSIENT_STATES} - {*STAY.split()} == set()


async def test_two_transactions_that_deadlock_both_end_well(database: Database, sql: Sql) -> None:
    ids = [uuid7(), uuid7()]
    async with database.command() as transaction:
        for id_ in ids:
            make(transaction, id_=id_)
    attempts = 0
    both = asyncio.Barrier(2)

    async def lock_in_order(first: int, second: int) -> None:
        nonlocal attempts
        async for attempt in database.retrying():
            with attempt:
                attempts += 1
                async with database.command() as transaction:
                    await transaction.execute(text("SET LOCAL deadlock_timeout = '20ms'"))
                    await transaction.lock(Thing, [ids[first]])
                    if attempts <= 2:
                        await both.wait()
                    await transaction.lock(Thing, [ids[second]])
                    await write(transaction)

    await asyncio.gather(lock_in_order(0, 1), lock_in_order(1, 0))
    assert attempts > 2
    assert len(await words(sql)) == 2


async def test_a_connection_that_the_server_closed_is_replaced_unnoticed(database: Database, sql: Sql) -> None:
    async with database.command() as transaction:
        pid = await transaction.scalar(text("SELECT pg_backend_pid()"))
        driver: Any = (await (await transaction.session.connection()).get_raw_connection()).driver_connection
    await sql.execute("SELECT pg_terminate_backend($1, 5000)", pid)
    await eventually(lambda: _is_closed(driver))
    async with database.command() as transaction:
        assert await transaction.scalar(text("SELECT pg_backend_pid()")) != pid


async def _is_closed(driver: Any) -> bool:
    return bool(driver.is_closed())


async def test_a_connection_lost_in_the_middle_costs_an_attempt(database: Database, sql: Sql) -> None:
    attempts = 0
    async for attempt in database.retrying():
        with attempt:
            attempts += 1
            async with database.command() as transaction:
                await write(transaction, f"attempt {attempts}")
                if attempts == 1:
                    pid = await transaction.scalar(text("SELECT pg_backend_pid()"))
                    await sql.execute("SELECT pg_terminate_backend($1, 5000)", pid)
                await write(transaction, f"attempt {attempts}")
    assert await words(sql) == ["attempt 2", "attempt 2"]


async def test_a_process_that_was_frozen_until_its_transaction_was_ended_runs_it_again(
    database: Database, sql: Sql, stack: NativeStack
) -> None:
    attempts = 0
    async for attempt in database.retrying():
        with attempt:
            attempts += 1
            async with database.command() as transaction:
                await write(transaction, f"attempt {attempts}")
                if attempts == 1:
                    pid = await transaction.scalar(text("SELECT pg_backend_pid()"))
                    await transaction.execute(text("SET LOCAL idle_in_transaction_session_timeout = '50ms'"))
                    stand_still_until_ended(stack, pid)
                await write(transaction, f"attempt {attempts}")
    assert await words(sql) == ["attempt 2", "attempt 2"]


def stand_still_until_ended(stack: NativeStack, pid: object) -> None:
    """The whole process, as under SIGSTOP, until there is no such session any more."""
    deadline = time.monotonic() + PATIENCE_SECONDS
    while stack.sql(f"SELECT count(*) FROM pg_stat_activity WHERE pid = {pid}") != "0":  # noqa: S608  a number
        assert time.monotonic() < deadline, "the server did not end its session"


async def test_what_the_driver_says_by_itself_is_judged_by_its_state_too(database: Database) -> None:
    async with database.query("primary") as query:
        driver = await query.driver()
        for state, again in (("40001", True), ("08003", True), ("57P03", True), ("23505", False), ("57014", False)):
            with pytest.raises(asyncpg.PostgresError) as raised:
                await driver.execute(RAISE.format(state))
            assert transient(raised.value) is again, state
        with pytest.raises(asyncpg.PostgresError) as raised:
            await driver.fetchval("SELECT pg_terminate_backend(pg_backend_pid())")
        assert transient(raised.value)


async def test_retrying_ends_at_its_deadline(database: Database) -> None:
    database.retry_seconds = 0.2
    attempts = 0
    with pytest.raises(NoNodeError):
        async for attempt in database.retrying():
            with attempt:
                attempts += 1
                await asyncio.sleep(2 * database.retry_seconds)
                raise NoNodeError("none")
    assert attempts == 1


async def commit_is_waiting(sql: Sql) -> bool:
    return bool(await sql.fetchval("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND NOT granted"))


@pytest.mark.parametrize("times", [1, 2])
async def test_a_commit_is_never_cancelled(database: Database, sql: Sql, times: int) -> None:
    async def command() -> None:
        async with database.command() as transaction:
            await write(transaction, "held")

    await sql.execute("SELECT pg_advisory_lock(7)")
    try:
        task = asyncio.create_task(command())
        await eventually(lambda: commit_is_waiting(sql))
        for _ in range(times):
            task.cancel()
            await asyncio.wait([task], timeout=0.05)
        assert not task.done(), "the task ended before its COMMIT was answered"
    finally:
        await sql.execute("SELECT pg_advisory_unlock(7)")
    with pytest.raises(asyncio.CancelledError):
        await task
    assert await words(sql) == ["held"]


async def test_rows_are_locked_in_one_order_whatever_the_order_asked_for(database: Database, sql: Sql) -> None:
    low, high = sorted([uuid7(), uuid7()])
    for id_ in (high, low):  # in the table they lie in another order
        async with database.command() as transaction:
            make(transaction, id_=id_)
    async with database.command() as holder, database.command() as other:
        await holder.lock(Thing, [high])
        waiting = asyncio.create_task(other.lock(Thing, [high, low]))
        await eventually(lambda: _is_locked(sql, low))
        await holder.rollback()
        await waiting


async def _is_locked(sql: Sql, id_: object) -> bool:
    return await sql.fetchval("SELECT id FROM things WHERE id = $1 FOR UPDATE SKIP LOCKED", id_) is None


async def test_a_row_is_locked_once(database: Database) -> None:
    ids = [uuid7(), uuid7(), uuid7()]
    async with database.command() as transaction:
        make(transaction, id_=ids[0])
        make(transaction, id_=ids[1])
    with round_trips() as statements:
        async with database.command() as transaction:
            await transaction.lock(Thing, ids)
            await transaction.lock(Thing, ids)
            assert await transaction.locked(Thing, ids[0]) is not None
            assert await transaction.locked(Thing, ids[2]) is None
    assert sum(statement.rstrip().endswith("UPDATE") for statement in statements) == 1


async def test_a_created_row_is_found_before_it_is_written(database: Database) -> None:
    async with database.command() as transaction:
        thing = make(transaction)
        assert await transaction.locked(Thing, thing.id) is thing


async def test_a_locked_row_shows_what_others_committed_meanwhile(database: Database, sql: Sql) -> None:
    async with database.command() as transaction:
        id_ = make(transaction).id
    async with database.command() as transaction:
        assert (await transaction.session.get_one(Thing, id_)).label == ""
        await sql.execute("UPDATE things SET label = 'new' WHERE id = $1", id_)
        thing = await transaction.locked(Thing, id_)
        assert thing is not None
        assert thing.label == "new"


async def test_deferred_work_is_done_once_after_everything_else_was_written(database: Database, sql: Sql) -> None:
    seen: list[int] = []

    async def count(transaction: Transaction) -> None:
        seen.append(await transaction.scalar(text("SELECT count(*) FROM notes")) or 0)

    async with database.command() as transaction:
        transaction.defer(count)
        transaction.session.add(Note(subject=uuid7(), word="later"))
        transaction.defer(count)
    assert seen == [1]


async def test_what_deferred_work_emits_is_not_lost(database: Database, sql: Sql) -> None:
    async with database.command() as transaction:
        thing = make(transaction)

        async def announce(transaction: Transaction) -> None:
            emit(transaction, thing, Noted(subject=thing.id))

        transaction.defer(announce)
    assert await sql.fetchval("SELECT count(*) FROM outbox") == 1


async def test_listeners_hear_of_commits_only(database: Database) -> None:
    heard: list[Changes] = []
    database.listeners.append(heard.append)
    with pytest.raises(IntegrityError):
        async with database.command() as transaction:
            transaction.session.add(Note(subject=uuid7(), word="refused"))
    assert heard == []
    async with database.command() as transaction:
        await write(transaction)
    assert heard == [transaction]
