"""The events that the booking service publishes, its copies of those that it consumes, and its local ones."""

from decimal import Decimal

from chassis.messaging import Contract, Event
from chassis.timers import Timer


class BookingRequested(Event, type="booking.requested.v1"):
    """A customer wants a slot. This event starts the saga."""

    customer: str
    slot: str
    hours: Decimal


class BookingConfirmed(Event, type="booking.confirmed.v1"):
    """The slot is held for the customer."""

    customer: str
    slot: str


class BookingRejected(Event, type="booking.rejected.v1"):
    """The slot has too little time left."""

    customer: str


class BookingCancelled(Event, type="booking.cancelled.v1"):
    """The customer no longer wants the slot."""

    customer: str


class BookingExpired(Event, type="booking.expired.v1"):
    """The slot service did not respond in time."""

    customer: str


class SlotHeld(Event, type="slot.held.v1"):
    """From the slot service."""


class SlotRefused(Event, type="slot.refused.v1"):
    """From the slot service."""


class CancelRequested:
    """The customer has sent the cancel command."""


class TimedOut(Timer, kind="timed_out"):
    """A durable timer: the booking has been pending for too long."""


CONTRACT = Contract(
    service="booking",
    vhost="bookings",
    publishes=(BookingRequested, BookingConfirmed, BookingRejected, BookingCancelled, BookingExpired),
    consumes={"slots": (SlotHeld, SlotRefused)},
)
