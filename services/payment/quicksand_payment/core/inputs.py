"""The inputs of a payment's state machine: requests, and the outcomes of calls to the provider.

`mapping.py` creates the requests from consumed events. A `subject` is the id of what is paid for, such as a purchase.
`ParkError` dead-letters the event, for an operator.
"""

import re
from dataclasses import dataclass, field
from datetime import datetime
from typing import ClassVar, Literal
from uuid import UUID, uuid5

from chassis.data import ParkError

CURRENCY = re.compile("[A-Z]{3}")
UNREADABLE = "the provider does not show the charge: check QS_PROVIDER, the API key and its account, then replay"
Kind = Literal["charge", "hold", "save_card"]


class Move:
    """An input that changes the status of a payment that exists."""


@dataclass(frozen=True, kw_only=True)
class ChargeRequested:
    """Charge a card. A subject is charged once, even after a decline: see `repeats.py` for any further request."""

    kind: ClassVar[Kind] = "charge"

    subject: UUID
    customer: str  # the caller who may read the payment
    amount_cents: int  # in the currency's minor unit
    currency: str  # ISO 4217, in capitals
    payment_token: str = field(repr=False)
    email: str = ""  # copied into refund events, so that their consumers can notify the customer
    reference: str = ""  # what this is for, such as `deposit`; the payment's events return it
    expires_at: datetime | None = None  # a request that is handled after this time is declined
    save_card: bool = False  # publish a token for off-session charges
    off_session: bool = False  # the customer is not present, and `payment_token` stands for a saved card

    def __post_init__(self) -> None:
        """Raise `ParkError` for a mistake in `mapping.py`, instead of charging a wrong amount or declining the card."""
        if self.kind != "save_card" and not (_is_amount(self.amount_cents) and CURRENCY.fullmatch(self.currency)):
            advice = "let mapping.py give a positive integer and a currency in capitals, or no request; then replay"
            raise ParkError(f"{self.amount_cents!r} {self.currency} cannot be charged: {advice}")
        if self.save_card and self.off_session:
            advice = "let mapping.py give either save_card or off_session, then replay"
            raise ParkError(f"the card of an off-session charge is saved already: {advice}")
        if not isinstance(self.reference, str):
            raise ParkError(f"{self.reference!r} is no reference: let mapping.py give a string, then replay")

    @property
    def card_digest(self) -> UUID:
        """Tells this card from another, and a request to save it from one without. It cannot be charged."""
        return uuid5(self.subject, f"{self.payment_token}{' to save' * bool(self.save_card)}")


@dataclass(frozen=True, kw_only=True)
class RefundRequested:
    """Refund a part of the subject's captured charge, once for each `key`."""

    subject: UUID
    key: str  # such as the number of a credit note
    amount_cents: int

    def __post_init__(self) -> None:
        """Raises `ParkError` for a mistake in the mapping."""
        if not (_is_amount(self.amount_cents) and isinstance(self.key, str) and self.key):
            advice = "let mapping.py give a positive integer and a string as the key; then replay"
            raise ParkError(f"{self.amount_cents!r} cannot be refunded under the key {self.key!r}: {advice}")


@dataclass(frozen=True, kw_only=True)
class CancelRequested(Move):
    """Void the subject's charge or hold, or refund what is left of it. A later request for a charge is ignored."""

    subject: UUID


@dataclass(frozen=True, kw_only=True)
class HoldRequested(ChargeRequested):
    """Reserve the amount on the card, until a capture, a cancellation or the hold's expiry."""

    kind: ClassVar[Kind] = "hold"


@dataclass(frozen=True, kw_only=True)
class CaptureRequested:
    """Take this much of the subject's hold, once, and release the rest. It may come before `authorized`."""

    subject: UUID
    amount_cents: int

    def __post_init__(self) -> None:
        """Raises `ParkError` for a mistake in the mapping."""
        if not _is_amount(self.amount_cents):
            advice = "let mapping.py give a positive integer, or a CancelRequested to take nothing; then replay"
            raise ParkError(f"{self.amount_cents!r} cannot be captured: {advice}")


@dataclass(frozen=True, kw_only=True)
class SaveCardRequested(ChargeRequested):
    """Save a card for off-session charges and holds of other subjects. No money moves."""

    kind: ClassVar[Kind] = "save_card"

    amount_cents: int = field(default=0, init=False)
    currency: str = field(default="XXX", init=False)  # ISO 4217: no currency is involved
    save_card: bool = field(default=True, init=False)


Request = ChargeRequested | RefundRequested | CancelRequested | CaptureRequested
"""What a mapping may return. `HoldRequested` and `SaveCardRequested` are subclasses of `ChargeRequested`."""


def _is_amount(cents: object) -> bool:
    return type(cents) is int and cents > 0


@dataclass(frozen=True)
class DeadlinePassed(Move):
    """The request had expired before the service handled it."""

    reason: str = "expired"


@dataclass(frozen=True)
class ChargeCreated(Move):
    """The provider has assigned an id to the charge. A second call, with the same card, must now confirm it."""

    provider_id: str
    payment_token: str
    save_card: bool = False


@dataclass(frozen=True)
class ActionRequired(Move):
    """The bank asks the customer to confirm the charge (3-D Secure)."""

    provider_id: str | None
    url: str | None
    client_secret: str | None = field(default=None, repr=False)


@dataclass(frozen=True)
class Approved(Move):
    """The bank has accepted the card. It has a token in `saved_card` if it was to be saved."""

    provider_id: str | None = None
    saved_card: str | None = field(default=None, repr=False)


class ChargeCaptured(Approved):
    """The provider has captured the charge."""


@dataclass(frozen=True)
class ChargeDeclined(Move):
    """The provider has declined the charge. That is final."""

    reason: str
    provider_id: str | None = None


@dataclass(frozen=True)
class ChargeGivenUp(Move):
    """The charge has timed out, and its outcome is unknown."""

    unconfirmed: bool = False  # true if the customer did not respond in time; false if the provider did not


class ChargeVoided(Move):
    """The provider keeps no money, and rejects a late charge."""


class ChargeRefunded(Move):
    """The provider has refunded the whole charge."""


class RefundedInParts(Move):
    """Without a cancellation, the whole charge has gone back: by partial refunds, or by those of a person."""


class RefundPending(Move):
    """The provider has accepted the refund, and the customer does not have the money yet."""


class RefundFailed(Move):
    """The customer's bank has returned a refund, which may have looked successful before."""


@dataclass(frozen=True)
class CallRejected(Move):
    """The provider has rejected a call for good. No status accepts this input, so the call is dead-lettered."""

    reason: str


class HoldAuthorized(Approved):
    """The provider has reserved the amount."""


class HoldExpired(Move):
    """The provider has released a hold that nobody has captured."""


class CaptureFailed(Move):
    """The provider has rejected a capture, and still holds the amount."""


class CardSaved(Approved):
    """The provider has saved the card, without a charge."""
