from datetime import timedelta
from typing import Annotated, Literal
from uuid import UUID

from fastapi import APIRouter
from pydantic import BaseModel

from chassis.http import (
    CallerId,
    CommandId,
    CurrentChanges,
    CurrentTransaction,
    ProblemError,
    ServiceRoute,
    idempotent,
    provided,
    require_scopes,
)
from chassis.messaging import Partitions, emit
from chassis.timers import schedule
from order import events
from order.handlers import cancel_order
from order.models import Order, Status

PRICES_CENTS = {"pizza": 1200, "soup": 800}

router = APIRouter(prefix="/orders", route_class=ServiceRoute)


class NewOrder(BaseModel):
    dish: Literal["pizza", "soup"]
    card: str


class OrderOut(BaseModel, from_attributes=True):
    id: UUID
    status: Status


@router.post("", status_code=202)
@idempotent
async def place(
    body: NewOrder,
    customer: CallerId,
    id_: CommandId,
    changes: CurrentChanges,
    partitions: Annotated[Partitions, provided(Partitions)],
) -> OrderOut:
    """Order a dish. The order expires unless it is confirmed within ten minutes."""
    order = Order(id=id_, status="placed", customer=customer, dish=body.dish, total_cents=PRICES_CENTS[body.dish])
    order.partition = partitions.choose(id_, customer)
    changes.create(order)
    emit(changes, order, events.OrderPlaced.of(order, card=body.card))
    schedule(changes, order, events.TimedOut(), after=timedelta(minutes=10))
    return OrderOut.model_validate(order)


@router.post("/{order_id}/cancel")
async def cancel(order_id: UUID, customer: CallerId, transaction: CurrentTransaction) -> OrderOut:
    """Cancel the caller's order, unless it is already confirmed."""
    order = await transaction.locked(Order, order_id)
    if order is None or order.customer != customer:
        raise ProblemError(404, "you have no order with this id")
    cancel_order(order, events.CustomerCancelled(), transaction)
    return OrderOut.model_validate(order)


@router.post("/{order_id}/abort", dependencies=[require_scopes("admin")])
async def abort(order_id: UUID, transaction: CurrentTransaction) -> OrderOut:
    """Cancel any order, unless it is already delivered."""
    order = await transaction.locked(Order, order_id)
    if order is None:
        raise ProblemError(404, "there is no order with this id")
    cancel_order(order, events.SupportCancelled(), transaction)
    return OrderOut.model_validate(order)
