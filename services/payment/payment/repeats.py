"""Tells a duplicate of a subject's request from a further request that asks for something else."""

from chassis.data import Changes
from chassis.messaging import reject_repeat
from chassis.personal import ERASED
from chassis.values import amount
from payment import metrics
from payment.inputs import ChargeRequested
from payment.models import NO_CURRENCY, Payment
from payment.published import RepeatRejected


def handle_repeat(wanted: ChargeRequested, payment: Payment, changes: Changes) -> None:
    """Count the request as a duplicate, or reject it with an event."""
    if payment.currency == NO_CURRENCY:  # the row only records a cancellation that came before this request
        return
    if difference := _difference(wanted, payment):
        reason = f"{difference}: a subject is charged once, so give each charge its own"
        reject_repeat(changes, payment, RepeatRejected.of(payment, reason=reason, reference=wanted.reference))
    else:
        changes.state(metrics.Duplicates).append(("charge", payment.id, None))


def _difference(wanted: ChargeRequested, payment: Payment) -> str | None:
    first, second = amount(payment.amount_cents, payment.currency), amount(wanted.amount_cents, wanted.currency)
    if first != second:
        return f"{second} was requested after {first}"
    if payment.reference and wanted.reference not in ("", payment.reference):
        return "the earlier request had another reference"
    # Once the first card has paid, the request has got what it asks for.
    is_unpaid = payment.status in ("pending", "requires_action", "declined") or payment.given_up
    if is_unpaid and payment.card_digest not in (None, wanted.card_digest) and wanted.payment_token != ERASED:
        return "the earlier request had another card, which has not paid"
    return None
