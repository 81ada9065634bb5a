"""Events as the relay sends them: outbox rows as CloudEvents JSON, with AMQP properties that repeat some fields.

Events with the same routing key share a message, in CloudEvents' *JSON batch format*. Publishing, routing, delivering
and acknowledging a message costs much the same however many events the message has.
"""

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import Any, NamedTuple
from uuid import UUID

import aio_pika
from pydantic_core import from_json, to_json
from sqlalchemy import Row

UNKNOWN = UUID(int=0)  # a placeholder for `Stored.after`; no event has this id
ONE = "application/cloudevents+json"
SEVERAL = "application/cloudevents-batch+json"
MESSAGE_BYTES = 2**20  # the size limit of a message with several events; RabbitMQ 4 allows 16 MiB by default
ATTRIBUTES_BYTES = 1024  # an upper bound on what the envelope adds to an event's data


class Stored(NamedTuple):
    """The in-memory copy of an outbox row, kept by the process that wrote the row.

    `after` is the id of the event that must be published first: the last unpublished event of the same `subject`
    (aggregate). `after` is `UNKNOWN` if the relay must read the outbox to find out. `begun_at` is `created_at` by the
    monotonic clock.
    """

    id: UUID
    partition: int
    type: str
    subject: UUID
    sequence: int
    data: str
    correlation_id: UUID
    causation_id: UUID | None
    traceparent: str | None
    created_at: datetime
    after: UUID | None
    begun_at: float


OutboxRow = Row[Any] | Stored


class Message(aio_pika.Message):
    """A persistent message made of outbox rows. All rows have the same partition and type."""

    __slots__ = ("routing_key",)

    def __init__(self, source: str, rows: Sequence[OutboxRow]) -> None:
        """`source` is the publishing service. The broker rejects the message unless `source` is the logged-in user."""
        first = rows[0]
        super().__init__(
            body_of(source, rows),
            content_type=ONE if len(rows) == 1 else SEVERAL,
            delivery_mode=aio_pika.DeliveryMode.PERSISTENT,
            message_id=str(first.id),
            type=first.type,
            user_id=source,
            timestamp=first.created_at,
        )
        # Unset aio-pika's default of 0: since RabbitMQ 4.3, messages without a priority overtake those with priority 0.
        self.priority = None
        self.routing_key = f"p{first.partition:02d}.{first.type}"


def body_of(source: str, rows: Sequence[OutboxRow]) -> bytes:
    """Return the JSON of one event, or of a batch. Each row's `data` is JSON text, and is copied unparsed."""
    events = ", ".join(f'{_attributes(source, row)[:-1]}, "data": {row.data}}}' for row in rows)
    return (events if len(rows) == 1 else f"[{events}]").encode()


def size_bytes(text: str) -> int:
    return len(text) if text.isascii() else len(text.encode())


def is_large(row: OutboxRow) -> bool:
    """Whether this event alone may exceed `MESSAGE_BYTES`."""
    return size_bytes(row.data) + ATTRIBUTES_BYTES > MESSAGE_BYTES


def split(rows: Iterable[OutboxRow]) -> list[list[OutboxRow]]:
    """Divide events into messages of at most `MESSAGE_BYTES`. A larger event is alone in its message."""
    messages: list[list[OutboxRow]] = []
    free_bytes = 0
    for row in rows:
        needed_bytes = size_bytes(row.data) + ATTRIBUTES_BYTES
        if needed_bytes > free_bytes:
            messages.append([])
            free_bytes = MESSAGE_BYTES
        messages[-1].append(row)
        free_bytes -= needed_bytes
    return messages


def events_in(body: bytes, content_type: str | None) -> list[Any]:
    """Return a message's events: parsed JSON for a batch, and the raw bytes for one event or a malformed batch."""
    if content_type != SEVERAL:
        return [body]
    try:
        events = from_json(body)
    except ValueError:
        return [body]
    return events if isinstance(events, list) and events else [body]


def _attributes(source: str, row: OutboxRow) -> str:
    """Return the envelope without its data, as JSON. `chassis.messaging.events.Envelope` describes it."""
    attributes = {
        "specversion": "1.0",
        "id": row.id,
        "source": source,
        "type": row.type,
        "subject": row.subject,
        "time": row.created_at,
        "datacontenttype": "application/json",
        "correlationid": row.correlation_id,
        "partition": row.partition,
        "sequence": row.sequence,
    }
    if row.causation_id:
        attributes["causationid"] = row.causation_id
    if row.traceparent:
        attributes["traceparent"] = row.traceparent
    if getattr(row, "resent", False):  # only the statements that may send an event again select it
        attributes["resent"] = True
    return to_json(attributes).decode()
