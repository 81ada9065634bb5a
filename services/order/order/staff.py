"""Routes for the shop's staff: find, read and cancel the orders of any customer.

These routes have a separate router that requires the scope `admin`, so the customers' routes need no special cases.
A cancellation stores who made it. Who read an order is only logged, because reads may run on the read-only replica.
"""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Request
from pydantic import BaseModel, Field
from sqlalchemy import func, select

from chassis.http import (
    Admin,
    AdminId,
    CurrentQuery,
    CurrentReading,
    CurrentTransaction,
    ProblemError,
    ServiceRoute,
    provided,
)
from chassis.messaging import emit
from chassis.telemetry import get_logger
from order.email import Email
from order.events import CancelRequested, OrderCancelled
from order.models import Order
from order.schemas import MAX_PAGE, Action, OrderOut
from order.timeline import Peers, Timeline, gather_timeline

router = APIRouter(prefix="/orders/staff", route_class=ServiceRoute, dependencies=[Admin])


class OrderSearch(BaseModel, extra="forbid", json_schema_extra={"examples": [{"email": "me@shop.example"}]}):
    """A search by the whole email address. Case is ignored."""

    email: Email
    cursor: UUID | None = None
    limit: int = Field(20, ge=1, le=MAX_PAGE, strict=True)


class StaffOrder(OrderOut):
    """An order as the staff see it. It has no `action`, with which they could confirm the customer's payment."""

    action: Action | None = Field(None, exclude=True)
    customer: str
    cancelled_by: str | None = Field(description="The member of staff who cancelled it: the subject of their token.")


class StaffOrderPage(BaseModel):
    """Orders, newest first; `cursor` requests the next page and is absent on the last."""

    orders: list[StaffOrder]
    cursor: UUID | None = None


class StaffTimeline(Timeline):
    """A timeline as the staff see it. An email also has the corrections of its address."""

    order: StaffOrder


@router.post("/search")
async def search_orders(staff: AdminId, body: OrderSearch, query: CurrentQuery) -> StaffOrderPage:
    """Find orders by email address. This query is a POST, because URLs reach access logs and traces."""
    statement = select(Order).where(func.lower(Order.email) == body.email.lower())
    if body.cursor is not None:
        statement = statement.where(Order.id < body.cursor)
    # This query scans the table on purpose: an index would slow down every order for the sake of a rare search.
    statement = statement.order_by(Order.id.desc()).limit(body.limit + 1).execution_options(report=True)
    orders = (await query.scalars(statement)).all()
    page = [StaffOrder.model_validate(order) for order in orders[: body.limit]]
    get_logger().info("staff searched for orders", staff=staff, orders=[str(order.id) for order in page])
    return StaffOrderPage(orders=page, cursor=page[-1].id if len(orders) > body.limit else None)


@router.get("/{order_id:uuid}")
async def read_any_order(staff: AdminId, order_id: UUID, query: CurrentQuery) -> StaffOrder:
    """Read an order of any customer."""
    order = _require_order(await query.get(Order, order_id), order_id)
    get_logger().info("staff read an order", staff=staff, subject=order_id)
    return StaffOrder.model_validate(order)


@router.get("/{order_id:uuid}/timeline")
async def read_any_timeline(
    staff: AdminId, order_id: UUID, request: Request, reading: CurrentReading, peers: Annotated[Peers, provided(Peers)]
) -> StaffTimeline:
    """Read an order of any customer, with its payment and emails."""

    async def read_order() -> StaffOrder:
        async with reading.session() as query:
            return await read_any_order(staff, order_id, query)

    return StaffTimeline(**await gather_timeline(order_id, read_order, peers, request))


@router.post("/{order_id:uuid}/cancel")
async def cancel_any_order(staff: AdminId, order_id: UUID, transaction: CurrentTransaction) -> StaffOrder:
    """Cancel an order of any customer, and void or refund its payment. A cancelled order stays as it is."""
    order = _require_order(await transaction.locked(Order, order_id), order_id)
    if order.apply(CancelRequested(staff), transaction):
        emit(transaction, order, OrderCancelled.of(order))
    return StaffOrder.model_validate(order)


def _require_order(order: Order | None, order_id: UUID) -> Order:
    if order is None:
        raise ProblemError(404, f"there is no order {order_id}")
    return order
