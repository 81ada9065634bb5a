"""The order service's metrics. They are updated after a commit, because a handler may run more than once."""

from prometheus_client import Counter, Gauge, Histogram
from sqlalchemy import text

from chassis.data import Changes, Database, age_of
from chassis.messaging import Emission, emitted, saga
from chassis.telemetry import metrics
from order.errors import REASONS
from order.events import OrderCancelled, OrderConfirmed, OrderPlaced
from order.models import EndedAfterAction

OUTCOMES = (
    "confirmed",
    "payment_declined",
    "payment_rejected",
    "provider_unavailable",
    "expired",
    "customer_request",
    "staff_request",
)
FIRST_OUTCOME = 2  # an order's second event is its first outcome; a third event can only cancel a paid order
INTERVAL_SECONDS = 2.0

ACCEPTED_TOTAL = Counter("orders_accepted_total", "Orders accepted.")
REJECTED_TOTAL = Counter("orders_rejected_total", "Orders rejected for their items, by reason.", ("reason",))
COMPLETED_TOTAL = Counter(
    "sagas_completed_total",
    "Orders that got their first outcome: confirmed, or the reason why they were cancelled.",
    ("outcome",),
)
DURATION = Histogram(
    "saga_duration_seconds",
    "Time from placing an order to its first outcome, unless it had to wait for its customer.",
    ("outcome",),
    buckets=saga.SAGA_BUCKETS,
)
TIMELINE_HARVEST = Histogram(
    "timeline_harvest_ratio",
    "Completeness of a timeline: the share of the services that responded. Its count is the timelines served.",
    buckets=(0.34, 0.67, 1.0),
)
TIMELINE_PARTS_TOTAL = Counter(
    "timeline_parts_total",
    "Parts of timelines, by service and result (answered, late, refused: by the circuit breaker or bulkhead, failed).",
    ("dependency", "result"),
)
IN_FLIGHT = Gauge(
    "sagas_in_flight",
    "Orders that wait for their outcome: in time (waiting), for a confirmation (customer), or expired (overdue).",
    ("state",),
)
OLDEST_AGE = Gauge("saga_oldest_age_seconds", "Age of the oldest order that waits for the services; 0 when none.")
PENDING_BY_STATE = text("""
    SELECT count(*) FILTER (WHERE expires_at > now() AND action IS NULL) AS waiting,
           count(*) FILTER (WHERE expires_at > now() AND action IS NOT NULL) AS customer,
           count(*) FILTER (WHERE expires_at <= now()) AS overdue,
           coalesce(extract(epoch FROM now() - min(created_at) FILTER (WHERE action IS NULL)), 0) AS age
    FROM orders WHERE status = 'pending'
""")


# Prometheus sees the first increase only if the series starts at 0.
metrics.preset(REJECTED_TOTAL, REASONS)
metrics.preset(COMPLETED_TOTAL, OUTCOMES)
metrics.preset(DURATION, OUTCOMES)
metrics.preset(TIMELINE_PARTS_TOTAL, ("payment", "notification"), ("answered", "late", "refused", "failed"))
metrics.preset(saga.COMPENSATIONS_TOTAL, ("release_stock", "take_back_stock"))


def count(changes: Changes) -> None:
    """A commit listener: count the orders that the commit has placed, confirmed or cancelled."""
    for emission in emitted(changes):
        match emission.event:
            case OrderPlaced():
                ACCEPTED_TOTAL.inc()
            case OrderConfirmed():
                _count_outcome(changes, emission, "confirmed")
            case OrderCancelled(reason=reason):
                _count_cancellation(changes, emission, reason)


def _count_cancellation(changes: Changes, emission: Emission, reason: str) -> None:
    first = emission.sequence == FIRST_OUTCOME
    saga.COMPENSATIONS_TOTAL.labels("release_stock" if first else "take_back_stock").inc()
    if first:
        _count_outcome(changes, emission, reason)


def _count_outcome(changes: Changes, emission: Emission, outcome: str) -> None:
    COMPLETED_TOTAL.labels(outcome).inc()
    if emission.subject not in changes.state(EndedAfterAction):
        DURATION.labels(outcome).observe(age_of(emission.subject))


async def update_pending_gauges(database: Database) -> None:
    """A periodic job: set the gauges of the pending orders' number and age."""
    [pending] = await database.poll(PENDING_BY_STATE, ages=lambda rows: any(rows[0]))
    IN_FLIGHT.labels("waiting").set(pending.waiting)
    IN_FLIGHT.labels("customer").set(pending.customer)
    IN_FLIGHT.labels("overdue").set(pending.overdue)
    OLDEST_AGE.set(pending.age)
