"""The saga's three events, in the order in which they happen."""

from typing import Literal
from uuid import UUID, uuid4

from pydantic import BaseModel, Field


class Event(BaseModel, hide_input_in_errors=True):
    id: UUID = Field(default_factory=uuid4)  # every copy of an event has the same id
    order_id: UUID


class OrderPlaced(Event):
    total_cents: int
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
