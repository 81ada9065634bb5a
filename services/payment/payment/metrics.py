"""The payment service's metrics. They are updated after a commit, because a handler may run more than once."""

from uuid import UUID

from prometheus_client import Counter, Gauge
from sqlalchemy import text

from chassis.data import Changes, Database
from chassis.messaging import Event, emitted, saga
from chassis.telemetry import get_logger, metrics
from payment.models import GIVEN_UP, REJECTED
from payment.published import (
    PaymentCaptureRejected,
    PaymentDeclined,
    PaymentDisputeClosed,
    PaymentDisputeOpened,
    PaymentRefunded,
    PaymentRefundRejected,
    PaymentVoided,
)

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

metrics.preset(DISPUTES_UNKNOWN_TOTAL, ("access", "webhook"))
metrics.preset(DISPUTES_TOTAL, ("opened", "won", "lost"))
metrics.preset(saga.COMPENSATIONS_TOTAL, ("void_charge", "refund_payment"))
metrics.preset(UPDATES_TOTAL, ("webhook", "poll"))
metrics.preset(DUPLICATES_TOTAL, ("charge", "refund", "capture"))


class Updates(list[str]):
    """For each status check that changed a payment in this transaction, what triggered it: `webhook` or `poll`."""


class Duplicates(list[tuple[str, UUID, str | None]]):
    """The duplicate requests that a transaction has ignored, as (kind of request, payment id, refund key)."""


class Excesses(list[tuple[UUID, int]]):
    """The payments of which a transaction has found more returned than due, each with that excess."""


class UnreportedDisputes(list[UUID]):
    """The payments whose dispute a poll or the settlement has found in this transaction, before any webhook."""


def count(changes: Changes) -> None:
    """A commit listener: count the updates and compensations, and log the requests that had no effect."""
    for kind, subject, key in changes.state(Duplicates):
        DUPLICATES_TOTAL.labels(kind).inc()
        get_logger().info("ignored a duplicate request", request=kind, subject=subject, key=key)
    for trigger in changes.state(Updates):
        UPDATES_TOTAL.labels(trigger).inc()
    for subject, cents in changes.state(Excesses):
        EXCESSES_TOTAL.inc()
        get_logger().info("more has gone back than was due", subject=subject, excess_cents=cents)
    for _ in changes.state(UnreportedDisputes):
        DISPUTES_UNKNOWN_TOTAL.labels("webhook").inc()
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
