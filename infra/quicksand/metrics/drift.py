"""The metrics of the last comparison of the broker with its topology definition."""

import time

from prometheus_client import CollectorRegistry, Gauge


def registry(differences: int) -> CollectorRegistry:
    own = CollectorRegistry()
    meaning = "Topology drift: exchanges, queues, bindings, policies and limits that differ from their definition."
    Gauge("broker_differences", meaning, registry=own).set(differences)
    Gauge("broker_compared_timestamp_seconds", "Time of the last check for drift.", registry=own).set(time.time())
    return own
