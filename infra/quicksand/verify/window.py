"""Checks the sagas of a time window under load, in batches with one short snapshot each.

The databases' snapshots begin at different moments, and external systems are read later still. So a finding may be
false. The finding's subject (the saga's aggregate id) is therefore checked again, and the finding counts only if the
saga did not change during that second check.
"""

import asyncio
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from uuid import UUID

from quicksand.base.project import PROJECT
from quicksand.clients.addresses import Addresses
from quicksand.clients.broker import STATISTICS_AGE_SECONDS, Broker
from quicksand.clients.database import Node
from quicksand.verify import messages, quiescence
from quicksand.verify.backlog import Backlog, subscribers_of
from quicksand.verify.bounds import Bounds
from quicksand.verify.deliveries import Deliveries, Events
from quicksand.verify.history import History
from quicksand.verify.report import UUIDS, Result
from quicksand.verify.sagas import Reader, Saga, Wait
from quicksand.verify.scope import each_scoped
from quicksand.verify.snapshot import PARKED, Snapshot, snapshots
from quicksand.verify.spool import FIRST, LAST, Slice

BATCH = 500  # subjects per batch
REREADS = 3  # of a suspect that keeps moving, as a saga does that polls an external system


@dataclass(kw_only=True)
class Batch(Snapshot):
    """A `Snapshot` limited to `subjects`: up to 500 sagas that are quiescent or stuck. `events` has the sagas' events.

    `is_reread` is true when an earlier finding is being confirmed. A check must then use no cached data.
    """

    subjects: list[UUID] = field(default_factory=list)
    events: Events
    is_reread: bool = False
    _actions: list[Callable[[], object]] = field(default_factory=list)

    def once(self, action: Callable[[], object]) -> None:
        """Call `action` only if this batch's results are accepted, so that a subject that is reread is counted once."""
        self._actions.append(action)

    def accept(self) -> None:
        for action in self._actions:
            action()

    async def slices(self, *_: object, **__: object) -> AsyncIterator[Events]:
        """Yield the batch's `events` as the only slice."""
        yield self.events


Check = Callable[[Batch], Awaitable[Iterable[Result]]]


@dataclass(kw_only=True)
class Window:
    """The argument of the project's `check_live`.

    `databases` has a connection to each service's primary, outside of any transaction. A check should read data that
    belongs to no subject from the time `since` on, and append a sentence to `unseen` for anything that it cannot check.
    The other fields are as in `Snapshot`.

    ```python
    async def check_batch(batch):
        result = Result(2, "decisions", {"bookings": len(batch.subjects)})
        result.blame("no hold", [row["id"] for row in await batch.databases["slot"].fetch(MISSING, batch.subjects)])
        return [result]


    def check_live(window):
        return window.judge(check_batch)
    ```
    """

    databases: Node
    addresses: Addresses
    history: History
    recorded: bool
    explained: frozenset[str]
    bounds: Bounds
    since: datetime
    until: datetime  # the newest event's time, if that is later than `now`
    now: datetime
    unseen: list[str] = field(default_factory=list)
    timeless: set[int] = field(default_factory=lambda: {6})  # invariants whose findings do not depend on `since`

    broker: Broker
    overdue: timedelta
    subjects: set[UUID]
    services_checks: Check
    reader: Reader
    judged: set[UUID] = field(default_factory=set)  # the subjects whose results were accepted
    blamed: dict[str, set[UUID]] = field(default_factory=dict)  # maps a finding's text to the subjects that caused it
    is_judged: bool = False
    _backlog: Backlog | None = None
    _behind: set[str] = field(default_factory=set)  # the services with an overdue delivery

    async def judge(self, check: Check | None = None) -> AsyncIterator[Result]:
        """Yield the results of `check(batch)` and of the built-in invariants, for all sagas that are not in flight.

        A finding is yielded only if a second reading confirms it. If the finding's name contains no subject's id, the
        whole batch is read again. Call this method only once.
        """
        self.is_judged = True
        if check:
            self.subjects |= self.history.spool.subjects()
        suspects: set[UUID] = set()
        slow: set[UUID] = set()
        for subjects in _batches(self.subjects):
            for result in await self._first_pass(subjects, check, suspects, slow):
                yield result
        if slow:
            self._backlog = await quiescence.observe(self.databases, self.broker)
        for _ in range(REREADS):
            if suspects and not slow:
                await asyncio.sleep(quiescence.INTERVAL_SECONDS)
            for subjects in _batches(suspects | slow):
                for result in await self._second_pass(subjects, check):
                    yield result
            suspects, slow = suspects - self.judged, set()
        if self._behind and (queued := self._behind & subscribers_of(await self.broker.ready())):
            self.unseen.append(f"the events that {', '.join(sorted(queued))} never received may still be in a queue")

    async def drain(self, seconds: float | None) -> None:
        """Wait until the sagas are quiescent: for at most `seconds`, or with `None` while their number shrinks."""
        busy = self.subjects
        deadline = time.monotonic() + (quiescence.DEFAULT_TIMEOUT_SECONDS if seconds is None else seconds)
        while time.monotonic() < deadline:
            left = {id_ for batch in _batches(busy) for id_, saga in (await self._reread(batch)).items() if saga.waits}
            if not left:
                return
            if len(left) < len(busy):
                quiescence.say(f"waiting for quiescence: {PROJECT.subjects} in flight: {len(left):,}")
                deadline = time.monotonic() + quiescence.DEFAULT_TIMEOUT_SECONDS if seconds is None else deadline
            busy = left
            await asyncio.sleep(quiescence.INTERVAL_SECONDS)

    async def _first_pass(
        self, subjects: list[UUID], check: Check | None, suspects: set[UUID], slow: set[UUID]
    ) -> list[Result]:
        """Return the results of the subjects without findings.

        Subjects with a finding or a poll in flight go to `suspects`, and those with a late delivery to `slow`.
        """
        while True:
            batch, found, results = await self._check(subjects, check, is_reread=False)
            late = batch.now - timedelta(seconds=STATISTICS_AGE_SECONDS)
            busy = found.keys() - batch.subjects
            slow.update(id_ for id_ in busy if any(wait.publisher and wait.since < late for wait in found[id_].waits))
            suspects.update(id_ for id_ in busy if found[id_].only_polls)
            blamed = {id_ for ids in _subjects_by_finding(results, batch.subjects).values() for id_ in ids}
            if not blamed:
                return self._accept(batch, results)
            suspects |= blamed
            subjects = [id_ for id_ in batch.subjects if id_ not in blamed]

    async def _second_pass(self, subjects: list[UUID], check: Check | None) -> list[Result]:
        """Second pass: return the results of the subjects that do not change while they are checked."""
        while True:
            batch, before, results = await self._check(subjects, check, is_reread=True)
            after = await self._reread(batch.subjects)
            subjects = [id_ for id_ in batch.subjects if before[id_] == after[id_]]
            if subjects == batch.subjects:
                return self._accept(batch, results)

    def _accept(self, batch: Batch, results: list[Result]) -> list[Result]:
        batch.accept()
        self.judged.update(batch.subjects)
        for name, ids in _subjects_by_finding(results, batch.subjects).items():
            self.blamed.setdefault(name, set()).update(ids)
        return results

    async def _check(
        self, subjects: list[UUID], check: Check | None, *, is_reread: bool
    ) -> tuple[Batch, dict[UUID, Saga], list[Result]]:
        """Read these sagas, and check those that are not in flight."""
        async with snapshots(self.databases) as now:
            found = await self.reader.read(subjects)
            overdue = {id_: [wait for wait in saga.waits if self._is_overdue(wait, now)] for id_, saga in found.items()}
            judged = {id_: saga for id_, saga in found.items() if overdue[id_] or not saga.waits}
            batch = await self.batch(judged, now)
            batch.is_reread = is_reread
            if not judged:
                return batch, found, []
            results = [*await check(batch)] if check else []
            results += [self._overdue_result(overdue, judged, now), *await self.services_checks(batch)]
            return batch, found, results + await messages.check_events(batch)

    async def batch(self, judged: dict[UUID, Saga], now: datetime) -> Batch:
        published = {
            name: [e for saga in judged.values() for e in saga.published.get(name, ())] for name in self.databases
        }
        received = {
            name: [e for saga in judged.values() for e in saga.received.get(name, ())] for name in self.databases
        }
        parked = await each_scoped(self.databases, [*judged], PARKED)
        parked_ids = {name: {row["id"] for row in rows} for name, rows in parked.items()}
        events, deliveries = (
            Events(Slice(FIRST, LAST), published, received),
            Deliveries(self.reader.subscribers, parked_ids, self.reader.joined),
        )
        deliveries.add(events, created={id_: at for saga in judged.values() for id_, at in saga.created.items()})
        shared = (self.databases, self.addresses, self.history, self.recorded, self.explained, self.bounds)
        return Batch(*shared, now, self.reader.since, parked, {}, deliveries, subjects=[*judged], events=events)

    def _is_overdue(self, wait: Wait, now: datetime) -> bool:
        """Whether a step has timed out.

        A delivery is overdue at once if the subscriber's queues were later seen empty.
        """
        backlog = self._backlog
        if (
            backlog
            and wait.publisher
            and wait.service in backlog.drained
            and wait.since < backlog.times[wait.publisher]
        ):
            return True
        return now - wait.since > self.overdue

    def _overdue_result(self, overdue: dict[UUID, list[Wait]], judged: dict[UUID, Saga], now: datetime) -> Result:
        """Invariant 0: report overdue steps.

        Deliveries are left to invariant 10, because the event may still be queued.
        """
        self._behind.update(wait.service for waits in overdue.values() for wait in waits if wait.publisher)
        result = Result(0, "rest", {"judged": sum(saga != Saga() for saga in judged.values())})
        result.blame_each(
            (
                f"overdue: {wait.service} {wait.what}",
                f"{PROJECT.subject} {id_}, for {(now - wait.since).total_seconds():.0f} s",
            )
            for id_, waits in overdue.items()
            for wait in waits
            if not wait.publisher
        )
        return result

    async def _reread(self, subjects: list[UUID]) -> dict[UUID, Saga]:
        async with snapshots(self.databases):
            return await self.reader.read(subjects)


def subjects_in(name: str, among: Collection[UUID]) -> set[UUID]:
    """Return the subjects from `among` whose id occurs in a finding's name."""
    return {id_ for id_ in map(UUID, UUIDS.findall(name)) if id_ in among}


def _subjects_by_finding(results: list[Result], subjects: Sequence[UUID]) -> dict[str, set[UUID]]:
    among = {*subjects}
    names = (name for result in results for names in result.findings.values() for name in names)
    return {name: subjects_in(name, among) or among for name in names}


def _batches(subjects: Iterable[UUID]) -> Iterator[list[UUID]]:
    """Split the subjects into batches. The newest come last, so that they have the most time to finish."""
    ordered = sorted(subjects)
    return (ordered[start : start + BATCH] for start in range(0, len(ordered), BATCH))
