"""The inbox: ids of handled events, written in the transaction that handles the events.

So each event takes effect once: the service is an *idempotent consumer*.

A duplicate increments the column `seen`, because only a transaction that writes waits for the synchronous standby.
Otherwise the duplicate could be acknowledged while the first commit is not replicated, and a failover would lose the
event.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from uuid import UUID

from sqlalchemy import text

from chassis.data import Transaction
from chassis.messaging.events import Envelope
from chassis.messaging.new_fields import NEW_FIELDS
from chassis.messaging.partitions.ownership import Held, LostPartitionError

# Inserts a batch's ids. `seen` counts an event's deliveries, so the event is new if all of them are in this batch. To
# save round trips, the statement also returns whether the subject is quarantined, the database's time, the fields that
# newer code reads, and how many of the batch's partitions this instance still holds.
RECORD = text(f"""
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
           now() AS now, {NEW_FIELDS}, (
               SELECT count(*) FROM partitions
               JOIN unnest(CAST(:partitions AS int[]), CAST(:generations AS bigint[])) AS own (number, generation)
               USING (number, generation) WHERE holder = :holder
           ) AS held
    FROM recorded LEFT JOIN quarantine USING (subject)
""")  # noqa: S608  a constant of the chassis
LOCK_QUARANTINE = text("""
    SELECT subject FROM quarantine WHERE subject = ANY(CAST(:subjects AS uuid[])) ORDER BY subject FOR UPDATE
""")


@dataclass
class Inbox:
    """The inbox's result for a batch: the ids of the new events, and the quarantined subjects.

    A subject (an aggregate's id) is quarantined while one of its events is parked, which means set aside after a
    failure.
    """

    fresh: set[UUID]
    quarantined: set[UUID]
    new_fields: list[str]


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
    # Check the subjects of duplicates again. While the statement above waited for a concurrent transaction, that
    # transaction may have parked the event, and the statement's snapshot would not show the quarantine.
    subjects = {row.subject for row in rows if row.quarantined or row.id not in fresh}
    transaction.now = rows[0].now
    return Inbox(fresh, await lock_quarantined(transaction, subjects), rows[0].new_fields)


async def lock_quarantined(transaction: Transaction, subjects: Iterable[UUID]) -> set[UUID]:
    """Return those subjects that are quarantined. Locks them, so that no concurrent replay ends the quarantine."""
    if not subjects:
        return set()
    return {row.subject for row in await transaction.access.fetch(LOCK_QUARANTINE, {"subjects": list(subjects)})}
