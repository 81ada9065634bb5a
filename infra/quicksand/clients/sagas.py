"""Reads what a saga has done, and what it waits for, from the chassis' tables in the services' databases.

A saga is identified by its *subject*, the id of the aggregate that the events are about. `story`, `doctor`, the demo,
load tests and the control room use this reader. `verify` has its own queries, so that it stays an independent check.
"""

from collections.abc import Awaitable, Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any
from uuid import UUID

from quicksand.base.services import SERVICES
from quicksand.clients.broker import Subscribers
from quicksand.clients.database import IS_WEBHOOK, Node

Fetch = Callable[..., Awaitable[Sequence[Any]]]  # takes a service, SQL and its arguments, and returns rows
Row = Mapping[str, Any]
Rows = list[tuple[str, Row]]  # pairs of a service and a row

FIRST_ID = UUID(int=0)
# An SQL condition: this outbox row is the first event of a saga. Quicksand's built-in erasure saga does not count.
STARTS = "causation_id IS NULL AND sequence = 1 AND type <> 'erasure.requested.v1'"
# A parked (dead-lettered) event has a row in the inbox, although it was not handled.
DELIVERIES = f"""
    SELECT subject, id, type, seen, {IS_WEBHOOK} AS webhook, extract(epoch FROM handled_at)::float8 AS at,
           EXISTS (SELECT FROM parked WHERE parked.id = inbox.id) AS parked
    FROM inbox WHERE subject = ANY($1) AND id >= $2 ORDER BY position
"""  # noqa: S608  a constant
# Effects, and the rows of `parked`, which have a `state`: retrying, waiting or dead. Parking an effect marks it as
# done, so two statements could mistake it for a success.
# `tries` is the number of calls. `attempt` also counts those that an open circuit breaker prevented (`untried`), and
# the final attempt that only gives up.
WORK = """
    SELECT subject, id, kind, NULL AS state, outcome, seq, extract(epoch FROM created_at)::float8 AS at,
           extract(epoch FROM done_at)::float8 AS done,
           attempt - untried - (done_at IS NOT NULL AND outcome IS NOT DISTINCT FROM 'given up')::int AS tries,
           date_part('epoch', now()) - date_part('epoch', created_at) AS age_seconds,
           greatest(0, date_part('epoch', due_at) - date_part('epoch', now())) AS due_in_seconds
    FROM effects WHERE subject = ANY($1)
    UNION ALL
    SELECT subject, id, type, state, split_part(reason, E'\\n', 1), position, extract(epoch FROM parked_at)::float8,
           NULL, NULL, NULL, NULL
    FROM parked WHERE subject = ANY($1)
    ORDER BY seq
"""
EVENTS = """
    SELECT subject, id, type, shard, coalesce(data ->> 'reason', data ->> 'kind', '') AS detail, correlation_id,
           substr(traceparent, 4, 32) AS trace, blocked.attempts AS rejections, blocked.reason AS rejection,
           extract(epoch FROM created_at)::float8 AS at, extract(epoch FROM published_at)::float8 AS published
    FROM outbox LEFT JOIN outbox_blocked AS blocked USING (subject)
    WHERE subject = ANY($1) AND id >= $2 ORDER BY seq
"""


@dataclass(frozen=True)
class Saga:
    """The stored rows about one subject. Their times are Unix times, by the database's clock.

    A row of `parked` has the type of its event or effect as `kind`, and the first line of its reason as `outcome`.
    """

    deliveries: Rows = field(default_factory=list)
    effects: Rows = field(default_factory=list)
    parked: Rows = field(default_factory=list)
    events: Rows = field(default_factory=list)

    @property
    def handled(self) -> dict[tuple[str, UUID], float]:
        """The time at which each service has handled each event."""
        return {(service, row["id"]): row["at"] for service, row in self.deliveries if not row["parked"]}

    @property
    def open_effects(self) -> Rows:
        return [(service, row) for service, row in self.effects if row["done"] is None]

    @property
    def unpublished(self) -> Rows:
        """The events that are not flagged as published. The flag may be set after a subscriber has handled one."""
        return [(service, row) for service, row in self.events if row["published"] is None]

    def unhandled(self, subscribers: Subscribers) -> Iterator[tuple[str, Row, str]]:
        """Yield the publisher, the event and the subscriber of each delivery that is missing or parked."""
        handled = self.handled
        for publisher, row in self.events:
            for subscriber in sorted(subscribers[publisher].get(row["type"], ())):
                if (subscriber, row["id"]) not in handled:
                    yield publisher, row, subscriber

    def values(self, column: str) -> list[str]:
        """Return the distinct values of a column of the events, such as `correlation_id`."""
        return [str(value) for value in dict.fromkeys(row[column] for _, row in self.events) if value]


async def read(
    fetch: Fetch, subjects: Collection[UUID], services: Collection[str] = SERVICES, *, since: UUID = FIRST_ID
) -> dict[UUID, Saga]:
    """Read each subject's rows. With `since`, the lowest event id of interest, Postgres skips earlier days' tables.

    The inboxes are read first, and the outboxes last. A step commits in one transaction with the work that it causes,
    so a step that is seen as done has no unseen successor. Events are retained for seven days.
    """
    found = {subject: Saga() for subject in subjects}
    for service in services:
        for row in await fetch(service, DELIVERIES, [*found], since):
            found[row["subject"]].deliveries.append((service, row))
    for service in services:
        for row in await fetch(service, WORK, [*found]):
            saga = found[row["subject"]]
            (saga.parked if row["state"] else saga.effects).append((service, row))
    for service in services:
        for row in await fetch(service, EVENTS, [*found], since):
            found[row["subject"]].events.append((service, row))
    return found


def fetching(node: Node) -> Fetch:
    """Return a `Fetch` for these connections."""
    return lambda service, query, *arguments: node[service].fetch(query, *arguments)
