"""The service's contract: the events that it consumes and publishes, and the content that it stores for an email."""

from typing import Any

from pydantic import BaseModel, Field

from chassis.messaging import Contract, Event
from chassis.personal import ErasureRequested, erasure_report
from chassis.values import digits
from notification.published import PUBLISHED, RepeatRejected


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
    """The whole charge was refunded."""

    customer: str
    amount_cents: int
    currency: str
    email: str


class PaymentRefundOwed(Event, type="payment.refund_owed.v1"):
    """A refund has failed for good, and the customer is owed this amount."""

    customer: str
    amount_cents: int
    currency: str
    email: str
    failed_attempts: int


class PaymentRefundSettled(Event, type="payment.refund_settled.v1"):
    """The amount that was owed has been paid."""

    customer: str
    amount_cents: int
    currency: str
    email: str
    failed_attempts: int


class MailContent(BaseModel):
    """The variables of an email's templates. Another release may read them, so changes must be additive."""

    amount_cents: int
    currency: str
    reason: str | None = None
    # Stored, so that an email which two releases send shows the same amount.
    decimals: int = Field(default_factory=lambda fields: digits(fields["currency"]))


def upcast(stored: dict[str, Any], *, maybe_sent: bool) -> dict[str, Any]:
    """Convert the content that an earlier release has stored. With `maybe_sent`, the email must keep its text."""
    if "total_cents" in stored:
        stored = {"amount_cents": stored["total_cents"], **stored}
    return {"decimals": 2, **stored} if maybe_sent else stored  # a release without `decimals` showed two


CONTRACT = Contract(
    service="notification",
    vhost="notifications",
    publishes=(*PUBLISHED, erasure_report("notification")),
    consumes={
        "orders": (OrderConfirmed, OrderCancelled, ErasureRequested),
        "payments": (PaymentRefunded, PaymentRefundOwed, PaymentRefundSettled),
    },
    without_subscribers=(RepeatRejected,),
    owners={"orders": "order", "payments": "payment"},
)
