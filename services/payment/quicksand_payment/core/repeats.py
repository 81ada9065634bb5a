"""Tells a duplicate of a subject's request from a further request that asks for something else."""

from chassis.data import Changes
from chassis.messaging import reject_repeat
from chassis.personal import ERASED
from chassis.values import amount
from quicksand_payment import metrics
from quicksand_payment.core.inputs import ChargeRequested
from quicksand_payment.core.published import RepeatRejected
from quicksand_payment.models import Payment

UNPAID = ("pending", "requires_action", "declined", "expired", "voiding", "voided")


def handle_repeat(wanted: ChargeRequested, payment: Payment, changes: Changes) -> None:
    """Count the request as a duplicate, or reject it with an event."""
    if payment.is_tombstone:
        return
    if difference := _difference(wanted, payment):
        reason = f"{difference}: a subject has one payment, so give each its own"
        reject_repeat(changes, payment, RepeatRejected.of(payment, reason=reason, reference=wanted.reference))
    else:
        metrics.count_duplicate(changes, "charge", payment.id)


def handle_repeated_capture(cents: int, payment: Payment, changes: Changes) -> None:
    if cents == payment.capture_cents:
        metrics.count_duplicate(changes, "capture", payment.id)
    else:
        first, second = (amount(each, payment.currency) for each in (payment.capture_cents, cents))
        reason = f"a capture of {second} was requested after one of {first}: a hold is captured once"
        reject_repeat(changes, payment, RepeatRejected.of(payment, reason=reason))


def _difference(wanted: ChargeRequested, payment: Payment) -> str | None:  # noqa: PLR0911  a table
    if wanted.kind != payment.kind:
        return f"a {wanted.kind} was requested after a {payment.kind}"
    first = amount(payment.held_cents or payment.amount_cents, payment.currency)
    if (second := amount(wanted.amount_cents, wanted.currency)) != first:
        return f"{second} was requested after {first}"
    if payment.reference and wanted.reference not in ("", payment.reference):
        return "the earlier request had another reference"
    if wanted.customer != payment.customer and ERASED not in (wanted.customer, payment.customer):
        return "the earlier request was another customer's"
    if payment.card_digest in (None, wanted.card_digest) or wanted.payment_token == ERASED:
        return None
    if wanted.save_card:
        return "the earlier request saved another card, or none"
    # Once the first card has paid, the request has got what it asks for.
    is_unpaid = payment.status in UNPAID or payment.given_up
    return "the earlier request had another card, which has not paid" if is_unpaid else None
