"""The metrics of the last scaling step that `autoscale` took for a service."""

import time

from prometheus_client import CollectorRegistry, Gauge


def registry(wanted: int) -> CollectorRegistry:
    own = CollectorRegistry()
    Gauge("autoscale_wanted_instances", "Instances of a service after its last scaling step.", registry=own).set(wanted)
    Gauge("autoscale_step_timestamp_seconds", "Time of the last scaling step.", registry=own).set(time.time())
    return own
