"""Sends a copy of every log line to an OTLP/HTTP collector, so that the log outlives the container.

A thread sends the lines in batches. If the collector is down or slow, lines are lost, and the service is not delayed.
Standard output has all lines in any case. Without an endpoint the OpenTelemetry SDK is not imported.
"""

import os
import time
from collections.abc import Mapping
from typing import Any

from opentelemetry.logs import SeverityNumber, get_logger_provider
lazy from opentelemetry.exporter.otlp.proto.http.log_exporter import OTLPLogExporter
lazy from opentelemetry.sdk.logs import LoggerProvider
lazy from opentelemetry.sdk.logs.export import BatchLogRecordProcessor
lazy from requests import Session

from chassis.telemetry import otel
from chassis.telemetry.logging import listeners
from chassis.telemetry.tracing import STOP_SECONDS, TIMEOUT_SECONDS

PATH = "/v1/logs"
SEVERITIES = {
    "debug": SeverityNumber.DEBUG,
    "info": SeverityNumber.INFO,
    "warning": SeverityNumber.WARN,
    "error": SeverityNumber.ERROR,
    "critical": SeverityNumber.FATAL,
}
# Not sent as attributes, because an OTLP log record has dedicated fields for these.
RECORD_FIELDS = {"event", "level", "time", "service", "trace_id", "span_id"}
# Lines of these libraries are not exported, or a failed export would cause another export.
EXPORTERS = {"opentelemetry", "urllib3", "requests"}

_exporting: LoggerProvider | None = None


def exporter(endpoint: str, session: Session | None = None) -> OTLPLogExporter:
    """Create the exporter for this endpoint. `python -m chassis check` passes a `session` that records errors."""
    timeout = None if otel.otlp_variable("LOGS", "TIMEOUT") else TIMEOUT_SECONDS
    return OTLPLogExporter(endpoint.rstrip("/") + PATH, timeout=timeout, session=session)


def start(service: str, endpoint: str) -> None:
    """Start exporting to `endpoint`, or else to where the `OTEL_` variables say. Lines carry their trace's id."""
    global _exporting  # noqa: PLW0603  a process has one log
    # Without `endpoint`, leave the export to the service's own logger provider, if there is one. The service's
    # logger provider reads the `OTEL_` variables itself, and gets our warnings and errors through `logging`.
    has_own = hasattr(get_logger_provider(), "add_log_record_processor")
    if otel.is_disabled() or (has_own and not endpoint):
        return
    # Ignore OTEL_EXPORTER_OTLP_ENDPOINT, because many tracing backends, such as Tempo and Jaeger, accept no logs.
    has_endpoint = bool(os.environ.get("OTEL_EXPORTER_OTLP_LOGS_ENDPOINT"))
    if not (exporters := [exporter(endpoint)] if endpoint else otel.exporters("LOGS", otlp_by_default=has_endpoint)):
        return
    _exporting = LoggerProvider(otel.resource(service), shutdown_on_exit=False)
    delay = otel.delay_millis("OTEL_BLRP_SCHEDULE_DELAY")
    for each in exporters:
        _exporting.add_log_record_processor(BatchLogRecordProcessor(each, schedule_delay_millis=delay))
    listeners.append(_send)


async def stop() -> None:
    """Send the remaining lines. What is not sent within `STOP_SECONDS` is dropped."""
    global _exporting
    if _exporting is None:
        return
    listeners.remove(_send)
    last, _exporting = _exporting, None
    await otel.finish(last.shutdown, "last log lines", STOP_SECONDS)


def _send(fields: Mapping[str, Any], library: str) -> None:
    if _exporting is None or library in EXPORTERS:
        return
    _exporting.get_logger("chassis").emit(
        timestamp=time.time_ns(),
        severity_number=SEVERITIES.get(fields["level"]),
        severity_text=fields["level"],
        body=str(fields.get("event")),
        attributes={
            name: value if isinstance(value, str | int | float) else str(value)
            for name, value in fields.items()
            if name not in RECORD_FIELDS and not name.startswith("_")
        },
    )
