"""What no handler can do anything about: malformed, undeliverable, or deadly. It is put aside, and only it."""

import asyncio
from datetime import UTC, datetime

import pamqp.encode
import pytest
from chassis_broker import Broker
from chassis_kit import PATIENCE_SECONDS, SettingsOf, Sql, envelope, eventually
from chassis_listening import Listening, noted, parked, said
from chassis_queues import working

from chassis.data.database import Database


@pytest.fixture
def listening(broker: Broker) -> Listening:
    return Listening(broker.name)


async def is_noted(sql: Sql, words: list[str]) -> bool:
    return await noted(sql) == words


@pytest.mark.parametrize(
    "body",
    [
        b"not json",
        b"\x00\xff",
        b"{}",
        b"[]",
        b'{"type": "thing.noted.v1"}',
        envelope().model_dump_json().replace("maker", "ma\\u0000ker").encode(),
        envelope().model_dump_json().replace('"sequence":1', '"sequence":99999999999').encode(),
        envelope().model_dump_json().replace('"partition":0', '"partition":-1').encode(),
        envelope().model_dump_json().replace('"word":""', '"word":"\\ud800"').encode(),
    ],
    ids=["no json", "no text", "empty", "a list", "fields missing", "a NUL", "a huge number", "negative", "surrogate"],
)
async def test_a_malformed_message_is_parked_once_and_its_neighbours_are_handled(
    database: Database,
    settings: SettingsOf,
    broker: Broker,
    partition: str,
    sql: Sql,
    listening: Listening,
    body: bytes,
) -> None:
    before, after = said("before", "after")
    await broker.put(partition, before, body, body, after)
    async with working(listening.consumer, database, settings(), partition):
        await eventually(lambda: is_noted(sql, ["before", "after"]))
    assert await broker.ready(partition) == 0
    assert [bytes(row["body"]) for row in await sql.fetch("SELECT body FROM parked")] == [body]
    assert await sql.fetchval("SELECT count(*) FROM quarantine") == 0


@pytest.mark.parametrize(
    "body",
    [
        b'{"id":7}',
        b'{"n":' + b"9" * 5000 + b"}",
        b"[" * 300 + b"]" * 300,
        b'{"a":"\\ud800"}',
        b'{"a":"\xff"}',
        b'{"a":}',
    ],
    ids=["no envelope", "a huge number", "deep", "surrogate", "no text", "no json"],
)
async def test_a_malformed_event_is_parked_without_the_others_of_its_message(
    database: Database,
    settings: SettingsOf,
    broker: Broker,
    partition: str,
    sql: Sql,
    listening: Listening,
    body: bytes,
) -> None:
    before, after = said("before", "after")
    await broker.put_together(partition, before, body, after)
    async with working(listening.consumer, database, settings(), partition):
        await eventually(lambda: is_noted(sql, ["before", "after"]))
    assert await broker.ready(partition) == 0
    assert [bytes(row["body"]) for row in await sql.fetch("SELECT body FROM parked")] == [body]


@pytest.mark.parametrize("digits", [15, 18], ids=["microseconds", "nanoseconds"])
async def test_a_message_with_an_undecodable_property_is_parked(
    database, settings, broker, partition, sql, listening, monkeypatch, digits
):
    before, bad, after = said("before", "bad", "after")
    await broker.put(partition, before)
    with monkeypatch.context() as patch:
        patch.setitem(pamqp.encode.METHODS, "timestamp", lambda _: (2 * 10**digits).to_bytes(8))
        await broker.put(partition, bad, timestamp=1)
    await broker.put(partition, after)
    async with working(listening.consumer, database, settings(), partition):
        await eventually(lambda: is_noted(sql, ["before", "after"]))
    ((_, reason),) = await parked(sql)
    assert reason.startswith("an AMQP property of its message cannot be decoded: year ")


async def test_a_time_without_an_offset_is_utc(database, sql, listening):
    events = [envelope(word=word, time="2026-01-01T12:00:00") for word in ("park", "good")]
    await listening.process(database, events)
    assert events[0].time == datetime(2026, 1, 1, 12, tzinfo=UTC)
    assert (await noted(sql), len(await parked(sql))) == (["good"], 1)
    assert await sql.fetchval("SELECT max(seen) FROM inbox") == 1


async def test_what_the_broker_gave_up_is_parked_with_its_reason_and_its_order_waits(
    database: Database, settings: SettingsOf, broker: Broker, partition: str, sql: Sql, listening: Listening
) -> None:
    dead = f"{partition}-dead"
    await broker.partition(dead)
    (event,) = said("late")
    death = [{"reason": "delivery_limit", "queue": "maker.p00", "exchange": "", "count": 1, "routing-keys": [""]}]
    await broker.put(dead, event, headers={"x-death": death})
    await broker.put(dead, *said("quiet"))
    async with working(listening.consumer, database, settings(), dead, dead=True):
        await eventually(lambda: _parked(sql, 2))
    reasons = [reason for _, reason in await parked(sql)]
    assert reasons == [
        "dead-lettered by the broker (delivery_limit in maker.p00)",
        "dead-lettered by the broker (no reason given)",
    ]
    assert await noted(sql) == []
    assert await sql.fetchval("SELECT count(*) FROM quarantine WHERE subject = $1", event.subject) == 1
    await broker.channel.queue_delete(dead)


async def _parked(sql: Sql, count: int) -> bool:
    return len(await parked(sql)) == count


async def test_a_dead_letter_that_was_handled_after_all_is_not_parked(
    database: Database, settings: SettingsOf, broker: Broker, partition: str, sql: Sql, listening: Listening
) -> None:
    event, marker = said("a", "marker")
    await listening.process(database, [event])
    await broker.put(partition, event, marker)
    async with working(listening.consumer, database, settings(), partition, dead=True):
        await eventually(lambda: _parked(sql, 1))
    assert [id_ for id_, _ in await parked(sql)] == [marker.id]
    assert await asyncio.wait_for(noted(sql), PATIENCE_SECONDS) == ["a"]
