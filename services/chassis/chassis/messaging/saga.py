"""Metrics of sagas. A step begins with an event, and ends with the event that the first one causes."""

import time

from prometheus_client import Counter, Histogram

from chassis.data import Changes
from chassis.messaging.publishing.outbox import emitted
from chassis.telemetry.metrics import child

SAGA_BUCKETS = (0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0, 30.0, 60.0, 120.0, 300.0)
"""Histogram buckets for the duration of a saga, in seconds."""

STEP_DURATION = Histogram(
    "saga_step_duration_seconds",
    "Time from an event until the commit of the event that it caused, by the type of the second event.",
    ("step",),
    buckets=SAGA_BUCKETS,
)
COMPENSATIONS_TOTAL = Counter("saga_compensations_total", "Compensating actions of failed sagas, by action.", ("step",))
"""The counter of compensations. A service increments it, with the action's name as the label."""


def count_steps(session: Changes) -> None:
    """Record the duration of each step that this transaction ends. Called after every commit."""
    for emission in emitted(session):
        if emission.causation_id and emission.caused_at:
            child(STEP_DURATION, emission.type).observe(max(0.0, time.time() - emission.caused_at.timestamp()))
