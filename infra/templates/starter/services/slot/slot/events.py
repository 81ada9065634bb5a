"""The events that the slot service publishes, and its copies of those that it consumes."""

from decimal import Decimal

from chassis.messaging import Contract, Event


class SlotHeld(Event, type="slot.held.v1"):
    """The slot is held for this booking."""

    slot: str


class SlotRefused(Event, type="slot.refused.v1"):
    """The slot has too little time left."""

    slot: str


class SlotReleased(Event, type="slot.released.v1"):
    """The booking's hours are free again."""

    slot: str


class BookingRequested(Event, type="booking.requested.v1"):
    """From the booking service. A copy has only the fields that this service reads."""

    slot: str
    hours: Decimal


class BookingCancelled(Event, type="booking.cancelled.v1"):
    """From the booking service."""


class BookingExpired(Event, type="booking.expired.v1"):
    """From the booking service."""


CONTRACT = Contract(
    service="slot",
    vhost="slots",
    publishes=(SlotHeld, SlotRefused, SlotReleased),
    consumes={"bookings": (BookingRequested, BookingCancelled, BookingExpired)},
)
