"""The kinds of line in the shop's client history. Each records one request and its response."""

from dataclasses import replace
from datetime import datetime
from typing import Annotated, Any, Literal
from uuid import UUID

from pydantic import AfterValidator, Field, model_validator
from pydantic.dataclasses import dataclass

from quicksand.clients.history import STRICT, Request, unknown
from shop.history.spellings import normalize

ACCEPTED, OK = 202, 200
Name = Annotated[str, Field(min_length=1)]
Code = Annotated[Name, AfterValidator(normalize)]
Currency = Annotated[Code, AfterValidator(str.upper)]


@dataclass(frozen=True, slots=True, kw_only=True, config=STRICT)
class Placed(Request):
    """POST /orders. `order_id` and the fields below it are set only after a 202 response.

    `replayed` is true if the shop answered a retry with the stored response.
    """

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
    def check(self) -> Placed:
        if self.accepted and self.order_id is None:
            raise ValueError(f"order_id is missing after status {ACCEPTED}")
        return self

    @property
    def accepted(self) -> bool:
        return self.status == ACCEPTED

    @property
    def indeterminate(self) -> bool:
        """Whether the client cannot know if an order was created."""
        return unknown(self.status)

    @property
    def identity(self) -> tuple[str, str]:
        """The idempotency key with its customer, since keys are scoped to a customer."""
        return self.customer, self.key


@dataclass(frozen=True, slots=True, kw_only=True)
class ActionShown:
    """What the customer must do to confirm a payment. The response's `client_secret` is not recorded."""

    url: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class OrderShown:
    """An order as a response showed it. The `*Shown` classes keep only the fields that `verify` checks."""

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

    `order` is the response's body, and `shown` is the order's status in that body.
    """

    kind: Literal["cancelled"] = "cancelled"
    order_id: UUID
    customer: Name
    shown: str | None = None
    order: OrderShown | None = None


@dataclass(frozen=True, slots=True, kw_only=True, config=STRICT)
class OrderSeen(Request):
    """GET /orders/{id}. `order` is the response's body, and `shown` is the order's status in that body.

    `token` says whether the request had the client's latest consistency token. `served_by` names the database node.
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
    """A 200 response to GET /orders, /payments, /notifications or an order's timeline. /orders has no `order_id`."""

    kind: Literal["overview"] = "overview"
    customer: Name
    order_id: UUID | None = None
    orders: tuple[OrderShown, ...] = ()
    payments: tuple[PaymentShown, ...] = ()
    notifications: tuple[NotificationShown, ...] = ()

    def by_order(self) -> list[tuple[UUID, Overview]]:
        """Split the line into one line per order."""
        if self.order_id:
            return [(self.order_id, self)]
        return [(order.id, replace(self, order_id=order.id, orders=(order,))) for order in self.orders]


@dataclass(frozen=True, slots=True, kw_only=True, config=STRICT)
class ProductPut(Request):
    """PUT /products/{sku}. `stocked` is the total number of units ever stocked."""

    kind: Literal["product_put"] = "product_put"
    sku: Code
    name: str
    price_cents: int
    currency: Currency
    stocked: int


@dataclass(frozen=True, slots=True, kw_only=True, config=STRICT)
class ProductSeen(Request):
    """GET /products/{sku}. `token` says whether the request had the client's latest consistency token."""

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
