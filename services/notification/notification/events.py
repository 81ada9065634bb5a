"""What happens to mails: what the service publishes, its own copies of what it consumes, and what is no message."""

from dataclasses import dataclass

from chassis.messaging import Contract, Event
from chassis.personal import ErasureRequested, erasure_report


class NotificationSent(Event, type="notification.sent.v1"):
    """A mail was handed to the mail server."""

    kind: str


class NotificationFailed(Event, type="notification.failed.v1"):
    """A mail failed permanently; the reply says why. If an operator resends it, another event follows."""

    kind: str
    reason: str


class OrderConfirmed(Event, type="order.confirmed.v1"):
    """The order is paid and its stock sold."""

    customer: str
    total_cents: int
    currency: str
    email: str


class OrderCancelled(Event, type="order.cancelled.v1"):
    """The order will not be delivered."""

    reason: str
    customer: str
    total_cents: int
    currency: str
    email: str


class PaymentRefunded(Event, type="payment.refunded.v1"):
    """The customer's money was given back."""

    customer: str
    amount_cents: int
    currency: str
    email: str


class MailAccepted:
    """The mail server has taken the mail."""


@dataclass(frozen=True)
class MailRefused:
    """The mail server has refused the mail for good, or it could not be written."""

    reason: str


CONTRACT = Contract(
    service="notification",
    vhost="notifications",
    publishes=(NotificationSent, NotificationFailed, erasure_report("notification")),
    consumes={
        "orders": (OrderConfirmed, OrderCancelled, ErasureRequested),
        "payments": (PaymentRefunded,),
    },
    owners={"orders": "order", "payments": "payment"},
)
