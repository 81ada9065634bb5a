"""A large event is published if the broker takes it, and otherwise holds up only its own subject."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from typing import Any

import pytest
from chassis_broker import Broker
from chassis_kit import Noted, Sql, contract_of, eventually, in_memory, make
from chassis_relays import pending, relaying

from chassis.data import Database
from chassis.messaging.broker import Publisher
from chassis.messaging.publishing.message import Message
from chassis.messaging.publishing.outbox import emit, emitted
from chassis.messaging.publishing.relay import Relay
from quicksand.runtimes.native import NativeStack, rabbitmq

MIB = 2**20


@asynccontextmanager
async def max_message_size(stack: NativeStack, publisher: Publisher, size_bytes: int) -> AsyncIterator[None]:
    """Inside, the broker has this limit. RabbitMQ 3 reads it when a channel opens, 4 has it in a persistent term."""

    async def limit(value: int) -> None:
        code = (
            f"application:set_env(rabbit, max_message_size, {value}), persistent_term:put(max_message_size, {value})."
        )
        await asyncio.to_thread(rabbitmq.control, stack.layout, stack.plan, "eval", code)
        publisher.fail()  # the next pass connects again

    await limit(size_bytes)
    try:
        yield
    finally:
        await limit(128 * MIB)


async def publish_all(relay: Relay) -> None:
    while (await relay.publish())[1]:
        pass


async def test_only_the_subject_of_an_event_over_the_brokers_limit_waits(
    stack: NativeStack, *, database: Database, publisher: Publisher, broker: Broker, queue: str, sql: Sql
) -> None:
    relay = Relay(contract_of(broker.name), database, publisher)
    relay.block_seconds = 60
    async with database.command() as transaction:
        oversized = make(transaction, "before", "x" * 5 * MIB, "behind").id
        others = [make(transaction, "x" * 200_000, "second", "third").id for _ in range(30)]  # 6 MB together
        others.append(make(transaction, "x" * 2 * MIB, "second", "third").id)
    relay.batch_per_partition = 300
    async with max_message_size(stack, publisher, 4 * MIB):
        await publish_all(relay)
    taken = await broker.take(queue)
    sequences = {id_: [each.sequence for each in taken if each.subject == id_] for id_ in (oversized, *others)}
    assert sequences == {oversized: [1]} | {id_: [1, 2, 3] for id_ in others}
    (blocked,) = await sql.fetch("SELECT subject, reason FROM outbox_blocked")
    assert blocked["subject"] == oversized
    assert "larger than configured max size 4194304" in blocked["reason"]

    await sql.execute("UPDATE outbox_blocked SET next_attempt_at = now()")  # the limit has been raised
    await publish_all(relay)
    assert [(each.subject, each.sequence) for each in await broker.take(queue)] == [(oversized, 2), (oversized, 3)]
    assert await pending(sql) == 0


@pytest.mark.parametrize("count", [20, pytest.param(1000, marks=pytest.mark.long)])
async def test_a_limit_below_the_size_of_a_shared_message_blocks_only_oversized_events(
    stack: NativeStack, *, database: Database, publisher: Publisher, broker: Broker, queue: str, sql: Sql, count: int
) -> None:
    async with database.command() as transaction:
        for _ in range(count):
            make(transaction, "x" * 5000)
        healthy = {make(transaction, "small").id for _ in range(30)}
    settled = "SELECT count(published_at) = 30 AND (SELECT count(*) FROM outbox_blocked) = $1 FROM outbox"
    relay = Relay(contract_of(broker.name), database, publisher)
    relay.block_seconds = 0.01  # retries are always due
    async with max_message_size(stack, publisher, 4096), relaying(relay):
        await eventually(lambda: sql.fetchval(settled, count), 120)
    assert {each.subject for each in await broker.take(queue)} == healthy


class Recording:
    """A publisher that keeps the sizes of messages, and never gets a confirm for one of over 2 MiB."""

    def __init__(self) -> None:
        self.sizes: list[int] = []

    async def publish(self, message: Message, **_: object) -> None:
        if len(message.body) > 2 * MIB:
            await asyncio.Event().wait()
        self.sizes.append(len(message.body))

    async def ready(self) -> None:
        pass

    async def check(self) -> None:
        pass

    def fail(self) -> None:
        pass


async def test_a_message_of_several_events_has_at_most_one_mib(lone: Database, lone_sql: Sql) -> None:
    publisher: Any = Recording()
    async with lone.command() as transaction:
        for _ in range(7):
            make(transaction, "\N{EURO SIGN}" * 100_000)  # three bytes each
    await publish_all(Relay(contract_of("alone"), lone, publisher))
    assert [size // 300_000 for size in publisher.sizes] == [3, 3, 1]
    assert await pending(lone_sql) == 0


@pytest.mark.parametrize("earlier_attempts", [0, 2000])
async def test_a_large_event_without_a_confirm_holds_up_only_its_subject(
    lone: Database, lone_sql: Sql, earlier_attempts: int
) -> None:
    publisher: Any = Recording()
    relay = Relay(contract_of("alone"), lone, publisher)
    relay.confirm_seconds, relay.block_seconds = 1, 60
    async with lone.command() as transaction:
        large = make(transaction, "x" * 3 * MIB).id
        make(transaction, "first", "second")
    if earlier_attempts:  # more than a day of them
        await lone_sql.execute("INSERT INTO outbox_blocked VALUES ($1, $2, now(), '')", large, earlier_attempts)
    with pytest.raises(TimeoutError):
        await publish_all(relay)
    await publish_all(relay)
    assert await lone_sql.fetchval("SELECT array_agg(subject) FROM outbox WHERE published_at IS NULL") == [large]
    assert await lone_sql.fetchval("SELECT attempts FROM outbox_blocked") == earlier_attempts + 1


@pytest.mark.parametrize("word", ["x" * 17_000_000, "\N{EURO SIGN}" * 6_000_000], ids=["ASCII", "three bytes each"])
def test_emit_rejects_an_event_over_the_limit_and_changes_nothing(word: str) -> None:
    changes = in_memory()
    thing = make(changes, "small")
    with pytest.raises(ValueError, match=rf"thing.noted.v1 of {thing.id} needs 1\d{{7}} bytes.* at most {16 * MIB}"):
        emit(changes, thing, Noted(subject=thing.id, word=word))
    assert (thing.version, len(emitted(changes))) == (1, 1)


class Counted(Noted, type="thing.counted.v1"):
    numbers: list[int]


async def test_the_largest_event_that_emit_accepts_fits_into_a_message(
    lone: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Postgres returns JSON with a space after each comma and colon."""
    monkeypatch.setattr("chassis.messaging.publishing.outbox.MAX_EVENT_BYTES", 30_000)
    publisher: Any = Recording()
    async with lone.command() as transaction:
        thing = make(transaction, "small")
        for count in range(15_000, 0, -100):
            with suppress(ValueError):
                emit(transaction, thing, Counted(subject=thing.id, word="", numbers=[1] * count))
                break
    await publish_all(Relay(contract_of("alone"), lone, publisher))
    assert 28_000 < max(publisher.sizes) <= 30_000
