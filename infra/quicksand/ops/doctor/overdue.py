"""Finds the sagas that are past their deadline, and what each waits for, from the databases alone.

A *subject* is the id of a saga's aggregate. `node` maps each service to a connection to its database.
"""

from collections.abc import AsyncIterator, Iterator
from dataclasses import dataclass, field
from datetime import UTC, datetime
from itertools import batched
from uuid import UUID

import asyncpg

from quicksand.base.errors import DeclarationError
from quicksand.base.services import SERVICES
from quicksand.clients.broker import Subscribers, subscriptions
from quicksand.clients.database import Joined, Node, first_id, from_each, joined, with_timers
from quicksand.clients.sagas import Saga, fetching, read
from quicksand.ops.doctor import unfinished
from quicksand.ops.doctor.project import FILE, declarations

PAGE_SIZE = 1_000  # subjects per query
DEADLINE_SECONDS = 60  # a saga is overdue this long after its last event, unless the project declares a query
NEW_SECONDS = 5  # a newer effect that has not failed does not count, as a healthy saga may keep polling for days
INACTIVE = f"""
    SELECT subject AS id, 'unfinished' AS status,
           extract(epoch FROM now() - max(created_at))::float8 - {DEADLINE_SECONDS} AS overdue_seconds
    FROM outbox WHERE subject = ANY($1) AND (created_at > now() - interval '1 day' OR published_at IS NULL)
    GROUP BY subject HAVING max(created_at) < now() - interval '{DEADLINE_SECONDS} seconds'
"""  # noqa: S608  a constant of this module
PAGE = "SELECT * FROM ({}) AS overdue WHERE id > $1 ORDER BY id LIMIT $2"
AMONG = "SELECT * FROM ({}) AS overdue WHERE id = ANY($1) AND otherwise IS NULL"
# `OFFSET 0` keeps `PAGE` from walking the whole primary key for its order.
EXPLAINED = "SELECT * FROM ({}) AS overdue WHERE otherwise IS NOT NULL OFFSET 0"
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
    pages = _declared_pages(node, project.service, project.overdue) if project.overdue else _inactive_pages(node)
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


async def _declared_pages(node: Node, service: str, query: str) -> AsyncIterator[list[asyncpg.Record]]:
    """Yield pages of the query's rows. If it has the column `otherwise`, only those that can wait for something."""
    connection = node[service]
    try:
        columns = {each.name for each in (await connection.prepare(PAGE.format(query))).get_attributes()}
    except asyncpg.SyntaxOrAccessError as error:
        raise DeclarationError(f"{FILE}: OVERDUE cannot be run: {error}") from None
    if not {"status", "overdue_seconds"} <= columns:
        raise DeclarationError(f"{FILE}: OVERDUE must select id, status and overdue_seconds")
    if "otherwise" in columns:
        for subjects in batched(sorted(await unfinished.subjects(node)), PAGE_SIZE, strict=False):
            yield await connection.fetch(AMONG.format(query), subjects)
        query = EXPLAINED.format(query)
    after = UUID(int=0)
    while rows := await connection.fetch(PAGE.format(query), after, PAGE_SIZE):
        yield rows
        after = rows[-1]["id"]


async def _find_waits(node: Node, subjects: list[asyncpg.Record]) -> dict[UUID, Overdue]:
    overdue = {row["id"]: Overdue(row["status"], float(row["overdue_seconds"])) for row in subjects}
    subscribers, since = subscriptions(), await joined(node)
    for id_, saga in (await read(fetching(node), overdue)).items():
        overdue[id_].waits += _waits(saga, subscribers, since)
    for name, rows in (await from_each(await with_timers(node), TIMERS, list(overdue))).items():
        for id_, kind, error in rows:
            failed = f" ({error.splitlines()[0]})" if error else ""
            overdue[id_].waits.append(f"{name} to fire the timer {kind}{failed}")
    for row in subjects:
        if not overdue[row["id"]].waits and (otherwise := row.get("otherwise")):
            overdue[row["id"]].waits.append(otherwise)
    return {id_: subject for id_, subject in overdue.items() if subject.waits}


def _waits(saga: Saga, subscribers: Subscribers, since: Joined) -> Iterator[str]:
    """Describe each event and effect that the saga waits for."""
    for name, row in saga.unpublished:
        rejected = f" (refused {row['rejections']} times: {row['rejection']})" if row["rejections"] else ""
        yield f"{name}'s relay to publish {row['type']}{rejected}"
    parked = {(name, row["id"]) for name, row in saga.parked}
    for publisher, row, name in saga.unhandled(subscribers):
        created = max(row["id"], first_id(datetime.fromtimestamp(row["at"], UTC)))  # an id has its first cause's time
        if row["published"] and created >= since.of(name, row["type"]) and (name, row["id"]) not in parked:
            queue = f"{name}.p{row['shard']:02d} in vhost {SERVICES[publisher].vhost}"
            yield f"{name} to handle {row['type']} (queue {queue})"
    for name, row in saga.parked:
        kind, reason = row["kind"], row["outcome"].removeprefix("retrying: ")
        if row["state"] == "retrying":
            yield f"a repair: {name} retries {kind} ({reason})"
        elif row["state"] == "waiting":
            yield f"{name} to handle {kind}, which {reason}"
        else:
            yield f"an operator: {name} has parked {kind} ({reason})"
    for name, row in saga.open_effects:
        if row["outcome"] is not None or row["age_seconds"] > NEW_SECONDS:
            last = f", last: {row['outcome']}" if row["outcome"] else ""
            yield f"{name}'s {row['kind']}: attempt {row['tries']}, next in {row['due_in_seconds']:.0f} s{last}"
