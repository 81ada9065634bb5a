"""Chooses which of the parked (failed and stored) events are retried next.

Only the first parked event of a subject (an aggregate's id) is scheduled, by its `retry_at`. A *kind* of failure is an
event type together with an error class. All kinds get an equal share of an instance's time (*fair queueing*), so that
handlers which hang get few turns. Within a kind, half of each batch goes to the subjects that have been due longest, so
that none starves. The other half goes to the subjects with the fewest retries, newest first, because those are the most
likely to succeed. The cost of each statement is independent of the number of parked events.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from sqlalchemy import Row, text

from chassis.data import Database, Transaction
from chassis.messaging.consuming.processing import BATCH

MIN_SUBJECTS = 2  # subjects in a batch while retries fail
FIRST = UUID(int=0)
NOT_FAILED = ""  # the kind of an event that has only waited behind another
IS_FIRST = "id = (SELECT id FROM parked AS first WHERE first.subject = parked.subject ORDER BY position LIMIT 1)"
IS_UNSCHEDULED = "state = 'waiting' AND retry_at IS NULL"  # such an event is due as soon as it is its subject's first

# Finds the kinds of failure, with a skip scan of the index. `unblocked` lists the subjects whose first dead letter was
# dropped, replayed or superseded, so that their next event can be scheduled.
SURVEY = text(f"""
    WITH RECURSIVE kinds AS (
        (SELECT failure_kind, retry_at FROM parked WHERE retry_at IS NOT NULL ORDER BY 1, 2 LIMIT 1)
        UNION ALL
        SELECT next.* FROM kinds, LATERAL (
            SELECT failure_kind, retry_at FROM parked
            WHERE retry_at IS NOT NULL AND failure_kind > kinds.failure_kind ORDER BY 1, 2 LIMIT 1) AS next
    )
    SELECT ARRAY(SELECT failure_kind FROM kinds) AS kinds,
           ARRAY(SELECT failure_kind FROM kinds WHERE retry_at <= now() ORDER BY retry_at DESC) AS due,
           ARRAY(SELECT subject
                 FROM (SELECT subject FROM quarantine WHERE subject >= :start ORDER BY subject LIMIT :window) AS seen
                 WHERE (SELECT {IS_UNSCHEDULED} FROM parked
                        WHERE parked.subject = seen.subject ORDER BY position LIMIT 1)) AS unblocked,
           (SELECT subject FROM quarantine WHERE subject >= :start ORDER BY subject OFFSET :window LIMIT 1) AS start
""")  # noqa: S608  a constant of this module
UNBLOCK = text(f"""
    UPDATE parked SET retry_at = now() WHERE id = ANY(ARRAY(
        SELECT id FROM parked WHERE {IS_UNSCHEDULED} AND id = ANY(ARRAY(
            SELECT (SELECT id FROM parked WHERE parked.subject = given.subject ORDER BY position LIMIT 1)
            FROM unnest(CAST(:subjects AS uuid[])) AS given (subject)))
        FOR UPDATE SKIP LOCKED))
""")  # noqa: S608  a constant of this module
# Selects the next batch of one kind. Locked rows are skipped, because another instance is retrying them. Each subject
# gets an equal share of the batch. `IS TRUE` keeps the planner from reading all due rows through the index
# `parked_due`, and sorting them.
DUE = text(f"""
    WITH longest_due AS (
        SELECT subject FROM parked WHERE failure_kind = :kind AND retry_at <= now() AND {IS_FIRST}
        ORDER BY retry_at LIMIT :half FOR UPDATE SKIP LOCKED
    ), least_retried AS (
        SELECT subject FROM parked
        WHERE failure_kind = :kind AND retry_at IS NOT NULL AND (retry_at <= now()) IS TRUE AND {IS_FIRST}
          AND subject <> ALL(ARRAY(SELECT subject FROM longest_due))
        ORDER BY retries, position DESC LIMIT :half FOR UPDATE SKIP LOCKED
    ), chosen AS (
        SELECT subject, 2 * row_number() OVER () AS rank FROM longest_due
        UNION ALL SELECT subject, 2 * row_number() OVER () + 1 FROM least_retried
    )
    SELECT id, source, type, chosen.subject, reason, body,
           coalesce(date_part('epoch', now() - failing_since), 0) AS failing_seconds
    FROM chosen, LATERAL (
        SELECT *, bool_and(state <> 'dead') OVER (ORDER BY position) AS free FROM parked
        WHERE parked.subject = chosen.subject ORDER BY position LIMIT :batch / (SELECT count(*) FROM chosen)) AS events
    WHERE free ORDER BY rank, position
""")  # noqa: S608  a constant of this module


@dataclass
class Share:
    """One kind's usage: its `seconds` of retry time beyond the other kinds, and the events `handled` last time."""

    seconds: float = 0.0
    handled: int = 0


class Schedule:
    """Chooses the batches that one instance retries."""

    window = 250  # how many subjects one survey checks for being unblocked

    def __init__(self, database: Database) -> None:
        self._database = database
        self._shares: dict[str, Share] = {}
        self._start = FIRST  # the subject at which the next survey starts

    @property
    def empty(self) -> bool:
        """Whether no retry was scheduled at the last check."""
        return not self._shares

    async def next_turn(self) -> tuple[Share, Sequence[Row[Any]]]:
        """Return the next kind's share, and its due events and their successors. The caller updates the share."""
        for kind in sorted(await self._due_kinds(), key=lambda kind: self._shares[kind].seconds):
            share = self._shares[kind]
            half = min(max(MIN_SUBJECTS // 2, share.handled), BATCH // 2)
            if rows := await self._database.fetch(DUE, {"kind": kind, "half": half, "batch": BATCH}):
                lead = share.seconds
                for each in self._shares.values():  # rebase to 0, so that an idle kind cannot save up time
                    each.seconds = max(0.0, each.seconds - lead)
                return share, rows
        return Share(), []

    async def _due_kinds(self) -> list[str]:
        [found] = await self._database.fetch(SURVEY, {"start": self._start, "window": self.window})
        self._start = found.start or FIRST
        due: list[str] = found.due
        if found.unblocked:
            await self._database.fetch(UNBLOCK, {"subjects": found.unblocked})
            due = [NOT_FAILED, *due]
        self._shares = {kind: self._shares.get(kind, Share()) for kind in (*found.kinds, *due)}
        return due


async def unblock(transaction: Transaction, subjects: Collection[UUID]) -> None:
    """Schedule the first event of each of these subjects, if it has only waited behind another."""
    await transaction.access.fetch(UNBLOCK, {"subjects": list(subjects)})
