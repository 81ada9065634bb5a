"""Structured logs, and what the metrics of all packages share.

Traces are in `chassis.telemetry.tracing` and the export of logs is in `log_export`, because they need OpenTelemetry.
"""

from chassis.telemetry import metrics
from chassis.telemetry.logging import bound, configure, get_logger
from chassis.telemetry.masking import mask_addresses

__all__ = ["bound", "configure", "get_logger", "mask_addresses", "metrics"]
