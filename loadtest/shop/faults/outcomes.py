"""Reads the outcomes and latencies of a load test's orders from the databases."""

from collections.abc import Collection, Iterable
from typing import NamedTuple
from uuid import UUID

from quicksand.load.sagas import Reading
from shop.history.lines import Placed
from shop.invariants.money import DECLINED_TOKENS

ENDS = """
    SELECT orders.id, orders.status, orders.reason, extract(epoch FROM min(done.created_at))::float8
    FROM orders JOIN outbox AS done ON done.subject = orders.id
    WHERE orders.id = ANY($1) AND done.type IN ('order.confirmed.v1', 'order.cancelled.v1') GROUP BY orders.id
"""
STATUSES = "SELECT id, status FROM orders WHERE id = ANY($1)"
PAYMENTS = "SELECT id, status FROM payments WHERE id = ANY($1)"
PARKED = "SELECT subject FROM parked WHERE subject = ANY($1)"
# The pairs of order status and payment status that are final and consistent.
SETTLED = {("confirmed", "captured"), *(("cancelled", status) for status in ("declined", "voided", "refunded"))}


class End(NamedTuple):
    """An order's state now, and the UNIX time of its first outcome."""

    status: str
    reason: str | None
    at: float


class Orders(Reading):
    async def ends(self, ids: Collection[UUID]) -> dict[UUID, End]:
        return {id_: End(*rest) for id_, *rest in await self._connections["orders"].fetch(ENDS, ids)}

    async def unsettled(self, ids: Collection[UUID]) -> set[UUID]:
        """Return the orders that have no outcome, a payment that does not match the outcome yet, or a parked event."""
        orders = await self._connections["orders"].fetch(STATUSES, ids)
        payments = {row["id"]: row["status"] for row in await self._connections["payments"].fetch(PAYMENTS, ids)}
        found = {id_ for id_, status in orders if (status, payments.get(id_)) not in SETTLED}
        for connection in self._connections.values():
            found.update(row["subject"] for row in await connection.fetch(PARKED, ids))
        return found


def latencies(placed: Iterable[Placed], ends: dict[UUID, End]) -> list[float]:
    """Return the seconds from POST to outcome of the orders that were confirmed, or cancelled for a valid reason.

    The valid reasons are a request by the customer, and a test card that is always declined.
    """
    found = []
    for one in placed:
        if one.order_id is None or (end := ends.get(one.order_id)) is None:
            continue
        declined = end.reason == "payment_declined" and one.payment_token in DECLINED_TOKENS
        if end.status == "confirmed" or end.reason == "customer_request" or declined:
            found.append(max(end.at, one.at) - one.sent)
    return found
