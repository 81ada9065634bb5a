"""Structured logging, error tracking, and helpers for Prometheus metrics.

Tracing is in the module `chassis.telemetry.tracing`, which needs OpenTelemetry.
"""

from chassis.telemetry import metrics
from chassis.telemetry.failures import log_failure
from chassis.telemetry.logging import bound, configure, get_logger
from chassis.telemetry.masking import mask_addresses
from chassis.telemetry.sentry import sentry_options

__all__ = ["bound", "configure", "get_logger", "log_failure", "mask_addresses", "metrics", "sentry_options"]
