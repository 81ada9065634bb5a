from chassis.messaging import Contract, Event


class PaymentAuthorized(Event, type="payment.authorized.v1"):
    """The money for this dish is held."""

    customer: str
    dish: str


class PaymentDeclined(Event, type="payment.declined.v1"):
    """The bank has declined the card, or has not responded in time."""


class PaymentCaptured(Event, type="payment.captured.v1"):
    """The money is taken."""


class OrderPlaced(Event, type="order.placed.v1"):
    """From the order service."""

    customer: str
    dish: str
    card: str
    total_cents: int


class OrderDelivered(Event, type="order.delivered.v1"):
    """From the order service."""


class OrderCancelled(Event, type="order.cancelled.v1"):
    """From the order service."""


class OrderExpired(Event, type="order.expired.v1"):
    """From the order service."""


class BankTimedOut:
    """The outcome of the authorization is unknown."""


CONTRACT = Contract(
    service="payment",
    vhost="payments",
    publishes=(PaymentAuthorized, PaymentDeclined, PaymentCaptured),
    consumes={"orders": (OrderPlaced, OrderDelivered, OrderCancelled, OrderExpired)},
    owners={"orders": "order"},
)
