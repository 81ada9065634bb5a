"""The payment service's part in the saga: one function for each event, webhook and timer."""

from chassis.data import Changes
from chassis.effects import request
from chassis.messaging import Consumer, emit
from chassis.personal import ErasureParticipant
from chassis.timers import Timers
from chassis.webhooks import Delivery
from payment.effects import ChargeCard, CheckCharge, RefundCharge, VoidCharge
from payment.events import CONTRACT, DeadlinePassed, OrderCancelled, OrderPlaced, PaymentDeclined
from payment.models import Payment
from payment.polling import Poll

consumer = Consumer(CONTRACT, Payment, timeout_seconds=1)
timers = Timers(Payment)
erasures = ErasureParticipant(consumer, subjects=[Payment.id])


@consumer.on(OrderPlaced)
async def charge_order(event: OrderPlaced, changes: Changes) -> None:
    payment = await changes.locked_or_draft(
        Payment,
        event.subject,
        customer=event.customer,
        email=event.email,
        amount_cents=event.total_cents,
        currency=event.currency,
    )
    if not payment.apply(event, changes):
        return
    if changes.now < event.expires_at:
        charge = ChargeCard(amount_cents=event.total_cents, currency=event.currency, payment_token=event.payment_token)
        request(changes, payment, charge, tenant=payment.customer)
    elif payment.apply(DeadlinePassed(), changes):
        emit(changes, payment, PaymentDeclined.of(payment))


@consumer.on(OrderCancelled)
async def call_off_payment(event: OrderCancelled, changes: Changes) -> None:
    payment = await changes.locked_or_draft(Payment, event.subject)
    # The void or refund must not wait behind a call that keeps failing.
    unfinished = ChargeCard if payment.status == "pending" else CheckCharge
    if not payment.apply(event, changes):
        return
    match payment.status:
        case "voiding":
            request(changes, payment, VoidCharge(provider_id=payment.provider_id), supersedes=unfinished)
        case "refunding":
            request(changes, payment, RefundCharge(provider_id=payment.provider_id), supersedes=unfinished)


async def check_charge(delivery: Delivery, changes: Changes) -> None:
    """A webhook is only a reason to ask the provider, so its content and its order of arrival do not matter."""
    payment = await changes.locked(Payment, delivery.subject)
    if payment and payment.status not in ("pending", "captured", "declined"):
        check = CheckCharge(provider_id=payment.provider_id, trigger="webhook")
        request(changes, payment, check, supersedes=CheckCharge)  # a poll before it could wait for a rate limit


@timers.on(Poll)
async def poll_charge(poll: Poll, payment: Payment, changes: Changes) -> None:
    if payment.waiting_for:
        request(changes, payment, CheckCharge(provider_id=payment.provider_id, polls=poll.number), background=True)
