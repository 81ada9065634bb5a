"""Reservations expire: orders that nobody paid in time give their stock back."""

from collections.abc import Sequence
from contextlib import suppress
from itertools import islice
from uuid import UUID

from sqlalchemy import func, literal_column, select
from sqlalchemy.exc import DBAPIError

from chassis.data import Cause, Database, DomainError
from chassis.messaging import deadline_span, emit, first_traceparents
from chassis.telemetry import get_logger
from order.events import DeadlinePassed, OrderCancelled
from order.models import Order

BATCH = 50
PACE_SECONDS = 1.0

# In the order of the index of pending orders, so that the rest of a backlog is not read. The index can only be used if
# the status is no parameter.
LATE = (
    select(Order.id)
    .where(Order.status == literal_column("'pending'"), Order.expires_at <= func.now())
    .order_by(Order.expires_at)
    .limit(BATCH)
)


async def expire_orders(database: Database) -> bool:
    """Cancel overdue orders. Returns whether there may be more that can be cancelled.

    An order that cannot be cancelled, because its stock is locked or does not add up, does not hold up the others.
    """
    stuck = 0
    while True:
        async with database.query("primary") as query:
            late = (await query.scalars(LATE.offset(stuck))).all()
        if await _expire_some(database, late) or len(late) < BATCH:
            return len(late) == BATCH
        stuck += BATCH


async def _expire_some(database: Database, ids: Sequence[UUID]) -> int:
    """Cancel these together, or else one by one. Returns how many it could. Logs the first failure."""
    with suppress(DBAPIError, DomainError):
        return await _expire(database, ids)
    expired, errors = 0, {}
    for id_ in ids:
        try:
            expired += await _expire(database, [id_])
        except (DBAPIError, DomainError) as error:
            errors[id_] = str(getattr(error, "orig", error))
    for id_, reason in islice(errors.items(), 1):
        get_logger().error("an overdue order cannot be cancelled", subject=id_, error=reason, orders=len(errors))
    return expired


async def _expire(database: Database, ids: Sequence[UUID]) -> int:
    """Cancel these, but for those that another replica or a handler holds. Returns how many it could lock."""
    if not ids:
        return 0
    locked = select(Order).where(Order.id.in_(ids)).order_by(Order.id).with_for_update(skip_locked=True)
    async with database.transaction("sweeper") as transaction:
        orders = (await transaction.scalars(locked)).all()
        traceparents = await first_traceparents(transaction, [order.id for order in orders])
        for order in orders:
            transaction.cause = Cause.new()
            with deadline_span("expire order", order.id, traceparents.get(order.id)):
                if order.apply(DeadlinePassed(), transaction):
                    emit(transaction, order, OrderCancelled.of(order))
    return len(orders)
