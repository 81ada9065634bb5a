"""The interface of a payment provider. `provider.py` implements it for the simulator, `stripe_gateway.py` for Stripe.

Every call may be repeated, and two instances may make it at the same time. It converges: the customer is charged at
most once for a key, and each refund is made at most once. The key is the payment's subject. `id_` is the provider's own
id of the charge, once the payment has stored it.
"""

from abc import ABC, abstractmethod
from collections.abc import AsyncIterator
from datetime import date, datetime
from typing import Any, Literal, Self
from uuid import UUID

from pydantic import BaseModel, Field

from chassis.values import amount
from chassis.webhooks import Sender

ChargeStatus = Literal[
    "created",  # it has an id, and cannot take money before `charge` is called with that id
    "processing",
    "requires_action",
    "captured",
    "declined",  # final: it can never take money, and is reported as declined from then on
    "voided",
    "refund_pending",
    "refund_failed",  # the latest refund has failed, so the provider has the money
    "refunded",
]


class Action(BaseModel, frozen=True):
    """How the customer confirms a payment: by opening `url`, or in the provider's SDK with `client_secret`."""

    url: str | None = Field(default=None, pattern=r"^https?://")
    client_secret: str | None = Field(default=None, repr=False)


class Part(BaseModel):
    """A partial refund as it is now at the provider. `failures` counts its attempts that the bank has returned."""

    status: Literal["pending", "succeeded", "failed"]
    amount_cents: int
    failures: int = 0


class Charge(BaseModel):
    """A charge as it is now at the provider. It stays `captured` while partial refunds leave a rest."""

    status: ChargeStatus
    id: str | None = None
    decline_reason: str | None = None
    amount_cents: int = 0
    currency: str | None = None
    action: Action | None = None
    failed_refunds: int = 0  # without the partial ones
    saved_card: str | None = Field(default=None, repr=False)  # the token for off-session charges, once it is captured
    parts: dict[UUID, Part] = Field(default_factory=dict)  # by the refund's id


class LedgerEntry(BaseModel):
    """A line of the provider's ledger. The settlement reads the kinds `capture` and `refund`."""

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
    """An earlier request with this key may have moved money. So the effect is parked, and a charge is not declined."""


def same_charge(earlier: Charge, body: dict[str, Any]) -> Charge:
    """Return the key's earlier charge, which may have used another card. Raises `ConflictError` for another amount."""
    if (earlier.amount_cents, earlier.currency) != (body["amount_cents"], body["currency"]):
        charged = amount(earlier.amount_cents, earlier.currency or "")
        raise ConflictError(f"the subject has the earlier charge {earlier.id} of {charged}: cancel the subject")
    return earlier


class Gateway(ABC):
    """A provider's client, open inside `async with`.

    Its calls raise `RejectedError`, or `RetryableError` if the outcome is unknown or the provider asks for a retry.
    """

    sender: Sender  # verifies and reads the provider's webhooks; a delivery's subject is the charge's key
    saves_cards = False  # whether `charge` implements `save_card` and `off_session`

    @abstractmethod
    async def __aenter__(self) -> Self: ...

    @abstractmethod
    async def __aexit__(self, *_: object) -> None: ...

    @abstractmethod
    async def charge(self, key: UUID, body: dict[str, Any], id_: str | None = None) -> Charge:
        """Charge `amount_cents` in `currency` to `payment_token`, which are the members of `body`.

        `body` has `save_card` or `off_session` only if it is true: see `ChargeRequested`.

        A provider that can void only by its own id returns `created` first. The payment then commits the id, and calls
        again with it.
        """

    @abstractmethod
    async def void(self, key: UUID, id_: str | None = None) -> Charge:
        """Make sure that no money is kept, now or later: cancel the charge, or refund it if it was captured."""

    @abstractmethod
    async def refund(self, key: UUID, id_: str | None = None) -> Charge:
        """Start the refund of what is left of a captured charge, unless that is pending or has succeeded."""

    async def refund_part(self, key: UUID, id_: str | None, refund_id: UUID, amount_cents: int) -> Charge:
        """Start a partial refund, unless the one with this id is pending or has succeeded. A gateway may omit this.

        Raises `RejectedError` if less than the amount is left of the charge.
        """
        raise RejectedError(f"{type(self).__name__} makes no partial refunds: implement refund_part, then replay")

    @abstractmethod
    async def look_up(self, key: UUID, id_: str | None = None) -> Charge | None:
        """The charge, or `None` if the provider does not know it. It has a timeout."""

    @abstractmethod
    def pages(self, day: date) -> AsyncIterator[list[LedgerEntry]]:
        """The ledger's entries of a UTC day, oldest first. Each page has a timeout."""
