"""Deduplicates webhooks through the table `inbox`, in the transaction that handles them.

The inbox also holds consumed events. A webhook's row differs by its source `webhook:<sender>`, and its `sequence` is a
checksum of the body. A duplicate increments `seen`: that write makes its response wait until the original's commit has
reached the standby.

Each webhook has a second row, its *alias*, through which the index on `subject` finds it whatever its time. The alias'
`subject` is the webhook's id with the checksum in place of the time. The two rows' ids differ in the last bit.
"""

import zlib
from datetime import UTC, datetime, timedelta
from uuid import UUID

from sqlalchemy import text

from chassis.data import Database, Transaction
from chassis.data.ids import Lineage
from chassis.messaging.publishing.outbox import Declared
from chassis.schema.tables import INBOX_RETENTION_DAYS
from chassis.values import printable
from chassis.values.ids import hashed_uuid7
from chassis.webhooks.senders import Delivery

SOURCE = "webhook:"  # the prefix of the sender's name in the column `source`
# Reject older deliveries, because their inbox rows may have been dropped.
MAX_AGE = timedelta(days=INBOX_RETENTION_DAYS - 1)
# Reject later times: a row for a day that has no table partition yet would prevent that partition's creation.
MAX_AHEAD = timedelta(days=1)

RECORD = text("""
    WITH alias AS (
        INSERT INTO inbox (id, source, type, subject, sequence) VALUES (:alias_id, 'webhook:', '', :alias, 0)
        ON CONFLICT DO NOTHING)
    INSERT INTO inbox (id, source, type, subject, sequence) VALUES (:id, :source, :type, :subject, :checksum)
    ON CONFLICT (id) DO UPDATE SET seen = inbox.seen + 1
    RETURNING seen, now() AS now
""")
LOCK = text("SELECT pg_advisory_xact_lock(uuid_hash_extended(:alias, 0))")
FIRST_ATTEMPT = text("SELECT id FROM inbox WHERE subject = :alias")


def id_of(sender: str, delivery: Delivery) -> UUID:
    """Return the inbox id: a UUIDv7 of `delivery.created` and a hash, so that each redelivery finds the same row.

    Raises `ValueError` if the delivery is too old, or too far in the future, for the inbox to deduplicate.
    """
    age, created = datetime.now(UTC) - delivery.created, delivery.created.isoformat(timespec="seconds")
    if age > MAX_AGE:
        raise ValueError(f"it was created at {created}, and duplicates are recognized for {MAX_AGE.days} days only")
    if -age > MAX_AHEAD:
        raise ValueError(f"it was created at {created}, which is in the future")
    return hashed_uuid7(delivery.created, sender, delivery.id)


async def first_id(database: Database, transaction: Transaction, id_: UUID, body: bytes) -> UUID:
    """Return the id of an earlier attempt that differs only in `created`, or else `id_`. Waits for one in flight.

    Some senders state only the attempt's time. The search has its own connection: under SERIALIZABLE, it would make
    deliveries about other subjects conflict.
    """
    same = {"alias": _alias(id_, body)}
    await transaction.access.fetch(LOCK, same)
    rows = await database.upkeep.fetch(FIRST_ATTEMPT, same, reset=False)
    return next((UUID(int=row.id.int ^ 1) for row in rows), id_)


def _alias(id_: UUID, body: bytes) -> UUID:
    return UUID(int=_checksum(body) << 80 | id_.int % 2**80)


def _checksum(body: bytes) -> int:
    return zlib.crc32(body) >> 1  # the column is signed


async def record(transaction: Transaction, id_: UUID, sender: str, delivery: Delivery, body: bytes = b"") -> bool:
    """Write a delivery's row, and return whether it is new. Waits for a transaction that has written the same row."""
    values = {"id": id_, "source": SOURCE + sender, "type": printable(delivery.type), "subject": delivery.subject}
    values |= {"checksum": _checksum(body), "alias": _alias(id_, body), "alias_id": UUID(int=id_.int ^ 1)}
    [row] = await transaction.access.fetch(RECORD, values)
    transaction.now = row.now
    transaction.state(Lineage).begin(id_, delivery.subject, service=transaction.state(Declared).service)
    return bool(row.seen == 1)
