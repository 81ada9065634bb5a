"""What the payment service counts, told by what was committed."""

from chassis.data import Changes
from chassis.messaging import emitted, saga
from chassis.telemetry import metrics
from payment.events import PaymentDeclined, PaymentRefunded, PaymentVoided
from payment.models import PROVIDER_UNAVAILABLE

metrics.preset(saga.COMPENSATIONS_TOTAL, ("void_charge", "refund_payment"))


def count(changes: Changes) -> None:
    """A listener of commits: count the compensations of this commit."""
    for emission in emitted(changes):
        match emission.event:
            case PaymentVoided():
                saga.COMPENSATIONS_TOTAL.labels("void_charge").inc()
            case PaymentDeclined(reason=reason) if reason == PROVIDER_UNAVAILABLE:
                saga.COMPENSATIONS_TOTAL.labels("void_charge").inc()  # given up, then voided
            case PaymentRefunded():
                saga.COMPENSATIONS_TOTAL.labels("refund_payment").inc()
