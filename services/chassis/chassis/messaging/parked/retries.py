"""Delayed retries: events that have failed are retried from the database, with a backoff per subject (aggregate).

Failed events wait in the table `parked`. Any instance retries them, also after a restart with corrected code. So
nothing has to be replayed after a repair. An event that still fails `give_up_seconds` after its first failure is left
to an operator. Effects (durable jobs) are never retried here, because that would repeat an external call.

Retries have a budget. While retries fail, an instance tries only a few subjects a second, however many are waiting.
Successes make the next batch larger, so that a backlog drains quickly after a repair.
"""

import time
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any

from sqlalchemy import Row, text

from chassis.data import Database
from chassis.data.database import retrying
from chassis.data.errors import is_serialization_failure
from chassis.data.isolation import Batcher, Progress, isolating
from chassis.messaging import metrics, spans
from chassis.messaging.consuming.handling import Consumer, labels, rehandle
from chassis.messaging.consuming.processing import BATCH
from chassis.messaging.consuming.suspects import POISON_REASON, counted
from chassis.messaging.events import Envelope, MalformedEventError
from chassis.messaging.parked.parking import Outcome, Parked, outcome_of, report
from chassis.messaging.parked.replaying import lift, take
from chassis.messaging.parked.schedule import IS_FIRST, MIN_SUBJECTS, Schedule, unblock
from chassis.runtime import Loop
from chassis.telemetry import get_logger

IDLE_SECONDS = 5.0  # the interval between checks for events that other instances have set aside
STEP_SECONDS = 0.25  # the interval between steps while retries fail or are not due

# Only the failure of a subject's first event is recorded. A later event may have failed because the first was not
# committed. The backoff is half the time for which the event has been failing. `survived` resets the count of crashes
# that identifies poison messages, because the process has outlived this attempt.
FAILED = text(f"""
    WITH survived AS (
        UPDATE suspects SET tries = 0
        WHERE id = ANY(ARRAY(SELECT id FROM parked WHERE subject = :subject ORDER BY position LIMIT :batch))
    )
    UPDATE parked SET state = :state, reason = :reason, failure_kind = :failure_kind, retries = retries + 1,
        failing_since = coalesce(failing_since, now()),
        retry_at = CASE WHEN :state = 'retrying'
            THEN now() + least((now() - coalesce(failing_since, now())) / 2, make_interval(secs => :max_backoff)) END
    WHERE id = :id AND state <> 'dead' AND {IS_FIRST}
    RETURNING id
""")  # noqa: S608  a constant of the chassis


class _StepOverError(Exception):
    """Ends a step early. The rest of the batch stays due, because each further failure could last a whole timeout."""


@dataclass(frozen=True)
class Due:
    """A parked row that is due for a retry, with its parsed envelope."""

    row: Row[Any]
    envelope: Envelope


class Retries:
    """Retries the events of one service that were set aside."""

    max_backoff_seconds = 5.0
    give_up_seconds = 24 * 3600.0

    def __init__(self, consumer: Consumer, database: Database) -> None:
        self._consumer = consumer
        self._database = database
        self._batcher = Batcher[Due](lambda due: due.envelope.type)
        self._handled = self._failures = 0  # how many events succeeded and failed in this step
        self.schedule = Schedule(database)
        self.loop = Loop("retry of failed events", self.step, IDLE_SECONDS, window_seconds=STEP_SECONDS)
        database.watch.wakeups.listeners.append(self.loop.wake)

    async def step(self) -> bool:
        """Retry some due events. Returns whether any was handled, so that more may follow at once.

        Raises if the database is unavailable, or the chassis' own tables cannot be written.
        """
        share, rows = await self.schedule.next_turn()
        self.loop.interval_seconds = IDLE_SECONDS if self.schedule.empty else STEP_SECONDS
        self._handled = self._failures = 0
        began = time.monotonic()
        try:
            if due := await self._parsed(rows):
                with suppress(_StepOverError):
                    await self._retry(due)
        finally:
            share.seconds += time.monotonic() - began + (0 if self._handled else STEP_SECONDS)
            share.handled = self._handled
        return self._handled > 0

    async def _retry(self, due: Sequence[Due]) -> None:
        async with counted(self._database, [each.envelope for each in due]) as allowed:
            if not allowed:
                await self._record(due[0].row, Outcome("dead", POISON_REASON))
            seconds = self._database.patience_seconds
            await isolating(
                due[: len(allowed)], self._commit, self._failed, outage_seconds=seconds, batcher=self._batcher
            )

    async def _parsed(self, rows: Sequence[Row[Any]]) -> list[Due]:
        """Parse the rows' envelopes. A malformed row is left to an operator, and omitted from the result."""
        due = []
        for row in rows:
            try:
                due.append(Due(row, Envelope.parse(row.body)))
            except MalformedEventError as error:
                await self._record(row, outcome_of(error))
        return due

    async def _commit(self, due: Sequence[Due], progress: Progress) -> None:
        """Handle the events that are still parked, and have no other parked event before them."""
        if self._failures >= MIN_SUBJECTS:
            raise _StepOverError
        contract = self._consumer.contract
        async with self._database.transaction("parking") as transaction:
            taken = await take(transaction, [each.row.id for each in due])
            events = {position: each.envelope for position, each in enumerate(due) if each.row.id in taken}
            if not events:
                return
            with spans.processing(contract, [each.envelope for each in due]) as batch:
                await rehandle(self._consumer, transaction, events, progress, batch)
            subjects = {envelope.subject for envelope in events.values()}
            await lift(transaction, subjects)
            await unblock(transaction, subjects)
        self._handled += len(events)
        for envelope in events.values():
            metrics.processed(*labels(contract, envelope), "ok", envelope.time)
            get_logger().info("a retry has succeeded", type=envelope.type, subject=envelope.subject)

    async def _failed(self, due: Due, error: Exception) -> None:
        metrics.processed(*labels(self._consumer.contract, due.envelope), "retry", due.envelope.time)
        self._failures += 1
        outcome = outcome_of(error)
        too_old = due.row.failing_seconds > self.give_up_seconds and not is_serialization_failure(error)
        await self._record(due.row, replace(outcome, state="dead") if too_old else outcome)

    async def _record(self, row: Row[Any], outcome: Outcome) -> None:
        """Store why the event has failed, and log the reason if it has changed."""
        values = {"id": row.id, "subject": row.subject, "batch": BATCH, "max_backoff": self.max_backoff_seconds}
        async for attempt in retrying(self._database.patience_seconds):
            with attempt:
                async with self._database.transaction("parking") as transaction:
                    stored = await transaction.access.fetch(FAILED, values | outcome.columns(row.type))
        if stored and outcome.reason.partition("\n")[0] != row.reason.partition("\n")[0]:
            report(Parked(row.id, row.source, row.type, row.subject, row.body), outcome)
