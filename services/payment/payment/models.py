"""A payment owns its transitions and refuses illegal ones. Its id is its order's: one order is charged at most once."""

from typing import Literal, get_args

from sqlalchemy import BigInteger
from sqlalchemy.orm import Mapped, mapped_column

from chassis.data import Changes, StateMachine, Verdict, table
from payment.events import (
    ActionRequired,
    CallRejected,
    ChargeCaptured,
    ChargeCreated,
    ChargeDeclined,
    ChargeGivenUp,
    ChargeRefunded,
    ChargeVoided,
    DeadlinePassed,
    OrderCancelled,
    OrderPlaced,
    RefundFailed,
    RefundPending,
)

Status = Literal[
    "pending", "requires_action", "captured", "declined", "voiding", "voided", "refunding", "refund_pending", "refunded"
]
WaitingFor = Literal["customer", "refund"]
WAITING: dict[str, WaitingFor] = {"requires_action": "customer", "refund_pending": "refund"}

IGNORE = Verdict.IGNORE

NO_CURRENCY = "XXX"  # ISO 4217: no currency is involved
PROVIDER_UNAVAILABLE = "provider_unavailable"
NOT_CONFIRMED = "not_confirmed"
GIVEN_UP = (PROVIDER_UNAVAILABLE, NOT_CONFIRMED)

IGNORED = dict.fromkeys(get_args(Status), IGNORE)
SUPERSEDED: dict[str | None, Verdict] = {"voiding": IGNORE, "voided": IGNORE}  # the charge, by a void

TRANSITIONS = table(
    Status,
    {
        OrderPlaced: {**IGNORED, None: "pending"},  # one order is charged once
        # The tombstone of an order that was never heard of: a later OrderPlaced finds it and charges nothing.
        OrderCancelled: {
            **IGNORED,
            None: "voided",
            "pending": "voiding",
            "requires_action": "voiding",
            "captured": "refunding",
        },
        DeadlinePassed: {"pending": "declined"},
        ChargeCreated: {"pending": "pending", **SUPERSEDED},
        ActionRequired: {"pending": "requires_action", **SUPERSEDED},
        ChargeCaptured: {"pending": "captured", "requires_action": "captured", **SUPERSEDED},
        ChargeDeclined: {"pending": "declined", "requires_action": "declined", **SUPERSEDED},
        ChargeGivenUp: {"pending": "voiding", "requires_action": "voiding", **SUPERSEDED},
        ChargeVoided: {"voiding": "voided"},
        # A void refunds a charge that was captured before it arrived.
        RefundPending: {"voiding": "refund_pending", "refunding": "refund_pending"},
        ChargeRefunded: {"refunding": "refunded", "refund_pending": "refunded"},
        RefundFailed: dict.fromkeys(("voiding", "voided", "refunding", "refund_pending", "refunded"), "refunding"),
        CallRejected: {},
    },
)


class Payment(StateMachine):
    """What was or will be taken for one order. `reason` says why it was declined, or why it is being voided."""

    __tablename__ = "payments"
    transitions = TRANSITIONS

    reason: Mapped[str | None]
    provider_id: Mapped[str | None]
    customer: Mapped[str] = mapped_column(default="")
    amount_cents: Mapped[int] = mapped_column(BigInteger, default=0)
    currency: Mapped[str] = mapped_column(default=NO_CURRENCY)
    email: Mapped[str] = mapped_column(default="")

    def apply(self, event: object, changes: Changes) -> bool:
        """Move by the table, and note why, and the provider's id."""
        if not super().apply(event, changes):
            return False
        if provider_id := getattr(event, "provider_id", None):
            self.provider_id = provider_id
        match event:
            case DeadlinePassed():
                self.reason = "expired"
            case ChargeDeclined(reason=reason):
                self.reason = reason
            case ChargeGivenUp(unconfirmed=unconfirmed):
                self.reason = NOT_CONFIRMED if unconfirmed else PROVIDER_UNAVAILABLE
        return True

    @property
    def waiting_for(self) -> WaitingFor | None:
        """What the provider must report before the payment can go on."""
        return WAITING.get(self.status)

    @property
    def given_up(self) -> bool:
        """Whether this service voids the charge, because the provider or the customer has not responded in time."""
        return self.reason in GIVEN_UP
