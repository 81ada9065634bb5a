"""Invariant 10 after a service was added, or has unsubscribed from an event."""

from datetime import UTC, datetime, timedelta
from uuid import UUID

import asyncpg
import pytest

from quicksand.clients.database import Joined, joined
from quicksand.verify.deliveries import Deliveries, Event, Events


def test_an_event_of_an_ended_subscription_is_counted_but_one_that_was_never_published_is_a_violation():
    old, forged = (Event(UUID(int=number), "ride.ended.v1", UUID(int=9)) for number in (1, 2))
    deliveries = Deliveries({"ride": {"ride.ended.v2": {"wallet"}}}, {"wallet": set()}, Joined({"wallet": UUID(int=0)}))

    deliveries.add(Events(None, {"ride": [old]}, {"wallet": [old, forged]}))

    assert deliveries.result.findings == {"wallet handled an event that was never published for it": [str(forged)]}
    assert deliveries.result.counts["of an ended subscription"] == 1


@pytest.mark.parametrize(
    ("ages_seconds", "created_age", "lost", "older"),
    [
        pytest.param((-1, -2), -1, 1, 0, id="after the first migration"),
        pytest.param((3, 2), 3, 0, 1, id="while only one of its queues was bound"),
        pytest.param((7200, 3600), 7200, 1, 0, id="a gap in a backfill"),
        pytest.param((7200, 3600), -1, 0, 1, id="a new event of an old cause"),
    ],
)
async def test_a_new_service_has_one_event_and_lacks_the_next(database_address, ages_seconds, created_age, lost, older):
    migrated = datetime.now(UTC)
    received, missing = (event_at(migrated - timedelta(seconds=age)) for age in ages_seconds)
    wallet = await asyncpg.connect(database_address, database="postgres")
    try:
        await wallet.execute("CREATE TEMP TABLE applied_migrations AS SELECT $1::timestamptz AS applied_at", migrated)
        await wallet.execute("CREATE TEMP TABLE inbox AS SELECT $1::uuid AS id, 'ride' AS source", received.id)
        outbox = "CREATE TEMP TABLE outbox AS SELECT id, $1::timestamptz AS created_at FROM inbox"
        await wallet.execute(outbox, migrated - timedelta(seconds=created_age))
        since = await joined({"wallet": wallet})
    finally:
        await wallet.close()
    deliveries = Deliveries({"ride": {"ride.ended.v1": {"wallet"}}}, {"wallet": set()}, since)

    deliveries.add(Events(None, {"ride": [received, missing]}, {"wallet": [received]}))

    assert deliveries.result.findings == ({"wallet never received ride.ended.v1": [str(missing)]} if lost else {})
    assert deliveries.result.counts.get("older than their subscriber", 0) == older


def event_at(time):
    return Event(UUID(int=int(time.timestamp() * 1000) << 80 | 7 << 76), "ride.ended.v1", UUID(int=9))
