"""Detects that a sidecar's database was restored to an earlier state, and lacks events that subscribers have handled.

The result is valid under load, because each inbox is read before the sidecar's outbox. Do not run the comparison in
open transactions: an old snapshot of the outbox would lack recent events.

The id of an application's event has the time of its own commit, whatever has caused it (`chassis.sidecar.intake`).
"""

from collections.abc import AsyncIterator
from dataclasses import dataclass
from datetime import UTC, datetime
from uuid import UUID

import asyncpg

from quicksand.clients.broker import subscriptions
from quicksand.clients.database import Connection, Node, first_id, kept_since

RUNBOOK = "SidecarRestored"
PAGE = 10_000  # events per query

HAS_ORIGIN = "SELECT to_regclass('chassis_origin') IS NOT NULL"  # Quicksand 1.3 has no such table
# Selects whether the database counts as restored (`chassis.sidecar.restores`), and when an operator last called
# `chassis_resume()` to accept a restore.
ORIGIN = "SELECT table_oid <> tableoid, resumed_at FROM chassis_origin"
NEWEST = "SELECT id FROM outbox ORDER BY id DESC LIMIT 1"
RECEIVED = """
    SELECT id, type, subject FROM inbox WHERE source IN ($1, 'late:' || $1) AND id >= $2 AND id < $3
    ORDER BY id DESC LIMIT $4
"""
# An event that is back in `chassis_intake`, where the application's events wait for the sidecar, is not lost. Such an
# event is matched by subject (the aggregate's id) and commit time, because an event's id begins with that millisecond.
COMMITTED = "lpad(to_hex(floor(extract(epoch FROM committed_at) * 1000)::bigint), 12, '0')"
ID_TIME = "left(replace(event.id::text, '-', ''), 12)"
MISSING = f"""
    SELECT id FROM unnest($1::uuid[], $2::uuid[]) AS event (id, subject)
    WHERE NOT EXISTS (SELECT FROM outbox WHERE outbox.id = event.id OFFSET 0)
      AND NOT EXISTS (SELECT FROM chassis_intake WHERE subject = event.subject AND {COMMITTED} = {ID_TIME})
"""  # noqa: S608  constants
# Selects the subjects whose first event in the sidecar is newer than one of their lost events. The application may have
# reused the primary key of such a subject for a new row.
REUSED = f"""
    WITH event (id, subject) AS (SELECT * FROM unnest($1::uuid[], $2::uuid[]))
    SELECT subject, entity, key FROM event JOIN chassis_subjects AS known ON known.id = subject
    WHERE EXISTS (SELECT FROM outbox WHERE subject = event.subject AND sequence = 1 AND outbox.id > event.id)
    UNION
    SELECT subject, split_part(type, '.', 1), key FROM event JOIN chassis_intake USING (subject)
    WHERE NOT EXISTS (SELECT FROM chassis_subjects WHERE id = subject)
    GROUP BY 1, 2, 3 HAVING min({COMMITTED} COLLATE "C") > min({ID_TIME} COLLATE "C")
    ORDER BY 2, 3
"""  # noqa: S608  constants


@dataclass(frozen=True)
class Comparison:
    """The result of `compare`. `lost` has the events lost since the last `chassis_resume()`, oldest first.

    `reused` has the `subject`, `entity` and `key` of each row that may have been given the key of a lost row, even
    before that call.
    """

    is_restored: bool
    lost: list[asyncpg.Record]
    reused: list[asyncpg.Record]


async def compare(
    databases: Node, sidecar: str, *, start: datetime | None = None, pages: int | None = None
) -> Comparison:
    """Compare the subscribers' inboxes with the sidecar's outbox.

    `start` and `pages` limit the comparison to the newest events, unless the database has been restored.
    """
    own = databases[sidecar]
    is_restored, resumed_at = (await own.fetchval(HAS_ORIGIN) and await own.fetchrow(ORIGIN)) or (False, None)
    since = await kept_since(databases)
    if is_restored:  # look back to the dump's newest event, which may be older than `since`
        since, pages = min(since, await own.fetchval(NEWEST) or since), None
    elif start:
        since = max(since, first_id(start))
    missing: dict[UUID, asyncpg.Record] = {}
    for subscriber in databases.keys() & {name for names in subscriptions()[sidecar].values() for name in names}:
        async for page in _received(databases[subscriber], sidecar, since, pages):
            events = {event["id"]: event for event in page}
            rows = await own.fetch(MISSING, [*events], [event["subject"] for event in page])
            missing |= {id_: events[id_] for [id_] in rows}
    reused = await own.fetch(REUSED, [*missing], [event["subject"] for event in missing.values()]) if missing else []
    lost = [missing[id_] for id_ in sorted(missing) if resumed_at is None or time_of(id_) > resumed_at]
    return Comparison(is_restored, lost, reused)


async def _received(
    inbox: Connection, sidecar: str, since: UUID, pages: int | None
) -> AsyncIterator[list[asyncpg.Record]]:
    before, count = UUID(int=2**128 - 1), 0
    while count != pages and (page := await inbox.fetch(RECEIVED, sidecar, since, before, PAGE)):
        yield page
        before, count = page[-1]["id"], count + 1


def time_of(id_: UUID) -> datetime:
    return datetime.fromtimestamp((id_.int >> 80) / 1000, UTC)
