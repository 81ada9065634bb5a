"""After the broker has lost its data, relays republish the outbox: in order, in batches, and only then."""

import asyncio
from collections import defaultdict
from collections.abc import AsyncIterator
from dataclasses import dataclass, field

import pytest
from aiormq import Channel
from chassis_broker import Broker
from chassis_kit import Lost, Noted, SettingsOf, Sql, Thing, contract_of, eventually, make
from chassis_relays import emitting, pending
from prometheus_client import REGISTRY

from chassis.data.database import Database
from chassis.messaging.broker import MissingError, Publisher
from chassis.messaging.publishing.locks import LOCK_CLASS
from chassis.messaging.publishing.marker import Marker
from chassis.messaging.publishing.outbox import emit
from chassis.messaging.publishing.recovery import Recovery
from chassis.messaging.publishing.relay import Relay

MARKER, KEY, QUORUM = "maker.marker", "maker.p99.#", {"x-queue-type": "quorum"}
WAITING = "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND NOT granted"


@dataclass
class Site:
    broker: Broker
    queue: str
    database: Database
    settings: SettingsOf
    publishers: list[Publisher] = field(default_factory=list)

    async def started(self, batch: int = 1000) -> Relay:
        """The relay of a new process."""
        contract, settings = contract_of(self.broker.name), self.settings().broker
        self.publishers.append(publisher := Publisher(settings, contract.vhost))
        await publisher.open()
        recovery = Recovery(contract, self.database, Marker(settings, contract))
        recovery.batch, recovery.interval_seconds, recovery.settle_seconds = batch, 0, 0
        return Relay(contract, self.database, publisher, recovery)

    async def wipe(self) -> None:
        for name in (MARKER, self.queue):
            await (await self.broker.channel.get_queue(name)).purge()
        for publisher in self.publishers:
            await publisher.close()

    async def subjects(self) -> list:
        return [envelope.subject for envelope in await self.broker.take(self.queue)]


@pytest.fixture
async def site(broker: Broker, queue: str, database: Database, settings: SettingsOf) -> AsyncIterator[Site]:
    await broker.listener(MARKER, KEY, arguments=QUORUM)
    site = Site(broker, queue, database, settings)
    yield site
    for publisher in site.publishers:
        await publisher.close()
    await broker.channel.queue_delete(MARKER)


async def finish(relay: Relay) -> None:
    async with asyncio.timeout(30):
        while (await relay.publish())[1] or relay._recovery.active:
            pass


async def test_lost_events_are_republished_newest_first_and_a_new_process_continues(site: Site, sql: Sql) -> None:
    relay, subjects = await site.started(batch=2), await emitting(site.database, 5)
    await finish(relay)
    labels = {"vhost": site.broker.name}
    before = REGISTRY.get_sample_value("outbox_republished_total", labels) or 0
    await site.wipe()

    await relay.publish()
    assert await site.subjects() == [subjects[4], subjects[3]]
    assert await pending(sql) == 0  # the others are no backlog

    await finish(await site.started(batch=2))
    assert await site.subjects() == [subjects[2], subjects[1], subjects[0]]
    assert REGISTRY.get_sample_value("outbox_republished_total", labels) == before + 5
    await finish(relay)
    await finish(await site.started())
    assert await site.subjects() == []


async def test_a_new_event_follows_the_lost_events_of_its_subject_in_any_instance(site: Site) -> None:
    first, second = await site.started(batch=2), await site.started(batch=2)
    async with site.database.command() as transaction:
        old = make(transaction, *"abcdef").id  # more than a pass takes
    await emitting(site.database, 10)
    await finish(first)
    await site.wipe()
    await first.publish()  # writes the new marker, so that the second instance finds one
    async with site.database.command() as transaction:
        emit(transaction, await transaction.locked(Thing, old), Noted(subject=old, word="g"))

    await second.publish()
    await asyncio.gather(finish(first), finish(second))

    arrived = defaultdict(dict)
    for envelope in await site.broker.take(site.queue):
        arrived[envelope.subject].setdefault(envelope.sequence)
    assert list(arrived[old]) == [1, 2, 3, 4, 5, 6, 7]
    assert len(arrived) == 11


async def test_an_upgrade_and_a_restart_republish_nothing(site: Site, publisher: Publisher) -> None:
    await emitting(site.database, 3)
    await Relay(contract_of(site.broker.name), site.database, publisher).publish()
    assert len(await site.subjects()) == 3
    await asyncio.gather(finish(await site.started()), finish(await site.started()))
    await finish(await site.started())
    assert await site.subjects() == []


async def test_a_queue_that_counts_no_marker_during_an_election_is_no_loss(
    site: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    await emitting(site.database, 1)
    await finish(await site.started())
    declare = Channel.queue_declare

    async def uncounted(*arguments, **options):
        response = await declare(*arguments, **options)
        response.message_count = 0
        return response

    with monkeypatch.context() as patch:
        patch.setattr(Channel, "queue_declare", uncounted)
        await finish(await site.started())
    assert len(await site.subjects()) == 1
    await eventually(lambda: site.broker.holds(MARKER, 1))


async def test_a_marker_that_another_instance_holds_for_its_check_is_no_loss(
    site: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    await emitting(site.database, 1)
    await finish(await site.started())
    held = await (await site.broker.channel.get_queue(MARKER)).get()
    exists = Marker.exists

    async def returned_after_the_first_look(marker: Marker) -> bool:
        found = await exists(marker)
        if not held.processed:
            assert not found
            await held.reject(requeue=True)
            await eventually(lambda: site.broker.holds(MARKER, 1))
        return found

    monkeypatch.setattr(Marker, "exists", returned_after_the_first_look)
    await finish(await site.started())
    assert len(await site.subjects()) == 1


async def test_events_that_an_inbox_may_have_forgotten_are_not_republished(site: Site, sql: Sql) -> None:
    old, recent = await emitting(site.database, 2)
    await finish(await site.started())
    await sql.execute("UPDATE outbox SET created_at = now() - interval '30 days' WHERE subject = $1", old)
    await site.wipe()
    await finish(await site.started())
    assert await site.subjects() == [recent]


async def test_nothing_is_published_while_a_loss_would_not_be_noticed(site: Site) -> None:
    await site.broker.channel.queue_delete(MARKER)
    await emitting(site.database, 1)
    with pytest.raises(MissingError, match=r"^queue 'maker\.marker' is missing"):
        await finish(await site.started())
    assert await site.subjects() == []


async def test_nothing_is_published_until_the_topology_is_complete(site: Site) -> None:
    relay, lost = await site.started(), await emitting(site.database, 1)
    await finish(relay)
    await site.wipe()
    await site.broker.channel.queue_delete(MARKER)
    new = await emitting(site.database, 1)
    with pytest.raises(MissingError, match=r"^queue 'maker\.marker' is missing"):
        await relay.publish()
    await site.broker.listener(MARKER, arguments=QUORUM)
    with pytest.raises(MissingError, match="binding"):
        await relay.publish()
    assert await site.subjects() == []

    await site.broker.listener(MARKER, KEY, arguments=QUORUM)
    await finish(relay)
    assert await site.subjects() == new + lost


async def test_events_that_cannot_be_republished_hold_up_no_others(site: Site, sql: Sql) -> None:
    relay, good = await site.started(), await emitting(site.database, 3)
    await finish(relay)
    await sql.execute("UPDATE outbox SET type = $2 WHERE subject = $1", good[2], Lost.type)  # no queue takes it
    await sql.execute("UPDATE outbox SET type = 'thing.retired.v1' WHERE subject = $1", good[1])
    await site.wipe()
    relay = await site.started(batch=1)
    await finish(relay)
    assert await site.subjects() == good[:1]
    retried = "SELECT array_agg(subject) FROM outbox JOIN outbox_blocked USING (subject) WHERE published_at IS NULL"
    assert (await sql.fetchval(retried), await pending(sql)) == (good[2:], 1)


async def test_events_are_republished_that_a_frozen_process_flags_after_the_loss(site: Site, sql: Sql) -> None:
    await finish(relay := await site.started())
    subjects = await emitting(site.database, 1)
    async with sql.transaction():
        await sql.execute("SELECT pg_advisory_xact_lock($1, 0)", LOCK_CLASS)
        await sql.execute("UPDATE outbox SET published_at = now()")
        await site.wipe()
        recovering = asyncio.create_task(finish(relay))
        await eventually(lambda: sql.fetchval(WAITING))
    await recovering
    assert await site.subjects() == subjects
