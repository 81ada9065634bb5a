from typing import Literal

from sqlalchemy.orm import Mapped, mapped_column

from chassis.data import Base, StateMachine, Verdict, table
from kitchen import events

Status = Literal["accepted", "cooking", "ready", "rejected", "cancelled", "wasted"]
CANCEL = {None: "cancelled", "accepted": "cancelled", "rejected": Verdict.IGNORE}

TRANSITIONS = table(
    Status,
    {
        events.TicketAccepted: {None: "accepted", "cancelled": Verdict.IGNORE},
        events.TicketRejected: {None: "rejected", "cancelled": Verdict.IGNORE},
        events.OrderConfirmed: {"accepted": "cooking"},
        events.Cooked: {"cooking": "ready", "wasted": Verdict.IGNORE},
        events.OrderCancelled: {**CANCEL, "cooking": "wasted", "ready": "wasted"},
        events.OrderExpired: CANCEL,
    },
)


class Ticket(StateMachine):
    __tablename__ = "tickets"
    transitions = TRANSITIONS

    dish: Mapped[str | None]  # unknown if the cancellation came first


class Dish(Base):
    __tablename__ = "dishes"

    name: Mapped[str] = mapped_column(primary_key=True)
    stocked: Mapped[int]
    used: Mapped[int]
