"""The relay: every committed event is published, in its order's order, by whichever process gets to it."""

import asyncio
import re
import time
from collections import defaultdict
from typing import Any
from uuid import UUID

import aiormq
import pytest
from chassis_broker import Broker
from chassis_kit import Noted, SettingsOf, Sql, Thing, Whispered, contract_of, eventually, make
from chassis_relays import Stuck, emitting, fetched, pending, relaying
from sqlalchemy import text

from chassis.data.database import Database
from chassis.http.commands import ENDPOINT_SECONDS
from chassis.messaging.broker import BlockedError, Publisher
from chassis.messaging.events import Envelope
from chassis.messaging.publishing.message import Message
from chassis.messaging.publishing.outbox import emit
from chassis.messaging.publishing.relay import LOCK_CLASS, Relay
from quicksand.base.checkout import INFRA

BATCH = 300


@pytest.fixture
def relay(database: Database, publisher: Publisher, broker: Broker) -> Relay:
    """A relay that does a pass when asked to."""
    return Relay(contract_of(broker.name), database, publisher)


async def publish(relay: Relay) -> None:
    """Pass after pass, until there is nothing left that can be published."""
    while (await relay.publish())[1]:
        pass


def by_order(envelopes: list[Envelope]) -> dict[UUID, list[int]]:
    """Each order's sequence numbers as they came."""
    found = defaultdict(list)
    for envelope in envelopes:
        found[envelope.subject].append(envelope.sequence)
    return found


async def test_a_committed_event_is_published_as_it_was_emitted(
    database: Database, relay: Relay, broker: Broker, queue: str, sql: Sql
) -> None:
    async with database.command() as transaction:
        thing = make(transaction, "hello", partition=2)
        cause = transaction.cause
    await publish(relay)
    source = await broker.channel.get_queue(queue)
    message = await source.get(no_ack=True)
    assert message is not None
    envelope = Envelope.parse(message.body)
    assert (envelope.specversion, envelope.source, envelope.type) == ("1.0", "maker", "thing.noted.v1")
    assert (envelope.subject, envelope.sequence, envelope.partition) == (thing.id, 1, 2)
    assert envelope.data == {"word": "hello"}
    assert (envelope.correlationid, envelope.causationid) == (cause.correlation_id, None)
    assert (message.message_id, message.type) == (str(envelope.id), envelope.type)
    assert (message.user_id, message.delivery_mode) == ("maker", 2)
    assert message.content_type == "application/cloudevents+json"
    assert message.routing_key == "p02.thing.noted.v1"
    assert await pending(sql) == 0


async def test_events_of_one_partition_and_type_share_a_message(
    database: Database, relay: Relay, broker: Broker, queue: str
) -> None:
    things = [*await emitting(database, 3, partition=0), *await emitting(database, 2, partition=1)]
    await publish(relay)
    await eventually(lambda: broker.holds(queue, 2))
    assert sorted(by_order(await broker.take(queue))) == things


async def test_nothing_is_published_that_was_rolled_back(
    database: Database, relay: Relay, broker: Broker, queue: str
) -> None:
    with pytest.raises(LookupError):
        async with database.command() as transaction:
            make(transaction, "never")
            await transaction.prepare()
            raise LookupError
    await publish(relay)
    assert await broker.take(queue) == []


async def test_a_commit_wakes_the_relay_of_its_process_without_a_poll(
    database: Database, publisher: Publisher, broker: Broker, queue: str, sql: Sql
) -> None:
    relay = Relay(contract_of(broker.name), database, publisher)
    relay.loop.interval_seconds = 3600.0
    async with relaying(relay):
        for _ in range(2):  # the first one may still be found by the loop's first pass
            await emitting(database, 1)
            await eventually(lambda: _none_pending(sql))
    assert len(await broker.take(queue)) == 2


async def _underlay(publisher: Publisher) -> Any:
    assert publisher._channel is not None
    return await publisher._channel.get_underlay_channel()


async def test_a_batch_is_written_in_a_few_turns_of_the_event_loop(
    database: Database, publisher: Publisher, broker: Broker, queue: str
) -> None:
    """Not each event in a turn of its own: on a busy loop that is seconds for a batch."""
    channel = await _underlay(publisher)
    await emitting(database, BATCH)
    batch = [Message("maker", [row]) for row in await fetched(database, 0, BATCH)]
    publishing = asyncio.gather(*(publisher.publish(message, mandatory=True) for message in batch))
    turns = 0
    while channel.delivery_tag < BATCH:
        await asyncio.sleep(0)
        turns += 1
    assert turns < 10
    await publishing
    assert len(await broker.take(queue)) == BATCH


async def test_a_relay_outlives_a_stuck_connection_that_cancels_what_waits_for_a_confirm(
    database: Database, publisher: Publisher, broker: Broker, queue: str, sql: Sql, monkeypatch: pytest.MonkeyPatch
) -> None:
    basic_publish, calls = aiormq.Channel.basic_publish, 0

    async def cancel_once(channel: aiormq.Channel, *args: Any, **options: Any) -> object:
        nonlocal calls
        calls += 1
        if calls == 1:
            raise asyncio.CancelledError  # as the client does, with nobody having cancelled the relay
        return await basic_publish(channel, *args, **options)

    monkeypatch.setattr(aiormq.Channel, "basic_publish", cancel_once)
    async with relaying(Relay(contract_of(broker.name), database, publisher)):
        await emitting(database, 1)
        await eventually(lambda: _none_pending(sql))
    assert len(await broker.take(queue)) == 1


async def test_while_the_broker_blocks_publishers_nothing_is_written_that_would_pile_up(
    database: Database, publisher: Publisher, relay: Relay, broker: Broker, queue: str
) -> None:
    channel = await _underlay(publisher)
    unblocked: asyncio.Event = channel.connection._Connection__connection_unblocked
    await emitting(database, 1)
    unblocked.clear()  # as after `Connection.Blocked`, which the broker sends when it runs out of memory
    publisher.unblock_seconds = 0.1
    for _ in range(3):
        with pytest.raises(BlockedError):
            await relay.publish()
        assert not publisher.connected
    assert channel.delivery_tag == 0
    unblocked.set()
    await publish(relay)
    assert publisher.connected
    assert len(await broker.take(queue)) == 1


async def test_a_connection_that_stays_blocked_although_the_broker_is_well_is_replaced(
    database: Database, publisher: Publisher, broker: Broker, queue: str, sql: Sql
) -> None:
    publisher.unblock_seconds, publisher.blocked_seconds = 0.1, 0.2
    blocked = publisher._link
    assert blocked is not None
    (await _underlay(publisher)).connection._Connection__connection_unblocked.clear()  # and nobody sets it
    await emitting(database, 1)
    async with relaying(Relay(contract_of(broker.name), database, publisher)):
        await eventually(lambda: _none_pending(sql))
    assert blocked.reason == "blocked"
    assert len(await broker.take(queue)) == 1


async def test_a_relay_whose_passes_fail_comes_round_and_one_that_hangs_does_not(
    database: Database, publisher: Publisher, broker: Broker, monkeypatch: pytest.MonkeyPatch
) -> None:
    relay = Relay(contract_of(broker.name), database, publisher)
    passes: list[float] = []

    async def refused() -> None:
        passes.append(relay.pass_age_seconds)
        raise BlockedError

    relay.loop.backoff_cap_seconds = 0.1
    monkeypatch.setattr(publisher, "ready", refused)
    began = time.monotonic()
    async with relaying(relay):
        await eventually(lambda: _has(passes, 5))
        assert relay.pass_age_seconds < time.monotonic() - began
        go_on = asyncio.Event()
        monkeypatch.setattr(publisher, "ready", go_on.wait)
        await eventually(lambda: _older(relay, 0.5))
        go_on.set()


async def test_the_wait_before_the_start_is_no_hang_but_a_first_step_that_does_not_end_is(
    relay: Relay, publisher: Publisher, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert relay.pass_age_seconds == 0
    go_on = asyncio.Event()
    monkeypatch.setattr(publisher, "ready", go_on.wait)
    async with relaying(relay):
        try:
            await eventually(lambda: _older(relay, 0.1))
        finally:
            go_on.set()


async def _has(passes: list[float], count: int) -> bool:
    return len(passes) >= count


async def _older(relay: Relay, seconds: float) -> bool:
    return relay.pass_age_seconds > seconds


async def _none_pending(sql: Sql) -> bool:
    return await pending(sql) == 0


async def test_an_orders_events_arrive_in_order_from_concurrent_writers_and_two_relays_each_once(
    database: Database, publisher: Publisher, settings: SettingsOf, broker: Broker, queue: str, sql: Sql
) -> None:
    other, other_publisher = Database(settings().database), Publisher(settings().broker, broker.name)
    await other_publisher.open()
    async with database.command() as transaction:
        things = [make(transaction, partition=number % 2).id for number in range(5)]

    async def write(writer: Database, rounds: int) -> None:
        for number in range(rounds):
            async with writer.command() as transaction:
                thing = await transaction.locked(Thing, things[number % len(things)])
                assert thing is not None
                emit(transaction, thing, Noted(subject=thing.id))
                emit(transaction, thing, Noted(subject=thing.id))

    async with (
        relaying(Relay(contract_of(broker.name), database, publisher)),
        relaying(Relay(contract_of(broker.name), other, other_publisher)),
    ):
        await asyncio.gather(*(write(writer, 10) for writer in (database, other) for _ in range(3)))
        await eventually(lambda: _none_pending(sql))
    await other_publisher.close()
    await other.close()
    arrived = by_order(await broker.take(queue))
    assert arrived == {thing: list(range(1, 25)) for thing in things}


async def test_more_than_a_batch_is_published_whole(
    database: Database, relay: Relay, broker: Broker, queue: str
) -> None:
    relay.batch_per_partition = 3
    async with database.command() as transaction:
        thing = make(transaction, *"abcdefgh")
    await publish(relay)
    assert by_order(await broker.take(queue)) == {thing.id: list(range(1, 9))}


async def test_an_event_that_commits_late_with_a_lower_number_is_not_lost(
    database: Database, relay: Relay, broker: Broker, queue: str
) -> None:
    async with database.command() as late:
        first = make(late, "written first, committed last")
        await late.prepare()
        (second,) = await emitting(database, 1)
        await publish(relay)
        assert list(by_order(await broker.take(queue))) == [second]
        late._deferred.clear()
    await publish(relay)
    assert list(by_order(await broker.take(queue))) == [first.id]


async def test_an_event_without_subscribers_is_published_although_nobody_listens(
    database: Database, relay: Relay, sql: Sql
) -> None:
    async with database.command() as transaction:
        thing = make(transaction)
        emit(transaction, thing, Whispered(subject=thing.id))
    await publish(relay)
    assert await pending(sql) == 0


async def test_a_relay_that_is_frozen_with_its_lock_stops_nobody_once_its_connection_has_ended(
    database: Database, relay: Relay, settings: SettingsOf, broker: Broker, queue: str, sql: Sql
) -> None:
    (subject,) = await emitting(database, 1)
    frozen_database = Database(settings().database)
    stuck = Stuck(settings(), broker.name)
    frozen = asyncio.create_task(Relay(contract_of(broker.name), frozen_database, stuck).publish([0]))
    await stuck.reached.wait()
    assert await relay.publish() == ({1, 2, 3}, 0)
    await sql.execute(
        "SELECT pg_terminate_backend(pid, 5000) FROM pg_locks WHERE locktype = 'advisory' AND objid = 0 AND granted"
    )
    await publish(relay)
    assert list(by_order(await broker.take(queue))) == [subject]
    frozen.cancel()
    await asyncio.gather(frozen, return_exceptions=True)
    await frozen_database.close()
    await stuck.close()


async def test_a_shard_that_another_relay_holds_does_not_hold_back_the_others(
    database: Database, publisher: Publisher, broker: Broker, queue: str, sql: Sql
) -> None:
    relay = Relay(contract_of(broker.name), database, publisher)
    relay.handover.seconds = 0  # so that every event needs a pass
    async with sql.transaction():
        await sql.execute(f"SELECT pg_advisory_xact_lock({LOCK_CLASS}, 0)")
        async with relaying(relay):
            (held,) = await emitting(database, 1, partition=0)
            for _ in range(3):
                (free,) = await emitting(database, 1, partition=1)
                await eventually(lambda: _is_published(database, free))  # noqa: B023  awaited within the round
            assert not await _is_published(database, held)


async def _is_published(database: Database, subject: UUID) -> bool:
    published = text("SELECT published_at IS NOT NULL FROM outbox WHERE subject = :subject")
    async with database.query("primary") as query:
        return bool(await query.scalar(published, {"subject": subject}))


async def test_draining_publishes_everything(
    database: Database, relay: Relay, broker: Broker, queue: str, sql: Sql
) -> None:
    relay.batch_per_partition = 2
    await emitting(database, 7)
    await relay.drain(5)
    assert len(await broker.take(queue)) == 7
    assert await pending(sql) == 0


async def test_draining_ends_in_time_when_the_broker_does_not_answer(
    database: Database, settings: SettingsOf, broker: Broker, sql: Sql
) -> None:
    await emitting(database, 1)
    stuck = Stuck(settings(), broker.name)
    await asyncio.wait_for(Relay(contract_of(broker.name), database, stuck).drain(0.1), 2)
    assert await pending(sql) == 1
    await stuck.close()


def test_whoever_waits_for_others_in_a_transaction_gives_up_well_before_the_server_ends_it() -> None:
    roles = (INFRA / "postgres" / "service.sql").read_text()
    limits = [int(seconds) for seconds in re.findall(r"idle_in_transaction_session_timeout = '(\d+)s'", roles)]
    assert max(Relay.confirm_seconds, ENDPOINT_SECONDS) <= min(limits) / 2
