"""An event without permission blocks only its subject, and can be dropped. A broker that denies all is an outage."""

import argparse
import secrets
from contextlib import asynccontextmanager, suppress

import pytest
from aiormq.exceptions import AMQPError
from chassis_broker import EXCHANGE, SERVICE
from chassis_kit import Lost, Noted, contract_of, eventually, maintenance_of, make
from chassis_relays import Accepting, emitting, pending, relaying
from sqlalchemy import text

from chassis import cli
from chassis.messaging import Event, emit
from chassis.messaging.broker import DeniedError
from chassis.messaging.publishing.dropping import drop
from chassis.messaging.publishing.relay import FETCH, Relay
from chassis.schema.maintenance import SAMPLE

AGE = "UPDATE outbox SET created_at = created_at - interval '1 hour' WHERE published_at IS NULL"
BLOCKED = "SELECT count(*) = $1 FROM outbox_blocked WHERE attempts >= $2"
DUE = "UPDATE outbox_blocked SET next_attempt_at = now()"
LEFT = "SELECT count(*) = $1 FROM outbox WHERE published_at IS NULL"


class Withdrawn(Event, type="thing.withdrawn.v1"):
    """Only the release that was rolled back has it."""


@asynccontextmanager
async def permitted(broker, pattern):
    path = f"topic-permissions/{broker.name}/{SERVICE}"
    await broker.call("PUT", path, {"exchange": EXCHANGE, "write": pattern, "read": ".*"})
    try:
        yield
    finally:
        await broker.call("DELETE", path)


async def emit_with_successors(database, kind, count):
    async with database.command() as transaction:
        things = [make(transaction) for _ in range(count)]
        for thing in things:
            emit(transaction, thing, kind(subject=thing.id))
            emit(transaction, thing, Noted(subject=thing.id))
    return [thing.id for thing in things]


async def backlog_seconds(database):
    await (maintenance := maintenance_of(database))._sample()
    return maintenance.backlog_seconds


@pytest.mark.parametrize(
    ("kind", "count"),
    [(Withdrawn, 1), (Withdrawn, 20), pytest.param(Withdrawn, 1000, marks=pytest.mark.long), (Lost, 20)],
)
async def test_denied_events_block_only_their_subjects(*, database, publisher, broker, queue, sql, kind, count):
    blocked = await emit_with_successors(database, kind, count)
    healthy = await emitting(database, 5)
    await sql.execute(AGE)
    async with permitted(broker, "noted"), relaying(Relay(contract_of(broker.name), database, publisher)):
        await eventually(lambda: sql.fetchval(BLOCKED, count, 1))
        link = publisher.link
        await sql.execute(DUE)
        healthy += await emitting(database, 5)
        await eventually(lambda: sql.fetchval(BLOCKED, count, 2))
        await eventually(lambda: sql.fetchval(LEFT, 2 * count))
        assert publisher.link is link
        assert {event.subject for event in await broker.take(queue)} == set(healthy)
        assert await backlog_seconds(database) == 0
        assert "ACCESS_REFUSED" in await sql.fetchval("SELECT reason FROM outbox_blocked")

        assert len(await drop(database, type_=kind.type)) == count
        await eventually(lambda: sql.fetchval(LEFT, 0))
    assert {event.subject for event in await broker.take(queue)} == set(blocked)
    assert await sql.fetchval(BLOCKED, 0, 0)


async def test_a_broker_that_denies_every_type_is_an_outage(database, publisher, broker, queue, sql):
    subjects = await emitting(database, 3)
    await sql.execute(AGE)
    relay = Relay(contract_of(broker.name), database, publisher)
    async with permitted(broker, "^$"):
        with suppress(AMQPError):  # on the shared channel
            await relay.publish()
        with pytest.raises(DeniedError):
            await relay.publish()
        assert await backlog_seconds(database) >= 3600
    await relay.publish()
    assert [event.subject for event in await broker.take(queue)] == subjects


async def test_retries_that_are_always_due_leave_room_for_other_events(lone):
    class Denying(Accepting):
        async def publish(self, message, **options):
            if Withdrawn.type in message.routing_key:
                raise DeniedError
            await super().publish(message, **options)

    await emit_with_successors(lone, Withdrawn, 10)
    healthy = await emitting(lone, 1)
    relay = Relay(contract_of("alone"), lone, broker := Denying())
    relay.batch_per_partition, relay.block_seconds, relay.handover.seconds = 4, 0, 0
    for _ in range(12):
        await relay._step()
    assert [event.subject for event in broker.events] == healthy


@pytest.mark.parametrize("statement", [FETCH, SAMPLE], ids=["FETCH", "SAMPLE"])
async def test_a_plan_from_when_nothing_was_blocked_looks_subjects_up_by_key(lone, lone_sql, statement):
    """Otherwise each unpublished event would be compared with each blocked subject."""
    await lone_sql.execute("VACUUM ANALYZE outbox, outbox_blocked")
    async with lone.query("primary") as query:
        explain = text(f"EXPLAIN {statement}").execution_options(report=False)
        plan = await query.execute(explain, {"partitions": [0], "batch": 100, "retries": True})
        lines = [line for [line] in plan]
    assert any("Index Cond: (subject = outbox" in line for line in lines), lines


async def test_a_pass_reads_few_large_events(lone):
    async with lone.command() as transaction:
        make(transaction, *(secrets.token_urlsafe(450_000) for _ in range(5)))
    relay = Relay(contract_of("alone"), lone, broker := Accepting())
    assert ((await relay.publish())[1], len(broker.events)) == (1, 2)


async def test_only_a_rejected_event_can_be_dropped(lone, lone_sql):
    first, second, waiting = await emit_with_successors(lone, Withdrawn, 3)
    block = "INSERT INTO outbox_blocked SELECT unnest($1::uuid[]), 1, now(), ''"
    await lone_sql.execute(block, [first, second])
    rejected, behind = await lone_sql.fetchval(
        "SELECT array_agg(id ORDER BY seq) FROM outbox WHERE subject = $1", first
    )
    for choice in ({"id_": waiting}, {"id_": behind}, {"type_": Noted.type}, {}):
        assert not await drop(lone, **choice)
    assert len(await drop(lone, type_=Withdrawn.type, dry_run=True)) == 2
    assert [len(await drop(lone, id_=id_)) for id_ in (rejected, second, second)] == [1, 1, 0]
    assert await pending(lone_sql) == 4


@pytest.mark.parametrize(
    ("words", "message"),
    [
        ("drop maker", "name either"),
        (f"drop maker {'0' * 32} --type a", "name either"),
        ("list maker --type a", "only drop"),
    ],
)
def test_the_command_rejects_an_unclear_choice(words, message):
    parser = argparse.ArgumentParser()
    cli.add_commands(parser.add_subparsers(dest="command"))
    with pytest.raises(SystemExit, match=message):
        cli.run(parser.parse_args(["outbox", *words.split()]))
