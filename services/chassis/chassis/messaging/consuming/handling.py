"""Handles a batch of events in one transaction: each once, in order.

A failed event is *parked*: stored in Postgres, for a retry or an operator. Later events of the same *subject* (the
aggregate's id) are parked behind it.

A service registers its handlers with `Consumer.on`. `handle` drops a batch's duplicates, and calls the handlers for the
rest. Its caller, in `processing.py`, commits.
"""

import asyncio
from collections.abc import Awaitable, Callable, Mapping, Sequence
from operator import attrgetter
from typing import Any
from uuid import UUID

from sqlalchemy import text

from chassis.data import Database, Transaction
from chassis.data.aggregate import Aggregate
from chassis.data.ids import Lineage
from chassis.data.isolation import Progress, run_batch
from chassis.messaging import spans
from chassis.messaging.consuming import inbox
from chassis.messaging.events import Contract, Envelope, Event, read
from chassis.messaging.new_fields import NEW_FIELDS, NewerVersionError, require_all
from chassis.messaging.parked.parking import WAITING, Outcome, Parked, store
from chassis.runtime import crash_points
from chassis.runtime.loop import Loop, failing_on_foreign_cancellation
from chassis.telemetry import bound, get_logger
from chassis.telemetry.metrics import OTHER

type Handler[EventT: Event] = Callable[[EventT, Transaction], Awaitable[None]]

NOW = text(f"SELECT now(), {NEW_FIELDS}")
CREATED_MS = text("SELECT floor(1000 * extract(epoch FROM min(applied_at))) FROM applied_migrations")
# When a parked event is replayed, `handled_at` becomes the time of the replay, because only then does the event take
# effect.
HANDLED_NOW = text("UPDATE inbox SET handled_at = now() WHERE id = ANY(CAST(:ids AS uuid[]))")


class FirstMigration:
    """Caches the time of a database's first migration. Transactions share the cache if it is in `Database.shared`."""

    _milliseconds: int | None = None

    async def follows(self, event: Envelope, transaction: Transaction) -> bool:
        """Whether the first migration ran after the event was created. Its id may have the time of its cause."""
        if self._milliseconds is None:
            [[milliseconds]] = await transaction.access.fetch(CREATED_MS, {})
            self._milliseconds = int(milliseconds or 0)
        return event.id.version == 7 and max(event.id.int >> 80, 1000 * event.time.timestamp()) < self._milliseconds


class Consumer:
    """The registry of a service's event handlers. The service component `Consumers` runs the handlers.

    `aggregate` is the model that the handlers change. `key` returns the id of an event's row; by default that id is the
    event's subject. The rows of a whole batch are locked in one round trip before the handlers run.

    A handler that exceeds `timeout_seconds` is cancelled, and its event is retried later. While a handler runs, all
    other events of this instance wait, so choose a timeout just above what the slowest handler needs.

    Handlers that use the session need a transaction for each event. `concurrency` of those run at a time, for different
    partitions, as they would on several instances. Each takes a connection of the pool. That is slower than one at a
    time if the handlers change the same rows.
    """

    def __init__(
        self,
        contract: Contract,
        aggregate: type[Aggregate],
        key: Callable[[Envelope], UUID] = attrgetter("subject"),
        *,
        timeout_seconds: float = 30.0,
        concurrency: int = 1,
    ):
        if not (isinstance(concurrency, int) and concurrency >= 1):
            raise ValueError(f"the Consumer's concurrency is {concurrency!r}: use a whole number of at least 1")
        self.concurrency = concurrency
        self.timeout_seconds = timeout_seconds
        self.contract = contract
        self.aggregate = aggregate
        self.key = key
        self.preparations: list[Callable[[Database], Awaitable[None]]] = []  # awaited at the start, perhaps repeatedly
        self.loops: list[Loop] = []  # they run beside the handlers
        self._handlers: dict[str, tuple[type[Event], Handler[Any]]] = {}
        self._skips_history: dict[str, bool] = {}  # by event type

    def on[EventT: Event](
        self, *event_types: type[EventT], skip_history: bool = False
    ) -> Callable[[Handler[EventT]], Handler[EventT]]:
        """Register the decorated function as the handler of these events.

        The handler takes the event, and `Changes` or a `Transaction`. Its changes are committed once, however often the
        event is delivered. If the handler raises, the event is retried while other subjects continue; `ParkError`
        dead-letters the event at once. Raises `ValueError` for an event that the contract does not consume,
        or that has another handler.

        With `skip_history`, an event from before this service's first migration is logged and not handled, even
        in a backfill. An event whose id is no UUIDv7 is always handled.

        ```python
        consumer = Consumer(CONTRACT, Booking, timeout_seconds=1)

        @consumer.on(SlotHeld, SlotRefused)
        async def decide(event: Event, changes: Changes) -> None:
            booking = await changes.locked_or_draft(Booking, event.subject)
            booking.apply(event, changes)
        ```
        """

        def register(handler: Handler[EventT]) -> Handler[EventT]:
            for event_type in event_types:
                if event_type.type not in self.contract.homes:  # `homes` maps each consumed type to its vhost
                    raise ValueError(f"{event_type.type} is handled but not declared in the contract's 'consumes'")
                _, first = self._handlers.get(event_type.type, (event_type, handler))
                if first != handler:
                    name = getattr(first, "__name__", first)
                    raise ValueError(f"{event_type.type} already has the handler {name}, and can have only one")
                self._handlers[event_type.type] = (event_type, handler)
                self._skips_history[event_type.type] = skip_history
            return handler

        return register

    def check(self) -> None:
        """Raise `ValueError` that names the consumed events without a handler."""
        if unhandled := sorted(set(self.contract.homes) - set(self._handlers)):
            raise ValueError(f"declared as consumed, but without a handler: {', '.join(unhandled)}")

    def require_fields(self, envelope: Envelope, new_fields: Sequence[str]) -> None:
        """Raise `NewerVersionError` if the event has one of these fields, and the handler's class lacks it."""
        if new_fields and envelope.type in self._handlers:
            require_all(new_fields, envelope.type, self._handlers[envelope.type][0], envelope.data)

    async def call(self, envelope: Envelope, session: Transaction) -> None:
        """Call the event's handler. Raises its error, `MalformedEventError` or `NewerVersionError`."""
        if envelope.type not in self._handlers:
            raise NewerVersionError(f"there is no handler for {envelope.type}: it waits for a newer version")
        skips_history = self._skips_history[envelope.type]
        if skips_history and await session.state(FirstMigration).follows(envelope, session):
            get_logger().info("skipped an event that is older than this service")
            return
        event_type, handler = self._handlers[envelope.type]
        await handler(read(envelope, event_type), session)


async def handle(
    consumer: Consumer,
    transaction: Transaction,
    envelopes: Sequence[Envelope],
    progress: Progress,
    batch: spans.Batch = spans.NO_BATCH,
) -> list[str]:
    """Handle these events. Returns the result of each: ok, duplicate, retry or parked. Raises what a handler raises."""
    found = await inbox.record(transaction, envelopes)
    crash_points.reach("consumer.after_inbox")
    results, events = [], {}
    for position, envelope in enumerate(envelopes):
        if envelope.id not in found.fresh:
            results.append("duplicate")
        elif envelope.subject in found.quarantined:
            results.append(await put_aside(transaction, envelope, WAITING))
        else:
            results.append("ok")
            events[position] = envelope
        found.fresh.discard(envelope.id)  # a second copy within the batch is a duplicate
    await _call_all(consumer, transaction, events, progress, batch, new_fields=found.new_fields)
    return results


async def rehandle(
    consumer: Consumer, transaction: Transaction, events: Mapping[int, Envelope], progress: Progress, batch: spans.Batch
) -> None:
    """Handle events that were parked. `events` is keyed by position in the batch. Raises what a handler raises."""
    [row] = await transaction.access.fetch(NOW, {})
    transaction.now = row.now
    await _call_all(consumer, transaction, events, progress, batch, new_fields=row.new_fields)
    # Update the inbox rows last, because a batch that contains a duplicate would wait for these row locks.
    await transaction.access.fetch(HANDLED_NOW, {"ids": [envelope.id for envelope in events.values()]})


async def _call_all(
    consumer: Consumer,
    transaction: Transaction,
    events: Mapping[int, Envelope],
    progress: Progress,
    batch: spans.Batch,
    *,
    new_fields: Sequence[str],
) -> None:
    progress.at_items = bool(events)
    ids = [consumer.key(envelope) for envelope in events.values()]
    await transaction.rows.lock_ahead(consumer.aggregate, ids, progress.lock_seconds)

    async def call(position: int) -> None:
        with batch.message(position):
            consumer.require_fields(events[position], new_fields)
            await handle_one(consumer, transaction, events[position])

    await run_batch(transaction, events, call, progress)


async def handle_one(consumer: Consumer, transaction: Transaction, envelope: Envelope) -> None:
    """Call the event's handler. Raises the handler's error, or `TimeoutError` after `timeout_seconds`."""
    transaction.cause, service = envelope.cause, consumer.contract.service
    transaction.state(Lineage).begin(envelope.id, envelope.subject, service=service, at=envelope.time.timestamp())
    logging = bound(subject=envelope.subject, event_id=envelope.id, correlation_id=envelope.correlationid)
    with logging, failing_on_foreign_cancellation():
        try:
            async with asyncio.timeout(consumer.timeout_seconds) as timeout:
                await consumer.call(envelope, transaction)
        except TimeoutError as error:
            if timeout.expired():
                raise TimeoutError(f"the handler did not end within {consumer.timeout_seconds:g} s") from error
            raise


async def put_aside(transaction: Transaction, envelope: Envelope, outcome: Outcome) -> str:
    """Park the event. Returns its result: retry or parked."""
    body = envelope.model_dump_json().encode()
    await store(transaction, Parked(envelope.id, envelope.source, envelope.type, envelope.subject, body), outcome)
    return "retry" if outcome.state == "retrying" else "parked"


def labels(contract: Contract, envelope: Envelope) -> tuple[str, str, int]:
    """An event's vhost, type and partition, for metrics. A type that the contract does not declare is `other`."""
    if envelope.type in contract.homes:
        return contract.homes[envelope.type], envelope.type, envelope.partition
    return "unknown", OTHER, 0
