"""The booking service's HTTP API: request, read and cancel a booking."""

from datetime import datetime, timedelta
from decimal import Decimal
from uuid import UUID

from fastapi import APIRouter, Response
from pydantic import BaseModel, Field

from booking.events import BookingCancelled, BookingRequested, CancelRequested, TimedOut
from booking.models import Booking, Status
from chassis.http import (
    CallerId,
    CommandId,
    CurrentChanges,
    CurrentQuery,
    CurrentTransaction,
    ProblemError,
    ServiceRoute,
    idempotent,
)
from chassis.messaging import emit
from chassis.timers import cancel, schedule

router = APIRouter(prefix="/bookings", route_class=ServiceRoute)


class NewBooking(BaseModel, extra="forbid"):
    """What a customer sends."""

    slot: str = Field(pattern=r"^[a-z0-9-]{1,64}$", examples=["monday-0900"])
    hours: Decimal = Field(default=Decimal("1.00"), gt=0, le=1, decimal_places=2, description="a slot has one hour")
    timeout_seconds: int = Field(default=120, ge=1, le=3600, description="if it is still pending then, it expires")


class BookingOut(BaseModel, from_attributes=True):
    """A booking as its customer sees it."""

    id: UUID
    status: Status
    slot: str
    hours: Decimal
    created_at: datetime


@router.post("", status_code=202)
@idempotent
async def request_booking(
    body: NewBooking,
    *,
    customer: CallerId,
    id_: CommandId,
    changes: CurrentChanges,
    response: Response,
) -> BookingOut:
    """Request a slot, or a part of it. The booking is pending until the slot service responds."""
    booking = Booking(
        id=id_, status="pending", customer=customer, slot=body.slot, hours=body.hours, created_at=changes.now
    )
    changes.create(booking)
    emit(changes, booking, BookingRequested.of(booking))
    schedule(changes, booking, TimedOut(), after=timedelta(seconds=body.timeout_seconds))
    response.headers["Location"] = f"/bookings/{id_}"
    return BookingOut.model_validate(booking)


@router.get("/{booking_id}")
async def read_booking(booking_id: UUID, customer: CallerId, query: CurrentQuery) -> BookingOut:
    """One booking of the caller."""
    return BookingOut.model_validate(_own(await query.get(Booking, booking_id), customer))


@router.post("/{booking_id}/cancel")
async def cancel_booking(booking_id: UUID, customer: CallerId, transaction: CurrentTransaction) -> BookingOut:
    """Cancel a pending or confirmed booking. Any other booking stays as it is."""
    booking = _own(await transaction.locked(Booking, booking_id), customer)
    if booking.apply(CancelRequested(), transaction):
        cancel(transaction, booking, TimedOut)
        emit(transaction, booking, BookingCancelled.of(booking))
    return BookingOut.model_validate(booking)


def _own(booking: Booking | None, customer: str) -> Booking:
    if booking is None or booking.customer != customer:
        raise ProblemError(404, "you have no booking with this id")
    return booking
