"""What happens to orders: what the service publishes, its own copies of what it consumes, and what is no message."""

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


class PaymentActionRequired(Event, type="payment.action_required.v1"):
    """The customer has `ttl_seconds` to confirm the payment."""

    url: str | None
    client_secret: str | None
    ttl_seconds: float


class PaymentCaptured(Event, type="payment.captured.v1"):
    """The customer's money was taken."""


class PaymentDeclined(Event, type="payment.declined.v1"):
    """No money was taken, and none will be."""

    reason: str


class PaymentVoided(Event, type="payment.voided.v1"):
    """A charge was called off before it was known to have gone through."""


class PaymentRefunded(Event, type="payment.refunded.v1"):
    """The customer's money was given back."""


class NotificationSent(Event, type="notification.sent.v1"):
    """A mail was handed to the mail server."""


class NotificationFailed(Event, type="notification.failed.v1"):
    """The mail server refused a mail for good."""


class DeadlinePassed:
    """Nobody has paid for the order in time."""


@dataclass(frozen=True)
class CancelRequested:
    """The customer cancels the order, or this member of staff does."""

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
            erasure_report("payment"),
        ),
        "notifications": (NotificationSent, NotificationFailed, erasure_report("notification")),
    },
    owners={"payments": "payment", "notifications": "notification"},
)
