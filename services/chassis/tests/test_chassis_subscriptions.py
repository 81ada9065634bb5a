"""An event that is sent again reaches no subscription that is younger than it."""

import asyncio
import sys
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from importlib.machinery import ModuleSpec
from importlib.util import module_from_spec

import pytest
from chassis_kit import Lost, Noted, connected, contract_of, envelope, make
from chassis_listening import Listening, noted

from chassis.data import Database
from chassis.messaging import Envelope
from chassis.messaging.publishing import recovery, relay
from chassis.messaging.publishing.message import body_of
from chassis.messaging.publishing.republishing import published_since
from chassis.schema import subscriptions
from chassis.schema.migrations import upgrade
from chassis.schema.subscriptions import Subscribed
from chassis.testing.databases import _recreate, settings_at

HOUR = timedelta(hours=1)
SINCE = "SELECT type, since FROM chassis_subscriptions"


async def test_only_an_older_event_that_is_sent_again_is_dropped_and_a_backfill_can_still_bring_it(lone, lone_sql):
    now, listening = datetime.now(UTC), Listening("alone")
    lone.shared[Subscribed] = Subscribed({Noted.type: now - HOUR})
    history = envelope(word="history", time=now - 2 * HOUR, resent=True)
    others = [envelope(word="waited", time=now - 2 * HOUR), envelope(word="lost", time=now, resent=True)]
    await listening.process(lone, [history])
    await listening.process(lone, [history, *others])
    assert await noted(lone_sql) == ["waited", "lost"]
    await listening.process(lone, [history.model_copy(update={"resent": None})])
    assert await noted(lone_sql) == ["waited", "lost", "history"]


async def test_each_way_of_sending_again_marks_the_event(lone, lone_sql):
    async def marks(statement, **values):
        return [Envelope.parse(body_of("maker", [row])).resent for row in await lone.fetch(statement, values)]

    async with lone.command() as transaction:
        subjects = [make(transaction, "a").id]
    unpublished, contract = {"partitions": [0], "retries": True, "batch": 9}, contract_of("alone")
    stale = {"subjects": subjects, "types": [Noted.type], "lost_at": datetime.now(UTC) + HOUR}
    assert await marks(relay.FETCH, **unpublished) == await marks(recovery.EVENTS, **stale, each=9, most=9) == [None]

    await lone_sql.execute("UPDATE outbox SET published_at = now()")
    assert await marks(recovery.EVENTS, **stale, each=9, most=9) == [True]
    assert [row.resent for row in await published_since(lone, contract, contract, datetime.now(UTC) - HOUR)] == [True]
    await lone.fetch(recovery.UNPUBLISH, stale)
    assert await marks(relay.FETCH, **unpublished) == await marks(recovery.EVENTS, **stale, each=9, most=9) == [True]


@pytest.fixture
async def deployed(database_address, monkeypatch):
    """Runs the migration job of a service that consumes these events, and returns the subscriptions."""
    settings = settings_at(database_address, "test_subscriptions")
    await _recreate(settings)
    monkeypatch.setitem(sys.modules, "maker.events", module := module_from_spec(ModuleSpec("maker.events", None)))
    monkeypatch.setattr("chassis.schema.drift.import_models", lambda _: None)
    monkeypatch.setattr("chassis.schema.migrations.find_drift", lambda *_: None)

    async def deploy(*events):
        module.CONTRACT = replace(contract_of("alone"), consumes={"alone": events})
        await asyncio.to_thread(upgrade, "maker", Database(settings), check_models=True)
        return dict(map(tuple, await sql.fetch(SINCE)))

    async with connected(settings) as sql:
        yield deploy, sql, settings


async def test_a_first_subscription_is_as_old_as_its_service_and_a_later_one_as_its_rollout(deployed):
    deploy, sql, settings = deployed
    await asyncio.to_thread(upgrade, "maker", Database(settings))  # records no subscription
    created_at = await sql.fetchval("SELECT min(applied_at) FROM applied_migrations")
    assert await deploy(Noted) == {Noted.type: created_at}
    both = await deploy(Noted, Lost)
    assert both[Lost.type] > both[Noted.type] == created_at
    assert await deploy(Lost) == {Lost.type: both[Lost.type]}

    database = Database(settings)  # an instance on a database that was restored to a time before its rollout
    loaded = await subscriptions.load(database, [Noted.type, Lost.type])
    await database.close()
    assert loaded[Noted.type] > loaded[Lost.type] == both[Lost.type]
    assert await deploy(Noted, Lost) == loaded


async def test_a_subscription_that_comes_with_the_first_record_begins_then_if_it_is_named_as_new(deployed, monkeypatch):
    deploy, sql, settings = deployed
    await asyncio.to_thread(upgrade, "maker", Database(settings))  # records no subscription
    monkeypatch.setattr(sys.modules["maker.events"], "NEW_SUBSCRIPTIONS", (Lost,), raising=False)
    both = await deploy(Noted, Lost)
    assert both[Lost.type] > both[Noted.type] == await sql.fetchval("SELECT min(applied_at) FROM applied_migrations")
    assert await deploy(Noted, Lost) == both
