"""Finds the sagas in the time window of `verify --live`, and reads what each saga still waits for.

A saga is identified by its subject, the id of its aggregate.
"""

from collections.abc import AsyncIterator, Collection, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from typing import NamedTuple
from uuid import UUID

import asyncpg

from quicksand.base.services import SIDECARS
from quicksand.clients.broker import Subscribers, subscriptions
from quicksand.clients.database import (
    CREATED_EVENTS,
    CREATED_ID,
    INBOX_EVENTS,
    IS_WEBHOOK,
    Joined,
    Node,
    created_in,
    first_id,
    from_each,
    with_timers,
)
from quicksand.verify import project
from quicksand.verify.deliveries import Event
from quicksand.verify.scope import each_scoped

PERIOD = timedelta(minutes=5)  # the part of the window that one query reads
ACTIVE = (
    "SELECT subject FROM outbox WHERE id >= $1 AND id < $2 UNION SELECT subject FROM inbox WHERE id >= $1 AND id < $2"
)
CREATED = f"SELECT DISTINCT subject FROM {CREATED_EVENTS}"  # noqa: S608  a constant
NEWEST = "SELECT id FROM outbox WHERE id < $1 ORDER BY id DESC LIMIT 1"
MAX_AHEAD = timedelta(days=1)  # limits the periods to read if a clock was far off
PARKED_SUBJECTS = "SELECT subject FROM parked WHERE subject IS NOT NULL UNION SELECT subject FROM quarantine"
POLLING = "SELECT aggregate_id FROM timers WHERE kind = ANY($1)"

# Work queued behind a dead letter is left out, because it waits for an operator. $1 has the ids given with
# `--explained`.
WORK = """
    SELECT subject, 'has not published ' || type, created_at FROM outbox WHERE published_at IS NULL
    UNION ALL SELECT subject, 'has not performed ' || kind, created_at FROM effects
        WHERE open AND NOT EXISTS (SELECT FROM effects AS first WHERE subject = effects.subject AND outcome = 'parked'
                                   AND id IN (SELECT id FROM parked))
    UNION ALL SELECT subject, 'retries an event', min(coalesce(failing_since, now())) FROM parked
        WHERE subject IS NOT NULL GROUP BY subject
        HAVING bool_and(state <> 'dead') AND NOT bool_or(ARRAY[id::text, subject::text] && $1::text[])
"""
DUE = "SELECT aggregate_id, 'has not fired the timer ' || kind, due_at FROM timers WHERE due_at <= now()"
INTAKE = """
    SELECT subject, 'has not taken its application''s ' || type, coalesce(committed_at, now()) FROM chassis_intake
"""
# Limited, because the table has no index on `subject`, and so every batch of these subjects costs a full scan.
FIRST_OF_INTAKE = f"{INTAKE} ORDER BY position LIMIT 1000"
PUBLISHED = f"SELECT id, type, subject, published_at, {CREATED_ID} AS created FROM outbox WHERE {CREATED_ID} >= $1"  # noqa: S608  a constant
RECEIVED = f"SELECT id, type, subject FROM {INBOX_EVENTS}"  # noqa: S608  a constant
OTHER_ROWS = f"""
    SELECT subject, id FROM effects UNION ALL SELECT subject, id FROM parked
    UNION ALL SELECT subject, id FROM inbox WHERE {IS_WEBHOOK}
"""  # noqa: S608  a constant


class Wait(NamedTuple):
    """A step that `service` has yet to take. For a delivery, `publisher` is the service that published the event."""

    service: str
    what: str
    since: datetime
    publisher: str = ""


@dataclass
class Saga:
    """One subject's rows in all databases. The saga is quiescent if `waits` is empty. Equal reads mean no change."""

    waits: set[Wait] = field(default_factory=set)
    published: dict[str, set[Event]] = field(default_factory=dict)
    received: dict[str, set[Event]] = field(default_factory=dict)
    others: set[tuple[str, UUID]] = field(default_factory=set)  # (service, id) of effects, webhooks and parked events
    created: dict[UUID, UUID] = field(default_factory=dict)  # as in `Deliveries.add`

    @property
    def only_polls(self) -> bool:
        """Whether all that it waits for are timers and effects that poll an external system."""
        return all(wait.what.rpartition(" ")[2] in project.invariants().polls for wait in self.waits)


def periods(start: datetime, end: datetime) -> Iterator[tuple[datetime, datetime]]:
    """Yield consecutive periods from `start` on.

    The last period ends well after `end`, because hosts' clocks differ.
    """
    while start < end + PERIOD:
        yield start, (start := start + PERIOD)


async def window_end(primary: Node, now: datetime) -> datetime:
    """Return `now`, or the newest event's time if that is later, as it is after a clock was set back."""
    found = await from_each(primary, NEWEST, first_id(now + MAX_AHEAD))
    newest = (datetime.fromtimestamp((row[0].int >> 80) / 1000, UTC) for rows in found.values() for row in rows)
    return max([now, *newest])


async def in_window(primary: Node, start: datetime, end: datetime) -> set[UUID]:
    """Return the subjects with an event from `start` to `end`, and all unfinished ones."""
    found = await unfinished(primary)
    found |= await _subjects(await with_timers(primary), POLLING, project.invariants().polls)
    for period in periods(start, end):
        found |= await _subjects(primary, ACTIVE, *map(first_id, period))
        found |= await _subjects(primary, CREATED, *created_in(*period))
    return found


async def unfinished(primary: Node) -> set[UUID]:
    """Return the subjects that wait for a service or an operator. Events in queues are not detected."""
    return await _subjects(primary, PARKED_SUBJECTS) | {subject for subject, _ in await _work(primary, None, ())}


@dataclass(frozen=True)
class Reader:
    """Reads sagas. Events that were created before the id `since` are ignored, because they may have expired.

    `joined` has the lowest event id that each service must receive.
    """

    primary: Node
    since: UUID
    joined: Joined
    explained: Collection[str]
    subscribers: Subscribers = field(default_factory=subscriptions)

    async def read(self, subjects: Sequence[UUID]) -> dict[UUID, Saga]:
        """Read the sagas of these subjects. Call this inside a database snapshot, so that the queries agree."""
        sagas = {subject: Saga() for subject in subjects}
        for subject, wait in await _work(self.primary, subjects, self.explained):
            sagas[subject].waits.add(wait)
        async for service, (subject, id_) in self._rows(subjects, OTHER_ROWS):
            sagas[subject].others.add((service, id_))
        published = [each async for each in self._rows(subjects, PUBLISHED, self.since)]
        kept = {row["id"] for _, row in published}
        async for service, row in self._rows(subjects, RECEIVED):
            if row["id"] >= self.since or row["id"] in kept:
                sagas[row["subject"]].received.setdefault(service, set()).add(Event(*row))
        for service, (*columns, published_at, created) in published:
            saga = sagas[(event := Event(*columns)).subject]
            saga.published.setdefault(service, set()).add(event)
            saga.created[event.id] = created
            for name in self.subscribers[service].get(event.type, ()) if published_at else ():
                has_arrived = event in saga.received.get(name, ()) or (name, event.id) in saga.others
                if created >= self.joined.of(name, event.type) and not has_arrived:
                    saga.waits.add(Wait(name, f"has not handled {event.type}", published_at, service))
        return sagas

    async def _rows(
        self, subjects: Sequence[UUID], query: str, *arguments: object
    ) -> AsyncIterator[tuple[str, asyncpg.Record]]:
        for service, rows in (await each_scoped(self.primary, subjects, query, *arguments)).items():
            for row in rows:
                yield service, row


async def _subjects(node: Node, query: str, *arguments: object) -> set[UUID]:
    return {row[0] for rows in (await from_each(node, query, *arguments)).values() for row in rows}


async def _work(primary: Node, subjects: Sequence[UUID] | None, explained: Collection[str]) -> list[tuple[UUID, Wait]]:
    """Return the pending work of these subjects, or with `None` of all subjects. Deliveries are not included."""
    results = (
        await each_scoped(primary, subjects, WORK, list(explained)),
        await each_scoped(await with_timers(primary), subjects, DUE),
        await each_scoped(
            {name: primary[name] for name in SIDECARS}, subjects, FIRST_OF_INTAKE if subjects is None else INTAKE
        ),
    )
    work = [(row[0], Wait(name, row[1], row[2])) for each in results for name, rows in each.items() for row in rows]
    if hook := project.invariants().unfinished:
        with project.reporting_errors("unfinished"):
            pending = await hook(primary, subjects)
            work += [(id_, Wait("its saga", "has not ended", since)) for id_, since in pending.items()]
    wanted = None if subjects is None else {*subjects}
    return [(subject, wait) for subject, wait in work if wanted is None or subject in wanted]
