"""What the broker refuses, or does not answer: it holds back its own order and nothing else, and is never lost."""

import asyncio
import itertools
from collections.abc import AsyncIterator
from dataclasses import replace
from uuid import UUID

import pytest
from chassis_broker import EXCHANGE, Broker
from chassis_kit import PATIENCE_SECONDS, Lost, Noted, SettingsOf, Sql, Thing, contract_of, eventually, make
from chassis_relays import Slow, emitting, pending, relaying
from chassis_wire import wire_to_port

from chassis.data.database import Database
from chassis.messaging.broker import BlockedError, Publisher
from chassis.messaging.events import Envelope
from chassis.messaging.link import Link
from chassis.messaging.publishing import sending
from chassis.messaging.publishing.message import Message
from chassis.messaging.publishing.outbox import emit
from chassis.messaging.publishing.relay import Relay
from outside.outages import no_memory, without_leader
from quicksand.runtimes.native import NativeStack

pytestmark = pytest.mark.slow

LOST_KEY = "p00.thing.lost.v1"


@pytest.fixture
def relay(database: Database, publisher: Publisher, broker: Broker) -> Relay:
    """A relay that does a pass when asked to."""
    return Relay(contract_of(broker.name), database, publisher)


async def emit_lost(database: Database, *, then: str | None = None) -> UUID:
    """An order whose first event has nowhere to go."""
    async with database.command() as transaction:
        thing = make(transaction)
        emit(transaction, thing, Lost(subject=thing.id))
        if then is not None:
            emit(transaction, thing, Noted(subject=thing.id, word=then))
    return thing.id


def subjects(envelopes: list[Envelope]) -> list[UUID]:
    return [envelope.subject for envelope in envelopes]


async def due_again(sql: Sql) -> None:
    """Time passes until blocked orders are tried again."""
    await sql.execute("UPDATE outbox_blocked SET next_attempt_at = now()")


async def test_an_event_that_goes_nowhere_holds_back_its_order_only(
    database: Database, relay: Relay, broker: Broker, queue: str, sql: Sql
) -> None:
    lost = await emit_lost(database, then="behind it")
    others = await emitting(database, 3)
    await relay.publish([0])
    assert subjects(await broker.take(queue)) == others
    assert await sql.fetchrow("SELECT subject, attempts FROM outbox_blocked") == (lost, 1)
    assert "thing.lost.v1 was returned" in await sql.fetchval("SELECT reason FROM outbox_blocked")
    assert await pending(sql) == 2


async def test_later_events_of_a_blocked_order_stay_behind_and_come_in_order_once_there_is_a_way(
    database: Database, relay: Relay, broker: Broker, queue: str, sql: Sql
) -> None:
    lost = await emit_lost(database)
    await relay.publish([0])
    async with database.command() as transaction:
        thing = await transaction.locked(Thing, lost)
        assert thing is not None
        emit(transaction, thing, Noted(subject=lost))
    await relay.publish([0])
    assert await broker.take(queue) == []
    found = await broker.channel.get_queue(queue, ensure=False)
    await found.bind(EXCHANGE, LOST_KEY)
    await due_again(sql)
    await relay.publish([0])
    assert [envelope.sequence for envelope in await broker.take(queue)] == [1, 2]
    assert await sql.fetchval("SELECT count(*) FROM outbox_blocked") == 0


async def test_a_blocked_order_is_tried_again_by_itself(
    database: Database, publisher: Publisher, broker: Broker, queue: str, sql: Sql
) -> None:
    relay = Relay(contract_of(broker.name), database, publisher)
    relay.block_seconds = 0.05
    relay.loop.interval_seconds = 0.02
    async with relaying(relay):
        await emit_lost(database)
        await eventually(lambda: _attempts(sql, 2))
        found = await broker.channel.get_queue(queue, ensure=False)
        await found.bind(EXCHANGE, LOST_KEY)
        await eventually(lambda: _published(sql))


async def _attempts(sql: Sql, least: int) -> bool:
    return bool(await sql.fetchval("SELECT attempts >= $1 FROM outbox_blocked", least))


async def _published(sql: Sql) -> bool:
    return await pending(sql) == 0


async def test_the_pause_of_a_blocked_order_doubles_up_to_a_cap(
    database: Database, relay: Relay, sql: Sql, broker: Broker
) -> None:
    await emit_lost(database)
    for exponent in range(9):
        before = await sql.fetchval("SELECT now()")
        await relay.publish([0])
        query = """
            SELECT attempts, extract(epoch FROM next_attempt_at - $1) AS longest,
                   extract(epoch FROM next_attempt_at - now()) AS shortest
            FROM outbox_blocked
        """
        attempts, longest, shortest = await sql.fetchrow(query, before) or (0, 0, 0)
        assert attempts == exponent + 1
        assert longest >= min(60, 0.5 * 2**exponent)
        assert shortest <= min(60, 2**exponent)
        await due_again(sql)


async def test_many_blocked_orders_do_not_starve_their_shard(
    database: Database, relay: Relay, broker: Broker, queue: str
) -> None:
    relay.batch_per_partition = 3
    for _ in range(4):
        await emit_lost(database)
    (free,) = await emitting(database, 1)
    for _ in range(2):
        await relay.publish([0])
    assert subjects(await broker.take(queue)) == [free]


async def test_draining_goes_past_what_the_broker_refuses(
    database: Database, relay: Relay, broker: Broker, queue: str
) -> None:
    relay.batch_per_partition = 3
    for _ in range(4):
        await emit_lost(database)
    (free,) = await emitting(database, 1)
    await relay.drain(5)
    assert subjects(await broker.take(queue)) == [free]


async def test_an_event_the_broker_nacks_is_blocked_and_not_flagged(
    database: Database, relay: Relay, broker: Broker, sql: Sql
) -> None:
    full = f"full-{Noted.type}"
    await broker.listener(full, "p00.#", arguments={"x-max-length": 0, "x-overflow": "reject-publish"})
    try:
        await emitting(database, 1)
        await relay.publish([0])
    finally:
        await broker.channel.queue_delete(full)
    assert "was nacked" in await sql.fetchval("SELECT reason FROM outbox_blocked")
    assert await pending(sql) == 1


async def test_an_event_is_flagged_only_when_its_confirm_has_arrived(
    database: Database,
    settings: SettingsOf,
    broker: Broker,
    queue: str,
    sql: Sql,
    stack: NativeStack,
) -> None:
    async with wire_to_port(stack.ports["rabbitmq"]) as wire:
        publisher = Publisher(settings(broker_port=wire.port).broker, broker.name)
        await publisher.open()
        relay = Relay(contract_of(broker.name), database, publisher)
        relay.confirm_seconds = 0.2
        (subject,) = await emitting(database, 1)
        wire.lose_answers()
        with pytest.raises(TimeoutError):
            await relay.publish([0])
        assert subjects(await broker.take(queue)) == [subject]
        assert await pending(sql) == 1
        wire.cut()
        wire.resume()
        async with relaying(relay):
            await eventually(lambda: _published(sql))
        assert set(subjects(await broker.take(queue))) <= {subject}
        await publisher.close()


@pytest.fixture
async def impatient(settings: SettingsOf, sql: Sql, database_name: str) -> AsyncIterator[Database]:
    """The database as a service has it: it ends a session that is idle in a transaction, here after 4 s."""
    await sql.execute(f'ALTER DATABASE "{database_name}" SET idle_in_transaction_session_timeout = 4000')
    database = Database(settings().database)
    yield database
    await database.close()
    await sql.execute(f'ALTER DATABASE "{database_name}" RESET idle_in_transaction_session_timeout')


async def test_a_broker_that_confirms_slowly_gets_every_event_in_order(
    impatient: Database, settings: SettingsOf, broker: Broker, queue: str, sql: Sql
) -> None:
    async with impatient.command() as transaction:
        thing = make(transaction, *"abcdef")
    publisher = Slow(settings().broker, broker.name)
    publisher.late_seconds = 1.2
    await publisher.open()
    relay = Relay(contract_of(broker.name), impatient, publisher)
    relay.confirm_seconds = 2.0
    async with relaying(relay):
        await eventually(lambda: _published(sql))
    await publisher.close()
    found = dict.fromkeys((envelope.subject, envelope.sequence) for envelope in await broker.take(queue))
    assert list(found) == [(thing.id, sequence) for sequence in range(1, 7)]


async def test_a_broker_that_keeps_its_connections_and_confirms_nothing_is_noticed(
    impatient: Database, publisher: Publisher, broker: Broker, partition: str, queue: str, sql: Sql, stack: NativeStack
) -> None:
    """As one that is cut off from its cluster: no quorum queue has a leader that it can reach."""
    await (await broker.channel.get_queue(partition)).bind(EXCHANGE, "p00.#")
    (subject,) = await emitting(impatient, 1)
    relay, silent = Relay(contract_of(broker.name), impatient, publisher), publisher._link
    relay.confirm_seconds = 1.0
    async with without_leader(stack, broker.name, partition), relaying(relay):
        await eventually(lambda: _is_replaced(publisher, silent))
        assert await pending(sql) == 1
    async with relaying(Relay(contract_of(broker.name), impatient, publisher)):
        await eventually(lambda: _published(sql))
    assert set(subjects(await broker.take(queue))) == {subject}


async def test_a_queue_without_a_leader_does_not_hold_back_the_other_partitions(
    impatient: Database, publisher: Publisher, broker: Broker, partition: str, queue: str, sql: Sql, stack: NativeStack
) -> None:
    await (await broker.channel.get_queue(partition)).bind(EXCHANGE, "p00.#")
    stuck = await emitting(impatient, 1, partition=0)
    free = [(await emitting(impatient, 1, partition=number))[0] for number in (1, 2, 3)]
    relay = Relay(contract_of(broker.name), impatient, publisher)
    relay.confirm_seconds = 2.0
    async with without_leader(stack, broker.name, partition), relaying(relay):
        await eventually(lambda: _are_published(sql, free))
        assert not await _are_published(sql, stuck)


async def test_once_a_partition_is_known_to_hang_every_pass_publishes_the_others(
    impatient, publisher, broker, partition, queue, sql, stack, monkeypatch
):
    await (await broker.channel.get_queue(partition)).bind(EXCHANGE, "p00.#")
    relay = Relay(contract_of(broker.name), impatient, publisher)
    relay.confirm_seconds = 2.0

    async def fail_beside(count: int) -> bool:
        """Whether a pass that fails publishes so many new events of each healthy partition."""
        free = [id_ for number in (1, 2) for id_ in await emitting(impatient, count, partition=number)]
        await relay.publish([3])  # a pass without events tells nothing about the broker
        with pytest.raises(TimeoutError):
            await relay.publish()
        return await _are_published(sql, free)

    async with without_leader(stack, broker.name, partition):
        await emitting(impatient, 1, partition=0)
        published = [await fail_beside(1) for _ in range(5)]
        assert published[2:] == [True] * 3  # the first two find the partition

        monkeypatch.setattr(sending, "SKIP_SECONDS", 3600)
        backlog = await emitting(impatient, sending.BACKLOG_EVENTS, partition=1)
        assert (await relay.publish())[1] == 1  # it does not wait for the suspect, and the next pass begins at once
        assert await _are_published(sql, backlog)


async def _are_published(sql: Sql, subjects: list[UUID]) -> bool:
    query = "SELECT bool_and(published_at IS NOT NULL) FROM outbox WHERE subject = ANY($1)"
    return bool(await sql.fetchval(query, subjects))


async def _is_replaced(publisher: Publisher, link: Link | None) -> bool:
    return publisher.connected and publisher._link is not link


async def test_a_pass_ends_as_soon_as_the_broker_says_that_it_blocks_publishers(
    database: Database, settings: SettingsOf, broker: Broker, queue: str, sql: Sql, stack: NativeStack
) -> None:
    """It says so only after a connection's first publish."""
    (subject,) = await emitting(database, 1)
    async with no_memory(stack):
        publisher = Publisher(settings().broker, broker.name)
        await publisher.open()
        relay = Relay(contract_of(broker.name), database, publisher)
        relay.confirm_seconds = 3600.0
        async with asyncio.timeout(PATIENCE_SECONDS):
            with pytest.raises(BlockedError):
                await relay.publish([0])
    async with relaying(relay):
        await eventually(lambda: _published(sql))
    assert set(subjects(await broker.take(queue))) == {subject}
    await publisher.close()


async def test_what_was_confirmed_before_the_connection_broke_is_flagged(
    database: Database, relay: Relay, publisher: Publisher, sql: Sql, queue: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    publish, calls = publisher.publish, itertools.count(1)

    async def breaking(message: Message, *, mandatory: bool) -> None:
        await publish(message, mandatory=mandatory)
        if next(calls) == 3:
            raise ConnectionResetError

    monkeypatch.setattr(publisher, "publish", breaking)
    async with database.command() as transaction:
        make(transaction, *"abc")
    with pytest.raises(ConnectionResetError):
        await relay.publish([0])
    assert await pending(sql) == 1


async def test_the_relay_goes_on_by_itself_after_its_connection_broke(
    database: Database, settings: SettingsOf, broker: Broker, queue: str, sql: Sql, stack: NativeStack
) -> None:
    async with wire_to_port(stack.ports["rabbitmq"]) as wire:
        publisher = Publisher(settings(broker_port=wire.port).broker, broker.name)
        await publisher.open()
        async with relaying(Relay(contract_of(broker.name), database, publisher)):
            first = await emitting(database, 1)
            await eventually(lambda: _published(sql))
            wire.cut()
            second = await emitting(database, 1)
            await eventually(lambda: _published(sql))
        await publisher.close()
    assert list(dict.fromkeys(subjects(await broker.take(queue)))) == first + second


async def test_the_relay_goes_on_by_itself_after_the_broker_closed_its_channel(
    database: Database, settings: SettingsOf, broker: Broker, sql: Sql
) -> None:
    # A message of a foreign user id is refused by closing the channel: so is the next one only if it is foreign, too.
    publisher = Publisher(settings().broker, broker.name)
    await publisher.open()
    await broker.listener("afterwards", "p00.thing.noted.v1")
    foreign = replace(contract_of(broker.name), service="somebody-else")
    (subject,) = await emitting(database, 1)
    with pytest.raises(Exception, match=r"PRECONDITION_FAILED|closed"):
        await Relay(foreign, database, publisher).publish([0])
    async with relaying(Relay(contract_of(broker.name), database, publisher)):
        await eventually(lambda: _published(sql))
    assert subjects(await broker.take("afterwards")) == [subject]
    await broker.channel.queue_delete("afterwards")
    await publisher.close()
