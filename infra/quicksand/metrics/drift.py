"""The metrics of the last comparison of the broker with its topology definition."""

import time

from prometheus_client import CollectorRegistry, Gauge


def registry(differences: int) -> CollectorRegistry:
    metrics = CollectorRegistry()
    help_text = "Topology drift: exchanges, queues, bindings, policies and limits that differ from their definition."
    Gauge("broker_differences", help_text, registry=metrics).set(differences)
    Gauge("broker_compared_timestamp_seconds", "Time of the last check for drift.", registry=metrics).set(time.time())
    return metrics
