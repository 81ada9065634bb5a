"""The payment service's metrics. They are updated after a commit, because a handler may run more than once."""

from uuid import UUID

from prometheus_client import Counter

from chassis.data import Changes
from chassis.messaging import emitted, saga
from chassis.telemetry import get_logger, metrics
from payment.models import GIVEN_UP
from payment.published import PaymentDeclined, PaymentRefunded, PaymentRefundRejected, PaymentVoided

UPDATES_TOTAL = Counter(
    "payment_updates_total",
    "Confirmations and refunds whose result came later, by what revealed it: a webhook, or a poll.",
    ("trigger",),
)
DUPLICATES_TOTAL = Counter(
    "payment_duplicates_total",
    "Requests that were ignored, because the subject has a charge already, or a partial refund with that key.",
    ("request",),
)

metrics.preset(saga.COMPENSATIONS_TOTAL, ("void_charge", "refund_payment"))
metrics.preset(UPDATES_TOTAL, ("webhook", "poll"))
metrics.preset(DUPLICATES_TOTAL, ("charge", "refund"))


class Updates(list[str]):
    """For each status check that changed a payment in this transaction, what triggered it: `webhook` or `poll`."""


class Duplicates(list[tuple[str, UUID, str | None]]):
    """The duplicate requests that a transaction has ignored, as (`charge` or `refund`, payment id, refund key)."""


def count(changes: Changes) -> None:
    """A commit listener: count the updates and compensations, and log the requests that had no effect."""
    for kind, subject, key in changes.state(Duplicates):
        DUPLICATES_TOTAL.labels(kind).inc()
        get_logger().info("ignored a duplicate request", request=kind, subject=subject, key=key)
    for trigger in changes.state(Updates):
        UPDATES_TOTAL.labels(trigger).inc()
    for emission in emitted(changes):
        match emission.event:
            case PaymentVoided():
                saga.COMPENSATIONS_TOTAL.labels("void_charge").inc()
            case PaymentDeclined(reason=reason) if reason in GIVEN_UP:
                saga.COMPENSATIONS_TOTAL.labels("void_charge").inc()  # the service gave up on the charge, and voided it
            case PaymentRefunded():
                saga.COMPENSATIONS_TOTAL.labels("refund_payment").inc()
            case PaymentRefundRejected(subject=subject, key=key, reason=reason):
                get_logger().warning("rejected a partial refund", subject=subject, key=key, reason=reason)
