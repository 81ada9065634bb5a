"""How the broker differed from its declaration when it was last compared."""

import time

from prometheus_client import CollectorRegistry, Gauge


def registry(differences: int) -> CollectorRegistry:
    own = CollectorRegistry()
    meaning = "Exchanges, queues, bindings, policies and limits of the broker that are not as declared."
    Gauge("broker_differences", meaning, registry=own).set(differences)
    Gauge("broker_compared_timestamp_seconds", "When they were counted.", registry=own).set(time.time())
    return own
