"""The database and the broker away at once: one consumer remains of each queue, and no event is lost."""

import asyncio
from collections.abc import AsyncIterator

import aiormq
import pytest
from aio_pika.abc import AbstractIncomingMessage
from chassis_broker import Broker
from chassis_kit import AllSettings, SettingsOf, Sql, eventually
from chassis_listening import Listening, noted, said
from chassis_queues import Process, working
from chassis_wire import Wire, wire_to_port
from sqlalchemy import text

from chassis.data.database import Database
from chassis.messaging.consuming import inbox
from chassis.messaging.consuming.delivery import SUSPICIOUS_REDELIVERIES
from chassis.messaging.consuming.subscription import Receiver, Subscription
from chassis.messaging.consuming.worker import Worker
from chassis.messaging.events import Envelope
from quicksand.runtimes.native import NativeStack

pytestmark = pytest.mark.slow


@pytest.fixture
async def to_broker(stack: NativeStack) -> AsyncIterator[Wire]:
    """What the worker's connection to the broker goes through."""
    async with wire_to_port(stack.ports["rabbitmq"]) as wire:
        yield wire


@pytest.fixture
def answers(wired: Database, monkeypatch: pytest.MonkeyPatch) -> list[bool]:
    """What a worker that has closed its channels was told of `wired`; its patience is short."""
    wired.patience_seconds = 0.1
    told: list[bool] = []
    writable = wired.writable

    async def tell() -> bool:
        told.append(await writable())
        return told[-1]

    monkeypatch.setattr(wired, "writable", tell)
    return told


async def waits_for_the_database(answers: list[bool]) -> None:
    """Until the worker has closed its channels: it asks for the database only then."""
    answers.clear()
    await eventually(lambda: _has(answers, 1))


async def _has(answers: list[bool], count: int) -> bool:
    return len(answers) >= count


async def is_noted(sql: Sql, words: str) -> bool:
    return await noted(sql) == words.split()


async def ends_well(broker: Broker, partition: str, sql: Sql, process: Process, before: str, after: str) -> None:
    """Each event is handled once, in order, by a worker that has no second consumer of the queue.

    Those committed `before` the last outage may be redelivered, because it can begin between their commit and their
    acknowledgement. Those committed `after` it are delivered to the inbox once.
    """
    await eventually(lambda: is_noted(sql, f"{before} {after}"))
    seen = [row["seen"] for row in await sql.fetch("SELECT seen FROM inbox ORDER BY position")]
    assert seen[len(before.split()) :] == [1] * len(after.split())
    await has_no_second_consumer(broker, partition, process)


async def has_no_second_consumer(broker: Broker, partition: str, process: Process) -> None:
    """A consumer that it does not close would be the next one that the broker serves."""
    await process.stop()
    await eventually(lambda: _unserved(broker, partition))


async def _unserved(broker: Broker, queue: str) -> bool:
    return not await broker.served(queue)


async def test_after_an_outage_of_both_an_outage_of_the_database_loses_nothing(
    wired: Database,
    wire: Wire,
    to_broker: Wire,
    answers: list[bool],
    settings: SettingsOf,
    broker: Broker,
    partition: str,
    sql: Sql,
) -> None:
    listening = Listening(broker.name)
    async with working(listening.consumer, wired, settings(broker_port=to_broker.port), partition) as process:
        await broker.put(partition, *said("a"))
        await eventually(lambda: is_noted(sql, "a"))
        await broker.put(partition, *said("wait"))
        await eventually(lambda: _called(listening, "wait"))
        to_broker.refuse()
        wire.down()
        listening.go_on.set()
        await waits_for_the_database(answers)
        to_broker.resume()
        async with wire:
            await eventually(lambda: is_noted(sql, "a wait"))
        await broker.put(partition, *said("c", "d"))
        await waits_for_the_database(answers)
        async with wire:
            await broker.put(partition, *said("e"))
            await ends_well(broker, partition, sql, process, before="a wait", after="c d e")


async def _called(listening: Listening, word: str) -> bool:
    return listening.calls[word] > 0


async def test_a_worker_whose_database_is_back_waits_for_the_broker_too(
    wired: Database,
    wire: Wire,
    to_broker: Wire,
    answers: list[bool],
    settings: SettingsOf,
    broker: Broker,
    partition: str,
    sql: Sql,
) -> None:
    listening = Listening(broker.name)
    async with working(listening.consumer, wired, settings(broker_port=to_broker.port), partition) as process:
        await broker.put(partition, *said("a"))
        await eventually(lambda: is_noted(sql, "a"))
        wire.down()
        await broker.put(partition, *said("b"))
        await waits_for_the_database(answers)
        to_broker.refuse()
        async with wire:
            await eventually(lambda: _in_vain(to_broker, 3))
            to_broker.resume()
            await broker.put(partition, *said("c"))
            await ends_well(broker, partition, sql, process, before="a", after="b c")


async def _in_vain(to_broker: Wire, times: int) -> bool:
    """Whether the worker has tried so often to connect to the broker."""
    return to_broker.refused >= times


async def test_what_is_no_event_is_given_back_too_while_the_database_is_away(
    wired: Database,
    wire: Wire,
    answers: list[bool],
    settings: SettingsOf,
    broker: Broker,
    partition: str,
    sql: Sql,
) -> None:
    async def is_parked() -> bool:
        return bool(await sql.fetchval("SELECT count(*) FROM parked") == 1)

    async with working(Listening(broker.name).consumer, wired, settings(), partition):
        wire.down()
        await broker.put(partition, b"no event")
        await waits_for_the_database(answers)
        async with wire:
            await eventually(is_parked)


async def test_a_locked_inbox_does_not_use_up_the_delivery_limit(
    database, settings, broker, partition, sql, monkeypatch
):
    attempts, deliveries, enqueue = [], [], Worker.enqueue

    async def record(transaction, envelopes, record=inbox.record):
        attempts.append(envelopes)
        await transaction.execute(text("SET LOCAL lock_timeout = '10ms'"))
        return await record(transaction, envelopes)

    monkeypatch.setattr(inbox, "record", record)
    monkeypatch.setattr(Worker, "enqueue", lambda *arguments: (deliveries.append(1), enqueue(*arguments)))
    monkeypatch.setattr(Worker, "outage_check_seconds", 0.01)
    monkeypatch.setattr(database, "patience_seconds", 0)
    async with working(Listening(broker.name).consumer, database, settings(), partition):
        async with sql.transaction():
            await sql.execute("LOCK TABLE inbox IN EXCLUSIVE MODE")
            await broker.put(partition, *said("a"))
            await eventually(lambda: _has(attempts, 12))
            assert len(deliveries) == SUSPICIOUS_REDELIVERIES + 1
        await broker.put(partition, *said("b"))
        await eventually(lambda: is_noted(sql, "a b"))
    assert await sql.fetchval("SELECT count(*) FROM parked") == 0


async def test_a_worker_outlives_a_stuck_connection_that_cancels_an_acknowledgement(
    database: Database,
    settings: SettingsOf,
    broker: Broker,
    partition: str,
    sql: Sql,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async def cancel(*_: object, **__: object) -> None:
        raise asyncio.CancelledError  # as the client does, with nobody having cancelled the worker

    monkeypatch.setattr(aiormq.Channel, "basic_ack", cancel)
    async with working(Listening(broker.name).consumer, database, settings(), partition):
        await broker.put(partition, *said("a"))
        await eventually(lambda: is_noted(sql, "a"))
        await broker.put(partition, *said("b"))
        await eventually(lambda: is_noted(sql, "a b"))


class Receiving:
    """A receiver at work on one queue, and the words of what it has delivered."""

    def __init__(self, settings: AllSettings, vhost: str, queue: str) -> None:
        self.words: list[str] = []
        self.receiver = Receiver(settings.broker, vhost, [Subscription(vhost, queue)], self._enqueue)

    def _enqueue(self, _: Subscription, message: AbstractIncomingMessage) -> None:
        self.words.append(Envelope.parse(message.body).data["word"])

    async def has(self, *words: str) -> bool:
        """Whether it has delivered these since `words` was last emptied, and nothing else."""
        return self.words == list(words)


@pytest.fixture
async def receiving(to_broker: Wire, settings: SettingsOf, broker: Broker, partition: str) -> AsyncIterator[Receiving]:
    """A receiver whose wire the test can cut."""
    receiving = Receiving(settings(broker_port=to_broker.port), broker.name, partition)
    await receiving.receiver.open()
    running = asyncio.create_task(receiving.receiver.run())
    yield receiving
    running.cancel()
    await asyncio.gather(running, return_exceptions=True)


async def test_what_is_given_back_while_a_connection_is_being_opened_stays_given_back(
    receiving: Receiving, to_broker: Wire, broker: Broker, partition: str
) -> None:
    to_broker.stop()
    to_broker.cut()
    await eventually(lambda: _taken(to_broker, 2))
    pausing = asyncio.create_task(receiving.receiver.pause())
    to_broker.resume()
    await pausing
    await broker.put(partition, *said("a"))
    await eventually(lambda: _unserved(broker, partition))
    await eventually(lambda: broker.holds(partition, 1))
    assert receiving.words == []
    receiving.receiver.resume()
    await eventually(lambda: receiving.has("a"))


async def _taken(wire: Wire, connections: int) -> bool:
    return wire.taken >= connections


async def test_a_connection_that_cannot_be_closed_delivers_nothing_more(
    receiving: Receiving, to_broker: Wire, broker: Broker, partition: str
) -> None:
    await eventually(lambda: broker.served(partition))
    to_broker.stop()
    await broker.put(partition, *said("a"))
    await receiving.receiver.pause()
    to_broker.resume()
    await broker.put(partition, *said("b"))
    await eventually(lambda: broker.holds(partition, 2))
    assert receiving.words == []
    receiving.receiver.resume()
    await eventually(lambda: receiving.has("a", "b"))


async def test_a_queue_that_is_deleted_and_made_again_is_consumed_again(
    receiving: Receiving, broker: Broker, partition: str
) -> None:
    await eventually(lambda: broker.served(partition))
    await broker.channel.queue_delete(partition)
    await eventually(lambda: _disconnected(receiving))
    await broker.partition(partition)
    await broker.put(partition, *said("a"))
    await eventually(lambda: receiving.has("a"))


async def _disconnected(receiving: Receiving) -> bool:
    return not receiving.receiver.connected


async def test_a_connection_on_which_the_broker_says_nothing_more_is_replaced(
    receiving: Receiving, to_broker: Wire, broker: Broker, partition: str
) -> None:
    """Found by asking, long before a heartbeat is missed."""
    receiving.receiver.watch_seconds = receiving.receiver.silence_heartbeats = 0.1
    await broker.put(partition, *said("a"))
    await eventually(lambda: receiving.has("a"))
    receiving.words.clear()
    to_broker.stop()
    await eventually(lambda: _disconnected(receiving))
    to_broker.resume()
    await eventually(lambda: receiving.has("a"))
