"""Finds a subject (an aggregate's id), and describes its saga: the steps so far, and what is outstanding."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime
from enum import IntEnum
from uuid import UUID

from quicksand.base.services import SERVICES
from quicksand.clients.broker import subscriptions
from quicksand.clients.sagas import Fetch, Saga

BY_SUBJECT = "SELECT subject FROM outbox WHERE subject = $1 LIMIT 1"
# Neither column has an index, so this query runs only if `BY_SUBJECT` finds nothing.
BY_CORRELATION = """
    SELECT subject FROM outbox WHERE correlation_id = $1 OR substr(traceparent, 4, 32) = replace($1::text, '-', '')
    GROUP BY subject ORDER BY min(seq)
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


def steps(saga: Saga) -> Iterator[Step]:
    """Yield the steps that have happened, in no particular order."""
    for name, row in saga.events:
        detail = f" ({row['detail']})" if row["detail"] else ""
        yield Step(utc(row["at"]), Phase.RESULT, name, f"emitted {row['type']}{detail}")
    for name, row in saga.deliveries:
        if not row["parked"]:
            what = f"the webhook {row['type']}" if row["webhook"] else row["type"]
            again = f", delivered {row['seen']} times" if row["seen"] > 1 else ""
            yield Step(utc(row["at"]), Phase.CAUSE, name, f"handled {what}{again}")
    for name, row in saga.effects:
        yield Step(utc(row["at"]), Phase.RESULT, name, f"requested a {row['kind']}")
        if row["done"]:
            when = f"in attempt {row['tries']}" if row["tries"] else "without a call"
            yield Step(utc(row["done"]), Phase.CAUSE, name, f"{row['kind']} ended {when}: {row['outcome']}")
    for name, row in saga.parked:
        yield Step(utc(row["at"]), Phase.CAUSE, name, f"parked {row['kind']}: {row['outcome']}")


def outstanding(saga: Saga) -> Iterator[str]:
    """Yield a description of each step that is still pending."""
    for name, row in saga.unpublished:
        yield f"{name} has not published {row['type']}"
    for _, row, subscriber in saga.unhandled(subscriptions()):
        if row["published"]:
            yield f"{subscriber} has not handled {row['type']}"
    for name, row in saga.open_effects:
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
