from chassis.messaging import Contract, Event
from chassis.timers import Timer


class RideBooked(Event, type="ride.booked.v1"):
    """The fleet has assigned a rider."""


class RideRefused(Event, type="ride.refused.v1"):
    """The fleet has no rider."""


class RideFinished(Event, type="ride.finished.v1"):
    """The rider has delivered the food."""


class PaymentAuthorized(Event, type="payment.authorized.v1"):
    """From the payment service."""

    customer: str


class TicketReady(Event, type="ticket.ready.v1"):
    """From the kitchen service."""


class OrderCompleted(Event, type="order.completed.v1"):
    """From the order service."""


class OrderCancelled(Event, type="order.cancelled.v1"):
    """From the order service."""


class OrderExpired(Event, type="order.expired.v1"):
    """From the order service."""


class RiderPaid:
    """The outcome of the payout."""


class Unreported(Timer, kind="unreported"):
    """Riders forget to report, so a ride counts as finished after an hour."""


CONTRACT = Contract(
    service="courier",
    vhost="rides",
    publishes=(RideBooked, RideRefused, RideFinished),
    consumes={
        "payments": (PaymentAuthorized,),
        "tickets": (TicketReady,),
        "orders": (OrderCompleted, OrderCancelled, OrderExpired),
    },
    owners={"payments": "payment", "tickets": "kitchen", "orders": "order"},
)
