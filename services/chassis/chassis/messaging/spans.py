"""The tracing spans of events, with attributes named as in OpenTelemetry's semantic conventions.

These functions are on the hot path. While tracing is off they return at once.
"""

from collections.abc import Sequence
from contextlib import AbstractContextManager
from types import TracebackType
from typing import Any, Self
from uuid import UUID

from opentelemetry.trace import Span, SpanKind, StatusCode, Tracer, use_span

from chassis.messaging.events import Contract, Envelope
from chassis.messaging.publishing.message import OutboxRow
from chassis.telemetry.tracing import NOTHING, Attributes, context_of, span, tracer


class Batch:
    """The spans of events that share a transaction or a message. The spans end after the commit or the confirm."""

    def __init__(self, spans: Sequence[Span] = ()) -> None:
        self._spans = spans

    def message(self, position: int) -> AbstractContextManager[Any]:
        """Return a context in which the span of the event at `position` is the current span."""
        return use_span(self._spans[position]) if self._spans else NOTHING

    def set_results(self, results: Sequence[str]) -> None:
        """Record each message's result: ok, duplicate, retry or parked (dead-lettered)."""
        for one, result in zip(self._spans, results, strict=False):
            one.set_attribute("quicksand.result", result)

    def __enter__(self) -> Self:
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        """End all spans. After an exception, mark all as failed."""
        for one in self._spans:
            if error is not None:
                one.set_status(StatusCode.ERROR, repr(error))
            one.end()


NO_BATCH = Batch()


def processing(contract: Contract, envelopes: Sequence[Envelope]) -> Batch:
    """Begin a span for each message, as a child of the span that emitted it."""
    if (active_tracer := tracer()) is None:
        return NO_BATCH
    return Batch([_consume(active_tracer, contract, envelope, len(envelopes)) for envelope in envelopes])


def _consume(active_tracer: Tracer, contract: Contract, envelope: Envelope, count: int) -> Span:
    attributes: Attributes = {
        **_message("process", envelope.type, str(envelope.id), str(envelope.subject)),
        "messaging.rabbitmq.destination.routing_key": envelope.routing_key,
        "messaging.destination.subscription.name": contract.queue(envelope.partition),
        "messaging.message.conversation_id": str(envelope.correlationid),
        "messaging.batch.message_count": count,
    }
    return active_tracer.start_span(
        f"process {envelope.type}", context_of(envelope.traceparent), SpanKind.CONSUMER, attributes
    )


def publishing(rows: Sequence[OutboxRow]) -> Batch:
    """Begin a span for each outbox row of a message, as a child of the span that emitted the event."""
    if (active_tracer := tracer()) is None:
        return NO_BATCH
    return Batch([_publish(active_tracer, row) for row in rows if row.traceparent])


def _publish(active_tracer: Tracer, row: OutboxRow) -> Span:
    attributes = _message("send", row.type, str(row.id), str(row.subject))
    return active_tracer.start_span(f"send {row.type}", context_of(row.traceparent), SpanKind.PRODUCER, attributes)


def _message(operation: str, type_: str, id_: str, subject: str) -> dict[str, str | int]:
    return {
        "messaging.system": "rabbitmq",
        "messaging.operation.name": operation,
        "messaging.operation.type": operation,
        "messaging.destination.name": "events",
        "messaging.message.id": id_,
        "cloudevents.event_type": type_,
        "quicksand.subject": subject,
    }


def deadline_span(what: str, subject: UUID, begun: str | None) -> AbstractContextManager[Any]:
    """Return a tracing span named `what`, for a job that handles a missed deadline of the aggregate `subject`.

    The span continues the aggregate's trace: `begun` is the traceparent of its first event, from
    `chassis.messaging.first_traceparents()`. While tracing is off, no span is created.
    """
    if tracer() is None:
        return NOTHING
    return span(what, SpanKind.INTERNAL, begun, {"quicksand.subject": str(subject)})
