"""Structured logging, and helpers for Prometheus metrics.

Tracing is in the module `chassis.telemetry.tracing`, which needs OpenTelemetry.
"""

from chassis.telemetry import metrics
from chassis.telemetry.logging import bound, configure, get_logger
from chassis.telemetry.masking import mask_addresses

__all__ = ["bound", "configure", "get_logger", "mask_addresses", "metrics"]
