"""A payment's state machine, and the engine's tables.

A payment's id is its subject: the id of what is paid for, such as a purchase. So a subject is charged at most once.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any, Literal, Self, get_args
from uuid import UUID, uuid5

from sqlalchemy import BigInteger, Text, func
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.orm import Mapped, mapped_column

from chassis.data import Base, Changes, StateMachine, Verdict, table
from quicksand_payment.core.inputs import (
    ActionRequired,
    CallRejected,
    CancelRequested,
    CaptureFailed,
    CardSaved,
    ChargeCaptured,
    ChargeCreated,
    ChargeDeclined,
    ChargeGivenUp,
    ChargeRefunded,
    ChargeRequested,
    ChargeVoided,
    DeadlinePassed,
    HoldAuthorized,
    HoldExpired,
    HoldRequested,
    Kind,
    RefundedInParts,
    RefundFailed,
    RefundPending,
    RefundRequested,
    SaveCardRequested,
)
from quicksand_payment.gateways.interface import Charge, Dispute, How, Note

Status = Literal[
    "pending",
    "requires_action",
    "captured",
    "declined",
    "voiding",
    "voided",
    "refunding",
    "refund_pending",
    "refunded",
    "authorized",  # a hold that lasts
    "expired",  # a hold that nobody has captured
    "saved",  # a card that was saved without a charge
]
WaitingFor = Literal["customer", "refund"]
WAITING: dict[str, WaitingFor] = {"requires_action": "customer", "refund_pending": "refund"}
CANCELLED = ("voiding", "voided", "refunding", "refund_pending", "refunded")  # all money is to go back
UNCAPTURED = ("pending", "requires_action", "authorized", "voiding")  # a hold has no known result yet
# What an operator has said about a partial refund's debt, or `needed` while it has an open one.
Resolution = Literal["needed", "refunded", "repaid"]

MAX_FAILED_REFUNDS = 3  # after this many, the card is probably closed, and a person must repay the customer another way

IGNORE = Verdict.IGNORE

NO_CURRENCY = "XXX"  # ISO 4217: no currency is involved
PROVIDER_UNAVAILABLE = "provider_unavailable"
NOT_CONFIRMED = "not_confirmed"
REJECTED = "rejected"  # the provider has rejected our request, and has tried no card
NOT_CARD_OWNER = "not_card_owner"
HOLD_EXPIRED = "hold_expired"
GIVEN_UP = (PROVIDER_UNAVAILABLE, NOT_CONFIRMED)

IGNORED = dict.fromkeys(get_args(Status), IGNORE)
# Once a void is requested, the late outcome of the charge is ignored.
SUPERSEDED: dict[str | None, Verdict] = {"voiding": IGNORE, "voided": IGNORE}

TRANSITIONS = table(
    Status,
    {
        ChargeRequested: {**IGNORED, None: "pending"},
        # A cancellation that comes first leaves a tombstone, so that the later request charges nothing.
        CancelRequested: {
            **IGNORED,
            None: "voided",
            "pending": "voiding",
            "requires_action": "voiding",
            "authorized": "voiding",
            "captured": "refunding",
        },
        DeadlinePassed: {"pending": "declined"},
        ChargeCreated: {"pending": "pending", **SUPERSEDED},
        ActionRequired: {"pending": "requires_action", **SUPERSEDED},
        ChargeCaptured: {"pending": "captured", "requires_action": "captured", "authorized": "captured", **SUPERSEDED},
        ChargeDeclined: {"pending": "declined", "requires_action": "declined", **SUPERSEDED},
        ChargeGivenUp: {"pending": "voiding", "requires_action": "voiding", **SUPERSEDED},
        ChargeVoided: {"voiding": "voided", "authorized": "voided"},
        # A void refunds a charge that was captured before it arrived.
        RefundPending: dict.fromkeys(("voiding", "voided", "refunding", "refunded"), "refund_pending"),
        ChargeRefunded: {"refunding": "refunded", "refund_pending": "refunded"},
        RefundedInParts: {"captured": "refunded"},
        RefundFailed: dict.fromkeys(CANCELLED, "refunding"),
        CallRejected: {},
        # Holds, and cards that are saved without a charge.
        HoldRequested: {**IGNORED, None: "pending"},
        HoldAuthorized: {"pending": "authorized", "requires_action": "authorized", **SUPERSEDED},
        HoldExpired: {"authorized": "expired"},
        CaptureFailed: {"authorized": "authorized", **SUPERSEDED},
        SaveCardRequested: {**IGNORED, None: "pending"},
        CardSaved: {"pending": "saved", "requires_action": "saved", **SUPERSEDED},
    },
)


class Payment(StateMachine):
    """The charge of one subject. `reason` says why the charge was declined, or why it is being voided."""

    __tablename__ = "payments"
    transitions = TRANSITIONS

    reason: Mapped[str | None]
    provider_id: Mapped[str | None]
    customer: Mapped[str] = mapped_column(default="")
    amount_cents: Mapped[int] = mapped_column(BigInteger, default=0)
    currency: Mapped[str] = mapped_column(default=NO_CURRENCY)
    email: Mapped[str] = mapped_column(default="")
    reference: Mapped[str] = mapped_column(default="")
    card_digest: Mapped[UUID | None]  # `None` after an erasure, and in the rows of earlier releases
    off_session: Mapped[bool] = mapped_column(default=False)
    # The sums of the partial refunds whose money has gone back, and of the others.
    refunded_cents: Mapped[int] = mapped_column(BigInteger, default=0)
    refunding_cents: Mapped[int] = mapped_column(BigInteger, default=0)
    # Refunds have failed for good, so the customer still lacks `owed_cents`. The open debts add up to
    # `unresolved_cents`. Operators have paid `repaid_cents` outside the provider, or put them down to an exchange rate.
    owed_cents: Mapped[int] = mapped_column(BigInteger, default=0)
    unresolved_cents: Mapped[int] = mapped_column(BigInteger, default=0)
    repaid_cents: Mapped[int] = mapped_column(BigInteger, default=0)
    # Set once the full refund has failed for good. It then replaces `MAX_FAILED_REFUNDS`, and a retry raises it.
    max_failures: Mapped[int | None]
    # What others have refunded while it was captured, and the sum of all refunds that are still pending.
    external_cents: Mapped[int] = mapped_column(BigInteger, default=0)
    external_pending_cents: Mapped[int] = mapped_column(BigInteger, default=0)
    # Each `Dispute` as it was last seen, and the sum of the lost ones. For an empty list, see `has_news`.
    disputes: Mapped[list[dict[str, Any]] | None] = mapped_column(JSONB(none_as_null=True))
    charged_back_cents: Mapped[int] = mapped_column(BigInteger, default=0)
    excess_cents: Mapped[int] = mapped_column(BigInteger, default=0)  # what has gone back beyond what was due
    kind: Mapped[Kind] = mapped_column(Text, default="charge")
    # A hold's amount and end, and the capture that is wanted. Its `amount_cents` falls to what the provider captures.
    held_cents: Mapped[int] = mapped_column(BigInteger, default=0)
    held_until: Mapped[datetime | None]
    capture_cents: Mapped[int] = mapped_column(BigInteger, default=0)
    captures: Mapped[list[int] | None] = mapped_column(JSONB(none_as_null=True))  # those that wait for its outcome

    def apply(self, event: object, changes: Changes) -> bool:
        """Make the transition, and store what the input says, such as a reason or the provider's id."""
        if not super().apply(event, changes):
            return False
        if provider_id := getattr(event, "provider_id", None):
            self.provider_id = provider_id
        match event:
            case DeadlinePassed(reason=reason) | ChargeDeclined(reason=reason):
                self.reason = reason
            case ChargeGivenUp(unconfirmed=unconfirmed):
                self.reason = NOT_CONFIRMED if unconfirmed else PROVIDER_UNAVAILABLE
            case ChargeRequested(kind=kind, amount_cents=cents):
                self.kind, self.held_cents = kind, cents if kind == "hold" else 0
            case CaptureFailed():
                self.capture_cents = 0
        return True

    def observe_hold(self, charge: Charge) -> None:
        """Store what only the provider knows of a hold: how long it lasts, and how much of it was captured."""
        if self.status in ("pending", "requires_action"):
            self.held_until = charge.held_until
        self.amount_cents = charge.amount_cents or self.amount_cents

    def why_not_capturable(self, cents: int) -> str | None:
        """The reason to reject a capture, if any."""
        if self.kind != "hold" or self.status not in ("pending", "requires_action", "authorized"):
            return "not_held"
        return "exceeds_hold" if cents > self.held_cents else None

    def why_not_refundable(self, cents: int, by_hand_cents: int = 0) -> str | None:
        """The reason to reject a partial refund, if any. `by_hand_cents` is the sum of the parts that a person made."""
        if self.status != "captured":
            return "not_captured"
        credited_cents = max(self.refunded_cents + self.refunding_cents + cents, self.charged_back_cents)
        goodwill_cents = max(0, self.external_cents - by_hand_cents)
        return "exceeds_charge" if credited_cents + goodwill_cents > self.amount_cents else None

    @property
    def is_tombstone(self) -> bool:
        """Whether the row only records a cancellation that came before any request."""
        return self.kind == "charge" and self.currency == NO_CURRENCY

    @property
    def has_parts(self) -> bool:
        """Whether the payment has partial refunds."""
        return bool(self.refunded_cents or self.refunding_cents)

    @property
    def waiting_for(self) -> WaitingFor | None:
        """The result that the payment awaits from the provider: the customer's confirmation, or a refund."""
        return "refund" if self.refunding_cents else WAITING.get(self.status)

    @property
    def has_claims(self) -> bool:
        """Whether money is to go back, or an operator is asked whether it has."""
        return self.status == "refunding" or bool(self.refunding_cents or self.owed_cents or self.unresolved_cents)

    @property
    def known_disputes(self) -> list[Dispute]:
        return [Dispute.model_validate(each) for each in self.disputes or ()]

    @property
    def is_disputed(self) -> bool:
        """Whether a dispute is open."""
        return any(dispute["status"] == "open" for dispute in self.disputes or ())

    @property
    def has_news(self) -> bool:
        """Whether no check has followed a webhook yet. The payment is polled until one has."""
        return self.disputes == []

    def remember_news(self) -> None:
        self.disputes = self.disputes or []

    @property
    def is_polled(self) -> bool:
        """Whether the payment waits for its customer, its hold's expiry, a refund, a dispute's end or a check."""
        is_refunding = self.external_pending_cents or (self.refunding_cents or 0) > (self.unresolved_cents or 0)
        return self.status in (*WAITING, "authorized") or bool(is_refunding) or self.is_disputed or self.has_news

    @property
    def given_up(self) -> bool:
        """Whether this service voids the charge, because the provider or the customer has not responded in time."""
        return self.reason in GIVEN_UP


class Refund(Base):
    """A partial refund. Change it only while its payment is locked.

    `status` is `pending`, `succeeded`, or `included` if its money has gone back in another way. `key` is empty if no
    request is known: a restore has lost it, or the refund is the rest of a cancelled charge.
    """

    __tablename__ = "partial_refunds"

    id: Mapped[UUID] = mapped_column(primary_key=True)
    payment_id: Mapped[UUID]
    key: Mapped[str]
    amount_cents: Mapped[int] = mapped_column(BigInteger)
    status: Mapped[str]
    refunded_at: Mapped[datetime | None]  # only while it is `succeeded`
    max_failures: Mapped[int | None]  # as in `Payment`
    resolution: Mapped[Resolution | None] = mapped_column(Text)

    @classmethod
    def of(cls, wanted: RefundRequested) -> Self:
        """Create a pending refund. Its id derives from the request, so the provider recognises it after a restore."""
        id_ = uuid5(wanted.subject, wanted.key)
        return cls(
            id=id_, payment_id=wanted.subject, key=wanted.key, amount_cents=wanted.amount_cents, status="pending"
        )


class Debt(Base):
    """An amount that only an operator can settle, and what was said about it. Change it while its payment is locked.

    Its `name` is CLAIM/CENTS/NUMBER. The claim is the id of a partial refund, or the payment's id for the rest of the
    charge. The number counts that claim's debts of this amount. So a name says all that a statement needs, even if a
    restore has lost the row. A row stays when its money is no longer owed, because an operator may have paid it.
    """

    __tablename__ = "debts"

    id: Mapped[UUID] = mapped_column(primary_key=True)
    payment_id: Mapped[UUID] = mapped_column(index=True)
    name: Mapped[str]
    how: Mapped[How | None] = mapped_column(Text)
    refund: Mapped[str | None]  # the provider's id of the refund that `refunded` is about, once that is known

    @classmethod
    def named(cls, payment_id: UUID, name: str) -> Self:
        return cls(id=uuid5(uuid5(payment_id, ""), name), payment_id=payment_id, name=name)

    def stated(self, how: How, refund: str | None = None) -> Debt:
        """Return a copy with this statement."""
        return Debt(id=self.id, payment_id=self.payment_id, name=self.name, how=how, refund=refund)

    def outranks(self, other: Debt | None) -> bool:
        """Whether this has a statement, and the other has none or a weaker one."""
        return bool(self.note and not (other and other.note and other.note.rank >= self.note.rank))

    @property
    def claim(self) -> UUID:
        return UUID(self.name.split("/")[0])

    @property
    def amount_cents(self) -> int:
        return int(self.name.split("/")[1])

    @property
    def has_ended(self) -> bool:
        return bool(self.note and self.note.rank)

    @property
    def note(self) -> Note | None:
        repaid_cents = self.amount_cents if self.how == "repaid" else 0
        return self.how and Note(how=self.how, debt=self.name, refund=self.refund, repaid_cents=repaid_cents)


class SavedCard(Base):
    """The card that a payment has saved. An erasure replaces its owner, so that nobody can charge it any more."""

    __tablename__ = "saved_cards"

    payment_id: Mapped[UUID] = mapped_column(primary_key=True)
    token_hash: Mapped[str] = mapped_column(index=True)
    card_owner: Mapped[str]


class Settlement(Base):
    """The result of one UTC day's comparison with the provider's ledger. Settling the day again replaces it."""

    __tablename__ = "settlements"

    day: Mapped[date] = mapped_column(primary_key=True)
    settled_at: Mapped[datetime]
    totals: Mapped[list[dict[str, Any]]] = mapped_column(JSONB)
    differences: Mapped[list[dict[str, Any]]] = mapped_column(JSONB)


class Stack(Base):
    """The random name that this stack's charges carry at the provider. The table has one row."""

    __tablename__ = "stack"

    is_only: Mapped[bool] = mapped_column(primary_key=True, server_default="true")
    name: Mapped[UUID] = mapped_column(server_default=func.gen_random_uuid())


@dataclass(frozen=True)
class Records:
    """A payment's rows in other tables."""

    refunds: Sequence[Refund] = ()
    debts: Sequence[Debt] = ()


NO_RECORDS = Records()
