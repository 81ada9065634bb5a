"""What the notification service does about what it hears: one function per event."""

from uuid import UUID

from chassis.data import Changes
from chassis.effects import request
from chassis.messaging import Consumer, Envelope
from chassis.personal import ERASED, ErasureParticipant
from notification.effects import SendMail
from notification.events import CONTRACT, OrderCancelled, OrderConfirmed, PaymentRefunded
from notification.models import Kind, Notification, notification_id

KINDS: dict[str, Kind] = {
    OrderConfirmed.type: "order_confirmed",
    OrderCancelled.type: "order_cancelled",
    PaymentRefunded.type: "payment_refunded",
}


def _key(envelope: Envelope) -> UUID:
    return notification_id(envelope.subject, KINDS.get(envelope.type, envelope.type))


consumer = Consumer(CONTRACT, Notification, key=_key, timeout_seconds=1)
erasures = ErasureParticipant(consumer, subjects=[Notification.order_id])


@consumer.on(OrderConfirmed)
async def announce_confirmation(event: OrderConfirmed, changes: Changes) -> None:
    await _notify(event, changes, event.total_cents)


@consumer.on(OrderCancelled)
async def announce_cancellation(event: OrderCancelled, changes: Changes) -> None:
    await _notify(event, changes, event.total_cents, event.reason)


@consumer.on(PaymentRefunded)
async def announce_refund(event: PaymentRefunded, changes: Changes) -> None:
    await _notify(event, changes, event.amount_cents)


async def _notify(
    event: OrderConfirmed | OrderCancelled | PaymentRefunded,
    changes: Changes,
    amount_cents: int,
    reason: str | None = None,
) -> None:
    """Send the mail, unless there is one of this kind about this order, or the address is erased."""
    if event.email == ERASED:
        return
    kind, order_id = KINDS[event.type], event.subject
    notification = await changes.locked_or_draft(
        Notification,
        notification_id(order_id, kind),
        order_id=order_id,
        kind=kind,
        customer=event.customer,
        email=event.email,
    )
    if notification.apply(event, changes):
        mail = SendMail(
            template=kind,
            order_id=order_id,
            email=event.email,
            amount_cents=amount_cents,
            currency=event.currency,
            reason=reason,
        )
        request(changes, notification, mail, tenant=event.customer)
