"""Withdraws parked (dead-lettered) events, so that a backfill redelivers them after their aggregates' earlier events.

Retention may drop an event from the outbox before the backfill reaches the event. So its row stays in `parked` as a
copy until the backfill ends. The row gets a new id and no subject (aggregate id), so that it blocks no other event.
"""

from collections.abc import Collection, Mapping
from uuid import UUID

from sqlalchemy import text

from chassis.data import Database, Transaction
from chassis.messaging.consuming.handling import Consumer
from chassis.messaging.consuming.processing import Processor
from chassis.messaging.consuming.suspects import POISON_REASON
from chassis.messaging.events import Envelope, MalformedEventError
from chassis.messaging.parked.replaying import lift

REASON = "kept for an unfinished backfill: resume or cancel that"

WITHDRAW = text("""
    WITH taken AS (
        SELECT id FROM parked WHERE id = ANY(CAST(:ids AS uuid[])) AND subject IS NOT NULL AND reason <> :lethal
        FOR UPDATE
    ), kept AS (
        UPDATE parked SET id = gen_random_uuid(), subject = NULL, reason = :reason, state = 'dead', retry_at = NULL
        WHERE id = ANY(ARRAY(TABLE taken))
    )
    DELETE FROM inbox WHERE id = ANY(ARRAY(TABLE taken))
""")
WITHDRAWN = text("SELECT id, body FROM parked WHERE subject IS NULL AND reason = :reason ORDER BY position")
IS_RECEIVED = text("SELECT true FROM inbox WHERE id = :id")
DISCARD = text("DELETE FROM parked WHERE id = :id")


async def withdraw(transaction: Transaction, by_subject: Mapping[UUID, Collection[UUID]]) -> None:
    """Make these parked events count as missing, and lift the quarantine of their subjects."""
    ids = [id_ for each in by_subject.values() for id_ in each]
    await transaction.access.fetch(WITHDRAW, {"ids": ids, "lethal": POISON_REASON, "reason": REASON})
    await lift(transaction, by_subject)


async def restore(database: Database, consumer: Consumer) -> int:
    """Re-park the withdrawn events that the backfill has not delivered, and return their number."""
    processor, count = Processor(consumer, database), 0
    for row in await database.fetch(WITHDRAWN, {"reason": REASON}):
        try:
            envelope = Envelope.parse(row.body)
        except MalformedEventError:
            count += 1  # the row stays parked without a subject, like any malformed event
            continue
        if not await database.fetch(IS_RECEIVED, {"id": envelope.id}):
            await processor.park(envelope, "was parked before a backfill, which has not reached it")
            count += 1
        await database.fetch(DISCARD, {"id": row.id})
    return count
