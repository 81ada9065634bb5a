"""What happens to payments: what the service publishes, its own copies of what it consumes, and what is no message."""

from dataclasses import dataclass, field
from datetime import datetime

from chassis.messaging import Contract, Event
from chassis.personal import ErasureRequested, erasure_report


class PaymentActionRequired(Event, type="payment.action_required.v1"):
    """The customer has `ttl_seconds` to confirm the payment: at `url`, or in the provider's SDK with the secret."""

    url: str | None
    client_secret: str | None
    ttl_seconds: float


class PaymentCaptured(Event, type="payment.captured.v1"):
    """The customer's money was taken."""

    amount_cents: int
    currency: str


class PaymentDeclined(Event, type="payment.declined.v1"):
    """No money was taken, and none will be."""

    reason: str


class PaymentVoided(Event, type="payment.voided.v1"):
    """A charge was called off before it was known to have gone through; no money stays taken."""


class PaymentRefunded(Event, type="payment.refunded.v1"):
    """The customer's money was given back."""

    customer: str
    amount_cents: int
    currency: str
    email: str


class OrderPlaced(Event, type="order.placed.v1"):
    """An order was accepted; charge it."""

    customer: str
    total_cents: int
    currency: str
    payment_token: str
    email: str
    expires_at: datetime


class OrderCancelled(Event, type="order.cancelled.v1"):
    """The order will not be delivered: give back what was taken."""


class DeadlinePassed:
    """The order had expired already when the service heard of it."""


@dataclass(frozen=True)
class ChargeCreated:
    """The provider has given the charge an id, and waits to be told to take the money."""

    provider_id: str
    payment_token: str


@dataclass(frozen=True)
class ActionRequired:
    """The bank asks the customer to confirm the charge (3-D Secure)."""

    provider_id: str | None
    url: str | None
    client_secret: str | None = field(default=None, repr=False)


@dataclass(frozen=True)
class ChargeCaptured:
    """The provider has taken the money."""

    provider_id: str | None = None


@dataclass(frozen=True)
class ChargeDeclined:
    """The provider has taken no money."""

    reason: str
    provider_id: str | None = None


@dataclass(frozen=True)
class ChargeGivenUp:
    """Nobody knows whether the provider has taken the money, and the order waits no longer."""

    unconfirmed: bool = False  # it is the customer who has not responded


class ChargeVoided:
    """The provider has made sure that no money stays taken."""


class ChargeRefunded:
    """The provider has given the money back."""


class RefundPending:
    """The provider has accepted the refund, and the customer does not have the money yet."""


class RefundFailed:
    """The customer's bank has returned a refund, which may have looked successful before."""


@dataclass(frozen=True)
class CallRejected:
    """The provider will not do what it was asked for, and says why."""

    reason: str


CONTRACT = Contract(
    service="payment",
    vhost="payments",
    publishes=(
        PaymentActionRequired,
        PaymentCaptured,
        PaymentDeclined,
        PaymentVoided,
        PaymentRefunded,
        erasure_report("payment"),
    ),
    consumes={"orders": (OrderPlaced, OrderCancelled, ErasureRequested)},
    owners={"orders": "order"},
)
