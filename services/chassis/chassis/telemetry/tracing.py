"""OpenTelemetry tracing: one trace covers a request and everything that it causes in all services.

Queued work keeps its trace context as a W3C `traceparent`: in the outbox row, in the event's envelope and AMQP header,
and in the effect row. An event has the context of the transaction that emitted it, so that its spans have the same
parent however often it is published and delivered. `chassis.messaging.spans` defines the spans of events.

Tracing is on if `QS_OTLP_ENDPOINT` or the standard `OTEL_` variables name an exporter, or if the service has set a
global tracer provider. Otherwise each call here costs one comparison, and the SDK is not imported.
"""

from collections.abc import Mapping
from contextlib import AbstractContextManager, nullcontext
from typing import Any

from opentelemetry import trace
from opentelemetry.context import Context
from opentelemetry.trace import NonRecordingSpan, SpanKind, StatusCode, Tracer, get_current_span, use_span
from opentelemetry.trace.propagation.tracecontext import TraceContextTextMapPropagator
lazy from opentelemetry.exporter.otlp.proto.http.trace_exporter import OTLPSpanExporter
lazy from opentelemetry.sdk.trace import SpanProcessor, TracerProvider
lazy from opentelemetry.sdk.trace.export import BatchSpanProcessor
lazy from requests import Session

from chassis.telemetry import otel
from chassis.telemetry.logging import get_logger

HEADER = "traceparent"
PATH = "/v1/traces"
TIMEOUT_SECONDS = 5.0  # for one export, which runs in a thread of its own
STOP_SECONDS = 2.0  # for the last export when the process stops

Attributes = Mapping[str, str | int]

_PROPAGATOR = TraceContextTextMapPropagator()
NOTHING: AbstractContextManager[Any] = nullcontext()
_tracer: Tracer | None = None
# The global tracer provider if this module has created it; None if the service has set one.
_own_tracer_provider: trace.TracerProvider | None = None
_processors: list[SpanProcessor] = []


def exporter(endpoint: str, session: Session | None = None) -> OTLPSpanExporter:
    """Create the exporter for this endpoint. `python -m chassis check` passes a `session` that records errors."""
    timeout = None if otel.otlp_variable("TRACES", "TIMEOUT") else TIMEOUT_SECONDS
    return OTLPSpanExporter(endpoint.rstrip("/") + PATH, timeout=timeout, session=session)


def start(service: str, endpoint: str) -> None:
    """Start tracing with the global tracer provider, which is created if there is none.

    Spans are exported to `endpoint`. If that is empty, they go where the service's tracer provider sends them, or else
    where the `OTEL_` variables say.
    """
    global _tracer  # noqa: PLW0603  a process has one tracer, and all modules use it
    if otel.is_disabled():
        return
    found = trace.get_tracer_provider()
    if endpoint:
        _export(service, [] if _exports_to(found, endpoint) else [exporter(endpoint)])
    elif found is _own_tracer_provider or isinstance(found, trace.ProxyTracerProvider):
        if not (exporters := otel.exporters("TRACES", otlp_by_default=bool(otel.otlp_variable("TRACES", "ENDPOINT")))):
            return
        _export(service, exporters)
    _tracer = trace.get_tracer("chassis")


def _exports_to(tracer_provider: Any, endpoint: str) -> bool:
    """Whether a tracer provider set by the service already exports to `endpoint`. The SDK has no public API for it."""
    processors = getattr(getattr(tracer_provider, "_active_span_processor", None), "_span_processors", ())
    urls = (str(getattr(getattr(each, "span_exporter", None), "_endpoint", "")) for each in processors)
    return tracer_provider is not _own_tracer_provider and _collector(endpoint) in map(_collector, urls)


def _collector(url: str) -> str:
    """Return a collector's host and port. The OTLP ports for gRPC (4317) and HTTP (4318) count as the same."""
    return url.rpartition("//")[2].partition("/")[0].replace(":4317", ":4318")


def _export(service: str, exporters: list[Any]) -> None:
    global _own_tracer_provider  # noqa: PLW0603
    if isinstance(trace.get_tracer_provider(), trace.ProxyTracerProvider):
        _own_tracer_provider = TracerProvider(resource=otel.resource(service), shutdown_on_exit=False)
        trace.set_tracer_provider(_own_tracer_provider)
    if not (add := getattr(trace.get_tracer_provider(), "add_span_processor", None)):
        get_logger().warning("QS_OTLP_ENDPOINT has no effect: configure the export in the service's tracer provider")
        return
    for each in exporters:
        _processors.append(BatchSpanProcessor(each, schedule_delay_millis=otel.delay_millis("OTEL_BSP_SCHEDULE_DELAY")))
        add(_processors[-1])


async def stop() -> None:
    """Export the remaining spans, for at most `STOP_SECONDS`. Exporters that the service added flush at exit."""
    global _tracer  # noqa: PLW0603
    _tracer = None
    while _processors:
        await otel.finish(_processors.pop().shutdown, "last spans", STOP_SECONDS)


def tracer() -> Tracer | None:
    """The tracer, or `None` while tracing is off."""
    return _tracer


def current() -> str | None:
    """The `traceparent` of the current span, to continue the trace elsewhere; `None` without a span."""
    if _tracer is None:
        return None
    context = get_current_span().get_span_context()
    if not context.is_valid:
        return None
    return f"00-{context.trace_id:032x}-{context.span_id:016x}-{context.trace_flags:02x}"


def exemplar() -> dict[str, str] | None:
    """Return the labels that link a histogram's observation to the current trace; `None` without a sampled trace."""
    if _tracer is None:
        return None
    context = get_current_span().get_span_context()
    return {"trace_id": f"{context.trace_id:032x}"} if context.is_valid and context.trace_flags.sampled else None


def headers() -> dict[str, str]:
    """The headers that continue the current trace in an HTTP request."""
    traceparent = current()
    return {} if traceparent is None else {HEADER: traceparent}


def span(name: str, kind: SpanKind, parent: str | None, attributes: Attributes) -> AbstractContextManager[Any]:
    """Run the block in a new span. Without a parent the span begins a new trace."""
    if _tracer is None:
        return NOTHING
    return _tracer.start_as_current_span(name, context_of(parent), kind, attributes)


def resumed(traceparent: str | None) -> AbstractContextManager[Any]:
    """Run the block in the context of an earlier span, without a new span."""
    if _tracer is None or traceparent is None:
        return NOTHING
    return use_span(NonRecordingSpan(get_current_span(context_of(traceparent)).get_span_context()))


def annotate(attributes: Attributes, *, name: str | None = None, error: str | None = None) -> None:
    """Add attributes to the current span; optionally rename it, or mark it as failed."""
    if _tracer is None:
        return
    now = get_current_span()
    now.set_attributes(attributes)
    if name is not None:
        now.update_name(name)
    if error is not None:
        now.set_status(StatusCode.ERROR, error)


def context_of(traceparent: str | None) -> Context:
    """The parent context of a new span. A missing or malformed `traceparent` gives an empty context."""
    return Context() if traceparent is None else _PROPAGATOR.extract({HEADER: traceparent}, Context())


def name_trace(_: object, __: str, fields: Any) -> Any:
    """A structlog processor that adds the ids of the current trace and span to a log line."""
    if _tracer is not None:
        context = get_current_span().get_span_context()
        if context.is_valid:
            fields |= {"trace_id": f"{context.trace_id:032x}", "span_id": f"{context.span_id:016x}"}
    return fields
