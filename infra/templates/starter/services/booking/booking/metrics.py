"""The saga's metrics, counted only after a commit."""

from prometheus_client import Counter, Histogram

from booking.events import BookingCancelled, BookingConfirmed, BookingExpired, BookingRejected
from chassis.data import Changes, age_of
from chassis.messaging import emitted, saga
from chassis.telemetry import metrics

OUTCOMES = {
    BookingConfirmed.type: "confirmed",
    BookingRejected.type: "rejected",
    BookingCancelled.type: "cancelled",
    BookingExpired.type: "expired",
}
FIRST_OUTCOME = 2  # the sequence of a booking's second event; a third one cancels a confirmed booking

COMPLETED_TOTAL = Counter("sagas_completed_total", "Bookings that got their first outcome, by outcome.", ("outcome",))
DURATION = Histogram(
    "saga_duration_seconds", "Time from a request to its first outcome.", ("outcome",), buckets=saga.SAGA_BUCKETS
)
metrics.preset(COMPLETED_TOTAL, OUTCOMES.values())
metrics.preset(DURATION, OUTCOMES.values())


def count(changes: Changes) -> None:
    """Count the sagas that this transaction has completed. The chassis calls this after each commit."""
    for emission in emitted(changes):
        if emission.sequence == FIRST_OUTCOME and (outcome := OUTCOMES.get(emission.type)):
            COMPLETED_TOTAL.labels(outcome).inc()
            DURATION.labels(outcome).observe(age_of(emission.subject))
