"""Reads the page's list of the newest sagas, and the totals, from the chassis' tables.

A saga is identified by its *subject*, the id of the aggregate that the events are about. If sagas start faster than a
person can follow, the list shows a sample. A saga stays in the list until newer sagas displace it.
"""

import time
from collections import deque
from collections.abc import Collection, Sequence
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from statistics import median
from uuid import UUID

import asyncpg

from quicksand.base.errors import StackError
from quicksand.base.services import SERVICES
from quicksand.clients.broker import subscriptions
from quicksand.clients.database import CREATED_EVENTS, created_in
from quicksand.clients.sagas import STARTS, read
from quicksand.control_room.databases import Databases
from quicksand.control_room.lanes import KEPT_SECONDS, LanePoller, least_id
from quicksand.control_room.snapshot import SLOW_SECONDS, Flow, Subject
from quicksand.control_room.waterfall import unversioned
from quicksand.load.script import script

MAX_SHOWN = 8
NEW_PER_POLL = 2  # sagas added per poll, besides those that were started from the page
LATENCY_SAMPLES = 3  # the displayed latency is the median of this many sagas
CURRENT_SECONDS = 15.0  # a saga that completed longer ago does not count towards that latency
TREND_POLLS = 20
DRAINING_SHARE = 0.9  # a backlog below this share of its recent peak is draining
CHOSEN_SECONDS = 20.0  # how long a saga that was started with a click stays in the list
LATE_SECONDS = 10.0  # the most by which the time in an event's id may precede the event's commit
SMALL_TOTAL = 2000  # totals below this are counted at every poll
COUNTING_SHARE = 0.01  # the share of the time that may be spent on counting larger totals
COUNTED_MINUTES = 10
FIRST = "SELECT id, subject, extract(epoch FROM created_at)::float8 AS at"
NEWEST = f"""
    {FIRST} FROM (SELECT * FROM outbox WHERE id > $1 ORDER BY id DESC LIMIT 10000) AS newest
    WHERE {STARTS} AND subject <> ALL($2) ORDER BY id DESC LIMIT $3
"""  # noqa: S608  constants
BY_SUBJECT = f"{FIRST} FROM outbox WHERE subject = ANY($1) AND {STARTS}"
OPEN_EFFECTS = "SELECT kind, count(*) AS number FROM effects WHERE open GROUP BY kind"
STALLED = "SELECT subject FROM effects WHERE open AND created_at < now() - make_interval(secs => $1) LIMIT 5000"
COUNTS = f"SELECT (SELECT count(*) FROM {CREATED_EVENTS}) AS events, (SELECT count(*) FROM parked) AS parked"  # noqa: S608  a constant


class Subjects:
    """Reads the control room's list of sagas, and its totals. By default both come from the chassis' tables.

    A subclass queries with `await self.databases.ask(service, sql, *arguments)`, which raises `AwayError` if no
    Postgres node responds.
    """

    def __init__(self, databases: Databases) -> None:
        self.databases = databases
        self._ends = self.ends()
        self._subscribers = subscriptions()
        self._lanes = LanePoller(databases)
        self._shown: list[Subject] = []  # newest first
        self._newest = least_id(time.time() - KEPT_SECONDS)
        self._requested: dict[UUID, float] = {}  # subjects started from the page -> the time of the click
        self._completed: dict[UUID, tuple[float, float]] = {}  # subject -> (UNIX time of completion, duration)
        self._overdue: deque[int] = deque(maxlen=TREND_POLLS)
        self._recount_at = 0.0
        self._counts: dict[str, int] = {}

    def ends(self) -> Collection[str]:
        """Return the event types that complete a saga. Without any, a saga is complete when nothing is pending."""
        with suppress(StackError):  # an invalid load script is reported later, when a saga is started
            return script().ends
        return ()

    async def describe(self, subjects: Sequence[UUID]) -> dict[UUID, str]:
        """Return a short description of each subject, for the list."""
        return dict.fromkeys(subjects, "")

    async def count(self) -> dict[str, int]:
        """Return the page's totals by name. The longer this method takes, the less often it is called."""
        now, period = datetime.now(UTC), timedelta(minutes=COUNTED_MINUTES)
        rows = await self._query_all(COUNTS, *created_in(now - period, now + period))  # the hosts' clocks may differ
        return {name: sum(row[name] for _, row in rows) for name in ("events", "parked")}

    async def backlog(self, flow: Flow) -> tuple[int, int]:
        """Return the number of incomplete sagas, and the number of sagas with any work left (for a drill's chart)."""
        pending = self._lanes.delayed + sum(flow.calls.values())
        return pending, pending

    async def overdue(self) -> int:
        """Return the number of sagas with an overdue event or effect."""
        return len(self._lanes.overdue | {row["subject"] for _, row in await self._query_all(STALLED, SLOW_SECONDS)})

    def is_timed(self, subject: Subject) -> bool:
        """Whether this saga counts towards the displayed latency. Override it to exclude sagas that await a person."""
        return True

    def show(self, subject: UUID) -> None:
        """Add a subject that was started from the page to the list."""
        self._requested[subject] = time.monotonic()

    async def look(self) -> Flow:
        flow = Flow(await self._refresh_list())
        for service, row in await self._query_all(OPEN_EFFECTS):
            flow.todo[row["kind"]] = flow.todo.get(row["kind"], 0) + row["number"]
            flow.calls[service] = flow.calls.get(service, 0) + row["number"]
        flow.lanes, flow.started = await self._lanes.look()
        flow.seconds = self._latency(flow.subjects)
        flow.counts = await self._cached_counts()
        flow.pending, flow.waiting = await self.backlog(flow)
        flow.overdue = await self.overdue()
        self._overdue.append(flow.overdue)
        flow.draining = flow.overdue < DRAINING_SHARE * max(self._overdue)
        return flow

    def _latency(self, shown: Sequence[Subject]) -> float | None:
        """Return the median duration of the last completed sagas, even if they have left the list."""
        timed = filter(self.is_timed, shown)
        self._completed |= {one.id: (one.at + one.seconds, one.seconds) for one in timed if one.seconds is not None}
        newest = sorted(self._completed.items(), key=lambda found: found[1])[-LATENCY_SAMPLES:]
        self._completed = {id_: when for id_, when in newest if when[0] > time.time() - CURRENT_SECONDS}
        return median(seconds for _, seconds in self._completed.values()) if self._completed else None

    async def _query_all(self, query: str, *arguments: object) -> list[tuple[str, asyncpg.Record]]:
        """Query every service's database. Returns pairs of a service and a row."""
        return [(name, row) for name in SERVICES for row in await self.databases.ask(name, query, *arguments)]

    async def _cached_counts(self) -> dict[str, int]:
        began = time.monotonic()
        if began >= self._recount_at or sum(self._counts.values()) < SMALL_TOTAL:
            self._counts = await self.count()
            ended = time.monotonic()
            self._recount_at = ended + (ended - began) / COUNTING_SHARE
        return self._counts

    async def _refresh_list(self) -> list[Subject]:
        new = await self._new_subjects()
        kept = sorted([*new, *self._shown], key=_priority, reverse=True)[:MAX_SHOWN]
        self._shown = sorted(kept, key=lambda subject: (subject.at, subject.id), reverse=True)
        if self._shown:
            await self._read_events()
        return self._shown

    async def _new_subjects(self) -> list[Subject]:
        began, requested, known = time.time(), {*self._requested}, {subject.id for subject in self._shown}
        number = NEW_PER_POLL if self._shown else MAX_SHOWN
        rows = [row for _, row in await self._query_all(NEWEST, self._newest, [*known, *requested], number)]
        newest = max(self._newest, least_id(began - LATE_SECONDS), *(row["id"] for row in rows))
        if requested:
            rows += [row for _, row in await self._query_all(BY_SUBJECT, [*requested])]
        started = {row["subject"]: row["at"] for row in rows if row["subject"] not in known}
        descriptions = await self.describe([*started]) if started else {}
        self._newest, oldest = newest, time.monotonic() - CHOSEN_SECONDS
        self._requested = {
            id_: at for id_, at in self._requested.items() if at > oldest and id_ not in requested & {*known, *started}
        }
        for subject in self._shown:
            subject.chosen |= subject.id in requested
        return [Subject(id_, at, descriptions.get(id_, ""), chosen=id_ in requested) for id_, at in started.items()]

    async def _read_events(self) -> None:
        ids = [subject.id for subject in self._shown]
        since = min(*ids, least_id(self._shown[-1].at - LATE_SECONDS))
        sagas = await read(self.databases.ask, ids, since=since)
        for subject in self._shown:
            saga = sagas[subject.id]
            behind = {subscriber for _, _, subscriber in saga.unhandled(self._subscribers)}
            subject.waits = sorted(behind | {row["kind"] for _, row in saga.open_effects})
            subject.tries = {row["kind"]: row["tries"] for _, row in saga.effects if row["tries"] > 1}
            subject.events = [
                (row["type"].removesuffix(".v1"), row["detail"], round(max(0.0, row["at"] - subject.at), 2))
                for _, row in sorted(saga.events, key=lambda found: found[1]["at"])
            ]
            subject.seconds = self._duration(subject)

    def _duration(self, subject: Subject) -> float | None:
        if self._ends:
            ends = {unversioned(type_) for type_ in self._ends}
            return next((after for type_, _, after in subject.events if unversioned(type_) in ends), None)
        return subject.events[-1][2] if subject.events and not subject.waits else None


def _priority(subject: Subject) -> tuple[bool, float, UUID]:
    """Return the sort key by which sagas stay in the list: recently clicked ones first, then the newest."""
    return subject.chosen and time.time() - subject.at < CHOSEN_SECONDS, subject.at, subject.id
