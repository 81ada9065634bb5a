"""Code shared by the export of spans and of logs: OpenTelemetry's standard variables, and a bounded shutdown."""

import asyncio
import os
import threading
from collections.abc import Callable
from importlib.metadata import entry_points
from typing import Any, Literal

lazy from opentelemetry.sdk.resources import OTELResourceDetector, Resource  # optional, and slow to import

from chassis.telemetry.logging import get_logger

EXPORT_SECONDS = 1.0  # the export interval; a killed process loses what it has recorded since its last export
OTLP_EXPORTERS = {"http/protobuf": "otlp_proto_http", "grpc": "otlp_proto_grpc"}  # their entry points, by protocol

Signal = Literal["TRACES", "LOGS"]


def is_disabled() -> bool:
    return os.environ.get("OTEL_SDK_DISABLED", "").strip().lower() == "true"


def otlp_variable(signal: Signal, name: str) -> str | None:
    """Return the variable `OTEL_EXPORTER_OTLP_<signal>_<name>`, or else `OTEL_EXPORTER_OTLP_<name>`."""
    return os.environ.get(f"OTEL_EXPORTER_OTLP_{signal}_{name}") or os.environ.get(f"OTEL_EXPORTER_OTLP_{name}")


def delay_millis(variable: str) -> float | None:
    """Return our default export interval, or `None` if `variable` is set, so that the SDK reads the variable."""
    return None if os.environ.get(variable) else EXPORT_SECONDS * 1000


def exporters(signal: Signal, *, otlp_by_default: bool) -> list[Any]:
    """Create the exporters that `OTEL_<signal>_EXPORTER` names. A missing or misconfigured one is only logged."""
    variable, found = f"OTEL_{signal}_EXPORTER", []
    names = os.environ.get(variable) or ("otlp" if otlp_by_default else "none")
    for name in sorted(set(names.lower().replace(",", " ").split()) - {"none"}):
        protocol = otlp_variable(signal, "PROTOCOL") or "http/protobuf"
        wanted = OTLP_EXPORTERS.get(protocol, protocol) if name == "otlp" else name
        try:
            found.append(entry_points(group=f"opentelemetry_{signal.lower()}_exporter")[wanted].load()())
        except KeyError, ImportError:
            advice = f"add its package to the service, or correct {variable} or OTEL_EXPORTER_OTLP_PROTOCOL"
            get_logger().warning(f"the OpenTelemetry exporter '{wanted}' is not installed: {advice}")
        except ValueError as error:
            get_logger().warning(f"the OTEL_ variables of the exporter '{wanted}' are invalid", error=str(error))
    return found


def resource(service: str) -> Resource:
    """Describe this process, named `service` unless `OTEL_SERVICE_NAME` or `OTEL_RESOURCE_ATTRIBUTES` is set."""
    return Resource.create({"service.name": service}).merge(OTELResourceDetector().detect())


async def finish(export: Callable[[], object], name: str, seconds: float) -> None:
    """Run the final export in a daemon thread, and wait for at most `seconds`."""
    thread = threading.Thread(target=export, name=name, daemon=True)
    thread.start()
    await asyncio.to_thread(thread.join, seconds)
