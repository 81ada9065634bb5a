"""The payment service's steps of the saga: one function for each request, webhook and timer.

The service's `mapping.py` turns each consumed event into a request of `inputs.py`, so that this file works for any
project's events. A handler stores what is wanted, and `follow` has `decide` choose the call to the provider. A charge
takes these steps:

1. `charge_card` creates the payment for a `ChargeRequested`, and `decide` requests the effect `ChargeCard`.
2. After the commit, `charge` in `effects.py` makes that call, and gets the provider's `Charge`.
3. `decide` in `decision.py` compares it with the payment: that becomes `captured`, and `PaymentCaptured` is published.
"""

from sqlalchemy import func, select

from chassis.data import ParkError, Transaction
from chassis.messaging import emit
from chassis.timers import Timers
from chassis.webhooks import Delivery
from quicksand_payment import metrics
from quicksand_payment.core.cards import may_charge
from quicksand_payment.core.controller import capture_next, follow, load_records
from quicksand_payment.core.decision import Recheck
from quicksand_payment.core.holds import NextCaptures, RecheckCaptures
from quicksand_payment.core.inputs import (
    CancelRequested,
    CaptureRequested,
    ChargeDeclined,
    ChargeRequested,
    DeadlinePassed,
    RefundRequested,
    Request,
)
from quicksand_payment.core.polling import Poll
from quicksand_payment.core.published import PaymentPartiallyRefunded, PaymentRefundRejected
from quicksand_payment.core.repeats import handle_repeat
from quicksand_payment.models import NO_CURRENCY, NO_RECORDS, NOT_CARD_OWNER, Payment, Refund

timers = Timers(Payment)


async def handle_request(wanted: Request | None, transaction: Transaction) -> None:
    match wanted:
        case ChargeRequested():
            await charge_card(wanted, transaction)
        case RefundRequested():
            await refund_part(wanted, transaction)
        case CancelRequested():
            await cancel_payment(wanted, transaction)
        case CaptureRequested():
            await capture_hold(wanted, transaction)


async def charge_card(wanted: ChargeRequested, changes: Transaction) -> None:
    """Create the payment, and request its first call: a charge, or else a hold or the saving of a card."""
    payment = await changes.locked_or_draft(
        Payment,
        wanted.subject,
        customer=wanted.customer,
        email=wanted.email,
        amount_cents=wanted.amount_cents,
        currency=wanted.currency,
        reference=wanted.reference,
        card_digest=wanted.card_digest,
        off_session=wanted.off_session,
    )
    if not payment.apply(wanted, changes):  # the payment exists already
        handle_repeat(wanted, payment, changes)
    elif wanted.expires_at and changes.now >= wanted.expires_at:
        follow(payment, DeadlinePassed(), changes)
    elif wanted.off_session and not await may_charge(wanted, changes):
        follow(payment, ChargeDeclined(NOT_CARD_OWNER), changes)
    else:
        follow(payment, wanted, changes)


async def refund_part(wanted: RefundRequested, transaction: Transaction) -> None:
    """Start a partial refund, or reject it with an event. A dead-lettered request would block a later cancellation."""
    payment = await transaction.locked(Payment, wanted.subject)
    if payment is None:
        advice = "let mapping.py give the charge's subject and replay, or drop this if it was never charged here"
        raise ParkError(f"{wanted.subject} has no payment to refund: {advice}")
    refund = Refund.of(wanted)
    earlier = await transaction.session.get(Refund, refund.id)
    if earlier and earlier.amount_cents == refund.amount_cents and not earlier.key:
        earlier.key = refund.key  # the refund was made before a restore, and found at the provider since
        if earlier.status != "pending":
            done = PaymentPartiallyRefunded.of(payment, key=refund.key, amount_cents=refund.amount_cents)
            emit(transaction, payment, done)
    elif earlier and earlier.amount_cents == refund.amount_cents:
        metrics.count_duplicate(transaction, "refund", payment.id, refund.key)
    elif reason := "key_reused" if earlier else await _why_not_refundable(payment, refund, transaction):
        rejected = PaymentRefundRejected.of(payment, key=refund.key, amount_cents=refund.amount_cents, reason=reason)
        emit(transaction, payment, rejected)
    else:
        transaction.session.add(refund)
        payment.refunding_cents += refund.amount_cents  # so that the next request counts it
        follow(payment, wanted, transaction)


async def _why_not_refundable(payment: Payment, refund: Refund, transaction: Transaction) -> str | None:
    by_hand = select(func.sum(Refund.amount_cents)).filter_by(payment_id=payment.id, resolution="refunded")
    by_hand_cents = await transaction.scalar(by_hand) if payment.external_cents else 0
    return payment.why_not_refundable(refund.amount_cents, int(by_hand_cents or 0))


async def cancel_payment(wanted: CancelRequested, changes: Transaction) -> None:
    """Void or refund the payment."""
    # Without a payment, the draft becomes a tombstone, which stops a charge that is requested later. A later event of
    # this batch may read it before its columns have got their defaults.
    payment = await changes.locked_or_draft(Payment, wanted.subject, kind="charge", currency=NO_CURRENCY, reference="")
    has_money = payment.status in ("pending", "requires_action", "authorized", "captured")
    follow(payment, wanted, changes, await load_records(payment, changes) if has_money else NO_RECORDS)


async def capture_hold(wanted: CaptureRequested, changes: Transaction) -> None:
    """Answer the request, or queue it behind a capture that the provider may yet reject."""
    payment = await changes.locked(Payment, wanted.subject)
    if payment is None:
        advice = "let mapping.py give the hold's subject and replay, or drop this if nothing was held here"
        raise ParkError(f"{wanted.subject} has no hold to capture: {advice}")
    payment.captures = [*(payment.captures or ()), wanted.amount_cents]
    capture_next(payment, changes)


@timers.on(NextCaptures)
async def adopt_captures(queued: NextCaptures, payment: Payment, changes: Transaction) -> None:
    payment.captures = [*queued.amounts, *(payment.captures or ())]
    capture_next(payment, changes)


@timers.on(RecheckCaptures)
async def recheck_captures(_: RecheckCaptures, payment: Payment, changes: Transaction) -> None:
    capture_next(payment, changes)


async def check_charge(delivery: Delivery, changes: Transaction) -> None:
    """Handle a webhook by requesting a check at the provider. So late, duplicate or reordered webhooks do no harm."""
    subject = delivery.subject
    if provider_id := delivery.data.get("provider_id"):
        subject = await changes.scalar(select(Payment.id).filter_by(provider_id=provider_id)) or subject
    payment = await changes.locked(Payment, subject)
    if payment is None or payment.status == "declined":
        return
    # Providers also send a webhook for every capture, which is no news and would cost each payment a further call.
    is_news = "refund" in delivery.type or "dispute" in delivery.type
    # A pending charge's outcome may be older than this webhook, and a refund may supersede a dispute's check.
    if "dispute" in delivery.type or (is_news and payment.status == "pending"):
        payment.remember_news()
    is_plain = payment.status == "captured" and not (payment.has_parts or payment.external_cents or payment.disputes)
    if payment.status != "pending" and (is_news or not is_plain):
        follow(payment, Recheck("webhook"), changes)


@timers.on(Poll)
async def poll_charge(poll: Poll, payment: Payment, changes: Transaction) -> None:
    if payment.is_polled:
        follow(payment, Recheck("poll", poll.number), changes)
