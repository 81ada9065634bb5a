"""Delayed retries: events that have failed are retried from the database, each subject with its own backoff.

Any instance retries them, also after a restart with corrected code. So nothing has to be replayed after a repair. An
event that still fails after `give_up_seconds` is left to a person. Effects are never retried here, because that would
repeat a call.

Retries have a budget. While they fail, an instance tries few subjects a second, however many there are. Successes make
the next batch larger, so that a backlog drains quickly after a repair.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from sqlalchemy import Row, text

from chassis.data import Database
from chassis.data.database import retrying
from chassis.data.isolation import BatchLimit, Progress, isolating
from chassis.messaging import metrics, spans
from chassis.messaging.consuming.handling import Consumer, labels, rehandle
from chassis.messaging.consuming.processing import BATCH
from chassis.messaging.consuming.suspects import LETHAL, counted
from chassis.messaging.events import Envelope, MalformedEventError
from chassis.messaging.parked.parking import Parked, described, reason_for, report
from chassis.messaging.parked.replaying import lift, take
from chassis.runtime import Loop
from chassis.schema.tables import BEHIND, NEEDS_NO_PERSON
from chassis.telemetry import get_logger

IDLE_SECONDS = 5.0  # between checks for events that other instances have set aside
STEP_SECONDS = 0.25  # between steps while retries fail or are not due
FEWEST = 2  # subjects in such a step
FIRST = UUID(int=0)

# A step looks at the newest rows, and at a window that moves through all others. So its cost does not grow with them.
NEXT_WINDOW = text("""
    SELECT EXISTS (SELECT FROM parked WHERE reason ~ :retried) AS candidates,
           EXISTS (SELECT FROM parked WHERE reason ~ :retried AND reason <> :behind) AS failures,
           (SELECT id FROM parked WHERE id >= :start ORDER BY id OFFSET :window LIMIT 1) AS start
""")
# A subject is due when half the time has passed for which it had failed before its last attempt. If more are due than
# the budget allows, the kinds of failure take turns, and within each the same ratio decides. So neither a frequent bug
# nor many old failures delay the retry of an event that has only met a lock.
DUE = text("""
    WITH heads AS (
        SELECT id, position, type, split_part(reason, ':', 2) AS error,
               date_part('epoch', last - parked_at) / (date_part('epoch', now() - last) + 0.001) AS ratio
        FROM parked, greatest(parked_at, (SELECT tried_at FROM suspects WHERE suspects.id = parked.id)) AS last
        WHERE id = ANY(ARRAY((SELECT id FROM parked ORDER BY id DESC LIMIT :window)
                             UNION (SELECT id FROM parked WHERE id >= :start ORDER BY id LIMIT :window)))
          AND reason ~ :retried AND now() - last >= least((last - parked_at) / 2, make_interval(secs => :max_backoff))
          AND position = (SELECT min(position) FROM parked AS first WHERE first.subject = parked.subject)
    ), ranked AS (
        SELECT array_agg(id ORDER BY turn, ratio, position) AS ids
        FROM (SELECT *, row_number() OVER (PARTITION BY type, error ORDER BY ratio, position) AS turn FROM heads) AS h
    ), due AS (
        SELECT subject FROM parked WHERE id = ANY(CAST((SELECT ids FROM ranked) AS uuid[]))
        ORDER BY array_position((SELECT ids FROM ranked), id) LIMIT :subjects FOR UPDATE SKIP LOCKED
    ), events AS (
        SELECT *, bool_and(reason ~ :retried) OVER (PARTITION BY subject ORDER BY position) AS free FROM parked
        WHERE subject = ANY(ARRAY(SELECT subject FROM due))
    )
    SELECT id, source, type, subject, reason, body, date_part('epoch', now() - parked_at) AS age_seconds FROM events
    WHERE free ORDER BY position LIMIT :events
""")
# Only a subject's first event is judged. A later one may have failed because the first was not committed.
FAILED = text("""
    WITH survived AS (
        UPDATE suspects SET tries = 0 WHERE id = ANY(ARRAY(SELECT id FROM parked WHERE subject = :subject))
    )
    UPDATE parked SET reason = :reason
    WHERE id = :id AND reason ~ :retried AND position = (SELECT min(position) FROM parked WHERE subject = :subject)
    RETURNING id
""")


@dataclass(frozen=True)
class Due:
    """An event whose retry is due."""

    row: Row[Any]
    envelope: Envelope


class Retries:
    """Retries the events of one service that were set aside."""

    max_backoff_seconds = 5.0
    give_up_seconds = 24 * 3600.0
    window = 250  # rows

    def __init__(self, consumer: Consumer, database: Database) -> None:
        self._consumer = consumer
        self._database = database
        self._limit = BatchLimit()
        self._handled = 0  # events in the last step
        self._start = FIRST  # of the window
        self.loop = Loop("retry of failed events", self.step, IDLE_SECONDS, window_seconds=STEP_SECONDS)

    async def step(self) -> bool:
        """Retry some due events. Returns whether any was handled, so that more may follow at once.

        Raises if the database is unavailable, or the chassis' own tables cannot be written.
        """
        subjects, self._handled = max(FEWEST, 2 * self._handled), 0
        due = await self._parsed(await self._due(subjects))
        if not due:
            return False
        async with counted(self._database, [each.envelope for each in due]) as allowed:
            if not allowed:
                await self._record(due[0].row, LETHAL)
            patience = self._database.patience_seconds
            await isolating(due[: len(allowed)], self._commit, self._failed, outage_seconds=patience, limit=self._limit)
        return self._handled > 0

    async def _due(self, subjects: int) -> Sequence[Row[Any]]:
        async with self._database.query("primary") as query:
            window = {"retried": NEEDS_NO_PERSON, "start": self._start, "window": self.window}
            found = (await query.execute(NEXT_WINDOW, {"behind": BEHIND, **window})).one()
            self._start = found.start or FIRST
            self.loop.interval_seconds = STEP_SECONDS if found.failures else IDLE_SECONDS
            if not found.candidates:
                return []
            limits = {"subjects": subjects, "events": BATCH, "max_backoff": self.max_backoff_seconds}
            return (await query.execute(DUE, window | limits)).all()

    async def _parsed(self, rows: Sequence[Row[Any]]) -> list[Due]:
        due = []
        for row in rows:
            try:
                due.append(Due(row, Envelope.parse(row.body)))
            except MalformedEventError as error:
                await self._record(row, described(error))
        return due

    async def _commit(self, due: Sequence[Due], progress: Progress) -> None:
        """Handle those of these events that are still parked, and that no other one is parked before."""
        contract = self._consumer.contract
        async with self._database.transaction("parking") as transaction:
            taken = await take(transaction, [each.row.id for each in due])
            events = {position: each.envelope for position, each in enumerate(due) if each.row.id in taken}
            if not events:
                return
            with spans.processing(contract, [each.envelope for each in due]) as batch:
                await rehandle(self._consumer, transaction, events, progress, batch)
            await lift(transaction, {envelope.subject for envelope in events.values()})
        self._handled += len(events)
        for envelope in events.values():
            metrics.processed(*labels(contract, envelope), "ok", envelope.time)
            get_logger().info("a retry has succeeded", type=envelope.type, subject=envelope.subject)

    async def _failed(self, due: Due, error: Exception) -> None:
        metrics.processed(*labels(self._consumer.contract, due.envelope), "retry", due.envelope.time)
        too_old = due.row.age_seconds > self.give_up_seconds
        await self._record(due.row, described(error) if too_old else reason_for(error))

    async def _record(self, row: Row[Any], reason: str) -> None:
        """Store why the event has failed, and log that if it is new."""
        values = {"id": row.id, "subject": row.subject, "reason": reason, "retried": NEEDS_NO_PERSON}
        async for attempt in retrying(self._database.patience_seconds):
            with attempt:
                async with self._database.transaction("parking") as transaction:
                    stored = await transaction.scalar(FAILED, values)
        if stored and reason.partition("\n")[0] != row.reason.partition("\n")[0]:
            report(Parked(row.id, row.source, row.type, row.subject, row.body), reason)
