from chassis.messaging import Contract, Event
from chassis.timers import Timer


class OrderPlaced(Event, type="order.placed.v1"):
    """A customer wants a dish."""

    customer: str
    dish: str
    card: str
    total_cents: int


class OrderConfirmed(Event, type="order.confirmed.v1"):
    """The order has both a portion and a rider."""


class OrderDelivered(Event, type="order.delivered.v1"):
    """The customer has the food."""


class OrderCompleted(Event, type="order.completed.v1"):
    """The order is delivered and paid."""


class OrderCancelled(Event, type="order.cancelled.v1"):
    """A step has failed, or the customer or support has cancelled."""


class OrderExpired(Event, type="order.expired.v1"):
    """The order was not confirmed in time."""


class PaymentDeclined(Event, type="payment.declined.v1"):
    """From the payment service."""


class PaymentCaptured(Event, type="payment.captured.v1"):
    """From the payment service."""


class TicketAccepted(Event, type="ticket.accepted.v1"):
    """From the kitchen service."""


class TicketRejected(Event, type="ticket.rejected.v1"):
    """From the kitchen service."""


class RideBooked(Event, type="ride.booked.v1"):
    """From the courier service."""


class RideRefused(Event, type="ride.refused.v1"):
    """From the courier service."""


class RideFinished(Event, type="ride.finished.v1"):
    """From the courier service."""


class CustomerCancelled:
    """The customer's command."""


class SupportCancelled:
    """The support team's command."""


class TimedOut(Timer, kind="timed_out"):
    """The deadline for the confirmation."""


CONTRACT = Contract(
    service="order",
    vhost="orders",
    publishes=(OrderPlaced, OrderConfirmed, OrderDelivered, OrderCompleted, OrderCancelled, OrderExpired),
    consumes={
        "payments": (PaymentDeclined, PaymentCaptured),
        "tickets": (TicketAccepted, TicketRejected),
        "rides": (RideBooked, RideRefused, RideFinished),
    },
    owners={"payments": "payment", "tickets": "kitchen", "rides": "courier"},
)
