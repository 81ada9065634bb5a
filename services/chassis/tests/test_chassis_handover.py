"""Events that a commit hands to the relay: sent without reading the outbox, in order, once, and never lost."""

import asyncio
from uuid import UUID

import pytest
from chassis_broker import Broker
from chassis_kit import Lost, Noted, SettingsOf, Sql, Thing, contract_of, eventually, make, round_trips
from chassis_relays import Stuck, emitting, pending, relaying
from sqlalchemy import text

from chassis.data.database import Database
from chassis.messaging.broker import Publisher
from chassis.messaging.events import Event
from chassis.messaging.partitions.ownership import Held
from chassis.messaging.publishing.outbox import emit
from chassis.messaging.publishing.relay import BLOCK, Relay

NEVER = 3600.0


def relay_of(database: Database, publisher: Publisher, broker: Broker) -> Relay:
    """It consumes partition 0, and nothing becomes due by itself."""
    held = database.shared[Held] = Held("me")
    held[0], held.is_alone = 1, True
    relay = Relay(contract_of(broker.name), database, publisher)
    relay.flag_seconds = relay.handover.seconds = relay.loop.interval_seconds = NEVER
    return relay


@pytest.fixture
async def relay(database: Database, publisher: Publisher, broker: Broker) -> Relay:
    relay = relay_of(database, publisher, broker)
    await relay._step()  # its first poll
    return relay


@pytest.fixture
async def other(settings: SettingsOf):
    """The database as another instance has it."""
    database = Database(settings().database)
    yield database
    await database.close()


async def emit_again(database: Database, id_: UUID, kind: type[Event] = Noted) -> None:
    async with database.command() as transaction:
        emit(transaction, await transaction.locked(Thing, id_), kind(subject=id_))


async def sequences(broker: Broker, queue: str) -> list[int]:
    return [envelope.sequence for envelope in await broker.take(queue)]


async def test_events_are_sent_without_a_statement_and_flagged_in_one(database, relay, broker, queue, sql: Sql):
    (id_,) = await emitting(database, 1)
    for _ in range(3):
        with round_trips() as statements:
            await relay._step()
        assert statements == []
        await emit_again(database, id_)
    assert (await sequences(broker, queue), await pending(sql)) == ([1, 2, 3], 4)
    with round_trips() as statements:
        await relay._flag()
    assert (len(statements), await pending(sql)) == (1, 1)


async def test_an_event_from_memory_equals_the_one_from_the_outbox(database, relay, broker, queue, sql: Sql):
    async with database.command() as transaction:
        make(transaction, 'ä "quoted" \\ \U0001f3ab')
    await relay._step()
    await relay._flag()
    await sql.execute("UPDATE outbox SET published_at = NULL")
    await relay.publish()
    from_memory, from_outbox = await broker.take(queue)
    assert from_memory == from_outbox


async def test_the_events_of_one_commit_are_sent_in_order(database, relay, broker, queue):
    async with database.command() as transaction:
        make(transaction, *"abcde")
    while relay.handover.ready:
        await relay._step()
    assert await sequences(broker, queue) == [1, 2, 3, 4, 5]


@pytest.mark.parametrize("by_session", [False, True])
async def test_a_rolled_back_event_is_not_sent(database, relay, broker, queue, by_session):
    async with database.command() as transaction:
        make(transaction, "never")
        await transaction.prepare()
        await (transaction.session if by_session else transaction).rollback()
    await relay._step()
    assert await broker.take(queue) == []


async def test_a_second_commit_does_not_hand_an_event_over_again(database, relay, broker, queue):
    async with database.command() as transaction:
        make(transaction, "once")
        await transaction.commit()
        await relay._step()
    await relay._step()
    assert await sequences(broker, queue) == [1]


async def test_the_event_of_a_long_transaction_is_sent_under_the_lock(database, relay, broker, queue, sql: Sql):
    """Other instances count its age from the transaction's begin, and may consider it overdue."""
    relay.handover.seconds = 1.0
    async with database.command() as transaction:
        await transaction.execute(text("SELECT pg_sleep(0.5)"))
        make(transaction, "late")
    assert relay.handover.ready == []
    await relay._step()
    assert (await pending(sql), await sequences(broker, queue)) == (0, [1])


async def test_a_relay_that_stops_waits_for_a_predecessor(database, other, relay, broker, queue, sql: Sql):
    (id_,) = await emitting(other, 1)
    await emit_again(database, id_)
    with round_trips() as statements:
        draining = asyncio.create_task(relay.drain(60))
        await eventually(lambda: asyncio.sleep(0, len(statements) > 4))  # it is in its third pass
    await sql.execute("UPDATE outbox SET published_at = now() WHERE sequence = 1")
    await draining
    assert await sequences(broker, queue) == [2]


async def test_an_event_waits_for_a_predecessor_of_another_instance(database, other, relay, broker, queue, sql: Sql):
    (id_,) = await emitting(other, 1)
    await emit_again(database, id_)
    await emitting(database, 1)
    await relay._step()
    assert [envelope.subject == id_ for envelope in await broker.take(queue)] == [False]
    await sql.execute("UPDATE outbox SET published_at = now() WHERE subject = $1 AND sequence = 1", id_)
    async with relaying(relay):
        await eventually(lambda: sql.fetchval("SELECT published_at FROM outbox WHERE sequence = 2"))
    assert await sequences(broker, queue) == [2]


async def test_an_event_does_not_overtake_one_that_the_broker_rejected(database, relay, broker, queue, sql: Sql):
    async with database.command() as transaction:
        thing = make(transaction)
        emit(transaction, thing, Lost(subject=thing.id))
        emit(transaction, thing, Noted(subject=thing.id))
    await relay._step()
    await emit_again(database, thing.id)
    for _ in range(3):
        await relay._step()
    assert await broker.take(queue) == []
    assert await sql.fetchval("SELECT subject FROM outbox_blocked") == thing.id


async def test_a_subject_with_a_long_history_is_published_in_order(database, relay, broker, queue, sql: Sql):
    async with database.command() as transaction:
        id_ = make(transaction, *["word"] * 60).id
    await sql.execute("UPDATE outbox SET published_at = now() WHERE sequence < 60")
    relay.handover.remove([event.id for event in relay.handover._events.copy().values()], confirmed=False)
    await emit_again(database, id_)
    await relay._step()
    assert await sequences(broker, queue) == [60, 61]


@pytest.mark.parametrize("partition", [0, 1])
async def test_beside_another_instance_an_event_is_flagged_at_once(database, relay, queue, sql: Sql, partition):
    database.shared[Held].is_alone = False
    await emitting(database, 1, partition=partition)
    await relay._step()
    assert await pending(sql) == 0


async def test_another_instance_publishes_the_events_of_a_frozen_one_when_they_are_overdue(
    database, other, publisher, settings: SettingsOf, broker, queue, sql: Sql
):
    stuck = Stuck(settings(), broker.name)
    await stuck.open()
    frozen, healthy = relay_of(other, stuck, broker), relay_of(database, publisher, broker)
    await emitting(other, 1)
    sending = asyncio.create_task(frozen.publish_handed_over())
    await stuck.reached.wait()
    await healthy.publish(claimable_only=True)
    assert await broker.take(queue) == []

    healthy.handover.seconds = healthy.loop.interval_seconds = 0.05
    async with relaying(healthy):
        await eventually(lambda: sql.fetchval("SELECT bool_and(published_at IS NOT NULL) FROM outbox"))
    assert await sequences(broker, queue) == [1]
    sending.cancel()
    await asyncio.gather(sending, return_exceptions=True)
    await stuck.close()


async def test_events_that_became_overdue_in_memory_are_published_from_the_outbox(database, relay, broker, queue):
    relay.handover.seconds = 0
    await emitting(database, 3)
    await relay._step()
    assert (relay.handover.ready, await sequences(broker, queue)) == ([], [1, 1, 1])


async def test_a_relay_that_stops_flags_what_it_has_sent(database, relay, broker, queue, sql: Sql):
    await emitting(database, 1)
    await relay._step()
    await emitting(database, 1)
    await relay.drain(5)
    assert (await pending(sql), await sequences(broker, queue)) == (0, [1, 1])


async def test_an_event_from_before_the_databases_clock_went_back_is_overdue(other, relay, broker, queue, sql: Sql):
    await emitting(other, 1)
    await sql.execute("UPDATE outbox SET created_at = now() + interval '1 day'")
    await relay._poll()
    assert await sequences(broker, queue) == [1]


async def test_a_confirm_lifts_the_block_of_another_relay_whose_copy_was_rejected(database, relay, queue, sql: Sql):
    (id_,) = await emitting(database, 1)
    await relay._step()
    await database.fetch(BLOCK, relay._backoff({id_: "nacked"}))
    assert await sql.fetchval("SELECT subject FROM outbox_blocked") == id_
    await relay._flag()
    assert await sql.fetchval("SELECT count(*) FROM outbox_blocked") == 0
