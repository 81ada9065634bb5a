"""The request and response bodies of the routes in `api.py`."""

from datetime import datetime
from typing import Annotated, Any, Literal
from uuid import UUID

from pydantic import BaseModel, Field, field_validator

from chassis.values import MINOR_UNIT, Code, plain, typed
from order.email import Email
from order.models import MAX_TOTAL_CENTS, Order, Status
from order.products import SKU
from order.stock import Item

MAX_LINES = 50
MAX_QUANTITY = 1000
MAX_PAGE = 100
EXAMPLE: Any = {"items": [{"sku": "concert", "quantity": 2}], "payment_token": "tok_ok", "email": "me@shop.example"}

# `typed(plain)` removes the blanks and invisible characters that pasting adds, before the value is validated.
OrderId = Annotated[UUID, typed(plain)]
StatusFilter = Annotated[Status | None, typed(plain)]
Cursor = Annotated[UUID | None, typed(plain)]
# The provider's token for a card: ASCII letters, digits, "_" and "-", in any position.
PaymentToken = Annotated[str, Code("_-", sign_first=True)]


class Line(BaseModel, extra="forbid"):
    """A SKU and the quantity to order."""

    sku: SKU
    quantity: int = Field(ge=1, le=MAX_QUANTITY, strict=True)


class ExpectedTotal(BaseModel, extra="forbid"):
    """The total that the customer has agreed to pay."""

    total_cents: int = Field(ge=1, le=MAX_TOTAL_CENTS, strict=True, description=MINOR_UNIT)
    # Not checked against ISO 4217, because an old product may have a withdrawn currency.
    currency: str = Field(pattern="^[A-Z]{3}$")


class PlaceOrder(BaseModel, extra="forbid", json_schema_extra={"examples": [EXAMPLE]}):
    """A request to place an order."""

    items: list[Line] = Field(min_length=1, max_length=MAX_LINES)
    payment_token: PaymentToken
    email: Email
    expected: ExpectedTotal | None = Field(None, description="If the order's total differs, the response is 409.")

    @field_validator("items")
    @classmethod
    def reject_duplicates(cls, items: list[Line]) -> list[Line]:
        """Allow only one line for each product."""
        skus = [line.sku for line in items]
        if duplicates := sorted({sku for sku in skus if skus.count(sku) > 1}):
            raise ValueError(f"each product may stand in one line only, not {', '.join(duplicates)}")
        return items

    @property
    def quantities(self) -> dict[str, int]:
        """The quantities by SKU."""
        return {line.sku: line.quantity for line in self.items}


class OrderAccepted(BaseModel):
    """The order exists and its stock is reserved."""

    id: UUID
    status: Literal["pending"]
    total_cents: int = Field(description=MINOR_UNIT)
    currency: str
    expires_at: datetime

    @classmethod
    def of(cls, order: Order) -> OrderAccepted:
        return cls.model_validate(order, from_attributes=True)


class Action(BaseModel):
    """The bank asks the customer to confirm the payment (3-D Secure), in one of two ways."""

    url: str | None = Field(description="A page to open.")
    client_secret: str | None = Field(description="For the provider's SDK, if there is no page.")


class OrderOut(BaseModel, from_attributes=True):
    """An order as its customer sees it."""

    id: UUID
    status: Status
    reason: str | None
    items: list[Item]
    total_cents: int = Field(description=MINOR_UNIT)
    currency: str
    email: str
    created_at: datetime
    expires_at: datetime
    action: Action | None = Field(None, description="What the customer must do before `expires_at`.")


class OrderPage(BaseModel):
    """Orders, newest first; `cursor` requests the next page and is absent on the last."""

    orders: list[OrderOut]
    cursor: UUID | None = None


# The OpenAPI header and links of the 202 response to `POST /orders`, which FastAPI cannot infer.
_ORDER_ID = {"path.order_id": "$response.body#/id"}
_CONSISTENCY_TOKEN = {"header.X-Consistency-Token": "$response.header.X-Consistency-Token"}
ACCEPTED_OPENAPI = {
    "headers": {"Location": {"description": "The order's path.", "schema": {"type": "string"}}},
    "links": {
        "read_order": {"operationId": "read_order", "parameters": _ORDER_ID | _CONSISTENCY_TOKEN},
        "read_timeline": {"operationId": "read_timeline", "parameters": _ORDER_ID | _CONSISTENCY_TOKEN},
        "cancel_order": {"operationId": "cancel_order", "parameters": _ORDER_ID},
    },
}
