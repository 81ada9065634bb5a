"""What is rolled back or superseded within a transaction does not happen, and nothing happens twice."""

import asyncio
from contextlib import suppress

import pytest
from chassis_calls import Ask, Call
from chassis_kit import Note, Noted, Thing, contract_of, envelope, make
from sqlalchemy.exc import IntegrityError

from chassis.data.ids import uuid7
from chassis.effects import request
from chassis.effects.runner import Runner
from chassis.messaging import Consumer
from chassis.messaging.consuming.processing import Processor
from chassis.messaging.publishing.outbox import emit

ADDING = {
    "outbox": lambda changes, thing: emit(changes, thing, Noted(subject=thing.id)),
    "effects": lambda changes, thing: request(changes, thing, Ask()),
    "things": lambda changes, _: make(changes),
}


@pytest.fixture
def started(database, settings):
    """The attempts that commits hand to the runner."""
    runner, attempts = Runner(database, [Call()], Thing, settings().effect), []
    runner.handed_over.start = attempts.append
    return attempts


@pytest.fixture
async def id_(database):
    async with database.command() as transaction:
        return make(transaction).id


async def added(sql):
    counts = {table: await sql.fetchval(f"SELECT count(*) FROM {table}") for table in ADDING}  # noqa: S608
    return {table: count for table, count in (counts | {"things": counts["things"] - 1}).items() if count}


@pytest.mark.parametrize("written", [False, True])
@pytest.mark.parametrize("table", ADDING)
async def test_a_rollback_of_the_session_undoes_everything(database, sql, id_, started, table, written):
    async with database.command() as transaction:
        ADDING[table](transaction, await transaction.locked(Thing, id_))
        if written:
            await transaction.prepare()
        await transaction.session.rollback()
    assert (await added(sql), started) == ({}, [])


@pytest.mark.parametrize("depth", [1, 2])
@pytest.mark.parametrize("table", ADDING)
async def test_a_savepoint_undoes_what_was_added_inside(database, sql, id_, table, depth):
    async with database.command() as transaction:
        thing = await transaction.locked(Thing, id_)
        ADDING[table](transaction, thing)
        outer = await transaction.session.begin_nested()
        inner = await transaction.session.begin_nested() if depth == 2 else None
        ADDING[table](transaction, thing)
        if inner:
            await inner.commit()
        await outer.rollback()
    assert await added(sql) == {table: 1}


@pytest.mark.parametrize("call", ["defer", "check", "prepare"])
async def test_what_a_savepoint_cannot_undo_is_not_committed(database, sql, id_, call):
    with pytest.raises(RuntimeError, match="call them after its block"):
        async with database.command() as transaction:
            make(transaction, "before")
            savepoint = await transaction.session.begin_nested()
            if call == "prepare":
                await transaction.prepare()
            else:
                getattr(transaction, call)(lambda *_: asyncio.sleep(0))
            await savepoint.rollback()
    assert await added(sql) == {}


async def test_a_rollback_before_the_first_statement_undoes_everything(database, sql, id_):
    async with database.command() as transaction:
        make(transaction, "never")
        await transaction.session.rollback()
    assert await added(sql) == {}


async def test_a_failed_flush_rolls_its_savepoint_back(database, sql, id_):
    async with database.command() as transaction:
        thing = await transaction.locked(Thing, id_)
        with suppress(IntegrityError):
            async with transaction.session.begin_nested():
                ADDING["outbox"](transaction, thing)
                transaction.session.add(Note(subject=None, word=None))
                await transaction.session.flush()
    assert await added(sql) == {}


async def test_a_row_that_the_session_has_dropped_with_its_savepoint_is_not_found(database, sql, id_):
    async with database.command() as transaction:
        savepoint = await transaction.session.begin_nested()
        thing = make(transaction)
        await savepoint.rollback()
        assert await transaction.locked(Thing, thing.id) is None
    assert await added(sql) == {}


@pytest.mark.parametrize("by_session", [False, True])
async def test_a_handler_that_rolls_back_loses_no_event_of_its_batch(database, sql, by_session):
    consumer = Consumer(contract_of("alone"), Thing)

    @consumer.on(Noted)
    async def note(event, transaction):
        transaction.session.add(Note(subject=event.subject, word=event.word))
        if event.word == "bad":
            await (transaction.session if by_session else transaction).rollback()

    await Processor(consumer, database).process([envelope(word=word) for word in ("a", "bad", "b")])
    assert sorted(row["word"] for row in await sql.fetch("SELECT word FROM notes")) == ["a", "b"]
    assert "has rolled back" in await sql.fetchval("SELECT reason FROM parked")


@pytest.mark.parametrize("table", ADDING)
async def test_other_savepoints_are_no_obstacle(database, sql, id_, table):
    async with database.command() as transaction:
        thing = await transaction.locked(Thing, id_)
        async with transaction.session.begin_nested():
            ADDING[table](transaction, thing)
        with suppress(LookupError):
            async with transaction.session.begin_nested():
                transaction.session.add(Note(subject=uuid7(), word="never"))
                raise LookupError
    assert (await added(sql), await sql.fetchval("SELECT count(*) FROM notes")) == ({table: 1}, 0)


@pytest.mark.parametrize("table", ["outbox", "effects"])
async def test_a_hook_may_add_to_what_is_written_in_its_round(database, sql, id_, table):
    async with database.command() as transaction:
        thing = await transaction.locked(Thing, id_)

        async def hook(changes):
            ADDING[table](changes, thing)

        transaction.defer(hook)
        ADDING[table](transaction, thing)
    assert await added(sql) == {table: 2}


async def test_a_second_commit_does_not_start_an_effect_again(database, id_, started):
    async with database.command() as transaction:
        request(transaction, await transaction.locked(Thing, id_), Ask())
        await transaction.commit()
    assert len(started) == 1


async def test_an_effect_that_is_written_and_then_superseded_does_not_start(database, sql, id_, started):
    async with database.command() as transaction:
        thing = await transaction.locked(Thing, id_)
        request(transaction, thing, Ask())
        await transaction.prepare()
        request(transaction, thing, Ask(), supersedes=Ask)
    assert [attempt.id for attempt in started] == [await sql.fetchval("SELECT id FROM effects WHERE done_at IS NULL")]
