"""The service's contract: the events that it consumes and publishes, and the content that it stores for an email."""

from typing import Any

from pydantic import BaseModel, Field, ValidationInfo, model_validator

from chassis.messaging import Contract, Event
from chassis.personal import ErasureRequested, erasure_report
from chassis.values import digits
from notification.outcomes import MailAccepted, MailRefused
from notification.published import PUBLISHED, NotificationFailed, NotificationSent

__all__ = ["MailAccepted", "MailRefused", "NotificationFailed", "NotificationSent"]  # released under this module's name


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


class MailContent(BaseModel):
    """The variables of an email's templates. Another release may read them, so changes must be additive."""

    amount_cents: int
    currency: str
    reason: str | None = None
    # Stored, so that an email which two releases send shows the same amount.
    decimals: int = Field(default_factory=lambda fields: digits(fields["currency"]))

    @model_validator(mode="before")
    @classmethod
    def _read_earlier_formats(cls, data: dict[str, Any], info: ValidationInfo) -> dict[str, Any]:
        """The first format had another name for the amount. A release without `decimals` showed two in any currency."""
        if "total_cents" in data:
            data = {"amount_cents": data["total_cents"], **data}
        return {"decimals": 2, **data} if info.mode == "json" else data


CONTRACT = Contract(
    service="notification",
    vhost="notifications",
    publishes=(*PUBLISHED, erasure_report("notification")),
    consumes={
        "orders": (OrderConfirmed, OrderCancelled, ErasureRequested),
        "payments": (PaymentRefunded,),
    },
    owners={"orders": "order", "payments": "payment"},
)
