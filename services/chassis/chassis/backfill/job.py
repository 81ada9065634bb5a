"""Runs a backfill, in which a subscriber handles past events from the publishers' outboxes.

The steps are: check, pause the consumers, count the events, rebuild if requested, handle the missing events, resume.
A rebuild empties the named tables and replays all events. A pause's `holder` is the command that took it.
"""

import shlex
import time
from collections import Counter
from collections.abc import AsyncIterator, Callable, Iterable, Mapping, Sequence
from datetime import datetime
from typing import Any
from uuid import UUID

from sqlalchemy import Row, text

from chassis.backfill import history, rebuild, withdrawal
from chassis.backfill.history import History
from chassis.backfill.options import BackfillError, Options, format_time
from chassis.backfill.survey import MARK_LATE, Compared, Comparison, Survey
from chassis.data import Changes, Database
from chassis.data.ids import first_id
from chassis.effects.requests import Requests
from chassis.messaging.consuming.handling import Consumer
from chassis.messaging.consuming.processing import Processor
from chassis.messaging.events import Envelope, MalformedEventError
from chassis.messaging.parked.parking import Parked, park
from chassis.messaging.partitions import pause
from chassis.messaging.partitions.ownership import Held
from chassis.messaging.partitions.pause import BACKFILL, Pause
from chassis.messaging.publishing.message import body_of
from chassis.messaging.publishing.outbox import Declared, emitted
from chassis.timers.scheduling import Schedule

AWAIT_CONSUMERS = "LOCK TABLE inbox IN SHARE MODE"  # this lock waits for all running consumer transactions
COUNT_PARKED = text("SELECT count(*) FROM parked WHERE id = ANY(CAST(:ids AS uuid[]))")
UNCONFIRMED = (
    "nothing was changed. For each missing event, the handler's events, effects and timers are real: confirm with --yes"
)


class Backfill:
    """One run of the command `backfill`.

    `publishers` maps each publisher that has an outbox to its database. `say` receives each line of output.
    `routes` names the subscriber's HTTP routes that write to its database.
    """

    progress_seconds = 2.0

    def __init__(
        self,
        database: Database,
        consumer: Consumer,
        publishers: Mapping[str, Database],
        options: Options,
        say: Callable[[str], None],
        *,
        routes: Sequence[str] = (),
    ) -> None:
        self._database, self._consumer, self._publishers = database, consumer, publishers
        self._options, self._say, self._routes = options, say, routes
        self._service = consumer.contract.service
        since = f" --since {format_time(options.since)}" if options.since else ""
        self._tables = sorted({*filter(None, options.empty.split(","))})
        empty = f" --empty {shlex.quote(','.join(self._tables))}" if self._tables else ""
        self._name = f"{BACKFILL} --rebuild{empty}{since}" if options.rebuild else BACKFILL
        self._outputs: Counter[str] = Counter()
        self.has_paused = False  # whether this run may have left the consumers paused
        database.shared[Declared] = Declared(consumer.contract)
        database.listeners.append(self._count_outputs)

    async def run(self) -> int:
        """Run the backfill, and return the number of past events that are parked afterwards.

        Raises `BackfillError`, `LostPartitionError` or a database error. If data has been changed by then, the
        consumers stay paused.
        """
        async with self._database.transaction("partitions", serializable=False) as transaction:
            before = await pause.current(transaction)
        self._check_holder(before)
        self._check_since(before)
        await self._check_retention()
        must_empty = self._options.rebuild and not (before and before.held.holder == self._name)
        if must_empty:
            await self._check_rebuild(before)
        is_confirmed = self._options.yes or (self._options.rebuild and not must_empty)
        paused = await self.pause() if is_confirmed and not self._options.dry_run else None
        async with history.opened(self._consumer.contract, self._publishers, self._options.since) as events:
            try:
                await self._check_retention()  # retention may have dropped a day of events meanwhile
                survey = await self._survey(events, must_read=must_empty)
                if self._options.dry_run:
                    return 0
                if paused is None:
                    raise BackfillError(UNCONFIRMED)  # noqa: TRY301  no pause was taken
                paused = await self._prepare(paused, survey, self._tables if must_empty else [])
            except BackfillError:
                if paused and not before:
                    await self._release(paused)
                raise
            self._database.shared[Held] = paused.held
            if self._options.rebuild:
                await self._replay(events, survey, paused)
            parked = await self._handle(events, survey, paused)
        parked += await withdrawal.restore(self._database, self._consumer)
        await self._release(paused)
        return parked

    async def pause(self) -> Pause:
        """Pause the consumers, or take over an unfinished backfill. Returns once no consumer is in a transaction."""
        async for attempt in self._database.retrying(idempotent=True):
            with attempt:
                async with self._database.transaction("partitions", serializable=False) as transaction:
                    self._check_holder(before := await pause.current(transaction))
                    paused = await pause.take(transaction, before.held.holder if before else BACKFILL)
                    self.has_paused = True
                async with self._database.transaction("partitions", serializable=False) as transaction:
                    await transaction.execute(text(AWAIT_CONSUMERS))
        self._say(f"{self._service} is paused: new events wait in its queues")
        return paused

    async def cancel(self) -> None:
        """End the pause. A backfill that still runs fails at its next transaction."""
        async with self._database.transaction("partitions", serializable=False) as transaction:
            if not (paused := await pause.current(transaction)):
                raise BackfillError(f"{self._service} is not paused, so there is nothing to cancel")
            paused = await pause.take(transaction, paused.held.holder)
        self._database.shared[Held] = paused.held
        if parked := await withdrawal.restore(self._database, self._consumer):
            self._say(f"{parked} events are parked again: see quicksand parked list {self._service}")
        async with self._database.transaction("partitions", serializable=False) as transaction:
            await pause.release(transaction, paused)
        self._say(f"{self._service} consumes again; its data may be incomplete until a {paused.held.holder} has ended")

    async def _release(self, paused: Pause) -> None:
        async with self._database.transaction("partitions", serializable=False) as transaction:
            await pause.release(transaction, paused)
        self.has_paused = False
        self._say(f"{self._service} consumes again")

    def _check_holder(self, paused: Pause | None) -> None:
        """Raise `BackfillError` if a plain backfill would take over an unfinished rebuild."""
        if paused and paused.held.holder != BACKFILL and not self._options.rebuild:
            raise BackfillError(f"a {paused.held.holder} is unfinished: resume it with these options, or use --cancel")

    def _check_since(self, paused: Pause | None) -> None:
        if paused and self._options.since and self._options.since > paused.since:
            raise BackfillError(
                f"--since would overtake the events that have waited since {format_time(paused.since)}:"
                " choose an earlier time, or use --cancel and let the queues drain first"
            )

    async def _check_retention(self) -> None:
        """Raise `BackfillError` if retention has deleted outbox or inbox rows that the backfill needs."""
        limits = [
            (await history.complete_since(database, "outbox"), f"{source} has deleted its events")
            for source, database in self._publishers.items()
        ]
        if not self._options.rebuild:
            forgotten = f"{self._service} no longer knows which events it has handled"
            limits.append((await history.complete_since(self._database, "inbox"), forgotten))
        since = self._options.since
        if exceeded := [(start, reason) for start, reason in limits if start and (not since or since < start)]:
            start, reason = max(exceeded)
            loss = "A rebuild loses the older rows for good. " if self._options.rebuild else ""
            raise BackfillError(
                f"history is missing: {reason} from before {format_time(start)}. {loss}Accept that with --since"
                f" {format_time(start)}, or let the publisher emit its current state (manual: how-to/backfill.md)"
            )

    async def _check_rebuild(self, paused: Pause | None) -> None:
        """Raise `BackfillError` unless a rebuild is safe, and its tables are named."""
        contract, options = self._consumer.contract, self._options
        if options.since:
            loss = f"what the events before {format_time(options.since)} have written is lost for good"
            # Erasure reports do not count, because a rebuild keeps their rows.
            if any(not each.type.endswith(".erasure_reported.v1") for each in contract.publishes):
                warning = f"{self._service} publishes events, whose sequences go backwards after --rebuild --since"
                if not paused or paused.held.holder == BACKFILL:  # otherwise the tables are already emptied
                    raise BackfillError(f"{warning}: repair its rows with snapshot events (manual: how-to/backfill.md)")
                self._say(warning)
            if not options.force:
                raise BackfillError(f"with --rebuild --since, {loss}: accept that with --force")
            self._say(loss)
        tables = await rebuild.tables_of(self._database)
        external = sorted({*map(contract.owner, contract.consumes)} - self._publishers.keys())
        others = [*await rebuild.other_writers(self._database), *(f"events of {name}" for name in external)]
        if self._routes:
            others.append(f"routes such as {self._routes[0]}")
        if others and not options.force:
            raise BackfillError(
                f"{self._service} is not only a read model: a rebuild loses what its {', '.join(others)} have written."
                " Add --force if they write none of its tables"
            )
        if not self._tables or not {*self._tables} <= {*tables}:
            raise BackfillError(
                f"{self._service} has the tables {await rebuild.sizes(self._database, tables)}: name those that only"
                " event handlers fill, as in --empty a,b. Rows from a migration, a script or a job would not come back"
            )
        self._say(f"a rebuild deletes all rows of: {await rebuild.sizes(self._database, self._tables)}")

    def _check_overtaken(self, event: Row[Any] | None) -> None:
        """Raise `BackfillError` for a missing event whose successor was handled, unless the options allow that."""
        if event and not (self._options.late or self._options.rebuild):
            raise BackfillError(
                f"{self._service} lacks {event.type} of {event.subject}, but has handled a later event of that subject:"
                " use --rebuild for a read model, or --late if the handlers accept events in any sequence"
            )

    async def _survey(self, events: History, *, must_read: bool) -> Survey:
        """Count the events by state. With `must_read`, also check that each event to replay can be parsed."""
        survey, complete_from = Survey(), await self._inbox_complete_from()
        async for batch in self._scan(events, "counting"):
            survey.add(batch)
            if must_read:
                rebuild.check_readable(self._consumer.contract, _to_replay(batch, complete_from))
        self._say(str(survey))
        self._check_overtaken(survey.first_overtaken)
        return survey

    async def _inbox_complete_from(self) -> UUID:
        """Return the event id from which the inbox is complete."""
        return first_id(await history.complete_since(self._database, "inbox"))

    async def _prepare(self, paused: Pause, survey: Survey, tables: list[str]) -> Pause:
        """Withdraw parked events so that they are delivered again, and empty `tables`.

        The same transaction changes the pause's holder, so that a resumed run does not empty the tables again.
        """
        async with self._database.transaction("parking") as transaction:
            await pause.require(transaction, paused)
            subjects = survey.parked if tables else survey.blocked
            await withdrawal.withdraw(transaction, {subject: survey.parked[subject] for subject in subjects})
            if not tables:
                return paused
            await rebuild.empty(transaction, tables)
            await rebuild.check_kept(transaction, tables)
            await pause.release(transaction, paused)
            return await pause.take(transaction, self._name)

    async def _replay(self, events: History, survey: Survey, paused: Pause) -> None:
        """Replay the previously handled events. Do this before `_handle`, because missing events may depend on them."""
        complete_from, count = await self._inbox_complete_from(), 0
        async for batch in self._scan(events, "replaying", survey):
            due = await self._envelopes(_to_replay(batch, complete_from, paused.since))
            await rebuild.replay(self._database, self._consumer, due, paused.since, self._tables)
            count += len(due)
        self._say(f"{count} events replayed; suppressed: {self._take_outputs()}")

    async def _handle(self, events: History, survey: Survey, paused: Pause) -> int:
        """Handle the missing events, and return the number of past events that are parked."""
        processor, count, parked = Processor(self._consumer, self._database), 0, 0
        async for batch in self._scan(events, "backfilling", survey):
            self._check_overtaken(next((event for event, found in batch if found.state == "overtaken"), None))
            due = await self._envelopes(event for event, found in batch if found.state in ("missing", "overtaken"))
            await processor.process(due)
            count += len(due)
            if self._options.late:
                late = [  # includes events that an interrupted run handled but did not mark
                    event.id
                    for event, found in batch
                    if found.state in ("overtaken", "parked") or (found.handled_at and found.handled_at >= paused.since)
                ]
                await self._database.fetch(MARK_LATE, {"ids": late})
            parked += (await self._database.fetch(COUNT_PARKED, {"ids": [event.id for event, _ in batch]}))[0][0]
        self._say(f"{count} events backfilled; they caused: {self._take_outputs()}")
        if survey.counts["handled"] and not (count or self._options.rebuild):
            self._say("no event was missing; to refill emptied tables, use --rebuild")
        return parked

    async def _scan(self, events: History, activity: str, survey: Survey | None = None) -> AsyncIterator[Compared]:
        """Yield each batch of events with their states in the inbox, and report the progress."""
        comparison = Comparison(self._database, in_sequence=bool(survey and survey.is_in_sequence))
        done, reported_at = 0, time.monotonic()
        async for batch in events.batches():
            yield await comparison.compare(batch)
            done += len(batch)
            if time.monotonic() - reported_at >= self.progress_seconds:
                self._say(f"{activity}: {done}" + (f" of {survey.counts.total()}" if survey else ""))
                reported_at = time.monotonic()

    async def _envelopes(self, events: Iterable[Row[Any]]) -> list[Envelope]:
        """Return the events as the broker would deliver them. A malformed event is parked, as a consumer would do."""
        envelopes = []
        for event in events:
            body = body_of(event.source, [event])
            try:
                envelopes.append(Envelope.parse(body))
            except MalformedEventError as error:
                async with self._database.transaction("parking") as transaction:
                    await park(transaction, Parked(event.id, event.source, event.type, None, body), str(error))
        return envelopes

    def _count_outputs(self, changes: Changes) -> None:
        timers = sum(map(bool, changes.state(Schedule).all.values()))
        self._outputs.update(events=len(emitted(changes)), effects=len(changes.state(Requests).all), timers=timers)

    def _take_outputs(self) -> str:
        """Format the counts of what the handlers have produced, and reset the counts."""
        return ", ".join(f"{self._outputs.pop(kind, 0)} {kind}" for kind in ("events", "effects", "timers"))


def _to_replay(batch: Compared, complete_from: UUID, emptied_at: datetime | None = None) -> list[Row[Any]]:
    """Select the events that a rebuild replays, with their events, effects and timers suppressed.

    Overtaken events (missing, but a later event was handled) are included, because the later event may already have
    caused their effects. So are events older than `complete_from`, because the inbox cannot tell if they were handled.
    """
    return [
        event
        for event, found in batch
        if found.state == "overtaken"
        or (found.handled_at and (emptied_at is None or found.handled_at < emptied_at))
        or (found.state == "missing" and event.id < complete_from and not event.is_recent)
    ]
