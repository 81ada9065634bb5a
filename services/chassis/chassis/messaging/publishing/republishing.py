"""Republishes past events to one subscriber whose queue was lost. Republished events may arrive after newer ones.

Events are routed to the subscriber's own binding (`<service>.p03.#`), so that no other service receives them again. The
subscriber's inbox ignores events that were already handled, and those from before its subscription are dropped. The
start time must be within the minimum retention period, for which every outbox and inbox is complete.
"""

import asyncio
from collections.abc import Sequence
from datetime import UTC, datetime
from typing import Any

from sqlalchemy import Row, text

from chassis.data import Database
from chassis.messaging.broker import Publisher
from chassis.messaging.events import Contract
from chassis.messaging.link import ANSWER_SECONDS
from chassis.messaging.publishing.barrier import pass_barrier
from chassis.messaging.publishing.message import Message
from chassis.schema.tables import OUTBOX_RETENTION_DAYS

PUBLISHED = text("""
    SELECT id, shard AS partition, type, subject, sequence, CAST(data AS text) AS data, correlation_id, causation_id,
           traceparent, created_at, seq, true AS resent
    FROM outbox WHERE published_at IS NOT NULL AND created_at >= :since AND type = ANY(CAST(:types AS text[]))
    ORDER BY seq
""")
# The start of the oldest day that the outbox is guaranteed to keep. The outbox is partitioned by UTC day.
EARLIEST = text("SELECT CAST(current_date - CAST(:days AS int) AS timestamp) AT TIME ZONE 'UTC'")
# Disables the idle timeout, because decoding the events of several days may take longer than that timeout.
NO_IDLE_TIMEOUT = text("SELECT set_config('idle_in_transaction_session_timeout', '0', true)")


class TooOldError(SystemExit):
    """The outbox no longer has all requested events. The process prints one line, and exits with status 1."""


async def published_since(
    database: Database, publisher: Contract, subscriber: Contract, since: datetime
) -> Sequence[Row[Any]]:
    """Return the subscriber's published events from `since` on. Raises `TooOldError`, `StandbyTimeoutError`."""
    types = [event.type for event in subscriber.consumes.get(publisher.vhost, ())]
    async with database.engines["primary"].begin() as connection:
        earliest: datetime = (await connection.execute(EARLIEST, {"days": OUTBOX_RETENTION_DAYS})).scalar_one()
        if since < earliest:
            raise TooOldError(
                f"--since: only the last {OUTBOX_RETENTION_DAYS} days can be republished, from"
                f" {earliest.astimezone(UTC):%Y-%m-%dT%H:%M:%SZ} on; choose that time or a later one, or use backfill"
            )
        await connection.execute(NO_IDLE_TIMEOUT)
        rows: Sequence[Row[Any]] = (await connection.execute(PUBLISHED, {"since": since, "types": types})).all()
        await pass_barrier(connection)
    return rows


async def republish(rows: Sequence[Row[Any]], publisher: Publisher, source: str, subscriber: Contract) -> None:
    """Publish these events again, in order. Each is confirmed before the next is sent.

    Raises `DeliveryError` if the broker rejects one, and one of `BROKER_ERRORS` if the broker does not respond.
    """
    for row in rows:
        key = f"{subscriber.queue(row.partition)}.{row.type}"
        async with asyncio.timeout(ANSWER_SECONDS):
            await publisher.publish(Message(source, [row]), mandatory=True, routing_key=key)
