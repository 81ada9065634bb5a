"""The last step that `autoscale` has taken for a service."""

import time

from prometheus_client import CollectorRegistry, Gauge


def registry(wanted: int) -> CollectorRegistry:
    own = CollectorRegistry()
    Gauge("autoscale_wanted_instances", "Instances that a service has after its last step.", registry=own).set(wanted)
    Gauge("autoscale_step_timestamp_seconds", "When that step was taken.", registry=own).set(time.time())
    return own
