"""Handles a batch of events in one transaction: each once, in sequence. Events behind a parked one are parked, too."""

from collections.abc import Awaitable, Callable, Sequence
from operator import attrgetter
from typing import Any, TypeVar
from uuid import UUID

from sqlalchemy import func, select, text

from chassis.data import Transaction
from chassis.data.aggregate import Aggregate
from chassis.data.database import transient
from chassis.data.systemic import systemic
from chassis.messaging import metrics, spans
from chassis.messaging.consuming import inbox
from chassis.messaging.events import Contract, Envelope, Event, MalformedEventError, read
from chassis.messaging.parked.parking import BEHIND, Parked, park
from chassis.runtime import crash_points
from chassis.telemetry import bound, get_logger
from chassis.telemetry.metrics import OTHER

EventT = TypeVar("EventT", bound=Event)
Handler = Callable[[EventT, Transaction], Awaitable[None]]

# `handled_at` is the time of the replay, not of the parking: from then on the event has had its effect.
HANDLED_NOW = text("UPDATE inbox SET handled_at = now() WHERE id = :id")


class Consumer:
    """A service's event handlers, by event type.

    `aggregate` is the class of the rows that the handlers change. `key` returns the id of an event's row; by default it
    is the event's subject. The rows of a whole batch are locked in one round trip before the handlers run.
    """

    def __init__(
        self, contract: Contract, aggregate: type[Aggregate], key: Callable[[Envelope], UUID] = attrgetter("subject")
    ):
        self.contract = contract
        self.aggregate = aggregate
        self.key = key
        self._handlers: dict[str, tuple[type[Event], Handler[Any]]] = {}

    def on(self, *event_types: type[EventT]) -> Callable[[Handler[EventT]], Handler[EventT]]:
        """Register the decorated function as the handler of these events. It takes `Changes` or a `Transaction`.

        Raises `ValueError` for an event that the contract does not consume.
        """

        def register(handler: Handler[EventT]) -> Handler[EventT]:
            for event_type in event_types:
                if event_type.type not in self.contract.homes:
                    raise ValueError(f"{event_type.type} is handled but not declared in the contract's 'consumes'")
                self._handlers[event_type.type] = (event_type, handler)
            return handler

        return register

    def check(self) -> None:
        """Raise `ValueError` that names the consumed events without a handler."""
        if unhandled := sorted(set(self.contract.homes) - set(self._handlers)):
            raise ValueError(f"declared as consumed, but without a handler: {', '.join(unhandled)}")

    async def call(self, envelope: Envelope, session: Transaction) -> None:
        """Call the event's handler. Raises `MalformedEventError`, or what the handler raises."""
        if envelope.type not in self._handlers:
            raise MalformedEventError(f"there is no handler for {envelope.type}")
        event_type, handler = self._handlers[envelope.type]
        await handler(read(envelope, event_type), session)


class HandlerError(Exception):
    """The handler of the event at this position of the batch has raised."""

    def __init__(self, position: int) -> None:
        super().__init__(position)
        self.position = position


async def handle(
    consumer: Consumer, transaction: Transaction, envelopes: Sequence[Envelope], batch: spans.Batch = spans.NO_BATCH
) -> list[str]:
    """Handle these events. Returns the result of each: ok, duplicate or parked. Raises `HandlerError`."""
    found = await inbox.record(transaction, envelopes)
    crash_points.reach("consumer.after_inbox")
    fresh = [envelope for envelope in envelopes if envelope.id in found.fresh]
    await transaction.lock(consumer.aggregate, {consumer.key(envelope) for envelope in fresh})
    results = []
    for position, envelope in enumerate(envelopes):
        if envelope.id not in found.fresh:
            results.append("duplicate")
            continue
        found.fresh.remove(envelope.id)  # a second copy within the batch is a duplicate
        if envelope.subject in found.quarantined:
            await put_aside(transaction, envelope, BEHIND)
            results.append("parked")
            continue
        with batch.message(position):
            await handle_one(consumer, transaction, envelope, position)
        results.append("ok")
    return results


async def rehandle(consumer: Consumer, transaction: Transaction, envelope: Envelope) -> None:
    """Handle an event that was parked. It is already in the inbox. Raises `HandlerError`."""
    transaction.now = (await transaction.execute(select(func.now()))).scalar_one()
    await transaction.execute(HANDLED_NOW, {"id": envelope.id})
    await transaction.lock(consumer.aggregate, {consumer.key(envelope)})
    with spans.processing(consumer.contract, [envelope]) as batch, batch.message(0):
        await handle_one(consumer, transaction, envelope, 0)


async def handle_one(consumer: Consumer, transaction: Transaction, envelope: Envelope, position: int) -> None:
    """Call the event's handler. Raises `HandlerError`, or the original error if it is transient or systemic."""
    transaction.cause = envelope.cause
    with bound(subject=envelope.subject, event_id=envelope.id, correlation_id=envelope.correlationid):
        try:
            await consumer.call(envelope, transaction)
        except Exception as error:
            if transient(error) or systemic(error):
                raise
            metrics.PROCESSED_TOTAL.labels(*labels(consumer.contract, envelope), "retry").inc()
            get_logger().warning("a handler raised", type=envelope.type, error=repr(error))
            raise HandlerError(position) from error


async def put_aside(transaction: Transaction, envelope: Envelope, reason: str) -> None:
    body = envelope.model_dump_json().encode()
    await park(transaction, Parked(envelope.id, envelope.source, envelope.type, envelope.subject, body), reason)


def labels(contract: Contract, envelope: Envelope) -> tuple[str, str, int]:
    """An event's vhost, type and partition, for metrics. A type that the contract does not declare is `other`."""
    if envelope.type in contract.homes:
        return contract.homes[envelope.type], envelope.type, envelope.partition
    return "unknown", OTHER, 0
