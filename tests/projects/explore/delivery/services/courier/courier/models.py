from typing import Literal

from sqlalchemy.orm import Mapped, mapped_column

from chassis.data import StateMachine, Verdict, table
from courier import events

Status = Literal["booking", "booked", "riding", "finished", "paying", "paid", "refused", "cancelled"]
CANCEL = {None: "cancelled", "booking": "cancelled", "booked": "cancelled", "refused": Verdict.IGNORE}

TRANSITIONS = table(
    Status,
    {
        events.PaymentAuthorized: {None: "booking", "cancelled": Verdict.IGNORE},
        events.RideBooked: {"booking": "booked"},
        events.RideRefused: {"booking": "refused"},
        events.TicketReady: {"booked": "riding", "cancelled": Verdict.IGNORE},
        events.RideFinished: {"riding": "finished"},
        events.OrderCompleted: {"finished": "paying"},
        events.RiderPaid: {"paying": "paid"},
        events.OrderCancelled: {**CANCEL, "riding": "cancelled", "finished": "cancelled"},
        events.OrderExpired: CANCEL,
    },
)


class Ride(StateMachine):
    __tablename__ = "rides"
    transitions = TRANSITIONS

    customer: Mapped[str | None]  # unknown if the cancellation came first
    rider: Mapped[str | None]
    bonus_cents: Mapped[int] = mapped_column(default=0)
