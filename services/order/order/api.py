"""The customer's routes: place, read, list and cancel orders. An order's way through the system begins here.

No route commits. The router's class (`route_class.py`) opens a transaction, calls the route, commits its changes, and
only then sends the response.

The bodies are in `schemas.py`. Further routes are in `products.py`, `timeline.py` and `staff.py`.
"""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Query, Response
from sqlalchemy import select

from chassis.http import (
    CallerId,
    CommandId,
    CurrentChanges,
    CurrentQuery,
    CurrentTransaction,
    ProblemError,
    idempotent,
    provided,
)
from chassis.messaging import emit
from chassis.personal import erasure_router
from chassis.values import plain
from order.events import CancelRequested, OrderCancelled, OrderPlaced
from order.models import Order
from order.route_class import OrderRoute
from order.schemas import (
    ACCEPTED_OPENAPI,
    MAX_PAGE,
    Cursor,
    OrderAccepted,
    OrderId,
    OrderOut,
    OrderPage,
    PlaceOrder,
    StatusFilter,
)
from order.settings import Settings

router = APIRouter(prefix="/orders", route_class=OrderRoute)


# A retry with the same `Idempotency-Key` gets the stored response, if its body is the same. With `meaning=plain`, the
# bodies may differ in the blanks and invisible characters that pasting adds.
@router.post("", status_code=202, responses={202: ACCEPTED_OPENAPI})
@idempotent(meaning=plain)
async def place_order(
    body: PlaceOrder,
    customer: CallerId,
    id_: CommandId,
    *,
    changes: CurrentChanges,
    settings: Annotated[Settings, provided(Settings)],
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
        expected=(body.expected.total_cents, body.expected.currency) if body.expected else None,
        max_unpaid_units=settings.max_unpaid_units,
    )
    emit(changes, order, OrderPlaced.of(order, payment_token=body.payment_token))  # payment charges the card for it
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
    status: StatusFilter = None,
    cursor: Cursor = None,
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
    # Locking a row needs a `Transaction`: `Changes` that have a database connection to themselves.
    order = own(await transaction.locked(Order, order_id), order_id, customer)
    if order.apply(CancelRequested(), transaction):
        emit(transaction, order, OrderCancelled.of(order))
    return OrderOut.model_validate(order)


def own(order: Order | None, order_id: UUID, customer: str) -> Order:
    """Return the order if it is this customer's. Another customer's order gets the same 404 as a missing one."""
    if order is None or order.customer != customer:
        raise ProblemError(404, f"there is no order {order_id} of yours")
    return order


erasures = erasure_router()  # the chassis' routes `/erasures`, with which staff erase a customer's personal data
