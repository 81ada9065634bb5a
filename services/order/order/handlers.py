"""The order service's steps of the choreographed saga: handlers for the payment and notification services' events."""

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
erasures = ErasureCoordinator(consumer, users=[Order.customer], unfinished=[Order.status == "pending"])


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
    order = await changes.locked_or_draft(Order, event.subject)
    order.apply(event, changes)
