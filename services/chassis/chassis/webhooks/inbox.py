"""Deduplicates webhooks through the table `inbox`, in the transaction that handles them.

Such a row has the source `webhook:<sender>` and the sequence 0. No outbox has its id. As for events, a duplicate also
writes (`seen`), so that its response waits until the first commit has reached the standby.
"""

from datetime import UTC, datetime, timedelta
from uuid import UUID

from sqlalchemy import text

from chassis.data import Transaction
from chassis.schema.tables import INBOX_RETENTION_DAYS
from chassis.values import printable
from chassis.values.ids import hashed_uuid7
from chassis.webhooks.senders import Delivery

SOURCE = "webhook:"  # before the sender's name
MAX_AGE = timedelta(days=INBOX_RETENTION_DAYS - 1)  # the row of an older delivery may have been dropped
MAX_AHEAD = timedelta(days=1)  # a row of a day without a partition would prevent that partition's creation

RECORD = text("""
    INSERT INTO inbox (id, source, type, subject, sequence) VALUES (:id, :source, :type, :subject, 0)
    ON CONFLICT (id) DO UPDATE SET seen = inbox.seen + 1
    RETURNING seen, now() AS now
""")


def id_of(sender: str, delivery: Delivery) -> UUID:
    """Return a UUIDv7 with the time `created` and 74 bits of a hash, so that each redelivery finds the same row.

    Raises `ValueError` if the inbox cannot deduplicate a delivery of that time.
    """
    age, created = datetime.now(UTC) - delivery.created, delivery.created.isoformat(timespec="seconds")
    if age > MAX_AGE:
        raise ValueError(f"it was created at {created}, and duplicates are recognized for {MAX_AGE.days} days only")
    if -age > MAX_AHEAD:
        raise ValueError(f"it was created at {created}, which is in the future")
    return hashed_uuid7(delivery.created, sender, delivery.id)


async def record(transaction: Transaction, id_: UUID, sender: str, delivery: Delivery) -> bool:
    """Write a delivery's row, and return whether it is new. Waits for a transaction that has written the same row."""
    values = {"id": id_, "source": SOURCE + sender, "type": printable(delivery.type), "subject": delivery.subject}
    [row] = await transaction.access.fetch(RECORD, values)
    transaction.now = row.now
    return bool(row.seen == 1)
