"""Invariants 6, 7 and 10, as SQL queries: no work is stuck, no event is out of order, and none is applied twice."""

from collections.abc import Mapping
from uuid import UUID

import asyncpg

from quicksand.base.project import PROJECT
from quicksand.clients.database import CREATED_ID, INBOX_EVENTS, with_timers
from quicksand.verify import project
from quicksand.verify.report import Result
from quicksand.verify.scope import each_scoped
from quicksand.verify.snapshot import Snapshot

DEAD = ".dead"  # the suffix of the broker's dead-letter queues

# $1 is the project's word for a subject (an aggregate's id), for messages. $2 lists the effect kinds that poll.
LEFTOVERS = """
    SELECT 'never published', type || ' ' || id || ' of ' || $1 || ' ' || subject FROM outbox WHERE published_at IS NULL
    UNION ALL SELECT 'never performed', kind || ' of ' || $1 || ' ' || subject || coalesce(': ' || outcome, '')
        FROM effects WHERE open AND (kind <> ALL($2::text[]) OR created_at < now() - interval '5 seconds')
            AND subject NOT IN (SELECT parked.subject FROM parked JOIN effects USING (id) WHERE outcome = 'parked')
    UNION ALL SELECT 'rejected by the broker', $1 || ' ' || subject || ': ' || reason FROM outbox_blocked
    UNION ALL SELECT 'quarantined without a parked event', $1 || ' ' || subject FROM quarantine
        WHERE NOT EXISTS (SELECT FROM parked WHERE parked.subject = quarantine.subject)
"""
# A timer that has only just become due is not reported.
UNFIRED = """
    SELECT 'never fired', 'timer ' || kind || ' of ' || aggregate_id || coalesce(': ' || error, '') FROM timers
    WHERE due_at <= now() AND (error IS NOT NULL OR due_at < now() - interval '5 seconds')
"""
REJECTED_REPEATS = f"""
    SELECT id, subject, data ->> 'reason' AS reason FROM outbox
    WHERE type LIKE '%.repeat\\_rejected.v1' AND {CREATED_ID} >= $1
"""  # noqa: S608  a constant
BACKWARD = f"""
    SELECT id, source, subject, sequence, before, before_id
    FROM (SELECT *, lag(sequence) OVER handled AS before, lag(id) OVER handled AS before_id FROM {INBOX_EVENTS}
          WINDOW handled AS (PARTITION BY source, subject ORDER BY position)) AS row
    WHERE sequence < before
"""  # noqa: S608  a constant
EMITTED = "SELECT id, seq, sequence FROM outbox WHERE id = ANY($1)"
LATE = "SELECT count(*) FROM inbox WHERE source ^@ 'late:'"  # counts events from `quicksand backfill --late`
REPEATED = f"SELECT coalesce(sum(seen - 1), 0) FROM {INBOX_EVENTS} WHERE id >= $1"  # noqa: S608  a constant
# Finds events that were handled twice. Handling an event once emits all resulting events in one transaction, and so
# with one timestamp. Events that requested an effect are excluded, because the effect may emit more events later.
APPLIED_TWICE = """
    SELECT causation_id AS id, subject FROM (
        SELECT causation_id, subject FROM outbox WHERE id >= $1 AND causation_id IS NOT NULL
        GROUP BY causation_id, subject HAVING min(created_at) < max(created_at)) AS caused
    WHERE NOT EXISTS (SELECT FROM effects WHERE effects.causation_id = caused.causation_id)
"""


async def check_events(snapshot: Snapshot) -> list[Result]:
    """Check invariants 6, 7 and 10. Call this only after `snapshot.slices()` is exhausted."""
    return [
        await check_leftovers(snapshot),
        Result(7, "sequence", {"events handled": snapshot.deliveries.handled}),
        await check_sequence(snapshot),
        snapshot.deliveries.result,
        await check_duplicates(snapshot),
    ]


async def check_leftovers(snapshot: Snapshot) -> Result:
    """Invariant 6: there is no unpublished event, open effect, due timer or dead letter.

    A parked event or a rejected repeat must be explained.
    """
    result = Result(6, "leftovers")
    found = [
        *(await snapshot.fetch(LEFTOVERS, PROJECT.subject, project.invariants().polls)).items(),
        *(await each_scoped(await with_timers(snapshot.databases), snapshot.subjects, UNFIRED)).items(),
    ]
    left = [(f"{service}: {message}", name) for service, rows in found for message, name in rows]
    result.blame_each(left)
    parked = [(service, row) for service, rows in snapshot.parked.items() for row in rows]
    unexplained = [
        f"{service}: {row['type']} {row['id']} of {PROJECT.subject} {row['subject']}: {row['reason']}"
        for service, row in parked
        if not snapshot.is_explained(row)
    ]
    result.blame("parked: needs an operator (quicksand parked list SERVICE)", unexplained)
    for service, rows in (await snapshot.fetch(REJECTED_REPEATS, snapshot.since)).items():
        rejected = (row for row in rows if not snapshot.is_explained(row))
        names = [f"event {row['id']} of {PROJECT.subject} {row['subject']}: {row['reason']}" for row in rejected]
        result.blame(f"{service}: rejected a repeat that differs (runbook RepeatRejected)", names)
    dead = {queue: count for queue, count in snapshot.ready.items() if queue.endswith(DEAD)}
    result.blame("dead letters", [f"{count} in {queue}" for queue, count in dead.items()])
    result.counts = {
        "unpublished or unperformed": len(left),
        "parked": len(parked),
        "explained": len(parked) - len(unexplained),
        "dead letters": sum(dead.values()),
    }
    return result


async def check_sequence(snapshot: Snapshot) -> Result:
    """Invariant 7: each consumer handled the events of each source and subject in order.

    Events named with `--explained` are exempt, because an event that was republished by hand may arrive after later
    events.
    """
    result = Result(7, "sequence")
    backward = await _overtaken(snapshot)
    unexplained = [
        f"{consumer} handled {row['sequence']} of {row['source']} after {row['before']}:"
        f" event {row['id']} of {PROJECT.subject} {row['subject']}"
        for consumer, rows in backward.items()
        for row in rows
        if not snapshot.is_explained(row)
    ]
    result.counts = {
        "backwards": result.blame(f"an event of {PROJECT.a_subject} was handled before an earlier one", unexplained),
        "explained": sum(map(len, backward.values())) - len(unexplained),
    }
    if late := sum(row[0] for [row] in (await snapshot.fetch(LATE)).values()):
        result.counts["accepted late"] = late
    return result


async def _overtaken(snapshot: Snapshot) -> dict[str, list[asyncpg.Record]]:
    """Return, by consumer, the events that were handled after a later one of their source and subject.

    A lower `sequence` alone does not prove that, because each aggregate of a subject counts its events from 1.
    """
    lower = await snapshot.fetch(BACKWARD)
    ids = [row[column] for rows in lower.values() for row in rows for column in ("id", "before_id")]
    outboxes = await snapshot.fetch(EMITTED, ids) if ids else {}
    emitted = {row["id"]: row for rows in outboxes.values() for row in rows}
    return {
        consumer: [row for row in rows if not _was_emitted_so(row, emitted, snapshot.since)]
        for consumer, rows in lower.items()
    }


def _was_emitted_so(handled: asyncpg.Record, emitted: Mapping[UUID, asyncpg.Record], kept_since: UUID) -> bool:
    """Whether the publisher emitted this event after the one that was handled before it, with these numbers."""
    first, second = emitted.get(handled["before_id"]), emitted.get(handled["id"])
    if first is None or second is None:
        # After the outbox's retention the order is unknown, because an id has the time of its first cause.
        return bool(min(handled["before_id"], handled["id"]) < kept_since)
    numbers_match = (first["sequence"], second["sequence"]) == (handled["before"], handled["sequence"])
    return bool(numbers_match and first["seq"] < second["seq"])


async def check_duplicates(snapshot: Snapshot) -> Result:
    """Invariant 10: an event may be redelivered, but takes effect only once."""
    repeated = await snapshot.fetch(REPEATED, snapshot.since)
    result = Result(10, "deliveries", {"repeated": sum(row[0] for [row] in repeated.values())})
    for service, rows in (await snapshot.fetch(APPLIED_TWICE, snapshot.since)).items():
        unexplained = (row for row in rows if not snapshot.is_explained(row))
        names = [f"event {row['id']} of {PROJECT.subject} {row['subject']}" for row in unexplained]
        result.blame(f"{service} applied an event twice", names)
    return result
