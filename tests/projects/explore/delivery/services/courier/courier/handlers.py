from datetime import timedelta

from chassis.data import Changes
from chassis.effects import request
from chassis.messaging import Consumer, Event, emit
from chassis.timers import Timers, cancel, schedule
from courier import events
from courier.effects import Book, Pay, Release
from courier.models import Ride

FEE_CENTS = 300

consumer = Consumer(events.CONTRACT, Ride)
timers = Timers(Ride)


@consumer.on(events.PaymentAuthorized)
async def book_rider(event: events.PaymentAuthorized, changes: Changes) -> None:
    ride = await changes.locked_or_draft(Ride, event.subject, customer=event.customer)
    if ride.apply(event, changes):
        request(changes, ride, Book())


@consumer.on(events.TicketReady)
async def begin_ride(event: Event, changes: Changes) -> None:
    ride = await changes.locked_or_draft(Ride, event.subject)
    if ride.apply(event, changes):
        schedule(changes, ride, events.Unreported(), after=timedelta(hours=1))


@timers.on(events.Unreported)
async def assume_finished(_timer: events.Unreported, ride: Ride, changes: Changes) -> None:
    finish_ride(ride, changes)


@consumer.on(events.OrderCompleted)
async def pay_rider(event: Event, changes: Changes) -> None:
    ride = await changes.locked_or_draft(Ride, event.subject)
    if ride.apply(event, changes):
        request(changes, ride, Pay(rider=ride.rider, cents=FEE_CENTS + ride.bonus_cents))


@consumer.on(events.OrderCancelled, events.OrderExpired)
async def cancel_ride(event: Event, changes: Changes) -> None:
    ride = await changes.locked_or_draft(Ride, event.subject)
    requested = ride.status is not None
    if ride.apply(event, changes) and requested:
        cancel(changes, ride, events.Unreported)
        request(changes, ride, Release(), supersedes=Book)


def finish_ride(ride: Ride, changes: Changes) -> None:
    event = events.RideFinished.of(ride)
    ride.apply(event, changes)
    emit(changes, ride, event)
