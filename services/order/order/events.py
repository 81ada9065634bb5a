"""The order service's events: those that it publishes, its own declarations of those that it consumes, and `CONTRACT`.

`DeadlinePassed` and `CancelRequested` are inputs of the order's state machine, and are never published.
"""

from dataclasses import dataclass
from datetime import datetime

from chassis.messaging import Contract, Event
from chassis.personal import ErasureRequested, erasure_report


class OrderPlaced(Event, type="order.placed.v1"):
    """An order was accepted and its stock reserved; it expires unless it is paid in time."""

    customer: str
    total_cents: int
    currency: str
    payment_token: str
    email: str
    expires_at: datetime


class OrderConfirmed(Event, type="order.confirmed.v1"):
    """The order is paid and its stock sold."""

    customer: str
    total_cents: int
    currency: str
    email: str


class OrderCancelled(Event, type="order.cancelled.v1"):
    """The order will not be delivered; its stock is available again."""

    customer: str
    reason: str
    total_cents: int
    currency: str
    email: str
    was_paid: bool | None = None  # whether the order was confirmed before; if not, a charge may still be in flight


class PaymentActionRequired(Event, type="payment.action_required.v1"):
    """The customer has `ttl_seconds` to confirm the payment."""

    url: str | None
    client_secret: str | None
    ttl_seconds: float


class PaymentCaptured(Event, type="payment.captured.v1"):
    """The customer was charged."""


class PaymentDeclined(Event, type="payment.declined.v1"):
    """The customer was not charged, and will not be."""

    reason: str


class PaymentVoided(Event, type="payment.voided.v1"):
    """The charge was cancelled before its outcome was known."""


class PaymentRefunded(Event, type="payment.refunded.v1"):
    """The whole charge was refunded: after the order's cancellation, or by a person at the provider."""


class PaymentChargedBack(Event, type="payment.charged_back.v1"):
    """The customer's bank has taken the money back."""


class NotificationSent(Event, type="notification.sent.v1"):
    """The mail server has accepted an email."""


class NotificationFailed(Event, type="notification.failed.v1"):
    """An email has failed permanently."""


class DeadlinePassed:
    """The order was not paid in time."""


@dataclass(frozen=True)
class CancelRequested:
    """A request to cancel the order. `staff` is the member of staff who makes it, or `None` for the customer."""

    staff: str | None = None


CONTRACT = Contract(
    service="order",
    vhost="orders",
    publishes=(OrderPlaced, OrderConfirmed, OrderCancelled, ErasureRequested),
    consumes={
        "payments": (
            PaymentActionRequired,
            PaymentCaptured,
            PaymentDeclined,
            PaymentVoided,
            PaymentRefunded,
            PaymentChargedBack,
            erasure_report("payment"),
        ),
        "notifications": (NotificationSent, NotificationFailed, erasure_report("notification")),
    },
)
