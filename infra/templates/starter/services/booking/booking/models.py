"""The table of bookings, and their state machine."""

from datetime import datetime
from decimal import Decimal
from typing import Literal

from sqlalchemy import Numeric
from sqlalchemy.orm import Mapped, mapped_column

from booking.events import CancelRequested, SlotHeld, SlotRefused, TimedOut
from chassis.data import StateMachine, Verdict, table

Status = Literal["pending", "confirmed", "rejected", "cancelled", "expired"]
IGNORE = Verdict.IGNORE
ENDED: dict[str | None, Verdict] = {"rejected": IGNORE, "cancelled": IGNORE, "expired": IGNORE}

# For each event: the state before, and the state after. In a state that is left out, the event is dead-lettered.
TRANSITIONS = table(
    Status,
    {
        SlotHeld: {"pending": "confirmed", "cancelled": IGNORE, "expired": IGNORE},
        SlotRefused: {"pending": "rejected", "cancelled": IGNORE, "expired": IGNORE},
        CancelRequested: {"pending": "cancelled", "confirmed": "cancelled", **ENDED},
        TimedOut: {"pending": "expired", "confirmed": IGNORE, **ENDED},
    },
)


class Booking(StateMachine):
    """A customer's request for a slot. It also has the columns `id`, `partition`, `version` and `status`."""

    __tablename__ = "bookings"
    transitions = TRANSITIONS

    customer: Mapped[str]
    slot: Mapped[str]
    hours: Mapped[Decimal] = mapped_column(Numeric(3, 2))
    created_at: Mapped[datetime]
