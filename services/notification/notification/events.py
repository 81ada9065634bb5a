"""The service's contract: the events that it consumes and publishes."""

from chassis.messaging import Contract, Event
from chassis.personal import ErasureRequested, erasure_report
from quicksand_email import PUBLISHED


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
    was_paid: bool | None = None


class PaymentRefunded(Event, type="payment.refunded.v1"):
    """The whole charge was refunded."""

    customer: str
    amount_cents: int
    currency: str
    email: str
    settles_debt: bool = False


class PaymentExternallyRefunded(Event, type="payment.externally_refunded.v1"):
    """Staff have refunded this amount in all, in the provider's dashboard."""

    customer: str
    amount_cents: int
    currency: str
    email: str
    is_new_part: bool = False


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


CONTRACT = Contract(
    service="notification",
    vhost="notifications",
    publishes=(*PUBLISHED, erasure_report("notification")),
    consumes={
        "orders": (OrderConfirmed, OrderCancelled, ErasureRequested),
        "payments": (PaymentRefunded, PaymentExternallyRefunded, PaymentRefundOwed, PaymentRefundSettled),
    },
)
# Release 1.5 did not subscribe to these, so their earlier events were never due here.
NEW_SUBSCRIPTIONS = (PaymentExternallyRefunded,)
