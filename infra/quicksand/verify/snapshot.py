"""The system at one moment: a snapshot of each database, read in slices (ranges of subjects, the aggregates' ids).

The slices cover all possible UUIDs, so that a subject's rows are checked even if the service that owns it has lost it.
"""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Collection
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import cached_property
from itertools import chain
from uuid import UUID

import asyncpg

from quicksand.clients import database
from quicksand.clients.addresses import Addresses
from quicksand.clients.broker import Broker, subscriptions
from quicksand.clients.database import CREATED_ID, INBOX_EVENTS, Node, from_each, kept_since
from quicksand.verify.backlog import Backlog
from quicksand.verify.bounds import Bounds
from quicksand.verify.deliveries import Deliveries, Event, Events
from quicksand.verify.history import History
from quicksand.verify.scope import each_scoped
from quicksand.verify.spool import FIRST, LAST, Slice

ROWS = 10_000  # the default limit on one table's rows in a slice

# Force index scans, so that a slice reads only its own rows even if the planner's statistics are missing or stale.
BY_INDEX = "SET LOCAL enable_seqscan = off; SET LOCAL enable_nestloop = off"
AS_PLANNED = "SET LOCAL enable_seqscan = on; SET LOCAL enable_nestloop = on"
NTH_EVENT = """
    (SELECT subject FROM outbox WHERE subject BETWEEN $1 AND $2 ORDER BY subject OFFSET $3 - 1 LIMIT 1) UNION ALL
    (SELECT subject FROM inbox WHERE subject BETWEEN $1 AND $2 ORDER BY subject OFFSET $3 - 1 LIMIT 1)
"""
PUBLISHED = f"""
    SELECT id, type, subject, {CREATED_ID} FROM outbox WHERE subject BETWEEN $1 AND $2 AND {CREATED_ID} >= $3
"""  # noqa: S608  a constant
RECEIVED = f"""
    SELECT id, type, subject FROM {INBOX_EVENTS} WHERE subject BETWEEN $1 AND $2 AND id >= $3
    UNION ALL SELECT id, type, subject FROM {INBOX_EVENTS} WHERE id = ANY($4) AND subject BETWEEN $1 AND $2
"""  # noqa: S608  a constant
PARKED = "SELECT id, type, subject, reason FROM parked"


@dataclass
class Snapshot:
    """The argument of the project's `check`: a repeatable-read snapshot of each service's database.

    `databases` has the connections, and `parked` the parked events, both keyed by service. `now` is the snapshot's
    time. `history` is the client history, which is empty unless `recorded` is true. `explained` has the ids of
    `--explained`, and `bounds` the limits `max_unasked` and `max_gap_seconds`. `addresses.simulators` has the
    simulators' URLs.
    """

    databases: Node
    addresses: Addresses
    history: History
    recorded: bool
    explained: frozenset[str]
    bounds: Bounds
    now: datetime
    since: UUID  # the lowest event id that is still retained everywhere
    parked: dict[str, list[asyncpg.Record]]
    ready: dict[str, int]  # the number of ready messages, keyed by `vhost/queue`
    deliveries: Deliveries  # compares outboxes with inboxes, for the slices read so far
    backlog: Backlog | None = None  # set only if the system is not quiescent
    subjects: list[UUID] | None = None  # in a live run, the only subjects to check
    _low: UUID | None = field(default=FIRST, init=False)  # where the next slice begins; `None` after the last slice

    @property
    def exhausted(self) -> bool:
        """Whether all slices have been read."""
        return self._low is None

    def is_explained(self, row: asyncpg.Record) -> bool:
        """Whether the row's `id` or `subject` was given with `--explained`."""
        return str(row["id"]) in self.explained or str(row["subject"]) in self.explained

    async def fetch(self, query: str, *arguments: object) -> dict[str, list[asyncpg.Record]]:
        """Run a query on the chassis' tables, limited to `subjects`, and return the rows by service."""
        return await each_scoped(self.databases, self.subjects, query, *arguments)

    @cached_property
    def excused(self) -> frozenset[str]:
        """The ids to exempt from checks: those of `--explained`, and the subjects of the parked events among them."""
        parked = chain.from_iterable(self.parked.values())
        return frozenset({*self.explained, *(str(row["subject"]) for row in parked if self.is_explained(row))})

    async def slices(
        self, end: Callable[[UUID], Awaitable[UUID]] | None = None, rows: int | None = None
    ) -> AsyncIterator[Events]:
        """Yield `Events` for consecutive ranges of subjects, to check any amount of data in bounded memory.

        The ranges cover all UUIDs, and each is yielded only once. A range has up to about `rows` rows of an outbox or
        an inbox, by default 10,000. The callback `end` may shorten a range: it takes the range's first subject, and
        returns the last subject. During the loop, queries use an index wherever possible.
        """
        await self._set(BY_INDEX)
        while (low := self._low) is not None:
            high = await end(low) if end else LAST
            full = await from_each(self.databases, NTH_EVENT, low, high, rows or ROWS)
            subjects = Slice(low, min([high, *(row[0] for found in full.values() for row in found)]))
            outboxes = await from_each(self.databases, PUBLISHED, *subjects, self.since)
            created = {row[0]: row[3] for found in outboxes.values() for row in found}
            of_old_causes = [id_ for id_ in created if id_ < self.since]
            inboxes = await from_each(self.databases, RECEIVED, *subjects, self.since, of_old_causes)
            events = Events(subjects, _events(outboxes), _events(inboxes))
            if self.backlog:
                later = await self.backlog.later(self.databases, subjects)
                self.deliveries.add(events, self.backlog.drained, later, created)
            else:
                self.deliveries.add(events, created=created)
            self._low = subjects.next_low
            yield events
        await self._set(AS_PLANNED)

    async def _set(self, settings: str) -> None:
        await asyncio.gather(*(connection.execute(settings) for connection in self.databases.values()))


def _events(found: dict[str, list[asyncpg.Record]]) -> dict[str, list[Event]]:
    return {service: [Event(*row[:3]) for row in rows] for service, rows in found.items()}


@asynccontextmanager
async def snapshots(primary: Node) -> AsyncIterator[datetime]:
    """Hold a snapshot of each database for the block, and yield its time."""
    async with AsyncExitStack() as stack:
        for connection in primary.values():
            await stack.enter_async_context(database.snapshot(connection))
        times = await from_each(primary, "SELECT now()")  # a snapshot begins with its first query
        yield next((row[0] for [row] in times.values()), datetime.now(UTC))


@asynccontextmanager
async def open_snapshot(
    primary: Node,
    broker: Broker,
    addresses: Addresses,
    history: History,
    *,
    recorded: bool,
    explained: Collection[str],
    bounds: Bounds,
    backlog: Backlog | None = None,
) -> AsyncIterator[Snapshot]:
    """Take a snapshot of the system. Whatever the block reads from an external system is no older than the snapshot."""
    since = await kept_since(primary)
    async with snapshots(primary) as now:
        parked = await from_each(primary, PARKED)
        yield Snapshot(
            databases=primary,
            addresses=addresses,
            history=history,
            recorded=recorded,
            explained=frozenset(explained),
            bounds=bounds,
            backlog=backlog,
            now=now,
            since=since,
            parked=parked,
            ready=await broker.ready(),
            deliveries=Deliveries(
                subscriptions(),
                {name: {row["id"] for row in rows} for name, rows in parked.items()},
                await database.joined(primary),
            ),
        )
