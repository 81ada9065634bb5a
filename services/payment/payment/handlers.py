"""What the payment service does about what it hears: one function per event. Its part in the saga, by choreography."""

from chassis.data import Changes
from chassis.effects import request
from chassis.messaging import Consumer, emit
from payment.effects import ChargeCard, RefundCharge, VoidCharge
from payment.events import CONTRACT, DeadlinePassed, OrderCancelled, OrderPlaced, PaymentDeclined
from payment.models import Payment

consumer = Consumer(CONTRACT, Payment, timeout_seconds=1)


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
        request(changes, payment, charge)
    elif payment.apply(DeadlinePassed(), changes):
        emit(changes, payment, PaymentDeclined.of(payment))


@consumer.on(OrderCancelled)
async def call_off_payment(event: OrderCancelled, changes: Changes) -> None:
    payment = await changes.locked_or_draft(Payment, event.subject)
    if not payment.apply(event, changes):
        return
    match payment.status:
        case "voiding":
            request(changes, payment, VoidCharge(), supersedes=ChargeCard)
        case "refunding":
            request(changes, payment, RefundCharge())
