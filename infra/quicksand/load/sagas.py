"""Measures when a run's sagas ended, from the chassis' tables in each service's database, as the role `verifier`.

A saga is identified by its subject (the aggregate's id), which is the command id of the request that started the saga.
A saga has *settled* when all its events are published and handled by every subscriber, and all its effects (external
calls) are done. A saga has *ended* at the first event that the load script lists in `ENDS`; without `ENDS`, on
settling. A parked (dead-lettered) event does not count as handled, although it has a row in the inbox.
"""

import asyncio
import time
from collections.abc import AsyncIterator, Collection, Mapping, Sequence
from contextlib import AsyncExitStack
from datetime import UTC, datetime
from typing import Any, NamedTuple, Self
from uuid import UUID

import asyncpg

from quicksand.base.project import PROJECT
from quicksand.base.services import HOSTED
from quicksand.clients.broker import subscriptions
from quicksand.clients.sagas import fetching, read
from quicksand.load.plan import Plan
from quicksand.load.record import Saga
from quicksand.load.script import FILE, script, unversioned
from quicksand.stack import Stack, StackError

DATABASES = tuple(service.database for service in HOSTED.values())
OUTAGES = (StackError, OSError, asyncpg.PostgresError, asyncpg.InterfaceError, asyncpg.InternalClientError)
POLL_SECONDS = 0.25
CLOCKS_SECONDS = 5.0  # how far the database's clock may be behind ours
BATCH_SIZE = 2_000
NO_EVENT = "no event"
NO_EVENTS = "no accepted request emitted an event with its CommandId as the subject, so no saga was measured"
NONE_FOUND = f"the accepted requests left no idempotency key: START in {FILE} must name an @idempotent route"

STARTED = """
    SELECT command_id, extract(epoch FROM created_at)::float8 FROM idempotency
    WHERE created_at >= $2 AND starts_with(key, $1 || '-') AND status < 300 ORDER BY created_at
"""


class Reading:
    """An async context manager that connects to each database on the primary, and closes the connections at exit."""

    def __init__(self, stack: Stack) -> None:
        self._stack = stack
        self._opened = AsyncExitStack()
        self._connections: dict[str, asyncpg.Connection[Any]] = {}

    async def __aenter__(self) -> Self:
        primary = await asyncio.to_thread(self._stack.dsn, "verifier", "postgres")  # may take several Docker calls
        async with AsyncExitStack() as opening:
            for database in DATABASES:
                connection = await asyncpg.connect(primary, database=database)
                opening.callback(connection.terminate)  # `close` would wait for a frozen server
                self._connections[database] = connection
            self._opened = opening.pop_all()
        return self

    async def __aexit__(self, *_: object) -> None:
        await self._opened.aclose()


class Progress(NamedTuple):
    """One saga, in UNIX times; `None` for what has not happened yet. `outcome` is an event's type."""

    began: float
    ended: float | None
    settled: float | None
    outcome: str


def progress(
    began: float, events: Sequence[tuple[float, str]], steps: Collection[float | None], ends: Collection[str]
) -> Progress:
    """Compute a saga's progress from its `events`, which are pairs of a time and a type.

    `steps` has the completion time of each publication, delivery and effect, or `None` for a pending step.
    """
    named = [(at, unversioned(type_), type_) for at, type_ in sorted(events)]
    done = [at for at in steps if at is not None]
    settled = max([began, *done]) if len(done) == len(steps) else None
    if ends:
        end = next(((at, name) for at, name, type_ in named if name in ends or type_ in ends), None)
    else:
        end = None if settled is None else (settled, named[-1][1] if named else NO_EVENT)
    if end is None:
        return Progress(began, None, None, f"pending after {named[-1][1]}" if named else "pending")
    return Progress(began, end[0], settled, end[1])


class Sagas(Reading):
    """Measures a load test's sagas. A project can substitute a subclass, named `Sagas`, in its module `measuring`."""

    def __init__(self, stack: Stack, plan: Plan) -> None:
        super().__init__(stack)
        self._plan = plan
        self._since = datetime.fromtimestamp(time.time() - CLOCKS_SECONDS, UTC)

    async def drained(self, seconds: float) -> float | None:
        """Wait until all of the run's sagas have settled. Returns the Unix time at which the last one did.

        Returns 0 if there is no saga, and `None` after a timeout of `seconds`.
        """
        deadline, latest = time.monotonic() + seconds, 0.0
        async for batch in self._started():
            waiting = batch
            while True:
                found = await self._progress(waiting)
                latest = max([latest, *(saga.settled or 0.0 for saga in found.values())])
                if not (waiting := {id_: saga.began for id_, saga in found.items() if saga.settled is None}):
                    break
                if time.monotonic() > deadline:
                    return None
                await asyncio.sleep(POLL_SECONDS)
        return latest

    async def rows(self, started: float) -> AsyncIterator[Saga]:
        """Yield the current state of each `Saga`. `started` is the run's start in Unix time."""
        async for batch in self._started():
            for began, ended, _, outcome in (await self._progress(batch)).values():
                yield Saga(began - started, None if ended is None else max(0.0, ended - began), outcome, "")

    async def _started(self) -> AsyncIterator[dict[UUID, float]]:
        """Yield batches of the run's subjects, each with its start time."""
        for connection in self._connections.values():
            rows = await connection.fetch(STARTED, self._plan.run, self._since)
            for first in range(0, len(rows), BATCH_SIZE):
                yield {row[0]: row[1] for row in rows[first : first + BATCH_SIZE]}

    async def _progress(self, began: Mapping[UUID, float]) -> dict[UUID, Progress]:
        node = {name: self._connections[service.database] for name, service in HOSTED.items()}
        subscribers, found = subscriptions(HOSTED), {}
        for id_, saga in (await read(fetching(node), began, node)).items():
            dead = [
                f"{unversioned(row['kind'])} parked in {name}" for name, row in saga.parked if row["state"] == "dead"
            ]
            if dead:
                found[id_] = Progress(began[id_], None, None, dead[-1])
                continue
            events = [(row["at"], row["type"]) for _, row in saga.events]
            steps = [*(at for at, _ in events), *saga.handled.values(), *(row["done"] for _, row in saga.effects)]
            if saga.parked or saga.unpublished or any(saga.unhandled(subscribers)):
                steps.append(None)
            found[id_] = progress(began[id_], events, steps, script().ends)
        return found


def of_project(stack: Stack, plan: Plan) -> Sagas:
    """Return the `Sagas` of the project's module `measuring`, or else the default."""
    kind: type[Sagas] = getattr(PROJECT.module("measuring"), "Sagas", Sagas)
    return kind(stack, plan)
