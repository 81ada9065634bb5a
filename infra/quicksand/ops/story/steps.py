"""Reads the history of a subject (an aggregate's id) from the databases, for `story` and the control room."""

from collections.abc import Awaitable, Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from enum import IntEnum
from typing import Any
from uuid import UUID

import asyncpg

from quicksand.base.services import SERVICES
from quicksand.clients.broker import subscriptions
from quicksand.clients.database import IS_WEBHOOK

Fetch = Callable[[str, str, UUID], Awaitable[Sequence[asyncpg.Record]]]  # takes a service, SQL and one argument
Row = Mapping[str, Any]
Rows = Sequence[tuple[str, Row]]  # pairs of a service and a row

# The number of calls that an effect has made. `attempt` is too high: it also counts attempts that an open circuit
# breaker prevented (`untried`), and the final attempt that only gives up.
TRIES = "attempt - untried - (done_at IS NOT NULL AND outcome IS NOT DISTINCT FROM 'given up')::int"
BY_SUBJECT = "SELECT subject FROM outbox WHERE subject = $1 LIMIT 1"
# Neither column has an index, so this query runs only if `BY_SUBJECT` finds nothing.
BY_CORRELATION = """
    SELECT subject FROM outbox WHERE correlation_id = $1 OR substr(traceparent, 4, 32) = replace($1::text, '-', '')
    GROUP BY subject ORDER BY min(seq)
"""
EVENTS = """
    SELECT id, type, coalesce(data ->> 'reason', data ->> 'kind', '') AS detail, correlation_id, causation_id,
           substr(traceparent, 4, 32) AS trace,
           extract(epoch FROM created_at)::float8 AS at, extract(epoch FROM published_at)::float8 AS published
    FROM outbox WHERE subject = $1 ORDER BY seq
"""
DELIVERIES = f"""
    SELECT id, type, seen, {IS_WEBHOOK} AS webhook, EXISTS (SELECT FROM parked WHERE parked.id = inbox.id) AS parked,
           extract(epoch FROM handled_at)::float8 AS at
    FROM inbox WHERE subject = $1 ORDER BY position
"""  # noqa: S608  a constant
EFFECTS = f"""
    SELECT id, kind, {TRIES} AS tries, outcome, causation_id,
           extract(epoch FROM created_at)::float8 AS at, extract(epoch FROM done_at)::float8 AS done
    FROM effects WHERE subject = $1 ORDER BY seq
"""  # noqa: S608  a constant
PARKED = """
    SELECT type, reason, extract(epoch FROM parked_at)::float8 AS at FROM parked WHERE subject = $1 ORDER BY position
"""


class Phase(IntEnum):
    """Sorts the steps of one transaction, which all have the same time."""

    CAUSE = 0
    RESULT = 1
    LOGGED = 2


@dataclass(frozen=True)
class Step:
    at: datetime
    phase: Phase
    who: str  # a service, or for a log line an instance
    words: str


@dataclass(frozen=True)
class History:
    """The stored rows about one subject. Their times are Unix times, by the database's clock."""

    deliveries: Rows
    effects: Rows
    events: Rows
    parked: Rows

    @property
    def handled(self) -> dict[tuple[str, UUID], float]:
        """The time at which each service handled each event. A parked event is in the inbox, but was not handled."""
        return {(name, row["id"]): row["at"] for name, row in self.deliveries if not row["parked"]}

    def values(self, column: str) -> list[str]:
        """Return the distinct values of a column of the events, such as `correlation_id`."""
        return [str(value) for value in dict.fromkeys(row[column] for _, row in self.events) if value]

    def steps(self) -> Iterator[Step]:
        """Yield the steps that have happened, in no particular order."""
        for name, row in self.events:
            detail = f" ({row['detail']})" if row["detail"] else ""
            yield Step(utc(row["at"]), Phase.RESULT, name, f"emitted {row['type']}{detail}")
        for name, row in self.deliveries:
            if not row["parked"]:
                what = f"the webhook {row['type']}" if row["webhook"] else row["type"]
                again = f", delivered {row['seen']} times" if row["seen"] > 1 else ""
                yield Step(utc(row["at"]), Phase.CAUSE, name, f"handled {what}{again}")
        for name, row in self.effects:
            yield Step(utc(row["at"]), Phase.RESULT, name, f"requested a {row['kind']}")
            if row["done"]:
                when = f"in attempt {row['tries']}" if row["tries"] else "without a call"
                yield Step(utc(row["done"]), Phase.CAUSE, name, f"{row['kind']} ended {when}: {row['outcome']}")
        for name, row in self.parked:
            reason = row["reason"].partition("\n")[0]
            yield Step(utc(row["at"]), Phase.CAUSE, name, f"parked {row['type']}: {reason}")

    def outstanding(self) -> Iterator[str]:
        """Yield a description of each step that is still pending."""
        subscribers, handled = subscriptions(), self.handled
        for name, row in self.events:
            if row["published"] is None:
                yield f"{name} has not published {row['type']}"
                continue
            for subscriber in sorted(subscribers[name].get(row["type"], ())):
                if (subscriber, row["id"]) not in handled:
                    yield f"{subscriber} has not handled {row['type']}"
        for name, row in self.effects:
            if row["done"] is None:
                last = f": {row['outcome']}" if row["outcome"] else ""
                yield f"{name}'s {row['kind']} is open after {row['tries']} attempts{last}"


def utc(unix_time: float) -> datetime:
    return datetime.fromtimestamp(unix_time, UTC)


async def subjects_of(fetch: Fetch, id_: UUID) -> list[UUID]:
    """Return the subject with this id, or else the subjects with events of this correlation id or trace."""
    for query in (BY_SUBJECT, BY_CORRELATION):
        if found := [row["subject"] for name in SERVICES for row in await fetch(name, query, id_)]:
            return list(dict.fromkeys(found))
    return []


async def read(fetch: Fetch, subject: UUID) -> History:
    """Read the subject's rows in all services. Events are retained for seven days."""

    async def rows(query: str) -> Rows:
        return [(name, dict(row)) for name in SERVICES for row in await fetch(name, query, subject)]

    # Read the inboxes first. A delivery commits together with its consequences, so the later reads cannot miss those.
    return History(await rows(DELIVERIES), await rows(EFFECTS), await rows(EVENTS), await rows(PARKED))
