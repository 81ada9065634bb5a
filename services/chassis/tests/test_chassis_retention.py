"""Retention counts from publishing and handling, whatever an event's id is."""

from datetime import date
from uuid import UUID

import pytest
from asyncpg import LockNotAvailableError
from chassis_kit import connected, maintenance_of, make_days
from chassis_listening import Listening, noted, said

from chassis.messaging.parked.replaying import replay
from chassis.schema.tables import INBOX_RETENTION_DAYS, OUTBOX_RETENTION_DAYS

DAY = date(1970, 1, 2)
IDS = {"of an old day": UUID(int=86_400_000 << 80), "low": UUID(int=1), "high": UUID(int=2**128 - 1)}
PUBLISHED = "UPDATE outbox SET published_at = now() - make_interval(hours => $1)"
HANDLED = "UPDATE inbox SET handled_at = now() - make_interval(hours => $1)"
ROWS = "SELECT (SELECT count(*) FROM outbox) + (SELECT count(*) FROM inbox)"


@pytest.fixture
async def kept_after(lone, lone_sql):
    """Ages the rows, and returns how many of them maintenance keeps."""
    await make_days(lone_sql, DAY, 1)

    async def kept(statement, hours):
        await lone_sql.execute(statement, hours)
        await maintenance_of(lone)._maintain()
        return await lone_sql.fetchval(ROWS)

    yield kept
    await lone_sql.execute(f"DROP TABLE IF EXISTS outbox_{DAY:%Y%m%d}, inbox_{DAY:%Y%m%d}")


def event(word, id_):
    return [said(word)[0].model_copy(update={"id": IDS[id_]})]


@pytest.mark.parametrize("id_", ["of an old day", "low"])
async def test_an_event_is_kept_from_its_publishing(lone_sql, kept_after, id_):
    await lone_sql.execute(
        "INSERT INTO outbox (id, shard, type, subject, sequence, data, correlation_id)"
        " VALUES ($1, 0, 't', $1, 1, '{}', $1)",
        IDS[id_],
    )
    assert await kept_after(PUBLISHED, 24 * OUTBOX_RETENTION_DAYS - 2) == 1
    assert await kept_after(PUBLISHED, 24 * OUTBOX_RETENTION_DAYS + 26) == 0


@pytest.mark.parametrize("id_", IDS)
async def test_a_duplicate_is_recognized_from_the_handling(lone, lone_sql, kept_after, id_):
    listening, events = Listening("alone"), event("a", id_)
    await listening.process(lone, events)
    await kept_after(HANDLED, 24 * INBOX_RETENTION_DAYS - 2)
    await listening.process(lone, events)
    assert await noted(lone_sql) == ["a"]
    assert await kept_after(HANDLED, 24 * INBOX_RETENTION_DAYS + 26) == 0


@pytest.mark.parametrize("id_", IDS)
async def test_a_parked_event_counts_as_handled_at_its_replay(lone, lone_sql, kept_after, id_):
    listening, events = Listening("alone"), event("raise", id_)
    await listening.process(lone, events)
    await kept_after(HANDLED, 24 * 365)
    listening.repaired = True
    await replay(lone, listening.consumer)
    await maintenance_of(lone)._maintain()
    await listening.process(lone, events)
    assert await noted(lone_sql) == ["raise"]


async def test_a_day_is_not_dropped_while_one_of_its_events_is_handled(lone_settings, lone_sql, kept_after):
    insert = "INSERT INTO inbox (id, source, type, subject, sequence) VALUES ($1, 's', 't', $1, 1)"
    async with connected(lone_settings) as consumer, consumer.transaction():
        await consumer.execute(insert, IDS["of an old day"])
        with pytest.raises(LockNotAvailableError):
            await lone_sql.execute("SELECT drop_day('inbox', $1)", DAY)
    assert not await lone_sql.fetchval("SELECT drop_day('inbox', $1)", DAY)
