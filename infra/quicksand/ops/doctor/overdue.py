"""Finds the sagas that are past their deadline, and what each waits for, from the databases alone.

A *subject* is the id of a saga's aggregate. `node` maps each service to a connection to its database.
"""

from collections.abc import AsyncIterator, Mapping
from dataclasses import dataclass, field
from uuid import UUID

import asyncpg

from quicksand.base.errors import DeclarationError
from quicksand.base.services import SERVICES
from quicksand.clients.broker import subscriptions
from quicksand.clients.database import PARKED_ROWS, Connection, Node, from_each, joined, with_timers
from quicksand.ops.doctor import unfinished
from quicksand.ops.doctor.project import FILE, declarations
from quicksand.ops.story.steps import TRIES

PAGE_SIZE = 1_000  # subjects per query
DEADLINE_SECONDS = 60  # a saga is overdue this long after its last event, unless the project declares a query
INACTIVE = f"""
    SELECT subject AS id, 'unfinished' AS status,
           extract(epoch FROM now() - max(created_at))::float8 - {DEADLINE_SECONDS} AS overdue_seconds
    FROM outbox WHERE subject = ANY($1) AND (created_at > now() - interval '1 day' OR published_at IS NULL)
    GROUP BY subject HAVING max(created_at) < now() - interval '{DEADLINE_SECONDS} seconds'
"""  # noqa: S608  a constant of this module
PAGE = "SELECT * FROM ({}) AS overdue WHERE id > $1 ORDER BY id LIMIT $2"
EVENTS = """
    SELECT outbox.id, type, shard, outbox.subject, published_at IS NOT NULL AS published, attempts, reason
    FROM outbox LEFT JOIN outbox_blocked USING (subject) WHERE outbox.subject = ANY($1) ORDER BY seq
"""
HANDLED = "SELECT id FROM inbox WHERE subject = ANY($1)"
PARKED = f"SELECT * FROM {PARKED_ROWS} WHERE subject = ANY($1) ORDER BY position"  # noqa: S608  a constant
# Open effects (external calls), except new ones that have not failed: a healthy saga may keep polling for days.
EFFECTS = f"""
    SELECT subject, kind, {TRIES} AS tries, outcome,
           greatest(0, extract(epoch FROM due_at - now()))::int AS due_in_seconds
    FROM effects WHERE subject = ANY($1) AND done_at IS NULL
      AND (outcome IS NOT NULL OR created_at < now() - interval '5 seconds') ORDER BY id
"""  # noqa: S608  a constant
TIMERS = """
    SELECT aggregate_id, kind, error FROM timers WHERE aggregate_id = ANY($1) AND due_at < now() - interval '5 seconds'
"""


@dataclass
class Overdue:
    """One overdue subject, and each thing that it waits for."""

    status: str
    overdue_seconds: float
    waits: list[str] = field(default_factory=list)


async def examine(node: Node) -> dict[UUID, Overdue]:
    """Return every overdue subject that still waits for something. Reads in pages, to limit memory use.

    Raises `DeclarationError` if the project's query is wrong.
    """
    project = declarations()
    found: dict[UUID, Overdue] = {}
    pages = _declared_pages(node[project.service], project.overdue) if project.overdue else _inactive_pages(node)
    async for rows in pages:
        found |= await _find_waits(node, rows)
    return dict(sorted(found.items()))


async def _inactive_pages(node: Node) -> AsyncIterator[list[asyncpg.Record]]:
    """Yield pages of the unfinished subjects that have had no event for `DEADLINE_SECONDS`."""
    subjects = sorted(await unfinished.subjects(node))
    for connection in node.values():
        for start in range(0, len(subjects), PAGE_SIZE):
            if rows := await connection.fetch(INACTIVE, subjects[start : start + PAGE_SIZE]):
                yield rows


async def _declared_pages(connection: Connection, query: str) -> AsyncIterator[list[asyncpg.Record]]:
    after = UUID(int=0)
    while rows := await _page(connection, query, after):
        yield rows
        after = rows[-1]["id"]


async def _page(connection: Connection, query: str, after: UUID) -> list[asyncpg.Record]:
    try:
        rows = await connection.fetch(PAGE.format(query), after, PAGE_SIZE)
    except asyncpg.SyntaxOrAccessError as error:
        raise DeclarationError(f"{FILE}: OVERDUE cannot be run: {error}") from None
    if rows and not {"status", "overdue_seconds"} <= {*rows[0].keys()}:
        raise DeclarationError(f"{FILE}: OVERDUE must select id, status and overdue_seconds")
    return rows


async def _find_waits(node: Node, subjects: list[asyncpg.Record]) -> dict[UUID, Overdue]:
    overdue = {row["id"]: Overdue(row["status"], float(row["overdue_seconds"])) for row in subjects}
    parked = {name: await node[name].fetch(PARKED, list(overdue)) for name in SERVICES}
    await _add_events(node, overdue, parked)
    for name, rows in parked.items():
        for row in rows:
            reason = row["reason"].partition("\n")[0]
            if row["state"] == "retrying":
                message = f"a repair: {name} retries {row['type']} ({reason})"
            elif row["state"] == "waiting":
                message = f"{name} to handle {row['type']}, which {reason}"
            else:
                message = f"an operator: {name} has parked {row['type']} ({reason})"
            overdue[row["subject"]].waits.append(message)
    await _add_effects(node, overdue)
    for name, rows in (await from_each(await with_timers(node), TIMERS, list(overdue))).items():
        for id_, kind, error in rows:
            failed = f" ({error.splitlines()[0]})" if error else ""
            overdue[id_].waits.append(f"{name} to fire the timer {kind}{failed}")
    for row in subjects:
        if not overdue[row["id"]].waits and (otherwise := row.get("otherwise")):
            overdue[row["id"]].waits.append(otherwise)
    return {id_: subject for id_, subject in overdue.items() if subject.waits}


async def _add_events(node: Node, overdue: dict[UUID, Overdue], parked: Mapping[str, list[asyncpg.Record]]) -> None:
    """Add to each subject's waits its unpublished events, and those that a subscriber has not handled."""
    handled = {name: {row["id"] for row in await node[name].fetch(HANDLED, list(overdue))} for name in SERVICES}
    subscribers, since = subscriptions(), await joined(node)
    parked_ids = {(name, row["id"]) for name, rows in parked.items() for row in rows}
    for publisher in SERVICES:
        for event in await node[publisher].fetch(EVENTS, list(overdue)):
            waits = overdue[event["subject"]].waits
            if not event["published"]:
                rejected = f" (refused {event['attempts']} times: {event['reason']})" if event["attempts"] else ""
                waits.append(f"{publisher}'s relay to publish {event['type']}{rejected}")
                continue
            for subscriber in sorted(subscribers[publisher].get(event["type"], ())):
                due = event["id"] >= since[subscriber]
                if due and event["id"] not in handled[subscriber] and (subscriber, event["id"]) not in parked_ids:
                    queue = f"{subscriber}.p{event['shard']:02d} in vhost {SERVICES[publisher].vhost}"
                    waits.append(f"{subscriber} to handle {event['type']} (queue {queue})")


async def _add_effects(node: Node, overdue: dict[UUID, Overdue]) -> None:
    for name in SERVICES:
        for row in await node[name].fetch(EFFECTS, list(overdue)):
            last = f", last: {row['outcome']}" if row["outcome"] else ""
            message = f"{name}'s {row['kind']}: attempt {row['tries']}, next in {row['due_in_seconds']} s{last}"
            overdue[row["subject"]].waits.append(message)
