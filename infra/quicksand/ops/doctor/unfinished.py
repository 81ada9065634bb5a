"""Finds the subjects (aggregate ids) with unfinished work.

To avoid reading every finished saga, checksums of outboxes and inboxes are compared for each event type and minute.
"""

from datetime import UTC, datetime, timedelta
from uuid import UUID

import asyncpg

from quicksand.clients.broker import Subscribers, subscriptions
from quicksand.clients.database import (
    CREATED_ID,
    INBOX_EVENTS,
    IS_LATE,
    Joined,
    Node,
    first_id,
    from_each,
    joined,
    with_timers,
)

WAITING = """
    SELECT subject FROM outbox WHERE published_at IS NULL
    UNION SELECT subject FROM effects WHERE open UNION SELECT subject FROM parked WHERE subject IS NOT NULL
"""
DUE = "SELECT aggregate_id FROM timers WHERE due_at < now()"
# An event's id begins with the time of its first cause. The first four bytes are the same for about a minute.
MINUTE = "substr(uuid_send(id), 1, 4)"
SUMS = f"SELECT type, {MINUTE}, sum(uuid_hash(id)), count(*) FROM {{}} WHERE id >= $1 AND id < $2 GROUP BY 1, 2"  # noqa: S608  a constant
PAGE = "SELECT id, subject FROM outbox WHERE id > $1 AND id <= $2 AND type = $3 ORDER BY id LIMIT 1000"
# The last day's events whose ids the checksums do not cover.
OF_OLD_CAUSES = f"""
    SELECT id, type, subject, {CREATED_ID} AS created FROM outbox WHERE created_at >= $1 AND id < $2 AND {IS_LATE}
"""  # noqa: S608  constants
HANDLED = "SELECT id FROM inbox WHERE id = ANY($1)"


async def subjects(node: Node) -> set[UUID]:
    """Return the subjects with an unpublished or parked event, an open effect, a due timer, or a missing delivery.

    Deliveries are checked for the last day only. `node` maps each service to a database connection.
    """
    results = (await from_each(node, WAITING), await from_each(await with_timers(node), DUE))
    found = {row[0] for by_service in results for rows in by_service.values() for row in rows}
    now, subscribers, first = datetime.now(UTC), subscriptions(), await joined(node)
    for hours in range(-24, 1):  # one hour at a time, because a statement has a timeout
        period = (first_id(now + timedelta(hours=each)) for each in (hours, hours + 1))
        found |= await _undelivered(node, subscribers, first, *period)
    since = now - timedelta(days=1)
    for publisher, rows in (await from_each(node, OF_OLD_CAUSES, since, first_id(since))).items():
        for name in {name for names in subscribers[publisher].values() for name in names}:
            due = [row for row in rows if name in subscribers[publisher].get(row["type"], ())]
            missing = await _unhandled(node[name], due)
            found |= {row["subject"] for row in missing if row["created"] >= first.of(name, row["type"])}
    return found


async def _undelivered(node: Node, subscribers: Subscribers, first: Joined, *period: UUID) -> set[UUID]:
    """Return the subjects with a missing delivery. Only the minutes whose checksums differ are read in full."""
    inboxes = await from_each(node, SUMS.format(INBOX_EVENTS), *period)
    received = {(name, *row) for name, rows in inboxes.items() for row in rows}
    found = set()
    for publisher, rows in (await from_each(node, SUMS.format("outbox"), *period)).items():
        for row in rows:
            type_, minute = row[:2]
            low, high = UUID(bytes=minute.ljust(16, b"\x00")), UUID(bytes=minute.ljust(16, b"\xff"))
            for name in subscribers[publisher].get(type_, ()):
                if (name, *row) not in received and high >= first.of(name, type_):
                    after = low
                    while page := await node[publisher].fetch(PAGE, after, high, type_):
                        found |= {event["subject"] for event in await _unhandled(node[name], page)}
                        after = page[-1]["id"]
    return found


async def _unhandled(subscriber: asyncpg.Connection, events: list[asyncpg.Record]) -> list[asyncpg.Record]:
    handled = {id_ for [id_] in await subscriber.fetch(HANDLED, [event["id"] for event in events])}
    return [event for event in events if event["id"] not in handled]
