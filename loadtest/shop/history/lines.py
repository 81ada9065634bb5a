"""The shop's lines of the client history: one for each request, with what was sent and what was received."""

from dataclasses import replace
from datetime import datetime
from typing import Annotated, Any, Literal
from uuid import UUID

from pydantic import AfterValidator, Field, model_validator
from pydantic.dataclasses import dataclass

from quicksand.clients.history import STRICT, Fault, Line, Request, Status, unknown  # noqa: F401  releases had them here
from shop.history.spellings import meant

ACCEPTED, OK = 202, 200
Name = Annotated[str, Field(min_length=1)]
Code = Annotated[Name, AfterValidator(meant)]
Currency = Annotated[Code, AfterValidator(str.upper)]


@dataclass(frozen=True, slots=True, kw_only=True, config=STRICT)
class Placed(Request):
    """POST /orders. What a 202 said stands in the fields from `order_id` on; `replayed`: it answered a repetition."""

    kind: Literal["placed"] = "placed"
    key: Name
    customer: Name
    items: dict[Code, int]
    email: str
    payment_token: Code
    order_id: UUID | None = None
    total_cents: int | None = None
    currency: str | None = None
    expires_at: datetime | None = None
    replayed: bool = False

    @model_validator(mode="after")
    def check(self) -> "Placed":
        if self.accepted and self.order_id is None:
            raise ValueError(f"order_id is missing after status {ACCEPTED}")
        return self

    @property
    def accepted(self) -> bool:
        return self.status == ACCEPTED

    @property
    def indeterminate(self) -> bool:
        """Whether the client cannot know if there is an order."""
        return unknown(self.status)

    @property
    def identity(self) -> tuple[str, str]:
        """Whose key it is: keys are each customer's own."""
        return self.customer, self.key


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionShown:
    """What the customer must do. Its `client_secret` is not recorded."""

    url: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class OrderShown:
    """An order in a response. Fields that are not named here are dropped, as in the next two."""

    id: UUID
    status: str
    reason: str | None = None
    items: list[dict[str, Any]]
    total_cents: int
    currency: str
    email: str
    created_at: datetime
    expires_at: datetime
    action: ActionShown | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentShown:
    id: UUID
    status: str
    reason: str | None = None
    waiting_for: str | None = None
    amount_cents: int
    currency: str


@dataclass(frozen=True, slots=True, kw_only=True)
class NotificationShown:
    id: UUID
    kind: str
    status: str
    reason: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True, config=STRICT)
class Cancelled(Request):
    """POST /orders/{id}/cancel, or /orders/staff/{id}/cancel with a member of staff as `customer`.

    `shown`: the order's status in the answer. `order`: all of the answer.
    """

    kind: Literal["cancelled"] = "cancelled"
    order_id: UUID
    customer: Name
    shown: str | None = None
    order: OrderShown | None = None


@dataclass(frozen=True, slots=True, kw_only=True, config=STRICT)
class OrderSeen(Request):
    """GET /orders/{id}. `token`: it carried the consistency token of all that its client was answered before.

    `served_by`: the node that the answer came from, as it says itself. `order`: all of the answer.
    """

    kind: Literal["order_seen"] = "order_seen"
    order_id: UUID
    customer: Name
    token: bool
    shown: str | None = None
    total_cents: int | None = None
    currency: str | None = None
    served_by: str | None = None
    order: OrderShown | None = None


@dataclass(frozen=True, slots=True, kw_only=True, config=STRICT)
class Overview(Request):
    """A response of 200 to GET /orders, which has no `order_id`; or to the timeline, /payments or /notifications."""

    kind: Literal["overview"] = "overview"
    customer: Name
    order_id: UUID | None = None
    orders: tuple[OrderShown, ...] = ()
    payments: tuple[PaymentShown, ...] = ()
    notifications: tuple[NotificationShown, ...] = ()

    def by_order(self) -> "list[tuple[UUID, Overview]]":
        """A line for each order that it is about."""
        if self.order_id:
            return [(self.order_id, self)]
        return [(order.id, replace(self, order_id=order.id, orders=(order,))) for order in self.orders]


@dataclass(frozen=True, slots=True, kw_only=True, config=STRICT)
class ProductPut(Request):
    """PUT /products/{sku}: a price, and how many were ever stocked."""

    kind: Literal["product_put"] = "product_put"
    sku: Code
    name: str
    price_cents: int
    currency: Currency
    stocked: int


@dataclass(frozen=True, slots=True, kw_only=True, config=STRICT)
class ProductSeen(Request):
    """GET /products/{sku}."""

    kind: Literal["product_seen"] = "product_seen"
    sku: Code
    token: bool
    price_cents: int | None = None
    currency: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True, config=STRICT)
class StockSeen(Request):
    """GET /products/{sku}/stock."""

    kind: Literal["stock_seen"] = "stock_seen"
    sku: Code
    token: bool
    stocked: int | None = None
    available: int | None = None
    reserved: int | None = None
    sold: int | None = None


LINES = (Placed, Cancelled, OrderSeen, Overview, ProductPut, ProductSeen, StockSeen)
