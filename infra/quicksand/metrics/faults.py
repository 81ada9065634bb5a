"""Publishes injected faults as the metric `faults_active`, which the dashboards show as a band behind every panel.

An ended fault is deleted and not set to 0, so that old drills leave no series in the dashboards.
"""

from collections.abc import Iterator
from contextlib import contextmanager

from prometheus_client import CollectorRegistry, Gauge

from quicksand.metrics.gateway import delete, groups, push

JOB = "drill"


@contextmanager
def fault(gateway: str, name: str, target: str) -> Iterator[bool]:
    """Mark a fault as active for the block, as in `fault(url, "freeze", "redis")`. Yield whether the push succeeded."""
    pushed = begin(gateway, name, target)
    try:
        yield pushed
    finally:
        end(gateway, name, target)


def begin(gateway: str, name: str, target: str) -> bool:
    """Mark a fault as active. Return whether the push succeeded."""
    metrics = CollectorRegistry()
    help_text = "1 while an injected fault is active."
    Gauge("faults_active", help_text, ("fault", "target"), registry=metrics).labels(name, target).set(1)
    return push(gateway, metrics, job=JOB, drill=f"{name} {target}")


def end(gateway: str, name: str, target: str) -> bool:
    """Delete a fault's metric, if there is one. Return whether the request succeeded."""
    return delete(gateway, job=JOB, drill=f"{name} {target}")


def end_all(gateway: str) -> bool:
    """Delete the metrics of all faults. Return whether every request succeeded."""
    found = groups(gateway, JOB)
    return found is not None and all(delete(gateway, job=JOB, drill=group["drill"]) for group in found)
