from chassis.messaging import Contract, Event
from chassis.timers import Timer


class TicketAccepted(Event, type="ticket.accepted.v1"):
    """A portion is reserved."""


class TicketRejected(Event, type="ticket.rejected.v1"):
    """The dish is sold out."""


class TicketReady(Event, type="ticket.ready.v1"):
    """The rider can take the food."""


class PaymentAuthorized(Event, type="payment.authorized.v1"):
    """From the payment service."""

    dish: str


class OrderConfirmed(Event, type="order.confirmed.v1"):
    """From the order service."""


class OrderCancelled(Event, type="order.cancelled.v1"):
    """From the order service."""


class OrderExpired(Event, type="order.expired.v1"):
    """From the order service."""


class Cooked(Timer, kind="cooked"):
    """The cooking time is over."""


CONTRACT = Contract(
    service="kitchen",
    vhost="tickets",
    publishes=(TicketAccepted, TicketRejected, TicketReady),
    consumes={"payments": (PaymentAuthorized,), "orders": (OrderConfirmed, OrderCancelled, OrderExpired)},
    owners={"payments": "payment", "orders": "order"},
)
