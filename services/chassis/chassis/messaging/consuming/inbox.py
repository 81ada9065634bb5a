"""The inbox: ids of handled events, written in the transaction that handles them, so that each takes effect once.

It makes the service an *idempotent consumer*.

A duplicate also writes something (`seen`). Otherwise its transaction would not wait for the synchronous standby. It
could be acknowledged while the first commit is not replicated, and a failover would lose the event.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from uuid import UUID

from sqlalchemy import text

from chassis.data import Transaction
from chassis.messaging.events import Envelope
from chassis.messaging.partitions.ownership import Held, LostPartitionError

RECORD = text("""
    WITH recorded AS (
        INSERT INTO inbox (id, source, type, subject, sequence, seen)
        SELECT id, source, type, subject, sequence, seen
        FROM unnest(CAST(:id AS uuid[]), CAST(:source AS text[]), CAST(:type AS text[]), CAST(:subject AS uuid[]),
                    CAST(:sequence AS int[]), CAST(:seen AS int[]))
             WITH ORDINALITY AS row (id, source, type, subject, sequence, seen, n)
        ORDER BY n
        ON CONFLICT (id) DO UPDATE SET seen = inbox.seen + excluded.seen
        RETURNING id, subject, seen
    )
    SELECT recorded.id, recorded.subject, recorded.seen, quarantine.subject IS NOT NULL AS quarantined,
           now() AS now, (
               SELECT count(*) FROM partitions
               JOIN unnest(CAST(:partitions AS int[]), CAST(:generations AS bigint[])) AS own (number, generation)
               USING (number, generation) WHERE holder = :holder
           ) AS held
    FROM recorded LEFT JOIN quarantine USING (subject)
""")
LOCK_QUARANTINE = text("""
    SELECT subject FROM quarantine WHERE subject = ANY(CAST(:subjects AS uuid[])) ORDER BY subject FOR UPDATE
""")


@dataclass
class Inbox:
    """The inbox's result for a batch: the ids of the new events, and the quarantined subjects."""

    fresh: set[UUID]
    quarantined: set[UUID]


async def record(transaction: Transaction, envelopes: Sequence[Envelope]) -> Inbox:
    """Write the ids of a batch, and return which are new. Raises `LostPartitionError` if a partition was taken over."""
    own = transaction.state(Held)
    held = {partition: own[partition] for partition in {each.partition for each in envelopes} & own.keys()}
    unique = {envelope.id: envelope for envelope in envelopes}
    copies = dict.fromkeys(unique, 0)
    for envelope in envelopes:
        copies[envelope.id] += 1
    columns = {
        "id": list(unique),
        "source": [envelope.source for envelope in unique.values()],
        "type": [envelope.type for envelope in unique.values()],
        "subject": [envelope.subject for envelope in unique.values()],
        "sequence": [envelope.sequence for envelope in unique.values()],
        "seen": list(copies.values()),
        "holder": own.holder,
        "partitions": list(held),
        "generations": list(held.values()),
    }
    rows = await transaction.access.fetch(RECORD, columns)
    if rows[0].held < len(held):
        raise LostPartitionError(f"other instances have taken over some of the partitions {sorted(held)}")
    fresh = {row.id for row in rows if row.seen == copies[row.id]}
    # A concurrent transaction may have parked a duplicate while this one waited for it with an older snapshot.
    subjects = {row.subject for row in rows if row.quarantined or row.id not in fresh}
    transaction.now = rows[0].now
    return Inbox(fresh, await lock_quarantined(transaction, subjects))


async def lock_quarantined(transaction: Transaction, subjects: Iterable[UUID]) -> set[UUID]:
    """Return the quarantined subjects among these, locked so that a concurrent replay cannot lift them."""
    if not subjects:
        return set()
    return {row.subject for row in await transaction.access.fetch(LOCK_QUARANTINE, {"subjects": list(subjects)})}
