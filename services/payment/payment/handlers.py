"""The payment service's steps of the saga: one function for each request, webhook and timer.

`mapping.py` says which consumed event charges a card, and which cancels the payment. It turns each event into a
request of `inputs.py`, so that this file works for any project's events. No handler calls the provider. A charge
takes these steps:

1. `charge_card` creates the payment for a `ChargeRequested`, and requests the effect `ChargeCard`.
2. After the commit, `Charger` in `effects.py` makes that call, and gets the provider's `Charge`.
3. `decide` in `decision.py` compares it with the payment: that becomes `captured`, and `PaymentCaptured` is published.
"""

from sqlalchemy import func, select

from chassis.data import Changes, ParkError, Transaction
from chassis.effects import Effect, request
from chassis.messaging import Consumer, Event, emit
from chassis.personal import ErasureParticipant, ErasureRequested
from chassis.timers import Timers, cancel, schedule
from chassis.webhooks import Delivery
from payment import metrics
from payment.calls import FIRST_CALLS, CaptureHold, ChargeCard, CheckCharge, RefundCharge, RefundPart, VoidCharge
from payment.cards import SavedCard, may_charge
from payment.events import CONTRACT
from payment.holds import CAPTURE_RETRY, QUEUED_CAPTURES, NextCaptures
from payment.inputs import (
    CancelRequested,
    CaptureRequested,
    ChargeDeclined,
    ChargeRequested,
    DeadlinePassed,
    RefundRequested,
    Request,
)
from payment.mapping import EVENTS, SKIP_HISTORY, to_request
from payment.models import NO_CURRENCY, NOT_CARD_OWNER, UNCAPTURED, Payment, Refund
from payment.polling import Poll
from payment.published import PaymentCaptureRejected, PaymentDeclined, PaymentPartiallyRefunded, PaymentRefundRejected
from payment.repeats import handle_repeat, handle_repeated_capture

consumer = Consumer(CONTRACT, Payment, timeout_seconds=1)
timers = Timers(Payment)


@consumer.on(*EVENTS, skip_history=SKIP_HISTORY)
async def handle_event(event: Event, transaction: Transaction) -> None:
    """The handler of every consumed event."""
    await handle_request(to_request(event), transaction)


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
        _decline(payment, DeadlinePassed(), changes)
    elif wanted.off_session and not await may_charge(wanted.customer, wanted.payment_token, changes):
        _decline(payment, ChargeDeclined(NOT_CARD_OWNER), changes)
    else:
        call: type[ChargeCard] = FIRST_CALLS[wanted.kind]  # a subclass for a hold, or to save a card
        charge = call.of(payment, wanted.payment_token, save_card=wanted.save_card)
        request(changes, payment, charge, tenant=payment.customer)


def _decline(payment: Payment, cause: DeadlinePassed | ChargeDeclined, changes: Changes) -> None:
    if payment.apply(cause, changes):
        emit(changes, payment, PaymentDeclined.of(payment))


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
        transaction.state(metrics.Duplicates).append(("refund", payment.id, refund.key))
    elif reason := "key_reused" if earlier else await _why_not_refundable(payment, refund, transaction):
        rejected = PaymentRefundRejected.of(payment, key=refund.key, amount_cents=refund.amount_cents, reason=reason)
        emit(transaction, payment, rejected)
    else:
        transaction.session.add(refund)
        payment.refunding_cents += refund.amount_cents
        request(transaction, payment, RefundPart.of(payment, refund), supersedes=CheckCharge)


async def _why_not_refundable(payment: Payment, refund: Refund, transaction: Transaction) -> str | None:
    by_hand = select(func.sum(Refund.amount_cents)).filter_by(payment_id=payment.id, resolution="refunded")
    by_hand_cents = await transaction.scalar(by_hand) if payment.external_cents else 0
    return payment.why_not_refundable(refund.amount_cents, int(by_hand_cents or 0))


async def cancel_payment(wanted: CancelRequested, changes: Changes) -> None:
    """Void or refund the payment. The new call supersedes any unfinished call, which might keep failing."""
    # Without a payment, the draft becomes a tombstone, which stops a charge that is requested later. A later event of
    # this batch may read it before its columns have got their defaults.
    payment = await changes.locked_or_draft(Payment, wanted.subject, kind="charge", currency=NO_CURRENCY, reference="")
    unfinished = _unfinished_call(payment)
    if not payment.apply(wanted, changes):
        return
    match payment.status:
        case "voiding":
            request(changes, payment, VoidCharge(provider_id=payment.provider_id), supersedes=unfinished)
        # Some money may have gone back in another way, so what is left is known only after reading the charge.
        case "refunding" if payment.has_parts or payment.disputes:
            read = RefundCharge(provider_id=payment.provider_id, read_only=True)
            request(changes, payment, read, supersedes=RefundPart)
            request(changes, payment, CheckCharge(provider_id=payment.provider_id), supersedes=CheckCharge)
        case "refunding":
            request(changes, payment, RefundCharge(provider_id=payment.provider_id), supersedes=unfinished)


def _unfinished_call(payment: Payment) -> type[Effect]:
    if payment.status == "pending":
        return FIRST_CALLS[payment.kind]
    return CaptureHold if payment.status == "authorized" and payment.capture_cents else CheckCharge


async def capture_hold(wanted: CaptureRequested, changes: Transaction) -> None:
    """Answer the request, or queue it behind a capture that the provider may yet reject."""
    payment = await changes.locked(Payment, wanted.subject)
    if payment is None:
        advice = "let mapping.py give the hold's subject and replay, or drop this if nothing was held here"
        raise ParkError(f"{wanted.subject} has no hold to capture: {advice}")
    queued = await changes.scalar(QUEUED_CAPTURES, {"id": payment.id}) or []
    await capture_next(NextCaptures(amounts=[*queued, wanted.amount_cents]), payment, changes)


@timers.on(NextCaptures)
async def capture_next(queued: NextCaptures, payment: Payment, changes: Changes) -> None:
    if amounts := [cents for cents in queued.amounts if not _capture(cents, payment, changes)]:
        schedule(changes, payment, NextCaptures(amounts=amounts), after=CAPTURE_RETRY)
    else:
        cancel(changes, payment, NextCaptures)


def _capture(cents: int, payment: Payment, changes: Changes) -> bool:
    """Store the capture as wanted and start it, or reject it with an event. Returns `False` if it has to wait."""
    is_further = payment.capture_cents > 0 and cents <= payment.held_cents
    has_ended_unpaid = payment.status in ("declined", "expired", "voided")
    is_first_done = payment.capture_cents == payment.amount_cents and not has_ended_unpaid
    if payment.kind == "hold" and payment.status == "captured" and payment.amount_cents == cents:
        # It is published already, also if it was captured before a restore, or by a person.
        changes.state(metrics.Duplicates).append(("capture", payment.id, None))
    elif is_further and payment.capture_cents != cents and payment.status in UNCAPTURED:
        return False
    elif is_further and (payment.capture_cents == cents or is_first_done):
        handle_repeated_capture(cents, payment, changes)
    elif reason := payment.why_not_capturable(cents):
        emit(changes, payment, PaymentCaptureRejected.of(payment, amount_cents=cents, reason=reason))
    else:
        payment.capture_cents = cents
        if payment.status == "authorized":  # otherwise `holds.py` requests the call
            capture = CaptureHold(provider_id=payment.provider_id, amount_cents=cents)
            request(changes, payment, capture, supersedes=CheckCharge)
    return True


async def check_charge(delivery: Delivery, changes: Transaction) -> None:
    """Handle a webhook by requesting a check at the provider. So late, duplicate or reordered webhooks do no harm."""
    subject = delivery.subject
    if provider_id := delivery.data.get("provider_id"):
        subject = await changes.scalar(select(Payment.id).filter_by(provider_id=provider_id)) or subject
    payment = await changes.locked(Payment, subject)
    if payment is None or payment.status in ("pending", "declined"):
        return
    if "dispute" in delivery.type and payment.disputes is None:
        payment.disputes = []  # a refund may supersede the check, and a poll must then make up for it
    # Providers also send a webhook for every capture, which is no news and would cost each payment a further call.
    is_news = "refund" in delivery.type or "dispute" in delivery.type
    if is_news or payment.status != "captured" or payment.has_parts or payment.external_cents or payment.disputes:
        # Replace a queued poll, which could be waiting for a rate limit.
        request(changes, payment, CheckCharge.of(payment, "webhook"), supersedes=CheckCharge)


@timers.on(Poll)
async def poll_charge(poll: Poll, payment: Payment, changes: Changes) -> None:
    if payment.is_polled:
        request(changes, payment, CheckCharge.of(payment, polls=poll.number), background=True)


# A copy of this service takes part in erasures of personal data only if its contract subscribes to them.
if ErasureRequested.type in CONTRACT.homes:
    erasures = ErasureParticipant(
        consumer, subjects=[Payment.id, SavedCard.payment_id], also=["payment_token", "card_digest", "card_owner"]
    )
