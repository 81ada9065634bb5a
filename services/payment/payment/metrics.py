"""What the payment service counts, told by what was committed."""

from prometheus_client import Counter

from chassis.data import Changes
from chassis.messaging import emitted, saga
from chassis.telemetry import metrics
from payment.events import PaymentDeclined, PaymentRefunded, PaymentVoided
from payment.models import GIVEN_UP

UPDATES_TOTAL = Counter(
    "payment_updates_total",
    "Confirmations and refunds whose result came later, by what revealed it: a webhook, or a poll.",
    ("trigger",),
)

metrics.preset(saga.COMPENSATIONS_TOTAL, ("void_charge", "refund_payment"))
metrics.preset(UPDATES_TOTAL, ("webhook", "poll"))


class Updates(list[str]):
    """The triggers of a transaction's checks that have moved a payment."""


def count(changes: Changes) -> None:
    """A listener of commits: count the updates and compensations of this commit."""
    for trigger in changes.state(Updates):
        UPDATES_TOTAL.labels(trigger).inc()
    for emission in emitted(changes):
        match emission.event:
            case PaymentVoided():
                saga.COMPENSATIONS_TOTAL.labels("void_charge").inc()
            case PaymentDeclined(reason=reason) if reason in GIVEN_UP:
                saga.COMPENSATIONS_TOTAL.labels("void_charge").inc()  # given up, then voided
            case PaymentRefunded():
                saga.COMPENSATIONS_TOTAL.labels("refund_payment").inc()
