"""The customer's routes: place, read, list and cancel orders. See also `products.py`, `timeline.py` and `staff.py`."""

from collections.abc import Callable, Coroutine
from datetime import datetime
from typing import Annotated, Any, Literal
from uuid import UUID

from fastapi import APIRouter, Query, Request, Response
from pydantic import BaseModel, Field, field_validator
from sqlalchemy import select

from chassis.http import (
    CallerId,
    CommandId,
    CurrentChanges,
    CurrentQuery,
    CurrentTransaction,
    ProblemError,
    ServiceRoute,
    idempotent,
    provided,
)
from chassis.messaging import Partitions, emit
from chassis.personal import erasure_router
from chassis.values import MINOR_UNIT, Code, plain, typed
from order import metrics
from order.email import Email
from order.errors import OrderRejectedError
from order.events import CancelRequested, OrderCancelled, OrderPlaced
from order.models import MAX_TOTAL_CENTS, Order, Status
from order.products import SKU
from order.settings import Settings
from order.stock import Item

MAX_LINES = 50
MAX_QUANTITY = 1000
MAX_PAGE = 100
EXAMPLE: Any = {"items": [{"sku": "concert", "quantity": 2}], "payment_token": "tok_ok", "email": "me@shop.example"}
ACCEPTED_OPENAPI = {  # the OpenAPI header and links of the 202 response, which FastAPI cannot infer
    "headers": {"Location": {"description": "The order's path.", "schema": {"type": "string"}}},
    "links": {
        operation: {
            "operationId": operation,
            "parameters": {
                "path.order_id": "$response.body#/id",
                "header.X-Consistency-Token": "$response.header.X-Consistency-Token",
            },
        }
        for operation in ("read_order", "read_timeline")
    }
    | {"cancel_order": {"operationId": "cancel_order", "parameters": {"path.order_id": "$response.body#/id"}}},
}


class OrderRoute(ServiceRoute):
    """A route that counts rejected orders."""

    def get_route_handler(self) -> Callable[[Request], Coroutine[Any, Any, Response]]:
        """Wrap the whole transaction, because stock is checked only after the endpoint has returned."""
        handler = super().get_route_handler()

        async def count_rejections(request: Request) -> Response:
            try:
                return await handler(request)
            except OrderRejectedError as error:
                metrics.REJECTED_TOTAL.labels(error.reason).inc()
                raise

        return count_rejections


OrderId = Annotated[UUID, typed(plain)]

router = APIRouter(prefix="/orders", route_class=OrderRoute)
erasures = erasure_router()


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
    payment_token: Annotated[str, Code("_-", sign_first=True)]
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
    def of(cls, order: Order) -> "OrderAccepted":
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


@router.post("", status_code=202, responses={202: ACCEPTED_OPENAPI})
@idempotent(meaning=plain)
async def place_order(
    body: PlaceOrder,
    customer: CallerId,
    id_: CommandId,
    *,
    changes: CurrentChanges,
    settings: Annotated[Settings, provided(Settings)],
    partitions: Annotated[Partitions, provided(Partitions)],
    response: Response,
) -> OrderAccepted:
    """Accept an order. Payment, confirmation and email follow asynchronously."""
    order = await Order.place(
        changes,
        id_,
        body.quantities,
        customer=customer,
        email=body.email,
        ttl_seconds=settings.order_ttl_seconds,
        partition=partitions.choose(id_, customer),
        expected=(body.expected.total_cents, body.expected.currency) if body.expected else None,
        max_unpaid_units=settings.max_unpaid_units,
    )
    emit(changes, order, OrderPlaced.of(order, payment_token=body.payment_token))
    response.headers["Location"] = f"/orders/{order.id}"
    return OrderAccepted.of(order)


@router.get("/{order_id}")
async def read_order(order_id: OrderId, customer: CallerId, query: CurrentQuery) -> OrderOut:
    """Read one of the caller's orders."""
    return OrderOut.model_validate(own(await query.get(Order, order_id), order_id, customer))


@router.get("")
async def list_orders(
    customer: CallerId,
    query: CurrentQuery,
    status: Annotated[Status | None, typed(plain)] = None,
    cursor: Annotated[UUID | None, typed(plain)] = None,
    limit: Annotated[int, Query(ge=1, le=MAX_PAGE)] = 20,
) -> OrderPage:
    """List the caller's orders, newest first."""
    statement = select(Order).where(Order.customer == customer).order_by(Order.id.desc()).limit(limit + 1)
    if status is not None:
        statement = statement.where(Order.status == status)
    if cursor is not None:
        statement = statement.where(Order.id < cursor)
    orders = (await query.scalars(statement)).all()
    page = [OrderOut.model_validate(order) for order in orders[:limit]]
    return OrderPage(orders=page, cursor=page[-1].id if len(orders) > limit else None)


@router.post("/{order_id}/cancel")
async def cancel_order(order_id: OrderId, customer: CallerId, transaction: CurrentTransaction) -> OrderOut:
    """Cancel an order, paid or not; cancelling it again changes nothing."""
    order = own(await transaction.locked(Order, order_id), order_id, customer)
    if order.apply(CancelRequested(), transaction):
        emit(transaction, order, OrderCancelled.of(order))
    return OrderOut.model_validate(order)


def own(order: Order | None, order_id: UUID, customer: str) -> Order:
    """Return the order if it is this customer's. Another customer's order gets the same 404 as a missing one."""
    if order is None or order.customer != customer:
        raise ProblemError(404, f"there is no order {order_id} of yours")
    return order
