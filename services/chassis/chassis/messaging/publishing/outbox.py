"""The transactional outbox: events are written as rows in the transaction that they are about.

`emit` adds a row to the caller's transaction and never commits. The relay publishes committed rows. After Chris
Richardson's *transactional outbox* pattern.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from sqlalchemy import text

from chassis.data import Changes, Transaction, Write
from chassis.data.database import Aggregate
from chassis.data.ids import uuid7
from chassis.messaging.events import Event
from chassis.messaging.publishing.message import ATTRIBUTES_BYTES, size_bytes
from chassis.telemetry import tracing

MAX_EVENT_BYTES = 16 * 2**20  # the lowest default of `max_message_size` among the supported RabbitMQ versions (4.x)

INSERT = """
    INSERT INTO outbox (id, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent)
    SELECT id, shard, type, subject, sequence, CAST(data AS jsonb), correlation_id, causation_id, traceparent
    FROM unnest(CAST(:outbox_id AS uuid[]), CAST(:outbox_shard AS int[]), CAST(:outbox_type AS text[]),
                CAST(:outbox_subject AS uuid[]), CAST(:outbox_sequence AS int[]), CAST(:outbox_data AS text[]),
                CAST(:outbox_correlation_id AS uuid[]), CAST(:outbox_causation_id AS uuid[]),
                CAST(:outbox_traceparent AS text[]))
         WITH ORDINALITY AS row (id, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, n)
    ORDER BY n
"""

BEGUN = text("""
    SELECT DISTINCT ON (subject) subject, traceparent FROM outbox
    WHERE subject = ANY(CAST(:subjects AS uuid[])) ORDER BY subject, seq
""")


@dataclass(frozen=True)
class Emission:
    """An emitted `event`, and the columns of its outbox row. `sequence` is the aggregate's version after it."""

    id: UUID
    shard: int
    type: str
    subject: UUID
    sequence: int
    data: str
    correlation_id: UUID
    causation_id: UUID | None
    traceparent: str | None = None
    event: Event | None = None

    @property
    def partition(self) -> int:
        """The subject's partition, which the outbox stores in its column `shard`."""
        return self.shard


class Emissions:
    def __init__(self) -> None:
        self.all: list[Emission] = []
        self.rows: list[Aggregate] = []  # that have emitted them
        self._written = 0

    def take_new(self) -> list[Emission]:
        new = self.all[self._written :]
        self._written = len(self.all)
        return new


def emit(session: Changes, aggregate: Aggregate, event: Event) -> None:
    """Add an event about this row to the transaction, and increase the row's version.

    The row is locked or new. If it was only read, and another transaction is faster, this one is repeated. A row that
    the transaction does not write raises `LookupError` before the commit.

    Raises `ValueError`, and changes nothing, if the event's message could exceed 16 MiB.
    """
    data = event.model_dump_json()
    spaces = data.count(",") + data.count(":")  # at most so many are added by Postgres' `jsonb`
    if (size := size_bytes(data) + spaces + ATTRIBUTES_BYTES) > MAX_EVENT_BYTES:
        raise ValueError(
            f"{event.type} of {event.subject} needs {size} bytes, and a message may have at most {MAX_EVENT_BYTES}:"
            " store the content elsewhere, and emit a reference to it"
        )
    aggregate.version = (aggregate.version or 0) + 1
    emissions = session.state(Emissions)
    emissions.rows.append(aggregate)
    emissions.all.append(
        Emission(
            id=uuid7(),
            shard=aggregate.partition,
            type=event.type,
            subject=event.subject,
            sequence=aggregate.version,
            data=data,
            correlation_id=session.cause.correlation_id,
            causation_id=session.cause.event_id,
            traceparent=tracing.current(),
            event=event,
        )
    )
    session.defer(_write)


def emitted(session: Changes) -> list[Emission]:
    """The events that this transaction has emitted so far, in sequence."""
    return session.state(Emissions).all


async def _write(changes: Changes) -> Write:
    emissions = changes.state(Emissions)
    for row in emissions.rows:
        if not changes.has(row):
            raise LookupError(
                f"{type(row).__name__} {row.id} has emitted an event, but this transaction does not write the row:"
                " get it with `locked`, or add it with `create`"
            )
    return Write("outbox", INSERT, columns(emissions.take_new()))


async def first_traceparents(session: Transaction, subjects: Sequence[UUID]) -> dict[UUID, str | None]:
    """The `traceparent` of each subject's first event, so that a deadline can continue the subject's trace."""
    if not subjects or tracing.tracer() is None:
        return {}
    rows = await session.execute(BEGUN, {"subjects": subjects})
    return {row.subject: row.traceparent for row in rows}


def columns(rows: list[Any]) -> dict[str, list[Any]]:
    """Turn rows into one array per column, so that one statement can insert any number of them."""
    return {name: [getattr(row, name) for row in rows] for name in rows[0].__dataclass_fields__}
