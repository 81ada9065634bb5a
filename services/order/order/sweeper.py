"""The periodic job that cancels the orders that were not paid in time, and so releases their stock."""

import time
from collections.abc import Sequence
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

# The sort order matches the index of pending orders, so that only one batch of a backlog is read. Postgres can use that
# partial index only if the status is a literal.
OVERDUE = (
    select(Order.id)
    .where(Order.status == literal_column("'pending'"), Order.expires_at <= func.now())
    .where(Order.id != all_(bindparam("postponed", [], type_=ARRAY(Uuid))))
    .order_by(Order.expires_at)
    .limit(BATCH)
)
ANY_PENDING = text("SELECT true FROM orders WHERE status = 'pending' LIMIT 1")


class Sweeper:
    """Cancels overdue orders in batches. Every instance runs a sweeper, and skips orders that are already locked.

    An order that cannot be cancelled, for example because its stock is locked, is postponed so that the rest can
    expire.
    """

    def __init__(self) -> None:
        self._postponed: dict[UUID, float] = {}  # the monotonic time of each order's next attempt

    async def expire_orders(self, database: Database) -> bool:
        """Cancel one batch. Returns whether there may be more."""
        if not await database.poll(ANY_PENDING):
            self._postponed.clear()
            return False
        overdue = [row.id for row in await database.fetch(OVERDUE, {"postponed": list(self._postponed)})]
        now = time.monotonic()
        try:
            handled = await _expire(database, overdue)
        except Exception:  # noqa: BLE001  one order may be the cause, which `_expire_each` finds and logs
            handled = await _expire_each(database, overdue)
        self._postponed |= dict.fromkeys(set(overdue) - handled, now + BACKOFF_SECONDS)
        if len(overdue) == BATCH:
            return True
        # Retry postponed orders only now that the backlog is drained, so that they never delay other orders.
        self._postponed = {id_: due for id_, due in self._postponed.items() if due > now}
        return False


async def _expire_each(database: Database, ids: Sequence[UUID]) -> set[UUID]:
    """Cancel each order in its own transaction, and log the first failure. Returns the ids of the handled orders."""
    handled: set[UUID] = set()
    failures = []
    for id_ in ids:
        try:
            handled |= await _expire(database, [id_])
        except ConnectError:
            raise
        except Exception as error:  # noqa: BLE001  one order's error must not keep the others from expiring
            failures.append((id_, error))
    if failures:
        id_, first = failures[0]
        reason = str(getattr(first, "orig", first))  # the driver's message, without the statement
        log_failure("an overdue order cannot be cancelled", first, subject=id_, error=reason, orders=len(failures))
    return handled


async def _expire(database: Database, ids: Sequence[UUID]) -> set[UUID]:
    """Cancel the orders in one transaction, skipping any that are locked. Returns the ids of the handled orders."""
    if not ids:
        return set()
    overdue = Order.expires_at <= func.now()  # checked again, because a wait for 3-D Secure extends the deadline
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
