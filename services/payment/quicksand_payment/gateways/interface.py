"""The interface of a payment provider. `simulator.py` and `stripe.py` implement it.

Every call may be repeated, and two instances may make the same call at the same time. Even so, the customer must be
charged at most once for a `key`, and each refund made at most once. `key` is the payment's subject: the id of what is
paid for, such as a purchase. `id_` is the provider's id of the charge, once the payment has stored that id.
"""

import json
from abc import ABC, abstractmethod
from collections.abc import AsyncIterator
from datetime import date, datetime
from hashlib import sha256
from typing import Any, Literal, Self
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from chassis.telemetry import get_logger
from chassis.values import amount
from chassis.webhooks import Sender

ChargeStatus = Literal[
    "created",  # the charge has an id, but takes no money until `Gateway.charge` is called with that id
    "processing",
    "requires_action",
    "captured",
    "declined",  # final: the charge can never take money, and its status never changes again
    "voided",
    "refund_pending",
    "refund_failed",  # the latest refund has failed, so the provider has the money
    "refunded",
    "authorized",  # a hold that lasts
    "expired",  # final: a hold that nobody has captured
    "saved",  # final: a card that was saved without a charge
]
# What an operator says about a debt. The last two say whether a chargeback was of the whole charge.
How = Literal["retry", "refunded", "repaid", "whole", "partial"]
ANY_REFUND = "*"  # in place of a refund's id, for a statement that is about no single refund
DEBT_NAME = r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/[1-9][0-9]{0,17}/[1-9][0-9]*"
GIVEN_BACK = ("refunded", "voided")
PAID = ("captured", "refund_pending", "refund_failed", *GIVEN_BACK)  # money may have been taken at some time


class Action(BaseModel, frozen=True):
    """How the customer confirms a payment: by opening `url`, or in the provider's SDK with `client_secret`."""

    url: str | None = Field(default=None, pattern=r"^https?://")
    client_secret: str | None = Field(default=None, repr=False)


class Part(BaseModel):
    """A partial refund as it is now at the provider. `failures` counts the attempts that the bank has sent back."""

    status: Literal["pending", "succeeded", "failed"]
    amount_cents: int
    failures: int = 0


class OtherRefunds(BaseModel):
    """The sums of a charge's refunds that are not our partial refunds: full refunds, and those that a person made."""

    succeeded_cents: int = 0
    pending_cents: int = 0
    each: dict[str, Part] = Field(default_factory=dict)  # by the provider's ids, also the failed ones; optional

    @property
    def listed(self) -> dict[str, Part]:
        """The refunds, those that have succeeded first. Without `each`, the two sums stand for them."""
        sums = {
            "succeeded": Part(status="succeeded", amount_cents=self.succeeded_cents),
            "pending": Part(status="pending", amount_cents=self.pending_cents),
        }
        return dict(sorted((self.each or sums).items(), key=lambda item: (item[1].status, item[0]), reverse=True))


class Dispute(BaseModel, frozen=True):
    """A customer contests a charge at their bank. `lost` is a chargeback; `won` is any end that takes no money."""

    id: str
    status: Literal["open", "won", "lost"]
    amount_cents: int
    allows_refund: bool = False  # as during an inquiry, or after a chargeback that leaves the rest refundable

    @property
    def blocks_refunds(self) -> bool:
        return self.status == "open" and not self.allows_refund


class Note(BaseModel, frozen=True):
    """What an operator has said about a debt. The provider keeps it, because a restore can lose our own record."""

    how: How
    debt: str = Field(default="", pattern=f"^({DEBT_NAME})?$")  # its name; empty in a note of 1.5.0
    refund: str | None = None  # the provider's id of the refund that has paid it
    part_cents: int = 0  # only in a note of 1.5.0: the amount of the partial refund whose id the note has
    repaid_cents: int = 0  # what the operator has paid outside the provider

    @property
    def rank(self) -> int:
        """No statement replaces one of a higher rank. From 1 on, a statement ends its debt."""
        return 2 if self.how == "repaid" else 1 if self.refund or self.how in ("whole", "partial") else 0


class Charge(BaseModel):
    """A charge as it is now at the provider. It stays `captured` until partial refunds add up to its amount."""

    status: ChargeStatus
    id: str | None = None
    decline_reason: str | None = None
    amount_cents: int = 0
    currency: str | None = None
    action: Action | None = None
    failed_refunds: int = 0  # counts only full refunds
    # The token for later charges without the customer present; set once the card has been accepted.
    saved_card: str | None = Field(default=None, repr=False)
    parts: dict[UUID, Part] = Field(default_factory=dict)  # the partial refunds, keyed by their ids
    other_refunds: OtherRefunds | None = None  # `None` means unknown: then only `status` tells of a full refund
    disputes: list[Dispute] | None = None  # `None` means unknown: see `Gateway.disputes`
    notes: dict[UUID, Note] = Field(default_factory=dict)  # by the ids of their debts
    # A hold has `held_cents`, and `held_until` once it is authorized. A smaller capture lowers `amount_cents`.
    held_cents: int = 0
    held_until: AwareDatetime | None = None

    @property
    def is_kept(self) -> bool:
        """Whether the provider holds money of this charge that is not being refunded."""
        return self.status in ("captured", "refund_failed")

    @property
    def returned_cents(self) -> int:
        """The sum of the refunds that are known to have succeeded."""
        return self._parts_cents("succeeded") + (self.other_refunds.succeeded_cents if self.other_refunds else 0)

    @property
    def returning_cents(self) -> int:
        """The sum of the refunds that are known to be pending."""
        return self._parts_cents("pending") + (self.other_refunds.pending_cents if self.other_refunds else 0)

    @property
    def repaid_cents(self) -> int:
        """The sum that operators have paid outside the provider, according to the notes."""
        return sum(note.repaid_cents for note in self.notes.values())

    @property
    def failures(self) -> int:
        """The number of failed attempts at a refund, full or partial."""
        return self.failed_refunds + sum(part.failures for part in self.parts.values())

    @property
    def digest(self) -> str:
        """It changes with everything that the decision about a refund depends on."""
        money = self.model_dump(mode="json", include={"status", "parts", "other_refunds", "disputes", "notes"})
        return sha256(json.dumps(money, sort_keys=True).encode()).hexdigest()

    def _parts_cents(self, status: str) -> int:
        return sum(part.amount_cents for part in self.parts.values() if part.status == status)


class LedgerEntry(BaseModel):
    """A line of the provider's ledger. The settlement compares the kinds `capture` and `refund`.

    It has a payment checked for the kinds `dispute`, `chargeback`, `refund_pending` and `refund_failed`. The last is
    for a refund that has failed on this day, or may have. A ledger that lists a capture on the day of its charge also
    needs the kind `open`, for a charge or hold that can still take money on a later day.
    """

    key: str
    kind: str
    amount_cents: int
    currency: str | None
    at: datetime
    part: str | None = None  # the id of a partial refund


class RejectedError(Exception):
    """The provider has rejected the request, and a retry cannot help."""

    def __init__(self, reason: str, status: int = 400) -> None:
        super().__init__(reason)
        self.status = status


class ConflictError(RejectedError):
    """The call is dead-lettered instead of declined, as when an earlier request with its key may have moved money."""


def same_charge(earlier: Charge, body: dict[str, Any]) -> Charge:
    """Return the key's earlier charge, which may have used another card. Raises `ConflictError` for another amount."""
    requested = (earlier.held_cents or earlier.amount_cents, earlier.currency, bool(earlier.held_cents))
    if requested != (body["amount_cents"], body["currency"], body.get("hold", False)):
        charged = amount(earlier.amount_cents, earlier.currency or "")
        raise ConflictError(f"the subject has the earlier charge {earlier.id} of {charged}: cancel the subject")
    return earlier


class Gateway(ABC):
    """A provider's client, open inside `async with`.

    Its calls raise `RejectedError`, or `RetryableError` if the outcome is unknown or the provider asks for a retry.
    """

    # Verifies and reads the provider's webhooks. A delivery's subject is the charge's key. If a webhook lacks that key,
    # the delivery's data has the charge's id as `provider_id`.
    sender: Sender
    saves_cards = False  # whether `charge` implements `save_card` and `off_session`
    stack: str | None = None  # this stack's name, for a gateway to store with each charge

    @abstractmethod
    async def __aenter__(self) -> Self: ...

    @abstractmethod
    async def __aexit__(self, *_: object) -> None: ...

    @abstractmethod
    async def charge(self, key: UUID, body: dict[str, Any], id_: str | None = None) -> Charge:
        """Charge `amount_cents` in `currency` to `payment_token`, which are the members of `body`.

        `body` has the keys `save_card` and `off_session` only when they are true. `ChargeRequested` explains them.

        A provider that can void only by its own id first returns the status `created`, with that id. The payment
        service commits the id, and calls again with it as `id_`.
        """

    @abstractmethod
    async def void(self, key: UUID, id_: str | None = None) -> Charge:
        """Make sure that no money is kept, now or later: cancel the charge or hold, or refund it if it was captured."""

    @abstractmethod
    async def refund(self, key: UUID, id_: str | None = None) -> Charge:
        """Start refunding what is left of a captured charge, unless such a refund is pending or has succeeded."""

    async def refund_part(self, key: UUID, id_: str | None, refund_id: UUID, amount_cents: int) -> Charge:
        """Start a partial refund, unless the one with this id is pending or has succeeded. A gateway may omit this.

        Raises `RejectedError` if less than the amount is left of the charge.
        """
        raise RejectedError(f"{type(self).__name__} makes no partial refunds: implement refund_part")

    @abstractmethod
    async def look_up(self, key: UUID, id_: str | None = None) -> Charge | None:
        """Return the charge, or `None` if the provider does not know it. An implementation must set a timeout."""

    async def disputes(self, key: UUID, id_: str | None = None) -> list[Dispute] | None:
        """Return all disputes of a charge, or `None` if they cannot be known. A gateway may omit this.

        It is called after `look_up` has returned a paid charge without `disputes`.
        """
        return None

    async def add_notes(self, key: UUID, id_: str | None, notes: dict[UUID, Note]) -> None:
        """Store these in the charge's `notes`, in place of those with the same ids. A gateway may omit this.

        Once the charge has `repaid_cents`, `void` and `refund` must start no refund, and only return the charge.
        """
        get_logger().info("the provider keeps no note of a statement", subject=key)

    async def hold(self, key: UUID, body: dict[str, Any], id_: str | None = None) -> Charge:
        """Like `charge`, but only reserve the amount: a success is `authorized`. A gateway may omit this."""
        raise ConflictError(f"{type(self).__name__} makes no holds: implement hold and capture, then replay")

    async def capture(self, key: UUID, id_: str | None, amount_cents: int) -> Charge:
        """Take this much of a hold and release the rest, if it is still `authorized`. Otherwise only return it."""
        raise RejectedError(f"{type(self).__name__} captures no holds: implement capture")

    async def save_card(self, key: UUID, body: dict[str, Any], id_: str | None = None) -> Charge:
        """Like `charge` with `save_card`, but for the amount 0: a success is `saved`. A gateway may omit this."""
        raise ConflictError(f"{type(self).__name__} saves no card without a charge: implement save_card, then replay")

    @abstractmethod
    def pages(self, day: date) -> AsyncIterator[list[LedgerEntry]]:
        """Yield the ledger's entries of a UTC day, oldest first. An implementation must set a timeout for each page."""
