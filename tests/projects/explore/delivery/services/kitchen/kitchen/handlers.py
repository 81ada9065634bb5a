from datetime import timedelta

from sqlalchemy import update

from chassis.data import Changes, Transaction
from chassis.messaging import Consumer, Event, emit
from chassis.timers import Timers, schedule
from kitchen import events
from kitchen.models import Dish, Ticket

consumer = Consumer(events.CONTRACT, Ticket)
timers = Timers(Ticket)


@consumer.on(events.PaymentAuthorized)
async def reserve_portion(event: events.PaymentAuthorized, transaction: Transaction) -> None:
    ticket = await transaction.locked_or_draft(Ticket, event.subject, dish=event.dish)
    dish = await transaction.session.get(Dish, event.dish, with_for_update=True)
    available = dish is not None and dish.used < dish.stocked
    decision = (events.TicketAccepted if available else events.TicketRejected).of(ticket)
    if ticket.apply(decision, transaction):
        emit(transaction, ticket, decision)
        if available:
            dish.used += 1


@consumer.on(events.OrderConfirmed)
async def begin_cooking(event: Event, changes: Changes) -> None:
    ticket = await changes.locked_or_draft(Ticket, event.subject)
    if ticket.apply(event, changes):
        schedule(changes, ticket, events.Cooked(), after=timedelta(minutes=15))


@timers.on(events.Cooked)
async def finish_cooking(timer: events.Cooked, ticket: Ticket, changes: Changes) -> None:
    if ticket.apply(timer, changes):
        emit(changes, ticket, events.TicketReady.of(ticket))


@consumer.on(events.OrderCancelled, events.OrderExpired)
async def cancel_ticket(event: Event, transaction: Transaction) -> None:
    ticket = await transaction.locked_or_draft(Ticket, event.subject)
    reserved = ticket.status == "accepted"
    if ticket.apply(event, transaction) and reserved:
        await transaction.execute(update(Dish).where(Dish.name == ticket.dish).values(used=Dish.used - 1))
