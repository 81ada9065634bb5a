"""The service's contract with the shop: the events that it consumes, and those that it publishes."""

from datetime import datetime

from chassis.messaging import Contract, Event
from chassis.personal import ErasureRequested, erasure_report
from quicksand_payment import (
    PUBLISHED,
)


class OrderPlaced(Event, type="order.placed.v1"):
    """An order was accepted; charge it."""

    customer: str
    total_cents: int
    currency: str
    payment_token: str
    email: str
    expires_at: datetime


class OrderCancelled(Event, type="order.cancelled.v1"):
    """The order will not be delivered: void or refund its charge."""


CONTRACT = Contract(
    service="payment",
    vhost="payments",
    publishes=(*PUBLISHED, erasure_report("payment")),
    consumes={"orders": (OrderPlaced, OrderCancelled, ErasureRequested)},
)
