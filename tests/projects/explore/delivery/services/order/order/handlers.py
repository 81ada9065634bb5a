from chassis.data import Changes
from chassis.messaging import Consumer, Event, emit
from chassis.timers import Timers, cancel
from order import events
from order.models import Order

consumer = Consumer(events.CONTRACT, Order)
timers = Timers(Order)


@consumer.on(events.TicketAccepted, events.RideBooked)
async def join_branches(event: Event, changes: Changes) -> None:
    order = await changes.locked_or_draft(Order, event.subject)
    if order.apply(event, changes) and order.status == "confirmed":
        cancel(changes, order, events.TimedOut)
        emit(changes, order, events.OrderConfirmed.of(order))


@consumer.on(events.RideFinished)
async def record_delivery(event: Event, changes: Changes) -> None:
    order = await changes.locked_or_draft(Order, event.subject)
    if order.apply(event, changes):
        emit(changes, order, events.OrderDelivered.of(order))


@consumer.on(events.PaymentCaptured)
async def complete_order(event: Event, changes: Changes) -> None:
    order = await changes.locked_or_draft(Order, event.subject)
    if order.apply(event, changes):
        emit(changes, order, events.OrderCompleted.of(order))


@consumer.on(events.PaymentDeclined, events.TicketRejected, events.RideRefused)
async def fail_order(event: Event, changes: Changes) -> None:
    cancel_order(await changes.locked_or_draft(Order, event.subject), event, changes)


@timers.on(events.TimedOut)
async def expire_order(timer: events.TimedOut, order: Order, changes: Changes) -> None:
    if order.apply(timer, changes):
        emit(changes, order, events.OrderExpired.of(order))


def cancel_order(order: Order, cause: object, changes: Changes) -> None:
    if order.apply(cause, changes):
        cancel(changes, order, events.TimedOut)
        emit(changes, order, events.OrderCancelled.of(order))
