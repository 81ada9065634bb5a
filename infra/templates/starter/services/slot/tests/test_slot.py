"""The slot service alone, on a real database. Each test runs in a transaction that is rolled back."""

from decimal import Decimal

import pytest

from chassis.data import Transaction
from chassis.testing import call, deliver, emitted, uuid7
from slot.api import router
from slot.events import BookingCancelled, BookingExpired, BookingRequested
from slot.handlers import consumer


def requested(hours: str) -> BookingRequested:
    return BookingRequested(subject=uuid7(), slot="monday", hours=Decimal(hours))


async def free_hours(transaction: Transaction) -> str:
    return (await call(transaction, router, "GET", "/slots/monday", caller="ann")).json["free_hours"]


async def test_bookings_share_a_slot_as_long_as_they_fit(transaction):
    first, too_long, third = requested("0.50"), requested("0.75"), requested("0.25")

    await deliver(transaction, consumer, first, too_long, third, BookingCancelled(subject=too_long.subject))

    assert [each.type for each in emitted(transaction)] == ["slot.held.v1", "slot.refused.v1", "slot.held.v1"]
    assert await free_hours(transaction) == "0.25"


@pytest.mark.parametrize("end", [BookingCancelled, BookingExpired])
async def test_a_booking_that_ends_releases_its_hours(transaction, end):
    booking = requested("0.50")

    await deliver(transaction, consumer, booking, end(subject=booking.subject))

    assert [each.type for each in emitted(transaction)] == ["slot.held.v1", "slot.released.v1"]
    assert await free_hours(transaction) == "1.00"
