"""Sends every log line to an OTLP/HTTP collector, too, so that it outlives its container.

Lines are sent in batches, by a thread. A collector that is away or slow loses them, and never delays the service.
Standard output has all lines in any case. Without an endpoint the SDK is not imported.
"""

import asyncio
import threading
import time
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from opentelemetry._logs import SeverityNumber

from chassis.telemetry.logging import listeners
from chassis.telemetry.tracing import EXPORT_SECONDS, STOP_SECONDS, TIMEOUT_SECONDS

if TYPE_CHECKING:
    from opentelemetry.exporter.otlp.proto.http._log_exporter import OTLPLogExporter
    from opentelemetry.sdk._logs import LoggerProvider
    from requests import Session

PATH = "/v1/logs"
SEVERITIES = {
    "debug": SeverityNumber.DEBUG,
    "info": SeverityNumber.INFO,
    "warning": SeverityNumber.WARN,
    "error": SeverityNumber.ERROR,
    "critical": SeverityNumber.FATAL,
}
OWN_PLACE = {"event", "level", "time", "service", "trace_id", "span_id"}  # a record has these beside its attributes
EXPORTERS = {"opentelemetry", "urllib3", "requests"}  # a failed export must not cause another one

_exporting: "LoggerProvider | None" = None


def exporter(endpoint: str, session: "Session | None" = None) -> "OTLPLogExporter":
    """The exporter to this endpoint. `check` uses it, too, with a session that tells why an export has failed."""
    from opentelemetry.exporter.otlp.proto.http._log_exporter import OTLPLogExporter  # noqa: PLC0415  only when on

    return OTLPLogExporter(endpoint.rstrip("/") + PATH, timeout=TIMEOUT_SECONDS, session=session)


def start(service: str, endpoint: str) -> None:
    """Send the lines to this endpoint from now on, unless it is empty. A line inside a span has its trace's id."""
    global _exporting  # noqa: PLW0603  a process has one log
    if not endpoint:
        return
    from opentelemetry.sdk._logs import LoggerProvider  # noqa: PLC0415
    from opentelemetry.sdk._logs.export import BatchLogRecordProcessor  # noqa: PLC0415
    from opentelemetry.sdk.resources import Resource  # noqa: PLC0415

    _exporting = LoggerProvider(Resource.create({"service.name": service}), shutdown_on_exit=False)
    _exporting.add_log_record_processor(
        BatchLogRecordProcessor(exporter(endpoint), schedule_delay_millis=EXPORT_SECONDS * 1000)
    )
    listeners.append(_send)


async def stop() -> None:
    """Send the remaining lines. What is not sent within `STOP_SECONDS` is dropped."""
    global _exporting  # noqa: PLW0603
    if _exporting is None:
        return
    listeners.remove(_send)
    thread = threading.Thread(target=_exporting.shutdown, name="last log lines", daemon=True)
    _exporting = None
    thread.start()
    await asyncio.to_thread(thread.join, STOP_SECONDS)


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
            if name not in OWN_PLACE and not name.startswith("_")
        },
    )
