from typing import Literal

from sqlalchemy.orm import Mapped, mapped_column

from chassis.data import StateMachine, Verdict, table
from payment import events

Status = Literal["authorizing", "authorized", "capturing", "captured", "declined", "unknown", "voided"]
VOID = {"authorizing": "voided", "authorized": "voided", "unknown": "voided", "declined": Verdict.IGNORE}

TRANSITIONS = table(
    Status,
    {
        events.OrderPlaced: {None: "authorizing"},
        events.PaymentAuthorized: {"authorizing": "authorized"},
        events.PaymentDeclined: {"authorizing": "declined"},
        events.BankTimedOut: {"authorizing": "unknown"},
        events.OrderDelivered: {"authorized": "capturing"},
        events.PaymentCaptured: {"capturing": "captured"},
        events.OrderCancelled: VOID,
        events.OrderExpired: VOID,
    },
)


class Payment(StateMachine):
    __tablename__ = "payments"
    transitions = TRANSITIONS

    customer: Mapped[str]
    dish: Mapped[str]
    credit_cents: Mapped[int]  # from the wallet; the card pays the rest
    rewarded: Mapped[bool] = mapped_column(default=False)
