"""Nothing leaves a service on the strength of a commit that the synchronous standby lacks. On two real nodes."""

import asyncio
from contextlib import asynccontextmanager
from datetime import UTC, datetime, timedelta
from functools import partial
from types import SimpleNamespace

import pytest
from chassis_calls import Call, ask, start
from chassis_kit import EMPTY, Noted, Thing, connected, contract_of, envelope, eventually, make, round_trips
from chassis_relays import Accepting, emitting
from chassis_standby import WAITING, configure, value, with_standby
from sqlalchemy import text
from sqlalchemy.exc import DBAPIError
from starlette.responses import Response

from chassis.data import Cause, Database
from chassis.data.database import transient
from chassis.data.ids import uuid7
from chassis.data.isolation import Progress
from chassis.effects.performer import EffectSettings
from chassis.http.commands import Command, transact
from chassis.http.idempotency import Key, once
from chassis.messaging import Consumer
from chassis.messaging.consuming.handling import handle
from chassis.messaging.publishing.recovery import Recovery
from chassis.messaging.publishing.relay import Relay
from chassis.messaging.publishing.republishing import published_since
from chassis.webhooks import Delivery, inbox
from quicksand.runtimes.native.temporary import temporary_postgres

CONTRACT = contract_of("alone")
KEY = Key("ann", "POST /things", "the-same", uuid7(), b"")
EVENT = envelope()
DELIVERY = Delivery("msg_1", datetime.now(UTC), "parcel.moved", uuid7(), {})
LOCKS = "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'"
XID = "SELECT CAST(CAST(pg_snapshot_xmax(pg_current_snapshot()) AS text) AS bigint)"


@asynccontextmanager
async def two_nodes(create_database):
    with temporary_postgres() as address:
        settings = await create_database(address)
        await configure(settings, "autovacuum", "off")  # a test counts transactions
        async with with_standby(settings) as nodes:
            await nodes.resume()
            yield nodes


@pytest.fixture(scope="module")
async def nodes(create_database):
    async with two_nodes(create_database) as nodes:
        yield nodes


@pytest.fixture
async def database(nodes):
    async with connected(nodes.primary) as sql:
        await sql.execute(EMPTY)
    database = Database(nodes.primary)
    yield database
    await nodes.resume()
    await database.close()


async def place(changes):
    return Response(str(make(changes, "word").id))


async def command_in_a_group(database):
    command = Command(KEY, Cause.new(), place)
    await transact(database, [command])
    return await command.response


async def command_alone(database, endpoint=place):
    async with database.command() as transaction:
        return await once(transaction, KEY, endpoint)


async def consume(database):
    consumer = Consumer(CONTRACT, Thing)
    consumer.on(Noted)(lambda _, changes: place(changes))
    async with database.transaction("consumer") as transaction:
        await handle(consumer, transaction, [EVENT], Progress())


async def receive_webhook(database):
    async with database.command() as transaction:
        if await inbox.record(transaction, inbox.id_of("courier", DELIVERY), "courier", DELIVERY):
            await place(transaction)


async def test_after_a_crash_and_a_failover_a_retried_command_has_one_event(create_database):
    async with two_nodes(create_database) as nodes:
        old, new, broker = Database(nodes.primary), Database(nodes.standby), Accepting()
        await nodes.unreplicated(command_in_a_group(old), crash=True)
        assert await value(nodes.primary, "SELECT count(*) FROM outbox") == 1
        publishing = asyncio.create_task(Relay(CONTRACT, old, broker).publish())
        await nodes.waiting(publishing)

        await value(nodes.standby, "SELECT pg_promote()")
        response = await command_in_a_group(new)
        await Relay(CONTRACT, new, broker).publish()  # without a standby, the barrier does not wait
        publishing.cancel()
        await asyncio.gather(publishing, return_exceptions=True)
        await asyncio.gather(old.close(), new.close())
    assert [str(event.subject) for event in broker.events] == [response.body.decode()]


async def test_a_pass_waits_for_the_standby_and_keeps_its_partitions(nodes, database):
    await nodes.unreplicated(emitting(database, 1))
    broker, held = Accepting(), []
    accept = broker.publish

    async def publish(message, **options):
        held.append(await value(nodes.primary, LOCKS))
        await accept(message, **options)

    broker.publish = publish
    publishing = asyncio.create_task(Relay(CONTRACT, database, broker).publish([0, 1]))
    await nodes.waiting(publishing)
    assert not broker.events
    await nodes.resume()
    await publishing
    assert (len(broker.events), held, await value(nodes.primary, LOCKS)) == (1, [2], 0)


async def test_a_stalled_standby_ends_passes_and_takes_one_backend(nodes, database):
    await nodes.unreplicated(emitting(database, 1))
    relay = Relay(CONTRACT, database, broker := Accepting())
    relay.barrier_seconds = 0.3
    with pytest.raises(TimeoutError, match="the synchronous standby has not confirmed"):
        await relay.publish()
    for _ in range(3):
        await relay.publish()
    assert (broker.events, await value(nodes.primary, WAITING.replace("pid", "count(*)"))) == ([], 1)
    await nodes.resume()
    relay.barrier_seconds = 60

    async def published():
        await relay.publish()
        return broker.events

    assert len(await eventually(published)) == 1


async def test_a_recovery_and_a_backfill_wait_for_the_standby(nodes, database):
    """An instance of an earlier release has published an unreplicated event."""
    marker = SimpleNamespace(exists=lambda: asyncio.sleep(0, result=False), write=lambda: asyncio.sleep(0))
    recovery, broker = Recovery(CONTRACT, database, marker), Accepting()
    recovery.settle_seconds = 0
    for link in ("before the loss", broker.link):
        await recovery.check(link)
    await nodes.unreplicated(emitting(database, 1))
    flag = "UPDATE outbox SET published_at = '2000-01-01' FROM set_config('synchronous_commit', 'off', true)"
    await value(nodes.primary, flag)

    since = datetime.now(UTC) - timedelta(hours=1)
    for work in (
        partial(published_since, database, CONTRACT, CONTRACT, since),
        Relay(CONTRACT, database, broker, recovery).publish,
    ):
        task = asyncio.create_task(work())
        await value(nodes.primary, "SELECT pg_cancel_backend($1)", await nodes.waiting(task))
        with pytest.raises(DBAPIError):
            await task
    assert not broker.events


async def test_an_effect_is_performed_only_when_its_lease_is_replicated(nodes, database):
    await nodes.unreplicated(ask(database))
    async with start(database, call := Call(), SimpleNamespace(effect=EffectSettings())):
        performed = asyncio.create_task(eventually(lambda: asyncio.sleep(0, call.performed)))
        try:
            await value(nodes.primary, "SELECT pg_cancel_backend($1)", await nodes.waiting(performed))
            expire = "UPDATE effects SET leased_until = NULL FROM set_config('synchronous_commit', 'off', true)"
            await value(nodes.primary, expire)
            await nodes.waiting(performed)
            assert not call.performed
        finally:
            await nodes.resume()
        await performed


@pytest.mark.parametrize("work", [command_in_a_group, command_alone, consume, receive_webhook])
async def test_a_duplicate_is_acknowledged_only_when_the_original_is_replicated(nodes, database, work):
    await nodes.unreplicated(work(database))
    original = await value(nodes.primary, "SELECT id FROM things")

    cancelled = asyncio.create_task(work(database))  # Postgres reports success, with a warning
    await value(nodes.primary, "SELECT pg_cancel_backend($1)", await nodes.waiting(cancelled))
    with pytest.raises(DBAPIError, check=transient):
        await cancelled

    duplicate = asyncio.create_task(work(database))
    await nodes.waiting(duplicate)
    await nodes.resume()
    await duplicate
    assert await value(nodes.primary, "SELECT array_agg(id) FROM things") == [original]


async def test_a_response_that_was_stored_during_a_rollback_waits_for_the_standby(nodes, database):
    overtaken = asyncio.Event()

    async def roll_back(transaction):
        await transaction.session.rollback()
        await nodes.unreplicated(command_alone(database))
        overtaken.set()
        return await place(transaction)

    responding = asyncio.create_task(command_alone(database, roll_back))
    await overtaken.wait()
    await nodes.waiting(responding)
    await nodes.resume()
    assert [(await responding).body.decode()] == await value(nodes.primary, "SELECT array_agg(id::text) FROM things")


async def test_a_commit_whose_wait_was_cancelled_hands_nothing_over(nodes, database):
    relay = Relay(CONTRACT, database, Accepting())
    relay.handover.seconds = 3600
    await nodes.stall()
    committing = asyncio.create_task(emitting(database, 1))
    await value(nodes.primary, "SELECT pg_cancel_backend($1)", await nodes.waiting(committing))
    await asyncio.gather(committing, return_exceptions=True)
    assert not relay.handover.ready


@pytest.mark.parametrize(("path", "statements", "commits"), [("publish_handed_over", 0, 0), ("publish", 3, 1)])
async def test_the_events_of_an_acknowledged_commit_need_no_barrier(nodes, database, path, statements, commits):
    """A pass locks, reads and flags."""
    relay = Relay(CONTRACT, database, broker := Accepting())
    relay.handover.seconds = 3600
    await emitting(database, 1)  # opens the connections
    await relay.publish()
    broker.events.clear()
    with round_trips() as sent:
        await command_in_a_group(database)
    assert len(sent) == 2  # it claims the key, and writes
    await nodes.stall()
    before = await value(nodes.primary, XID)
    with round_trips() as sent:
        await getattr(relay, path)()
    assert (len(broker.events), len(sent), await value(nodes.primary, XID) - before) == (1, statements, commits)


async def test_a_connection_gets_the_warning_of_a_cancelled_wait_whatever_the_servers_default(nodes):
    await value(nodes.primary, f'ALTER DATABASE "{nodes.primary.name}" SET client_min_messages = error')
    database = Database(nodes.primary)
    try:
        for _ in range(2):  # the second time after the connection's reset
            assert await database.fetch(text("SHOW client_min_messages")) == [("notice",)]
    finally:
        await database.close()
        await value(nodes.primary, f'ALTER DATABASE "{nodes.primary.name}" RESET client_min_messages')
