"""The steps of a subject, from the rows that the chassis keeps in each service's database."""

from collections.abc import Awaitable, Callable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import IntEnum
from uuid import UUID

import asyncpg

from quicksand.base.services import SERVICES
from quicksand.clients.broker import declared
from quicksand.clients.database import IS_WEBHOOK

Ask = Callable[[str, str, UUID], Awaitable[Sequence[asyncpg.Record]]]  # a service, a query and its argument

ITSELF = "SELECT subject FROM outbox WHERE subject = $1 LIMIT 1"
# No index has these two, so they are looked for second.
CAUSED = """
    SELECT subject FROM outbox WHERE correlation_id = $1 OR substr(traceparent, 4, 32) = replace($1::text, '-', '')
    GROUP BY subject ORDER BY min(seq)
"""
EVENTS = """
    SELECT id, type, coalesce(data ->> 'reason', data ->> 'kind', '') AS detail, created_at, published_at,
           correlation_id, substr(traceparent, 4, 32) AS trace
    FROM outbox WHERE subject = $1 ORDER BY seq
"""
HANDLED = f"""
    SELECT id, CASE WHEN {IS_WEBHOOK} THEN 'the webhook ' || type ELSE type END AS type, seen, handled_at
    FROM inbox WHERE subject = $1 AND id NOT IN (SELECT id FROM parked WHERE subject = $1) ORDER BY position
"""  # noqa: S608  a constant. A parked event is in the inbox, too
EFFECTS = "SELECT kind, attempt, outcome, created_at, done_at FROM effects WHERE subject = $1 ORDER BY seq"
PARKED = "SELECT id, type, reason, parked_at FROM parked WHERE subject = $1 ORDER BY position"


class Turn(IntEnum):
    """The rows of one transaction have the same time. Within it, the cause comes first."""

    CAUSE = 0
    RESULT = 1
    LOGGED = 2


@dataclass(frozen=True)
class Step:
    at: datetime
    turn: Turn
    who: str  # a service; of a log line, the instance
    words: str


@dataclass(frozen=True)
class Rows:
    """What is stored about one subject, by service. All times are by the database's clock."""

    events: dict[str, Sequence[asyncpg.Record]]
    handled: dict[str, Sequence[asyncpg.Record]]
    effects: dict[str, Sequence[asyncpg.Record]]
    parked: dict[str, Sequence[asyncpg.Record]]

    def values(self, column: str) -> list[str]:
        """The different values of a column of its events, such as `correlation_id`."""
        found = (row[column] for rows in self.events.values() for row in rows)
        return [str(value) for value in dict.fromkeys(found) if value]

    def steps(self) -> Iterator[Step]:
        """What has happened, in no particular order."""
        for name in SERVICES:
            for row in self.events[name]:
                detail = f" ({row['detail']})" if row["detail"] else ""
                yield Step(row["created_at"], Turn.RESULT, name, f"emitted {row['type']}{detail}")
            for row in self.handled[name]:
                again = f", delivered {row['seen']} times" if row["seen"] > 1 else ""
                yield Step(row["handled_at"], Turn.CAUSE, name, f"handled {row['type']}{again}")
            for row in self.effects[name]:
                yield Step(row["created_at"], Turn.RESULT, name, f"requested a {row['kind']}")
                if row["done_at"]:
                    words = f"{row['kind']} ended in attempt {row['attempt']}: {row['outcome']}"
                    yield Step(row["done_at"], Turn.CAUSE, name, words)
            for row in self.parked[name]:
                reason = row["reason"].partition("\n")[0]
                yield Step(row["parked_at"], Turn.CAUSE, name, f"parked {row['type']}: {reason}")

    def outstanding(self) -> Iterator[str]:
        """What has not happened yet."""
        listeners = declared()
        for name in SERVICES:
            for row in self.events[name]:
                if row["published_at"] is None:
                    yield f"{name} has not published {row['type']}"
                    continue
                for listener in sorted(listeners[name].get(row["type"], ())):
                    if row["id"] not in {each["id"] for each in self.handled[listener]}:
                        yield f"{listener} has not handled {row['type']}"
            for row in self.effects[name]:
                if row["done_at"] is None:
                    last = f": {row['outcome']}" if row["outcome"] else ""
                    yield f"{name}'s {row['kind']} is open after {row['attempt']} attempts{last}"


async def subjects_of(ask: Ask, id_: UUID) -> list[UUID]:
    """The subject that has this id, or else those with events of this correlation id or trace."""
    for query in (ITSELF, CAUSED):
        if found := [row["subject"] for name in SERVICES for row in await ask(name, query, id_)]:
            return list(dict.fromkeys(found))
    return []


async def read(ask: Ask, subject: UUID) -> Rows:
    """Everything about the subject, as long as it is kept: events for seven days."""
    queries = (EVENTS, HANDLED, EFFECTS, PARKED)
    return Rows(*[{name: await ask(name, query, subject) for name in SERVICES} for query in queries])
