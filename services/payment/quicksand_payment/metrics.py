"""The payment service's metrics. They are updated after a commit, because a handler may run more than once."""

from uuid import UUID

from prometheus_client import Counter, Gauge
from sqlalchemy import text

from chassis.data import Changes, Database
from chassis.messaging import Event, emitted, saga
from chassis.telemetry import get_logger, metrics
from quicksand_payment.core.published import (
    PaymentCaptureRejected,
    PaymentDeclined,
    PaymentDisputeClosed,
    PaymentDisputeOpened,
    PaymentRefunded,
    PaymentRefundRejected,
    PaymentVoided,
)
from quicksand_payment.models import GIVEN_UP, REJECTED

INTERVAL_SECONDS = 10.0
# A disputed payment is polled, so it has a timer or a check. Starting from those spares an index on all payments.
COUNT_DISPUTED = text("""
    SELECT count(*) FROM payments WHERE disputes @> '[{"status": "open"}]' AND id = ANY(ARRAY(
        SELECT aggregate_id FROM timers UNION SELECT aggregate_id FROM effects WHERE open AND kind = 'check'))
""")

UPDATES_TOTAL = Counter(
    "payment_updates_total",
    "Confirmations and refunds whose result came later, by what revealed it: a webhook, or a poll.",
    ("trigger",),
)
DUPLICATES_TOTAL = Counter(
    "payment_duplicates_total",
    "Requests that were ignored, because the subject already has that charge, capture or partial refund.",
    ("request",),
)
REJECTIONS_TOTAL = Counter(
    "payment_rejections_total", "Charges that failed because the provider rejected our request, and tried no card."
)
DISPUTES_TOTAL = Counter("payment_disputes_total", "Disputes that were opened, won or lost.", ("event",))
DISPUTED = Gauge("payment_disputed", "Payments with an open dispute or inquiry.")
DISPUTES_UNKNOWN_TOTAL = Counter(
    "payment_disputes_unknown_total",
    "Reads of a charge that lacked `access` to its disputes, or found a dispute that no `webhook` had reported.",
    ("missing",),
)
EXCESSES_TOTAL = Counter("payment_excesses_total", "Times that more money went back than was due.")
DIFFERENCES = Gauge(
    "settlement_differences",
    "Payments that differ from the provider's ledger, of the latest settled day and all days settled within 24 hours.",
)
DUE = Gauge("settlement_due_seconds", "How long the oldest day that is not settled has been due; 0 when none is.")

metrics.preset(DISPUTES_UNKNOWN_TOTAL, ("access", "webhook"))
metrics.preset(DISPUTES_TOTAL, ("opened", "won", "lost"))
metrics.preset(saga.COMPENSATIONS_TOTAL, ("void_charge", "refund_payment"))
metrics.preset(UPDATES_TOTAL, ("webhook", "poll"))
metrics.preset(DUPLICATES_TOTAL, ("charge", "refund", "capture"))


class Counts(list[tuple[Counter, str, dict[str, object]]]):
    """What a transaction has counted, each with the message and the fields to log."""


def count_later(changes: Changes, counter: Counter, message: str = "", **fields: object) -> None:
    """Increase the counter, and log any message, once the transaction is committed."""
    changes.state(Counts).append((counter, message, fields))


def count_duplicate(changes: Changes, request: str, subject: UUID, key: str | None = None) -> None:
    counter = DUPLICATES_TOTAL.labels(request)
    count_later(changes, counter, "ignored a duplicate request", request=request, subject=subject, key=key)


def count(changes: Changes) -> None:
    """A commit listener: count and log what the transaction has done."""
    for counter, message, fields in changes.state(Counts):
        counter.inc()
        if message:
            get_logger().info(message, **fields)
    for emission in emitted(changes):
        _count_event(emission.event)


async def update_disputed(database: Database) -> None:
    """A periodic job: set the gauge of the disputed payments."""
    [[disputed]] = await database.poll(COUNT_DISPUTED)
    DISPUTED.set(disputed)


def _count_event(event: Event | None) -> None:
    match event:
        case PaymentDisputeOpened(subject=subject, dispute_id=dispute_id):
            DISPUTES_TOTAL.labels("opened").inc()
            get_logger().info("a charge is disputed", subject=subject, dispute_id=dispute_id)
        case PaymentDisputeClosed(result=result):
            DISPUTES_TOTAL.labels(result).inc()
        case PaymentVoided():
            saga.COMPENSATIONS_TOTAL.labels("void_charge").inc()
        case PaymentDeclined(reason=reason) if reason in GIVEN_UP:
            saga.COMPENSATIONS_TOTAL.labels("void_charge").inc()  # the service gave up on the charge, and voided it
        case PaymentDeclined(reason=reason) if reason == REJECTED:
            REJECTIONS_TOTAL.inc()
        case PaymentRefunded():
            saga.COMPENSATIONS_TOTAL.labels("refund_payment").inc()
        case PaymentCaptureRejected(subject=subject, reason=reason):
            get_logger().warning("rejected a capture", subject=subject, reason=reason)
        case PaymentRefundRejected(subject=subject, key=key, reason=reason):
            get_logger().warning("rejected a partial refund", subject=subject, key=key, reason=reason)
