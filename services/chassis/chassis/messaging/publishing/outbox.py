"""The transactional outbox: events are written as rows in the same transaction as the change that they report.

`emit` notes an event in the caller's `Changes`, and never commits. Just before the commit, `_write` inserts all events
of the transaction in one statement. The relay publishes the committed rows. After Chris Richardson's *transactional
outbox* pattern.

The outbox's column `shard` holds what is called the partition everywhere else: the number of the event's queue.
"""

import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from operator import itemgetter
from typing import Any
from uuid import UUID

from sqlalchemy import text
from sqlalchemy.orm.attributes import instance_state

from chassis.data import Changes, Transaction, Write
from chassis.data.database import Aggregate
from chassis.data.ids import Lineage
from chassis.data.writes import Rows
from chassis.messaging.events import Contract, Event, published_by
from chassis.messaging.payloads import dump
from chassis.messaging.publishing.message import ATTRIBUTES_BYTES, UNKNOWN, Stored, size_bytes
from chassis.telemetry import tracing

MAX_EVENT_BYTES = 16 * 2**20  # the lowest default of `max_message_size` among the supported RabbitMQ versions (4.x)

# The result column `after` is the last unpublished event of the same subject (aggregate). To limit the rows read,
# `after` is the all-zero id `UNKNOWN` if the subject has 50 events or more. It also is under SERIALIZABLE, where the
# search would conflict with unrelated events on the same index page.
INSERT = """
    INSERT INTO outbox AS new (id, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent)
    SELECT id, shard, type, subject, sequence, CAST(data AS jsonb), correlation_id, causation_id, traceparent
    FROM unnest(CAST(:outbox_id AS uuid[]), CAST(:outbox_shard AS int[]), CAST(:outbox_type AS text[]),
                CAST(:outbox_subject AS uuid[]), CAST(:outbox_sequence AS int[]), CAST(:outbox_data AS text[]),
                CAST(:outbox_correlation_id AS uuid[]), CAST(:outbox_causation_id AS uuid[]),
                CAST(:outbox_traceparent AS text[]))
         WITH ORDINALITY AS row (id, shard, type, subject, sequence, data, correlation_id, causation_id, traceparent, n)
    ORDER BY n
    RETURNING id, seq, subject, created_at, extract(epoch FROM statement_timestamp() - created_at) AS age_seconds,
        CASE WHEN current_setting('transaction_isolation') = 'serializable' THEN CAST(repeat('0', 32) AS uuid) ELSE (
            SELECT CASE WHEN count(*) < 50 THEN (array_agg(id ORDER BY seq DESC) FILTER (WHERE published_at IS NULL))[1]
                        ELSE CAST(repeat('0', 32) AS uuid) END
            FROM (SELECT id, seq, published_at FROM outbox WHERE subject = new.subject LIMIT 50) AS earlier
        ) END AS after
"""

BEGUN = text("""
    SELECT DISTINCT ON (subject) subject, traceparent FROM outbox
    WHERE subject = ANY(CAST(:subjects AS uuid[])) ORDER BY subject, seq
""")


@dataclass(frozen=True)
class Emission:
    """An emitted `event`, with the columns of its outbox row. `sequence` is the aggregate's version after the event."""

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
    caused_at: datetime | None = None

    @property
    def partition(self) -> int:
        """The subject's partition, which the outbox stores in its column `shard`."""
        return self.shard


class Declared:
    """The event types that a service may emit. Without a contract, all types are allowed."""

    def __init__(self, contract: Contract | None = None) -> None:
        self._contract = contract
        self._types = {event.type for event in contract.publishes} if contract else set()

    @property
    def service(self) -> str:
        return self._contract.service if self._contract else ""

    def published(self, event: Event) -> Event:
        """Return the event with the type under which it is published. Raises `ValueError` if that is not declared."""
        if self._contract is None or event.type in self._types:
            return event
        named = published_by(self.service, type(event))
        if named.type not in self._types:
            raise ValueError(
                f"{self.service} emits {named.type}, which the broker would reject: add"
                f" {named.__name__} to CONTRACT.publishes, and run quicksand generate"
            )
        return named.model_construct(**vars(event))


class Emissions:
    """The events that one transaction has emitted."""

    def __init__(self) -> None:
        self.stored: list[Stored] = []
        self.all: list[Emission] = []
        self.versions: dict[object, list[int]] = {}  # the emitted versions, keyed by the aggregate's ORM state
        self._written = 0

    def take_new(self) -> list[Emission]:
        new = self.all[self._written :]
        self._written = len(self.all)
        return new


def emit(session: Changes, aggregate: Aggregate, event: Event) -> None:
    """Add an event to the outbox. It is published if and only if `session`, the caller's `Changes`, is committed.

    This increases the aggregate's `version`. The aggregate should be locked or new. If the aggregate was only read, and
    another transaction changes the row first, the handler is retried. If the aggregate does not belong to the
    transaction, `LookupError` is raised before the commit.

    Raises `ValueError`, and changes nothing, if the event's message could exceed 16 MiB, or if the service's `Contract`
    does not publish the event's type.

    ```python
    emit(changes, booking, BookingConfirmed.of(booking))
    ```
    """
    if reason := getattr(aggregate, "__no_emit__", ""):
        raise TypeError(f"{type(aggregate).__name__} cannot emit {event.type}: {reason}")
    data = dump(event)
    spaces = data.count(",") + data.count(":")  # Postgres' `jsonb` adds at most this many spaces
    if (size := size_bytes(data) + spaces + ATTRIBUTES_BYTES) > MAX_EVENT_BYTES:
        raise ValueError(
            f"{event.type} of {event.subject} needs {size} bytes, and a message may have at most {MAX_EVENT_BYTES}:"
            " store the content elsewhere, and emit a reference to it"
        )
    event = session.state(Declared).published(event)
    append(session, aggregate, event.type, event.subject, data, event=event)


def append(
    changes: Changes,
    aggregate: Aggregate,
    type_: str,
    subject: UUID,
    data: str,
    *,
    event: Event | None,
    id_: UUID | None = None,
    is_change: bool = True,
) -> None:
    """Like `emit`, for data that is JSON already, and perhaps with a given UUIDv7. Nothing is checked.

    An event that reports no change repeats the aggregate's latest `sequence`. A gap would put the events of a subject's
    other aggregates out of order, because each counts from 1.
    """
    emissions, lineage, partition = changes.state(Emissions), changes.state(Lineage), changes.place(aggregate)
    versions = emissions.versions.setdefault(instance_state(aggregate), [])
    # A reload may have reset the row's version, so the versions that this transaction has emitted count, too.
    version = max(aggregate.version or 0, versions[-1] if versions else 0)
    if is_change:
        version += 1

    def validate() -> None:
        if not changes.has(aggregate):
            raise LookupError(
                f"{type(aggregate).__name__} {subject} has emitted an event, but this transaction does not write"
                " the row: get it with `locked`, or add it with `create`"
            )
        if not instance_state(aggregate).deleted and aggregate.version < version:  # a reload has reset the version
            aggregate.version = version

    def undo() -> None:
        emissions.all.pop()
        versions.pop()
        if id_ is None:
            lineage.undo()

    changes.enqueue(_write, undo=undo, validate=validate)
    aggregate.version = version
    versions.append(version)
    emissions.all.append(
        Emission(
            id=id_ or lineage.next(f"event {type_}", aggregate),
            shard=partition,
            type=type_,
            subject=subject,
            sequence=max(version, 1),
            data=data,
            correlation_id=changes.cause.correlation_id,
            causation_id=changes.cause.event_id,
            traceparent=tracing.current(),
            event=event,
            caused_at=changes.cause.time,
        )
    )


def emitted(session: Changes) -> list[Emission]:
    """Return an `Emission` for each event that the transaction has emitted so far, in order."""
    return session.state(Emissions).all


def take_stored(changes: Changes) -> list[Stored]:
    """Return the events that this transaction has written since the last call, in order."""
    emissions = changes.state(Emissions)
    stored, emissions.stored = emissions.stored, []
    return stored


async def _write(changes: Changes) -> Write | None:
    emissions = changes.state(Emissions)
    if not (new := emissions.take_new()):  # an earlier call of this function has written them all
        return None
    certain = changes.is_ending

    def keep_for_relay(rows: Rows) -> None:
        emissions.stored.extend(_stored(new, rows, certain=certain))

    return Write("outbox", INSERT, columns(new), keep_for_relay)


def _stored(new: Sequence[Emission], rows: Rows, *, certain: bool) -> Iterator[Stored]:
    """Yield the emissions as they were stored. `rows` is the statement's result, and includes other commands' rows.

    `certain` says that the events will commit if the transaction does. Other events may yet be rolled back, so they are
    marked to be sent only from the outbox, never from memory.
    """
    mine = {str(each.id): each for each in new}
    subjects = {str(each.subject) for each in new}
    created_at = datetime.fromisoformat(rows[0]["created_at"]).astimezone(UTC)
    begun_at = time.monotonic() - rows[0]["age_seconds"]
    last: dict[str, str] = {}  # each subject's latest new event, which the statement's `after` cannot see
    for row in sorted((row for row in rows if row["subject"] in subjects), key=itemgetter("seq")):
        after = last.get(row["subject"], row["after"])
        last[row["subject"]] = row["id"]
        if each := mine.get(row["id"]):
            predecessor = UUID(after) if after else None
            yield Stored(
                id=each.id,
                partition=each.partition,
                type=each.type,
                subject=each.subject,
                sequence=each.sequence,
                data=each.data,
                correlation_id=each.correlation_id,
                causation_id=each.causation_id,
                traceparent=each.traceparent,
                created_at=created_at,
                after=predecessor if certain else UNKNOWN,  # the relay sends it only once that event is confirmed
                begun_at=begun_at,
            )


async def first_traceparents(session: Transaction, subjects: Sequence[UUID]) -> dict[UUID, str | None]:
    """Return the `traceparent` of each subject's first event, for `deadline_span()`. Empty while tracing is off."""
    if not subjects or tracing.tracer() is None:
        return {}
    rows = await session.execute(BEGUN, {"subjects": subjects})
    return {row.subject: row.traceparent for row in rows}


def columns(rows: list[Any]) -> dict[str, list[Any]]:
    """Turn rows into one array per column, so that one statement can insert any number of them."""
    return {name: [getattr(row, name) for row in rows] for name in rows[0].__dataclass_fields__}
