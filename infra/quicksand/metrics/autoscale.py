"""The metrics of the last scaling step that `autoscale` took for a service."""

import time

from prometheus_client import CollectorRegistry, Gauge


def registry(wanted: int) -> CollectorRegistry:
    """Build the metrics of a step that scaled a service to `wanted` instances."""
    metrics = CollectorRegistry()
    help_text = "Instances of a service after its last scaling step."
    Gauge("autoscale_wanted_instances", help_text, registry=metrics).set(wanted)
    Gauge("autoscale_step_timestamp_seconds", "Time of the last scaling step.", registry=metrics).set(time.time())
    return metrics
