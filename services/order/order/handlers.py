"""The order service's steps of the saga: what it does when the payment or the notification service has published.

Each handler locks the order, and applies the event by the transition table in `models.py`. `apply` returns `False` for
an event that comes too late, such as a capture after a cancellation. The chassis commits after the handler returns.

If the order does not exist, as after a restore, `locked_or_draft` returns an unsaved draft. The table then decides
about that case, too: it dead-letters a payment's event for an operator, and ignores an email's.
"""

from chassis.data import Changes
from chassis.messaging import Consumer, Event, emit
from chassis.personal import ErasureCoordinator
from order.events import (
    CONTRACT,
    NotificationFailed,
    NotificationSent,
    OrderCancelled,
    OrderConfirmed,
    PaymentActionRequired,
    PaymentCaptured,
    PaymentChargedBack,
    PaymentDeclined,
    PaymentRefunded,
    PaymentVoided,
)
from order.models import Order

consumer = Consumer(CONTRACT, Order, timeout_seconds=1)


@consumer.on(PaymentCaptured)
async def confirm_order(event: PaymentCaptured, changes: Changes) -> None:
    order = await changes.locked_or_draft(Order, event.subject)
    if order.apply(event, changes):
        emit(changes, order, OrderConfirmed.of(order))


@consumer.on(PaymentDeclined, PaymentRefunded, PaymentChargedBack)
async def cancel_order(event: Event, changes: Changes) -> None:
    order = await changes.locked_or_draft(Order, event.subject)
    if order.apply(event, changes):
        emit(changes, order, OrderCancelled.of(order))


@consumer.on(PaymentActionRequired, PaymentVoided, NotificationSent, NotificationFailed)
async def record_fact(event: Event, changes: Changes) -> None:
    """Apply an event after which the order has nothing to publish."""
    order = await changes.locked_or_draft(Order, event.subject)
    order.apply(event, changes)


# Leads the erasure of a customer's personal data in all services, once the customer has no pending order.
erasures = ErasureCoordinator(
    consumer, users=[Order.customer], keep=["cache:products"], unfinished=[Order.status == "pending"]
)
