"""The saga's three events, in the order in which they happen."""

from typing import Literal
from uuid import UUID

from pydantic import BaseModel


class Event(BaseModel, hide_input_in_errors=True):
    id: UUID  # every copy of an event has the same id
    order_id: UUID


class OrderPlaced(Event):
    cents: int
    payment_token: str


class PaymentFinished(Event):
    captured: bool


class OrderFinished(Event):
    status: Literal["confirmed", "cancelled"]
    email: str


SUBSCRIPTIONS: dict[str, type[Event]] = {
    "payment": OrderPlaced,
    "order": PaymentFinished,
    "notification": OrderFinished,
}
