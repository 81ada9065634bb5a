"""Reservations expire: orders that nobody paid in time give their stock back."""

import time
from collections.abc import Sequence
from contextlib import suppress
from itertools import islice
from uuid import UUID

from sqlalchemy import ARRAY, Uuid, all_, bindparam, func, literal_column, select, text

from chassis.data import Cause, ConnectError, Database
from chassis.messaging import deadline_span, emit, first_traceparents
from chassis.telemetry import log_failure
from order.events import DeadlinePassed, OrderCancelled
from order.models import Order

BATCH = 50
INTERVAL_SECONDS = 1.0
BACKOFF_SECONDS = 3.0

# In the order of the index of pending orders, so that the rest of a backlog is not read. The index can only be used if
# the status is no parameter.
LATE = (
    select(Order.id)
    .where(Order.status == literal_column("'pending'"), Order.expires_at <= func.now())
    .where(Order.id != all_(bindparam("postponed", [], type_=ARRAY(Uuid))))
    .order_by(Order.expires_at)
    .limit(BATCH)
)
ANY_PENDING = text("SELECT true FROM orders WHERE status = 'pending' LIMIT 1")

_postponed: dict[UUID, float] = {}  # orders that could not be cancelled, with the monotonic time of their next attempt


async def expire_orders(database: Database) -> bool:
    """Cancel overdue orders. Returns whether there may be more.

    An order that cannot be cancelled, for example because its stock is locked, is postponed. The others go on.
    """
    if not await database.poll(ANY_PENDING):
        _postponed.clear()
        return False
    late = [row.id for row in await database.fetch(LATE, {"postponed": list(_postponed)})]
    now, expired = time.monotonic(), await _expire_some(database, late)
    _postponed.update(dict.fromkeys({*late} - expired, now + BACKOFF_SECONDS))
    if len(late) < BATCH:  # only now, so that postponed orders never come before others
        for id_ in [id_ for id_, due in _postponed.items() if due <= now]:
            del _postponed[id_]
    return len(late) == BATCH


async def _expire_some(database: Database, ids: Sequence[UUID]) -> set[UUID]:
    """Cancel these together, or else one by one. Returns those that it could. Logs the first failure."""
    with suppress(Exception):
        return await _expire(database, ids)
    expired, errors = set(), {}
    for id_ in ids:
        try:
            expired |= await _expire(database, [id_])
        except ConnectError:
            raise
        except Exception as error:  # noqa: BLE001  no error of one order may keep the others from expiring
            errors[id_] = error
    for id_, first in islice(errors.items(), 1):
        reason = str(getattr(first, "orig", first))
        log_failure("an overdue order cannot be cancelled", first, subject=id_, error=reason, orders=len(errors))
    return expired


async def _expire(database: Database, ids: Sequence[UUID]) -> set[UUID]:
    """Cancel these, but for those that another replica or a handler holds. Returns those that it could lock."""
    if not ids:
        return set()
    overdue = Order.expires_at <= func.now()  # still: a confirmation at the bank moves the expiry
    locked = select(Order).where(Order.id.in_(ids), overdue).order_by(Order.id).with_for_update(skip_locked=True)
    async with database.transaction("sweeper") as transaction:
        orders = (await transaction.scalars(locked)).all()
        traceparents = await first_traceparents(transaction, [order.id for order in orders])
        for order in orders:
            transaction.cause = Cause.new()
            with deadline_span("expire order", order.id, traceparents.get(order.id)):
                if order.apply(DeadlinePassed(), transaction):
                    emit(transaction, order, OrderCancelled.of(order))
    return {order.id for order in orders}
