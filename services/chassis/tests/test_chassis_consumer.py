"""Handling batches of events: each once, in order, committed or parked; what fails harms nobody else."""

import asyncio
from typing import Any
from uuid import UUID, uuid4

import pytest
from chassis_kit import REFUSED, Noted, SettingsOf, Sql, Thing, contract_of, envelope, eventually, round_trips
from chassis_listening import Listening, noted, parked, said

from chassis.data.connect import NoNodeError
from chassis.data.database import Database, Transaction
from chassis.data.ids import uuid7
from chassis.data.isolation import ATTEMPTS
from chassis.messaging import Consumers
from chassis.messaging.consuming import inbox
from chassis.messaging.consuming.handling import Consumer, put_aside
from chassis.messaging.consuming.processing import Processor
from chassis.messaging.events import Event, MalformedEventError, read
from chassis.messaging.parked.parking import BEHIND, Outcome
from chassis.messaging.partitions.ownership import LostPartitionError
from chassis.messaging.publishing.outbox import emit
from chassis.runtime import Shared

WAITING = "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'"


@pytest.fixture
def listening() -> Listening:
    return Listening("alone")


async def test_fresh_events_are_handled_in_order_in_one_transaction(
    database: Database, sql: Sql, listening: Listening
) -> None:
    await listening.process(database, said("a", "b", "c"))
    assert await noted(sql) == ["a", "b", "c"]
    assert await sql.fetchval("SELECT count(DISTINCT xmin::text) FROM notes") == 1
    assert await sql.fetchval("SELECT count(*) FROM inbox WHERE seen = 1") == 3


@pytest.fixture
def concurrent(database: Database, listening: Listening) -> Processor:
    """Runs two partitions at once, as if the handler used the session."""
    listening.consumer.concurrency = 2
    processor = Processor(listening.consumer, database)
    processor._batcher.separate(envelope(), lasting=True)
    return processor


async def test_concurrent_partitions_keep_their_order_and_do_not_wait_for_each_other(
    sql: Sql, listening: Listening, concurrent: Processor
) -> None:
    slow = said("wait", "a", "b", subject=uuid7())
    quick = [each.model_copy(update={"partition": 1}) for each in said("x", "raise", "y")]
    processing = asyncio.create_task(concurrent.process([*slow, *quick]))

    await eventually(lambda: sql.fetchval("SELECT count(*) = 2 FROM notes"))
    listening.go_on.set()
    await processing
    assert await noted(sql) == ["x", "y", "wait", "a", "b"]
    assert [id_ for id_, _ in await parked(sql)] == [quick[1].id]


async def test_an_error_of_one_partition_is_raised_only_after_the_others_have_ended(
    sql: Sql, listening: Listening, concurrent: Processor, monkeypatch: pytest.MonkeyPatch
) -> None:
    record = inbox.record

    async def without_partition_1(transaction: Transaction, envelopes: list[Any]) -> inbox.Inbox:
        if envelopes[0].partition == 1:
            listening.go_on.set()
            raise LostPartitionError
        return await record(transaction, envelopes)

    monkeypatch.setattr(inbox, "record", without_partition_1)
    with pytest.raises(LostPartitionError):
        await concurrent.process([*said("wait", "a", "b"), envelope(word="x", partition=1)])
    assert await noted(sql) == ["wait", "a", "b"]


@pytest.mark.parametrize("concurrency", [0, 1.5, None])
def test_an_invalid_concurrency_is_rejected(concurrency: Any) -> None:
    with pytest.raises(ValueError, match="use a whole number"):
        Consumer(contract_of("alone"), Thing, concurrency=concurrency)


def test_a_concurrency_that_would_exhaust_the_pool_is_rejected(settings: SettingsOf, listening: Listening) -> None:
    shared = Shared()
    shared.put(database := settings().database)
    listening.consumer.concurrency = database.pool_size
    with pytest.raises(SystemExit, match="set QS_DATABASE_POOL_SIZE above that"):
        Consumers(listening.consumer).join(shared)


async def test_an_event_that_comes_again_is_counted_and_not_handled(
    database: Database, sql: Sql, listening: Listening
) -> None:
    events = said("a", "b")
    await listening.process(database, events)
    await listening.process(database, events[1:])
    assert await noted(sql) == ["a", "b"]
    assert [row["seen"] for row in await sql.fetch("SELECT seen FROM inbox ORDER BY position")] == [1, 2]


async def test_an_event_that_comes_twice_in_one_batch_is_handled_once(
    database: Database, sql: Sql, listening: Listening
) -> None:
    one, other = said("a", "b")
    await listening.process(database, [one, other, one])
    assert await noted(sql) == ["a", "b"]
    assert await sql.fetchval("SELECT seen FROM inbox WHERE id = $1", one.id) == 2


async def test_two_consumers_given_the_same_events_at_once_handle_each_once(
    database: Database, sql: Sql, settings: SettingsOf, listening: Listening
) -> None:
    other, events = Database(settings().database), said(*"abcdefgh")
    await asyncio.gather(
        listening.process(database, events),
        listening.process(other, events[:5]),
        listening.process(other, events[2:]),
    )
    await other.close()
    assert sorted(await noted(sql)) == [*"abcdefgh"]
    assert await sql.fetchval("SELECT sum(seen) FROM inbox") == 8 + 5 + 6


async def test_an_event_whose_handler_raises_is_set_aside_at_once_and_its_neighbours_are_handled(
    database: Database, sql: Sql, listening: Listening
) -> None:
    events = said("a", "b", "raise", "c", "d")
    await listening.process(database, events)
    assert await noted(sql) == ["a", "b", "c", "d"]
    assert await parked(sql) == [(events[2].id, "retrying: LookupError: no such thing")]
    assert listening.calls["raise"] == 1
    assert await sql.fetchval("SELECT body FROM parked") == events[2].model_dump_json().encode()


async def test_several_failing_events_of_a_batch_are_parked_each(
    database: Database, sql: Sql, listening: Listening
) -> None:
    events = said("raise", "a", REFUSED, "park", "b")
    await listening.process(database, events)
    assert await noted(sql) == ["a", "b"]
    assert {id_ for id_, _ in await parked(sql)} == {events[0].id, events[2].id, events[3].id}


async def test_what_a_handler_says_is_impossible_is_parked_without_further_tries(
    database: Database, sql: Sql, listening: Listening
) -> None:
    await listening.process(database, said("a", "park"))
    assert [reason for _, reason in await parked(sql)] == ["ParkError: impossible"]
    assert listening.calls["park"] == 1


@pytest.mark.parametrize(
    ("changes", "reason"),
    [
        ({"data": {"word": 7}}, "word"),
        ({"type": "thing.unknown.v1"}, "there is no handler for thing.unknown.v1"),
    ],
    ids=["field wrong", "type unknown"],
)
async def test_an_event_its_consumer_cannot_read_is_parked(
    database: Database, sql: Sql, listening: Listening, changes: dict[str, Any], reason: str
) -> None:
    await listening.process(database, [envelope(word="a"), envelope(**changes), envelope(word="b")])
    assert await noted(sql) == ["a", "b"]
    ((_, found),) = await parked(sql)
    assert reason in found


@pytest.mark.parametrize("word", [REFUSED, "once"], ids=["at the flush", "at the commit"])
async def test_an_event_that_fails_only_when_written_is_found_and_parked(
    database: Database, sql: Sql, listening: Listening, word: str
) -> None:
    await sql.execute("INSERT INTO notes (subject, word, once) VALUES (gen_random_uuid(), 'before', 'x')")
    events = said("a", word, "b")
    await listening.process(database, events)
    assert await noted(sql) == ["before", "a", "b"]
    assert [id_ for id_, _ in await parked(sql)] == [events[1].id]


async def test_later_events_of_a_parked_events_order_wait_behind_it_and_others_go_on(
    database: Database, sql: Sql, listening: Listening
) -> None:
    broken = uuid7()
    first, same_batch = said("raise", "same batch", subject=broken)
    (next_batch,) = said("next batch", subject=broken)
    await listening.process(database, [first, *said("a"), same_batch])
    await listening.process(database, [next_batch, *said("b")])
    assert await noted(sql) == ["a", "b"]
    assert await parked(sql) == [
        (first.id, "retrying: LookupError: no such thing"),
        (same_batch.id, BEHIND),
        (next_batch.id, BEHIND),
    ]
    assert [row["subject"] for row in await sql.fetch("SELECT subject FROM quarantine")] == [broken]


class Charged(Event, type="thing.charged.v1"):
    """An event whose data must have a field."""

    amount_cents: int


def test_why_an_event_cannot_be_read_is_said_without_what_is_in_it() -> None:
    with pytest.raises(MalformedEventError) as error:
        read(envelope(data={"email": "somebody@customers.example", "payment_token": "tok_secret"}), Charged)
    assert "amount_cents" in str(error.value)
    assert "somebody" not in str(error.value)
    assert "tok_secret" not in str(error.value)


async def test_a_parked_event_that_comes_again_stays_parked_once(
    database: Database, sql: Sql, listening: Listening
) -> None:
    (broken,) = said("raise")
    for _ in range(2):
        await listening.process(database, [broken])
    assert len(await parked(sql)) == 1
    assert listening.calls["raise"] == 1
    assert await sql.fetchval("SELECT seen FROM inbox") == 2


async def test_an_event_behind_one_that_another_process_parks_this_moment_is_parked_too(
    database: Database, sql: Sql, listening: Listening
) -> None:
    first, second = said("park", "later", subject=uuid7())

    async def waits() -> bool:
        return bool(await sql.fetchval(WAITING))

    async with database.transaction("consumer") as transaction:
        await inbox.record(transaction, [first])
        await put_aside(transaction, first, Outcome("dead", "impossible"))
        other = asyncio.create_task(listening.process(database, [first, second]))
        await eventually(waits)
    await other
    assert await parked(sql) == [(first.id, "impossible"), (second.id, BEHIND)]
    assert await noted(sql) == []


async def test_a_transient_error_runs_the_whole_batch_again_and_parks_nothing(
    database: Database, sql: Sql, listening: Listening
) -> None:
    listening.transient_failures = ATTEMPTS - 1
    await listening.process(database, said("a", "transient", "b"))
    assert await noted(sql) == ["a", "transient", "b"]
    assert await parked(sql) == []
    assert listening.calls["a"] == ATTEMPTS


async def test_a_database_that_stays_away_is_told_to_the_caller_and_nothing_is_parked(
    settings: SettingsOf, listening: Listening, sql: Sql
) -> None:
    away = Database(settings(database_hosts="/nowhere:1").database)
    away.patience_seconds = 0.1
    with pytest.raises(NoNodeError):
        await listening.process(away, said("a"))
    await away.close()
    assert await sql.fetchval("SELECT count(*) FROM inbox") == 0


async def test_what_a_failing_handler_emitted_is_not_published(database: Database, sql: Sql) -> None:
    consumer = Consumer(contract_of("alone"), Thing)

    @consumer.on(Noted)
    async def fail(event: Noted, transaction: Transaction) -> None:
        thing = transaction.create(Thing(id=event.subject, partition=0))
        emit(transaction, thing, event)
        raise LookupError

    await Processor(consumer, database).process(said("a"))
    assert await sql.fetchval("SELECT count(*) FROM outbox") == 0
    assert await sql.fetchval("SELECT count(*) FROM things") == 0


async def test_what_a_handler_emits_names_its_cause(database: Database, sql: Sql) -> None:
    consumer = Consumer(contract_of("alone"), Thing)

    @consumer.on(Noted)
    async def answer(event: Noted, transaction: Transaction) -> None:
        thing = transaction.create(Thing(id=event.subject, partition=transaction.cause.partition))
        emit(transaction, thing, event)

    events = [envelope(word="a", partition=1), envelope(word="b", partition=3)]
    await Processor(consumer, database).process(events)
    rows = await sql.fetch("SELECT causation_id, correlation_id, shard FROM outbox ORDER BY seq")
    assert [tuple(row) for row in rows] == [(each.id, each.correlationid, each.partition) for each in events]


async def test_the_rows_of_a_batch_are_locked_in_one_round_trip(database: Database, listening: Listening) -> None:
    with round_trips() as statements:
        await listening.process(database, said(*"abcdefgh"))
    assert sum(statement.rstrip().endswith("UPDATE") for statement in statements) == 1


async def test_a_reason_never_tells_what_was_written(database: Database, sql: Sql, listening: Listening) -> None:
    consumer = Consumer(contract_of("alone"), Thing)

    @consumer.on(Noted)
    async def write(_: Noted, transaction: Transaction) -> None:
        transaction.session.add(Thing(id=uuid7(), partition=99999, label="tok_secret"))
        await transaction.session.flush()

    await Processor(consumer, database).process(said("a"))
    ((_, reason),) = await parked(sql)
    assert "smallint" in reason or "int16" in reason
    assert "tok_secret" not in reason


async def test_an_error_that_cannot_be_written_as_text_is_parked_all_the_same(
    database: Database, sql: Sql, listening: Listening
) -> None:
    listening.error = ValueError("a\x00b")
    await listening.process(database, said("raise", "after"))
    ((_, reason),) = await parked(sql)
    assert reason.startswith("retrying: ValueError: a")
    assert await noted(sql) == ["after"]


def test_an_event_that_is_not_declared_cannot_be_handled() -> None:
    class Foreign(Event, type="foreign.v1"):
        pass

    async def handle(_: Foreign, __: Transaction) -> None:
        pass

    with pytest.raises(ValueError, match=r"foreign\.v1 is handled but not declared"):
        Consumer(contract_of("alone"), Thing).on(Foreign)(handle)


def test_a_declared_event_without_a_handler_is_named() -> None:
    with pytest.raises(ValueError, match=r"without a handler: thing\.noted\.v1"):
        Consumer(contract_of("alone"), Thing).check()


@pytest.mark.parametrize("skip", [True, False])
async def test_history_is_skipped_on_request_with_one_query_and_in_one_batch(
    database: Database, sql: Sql, settings: SettingsOf, listening: Listening, *, skip: bool
) -> None:
    await sql.execute("CREATE TABLE applied_migrations AS SELECT now() - interval '1 day' AS applied_at")
    listening.consumer.on(Noted, skip_history=skip)(listening._handle)
    old = {"id": UUID(int=uuid7().int - (365 * 86_400_000 << 80)), "time": "2020-01-01T00:00:00Z"}
    events = {
        "old": old,
        "of an old cause": {"id": UUID(int=old["id"].int + 2)},
        "new": {},
        "without a time": old | {"id": uuid4()},
    }

    with round_trips() as statements:
        await listening.process(database, [envelope(word=word, **fields) for word, fields in events.items()])
        assert await sql.fetchval("SELECT count(DISTINCT xmin::text) FROM notes") == 1
        await listening.process(database, said("later"))
    await sql.execute("UPDATE applied_migrations SET applied_at = '2000-01-01'")
    other = Database(settings().database)  # a project's tests use one consumer with several databases
    await listening.process(other, [envelope(word="elsewhere", id=UUID(int=old["id"].int + 1), time=old["time"])])
    await other.close()
    await sql.execute("DROP TABLE applied_migrations")

    assert await noted(sql) == [*events, "later", "elsewhere"][skip:]
    assert sum("applied_migrations" in each for each in statements) == skip
