from typing import Literal

from sqlalchemy.orm import Mapped

from chassis.data import StateMachine, Verdict, table
from order import events

Status = Literal[
    "placed", "needs_rider", "needs_kitchen", "confirmed", "delivered", "completed", "cancelled", "expired"
]
PENDING = ("placed", "needs_rider", "needs_kitchen")
ABORTED = dict.fromkeys(("cancelled", "expired"), Verdict.IGNORE)
DELIVERED = dict.fromkeys(("delivered", "completed"), Verdict.IGNORE)
CANCEL = dict.fromkeys(PENDING, "cancelled") | ABORTED

TRANSITIONS = table(
    Status,
    {
        events.TicketAccepted: {"placed": "needs_rider", "needs_kitchen": "confirmed", **ABORTED},
        events.RideBooked: {"placed": "needs_kitchen", "needs_rider": "confirmed", **ABORTED},
        events.RideFinished: {"confirmed": "delivered", "cancelled": Verdict.IGNORE},
        events.PaymentCaptured: {"delivered": "completed"},
        events.PaymentDeclined: {"placed": "cancelled", **ABORTED},
        events.TicketRejected: {"placed": "cancelled", "needs_kitchen": "cancelled", **ABORTED},
        events.RideRefused: {"placed": "cancelled", "needs_rider": "cancelled", **ABORTED},
        events.CustomerCancelled: {**CANCEL, "confirmed": Verdict.IGNORE, **DELIVERED},
        events.SupportCancelled: {**CANCEL, "confirmed": "cancelled", **DELIVERED},
        events.TimedOut: dict.fromkeys(PENDING, "expired"),
    },
)


class Order(StateMachine):
    __tablename__ = "orders"
    transitions = TRANSITIONS

    customer: Mapped[str]
    dish: Mapped[str]
    total_cents: Mapped[int]
