"""A quota on the units in a customer's pending orders, so that nobody can reserve the stock without paying.

Two transactions that each count a customer's orders and then add an order would both pass (write skew). A customer has
no row to lock, so an advisory lock is used. A transaction never waits for that lock, because it may also carry other
customers' orders. Instead, only the affected order fails with `ContentionError`, which the route retries.
"""

from collections import Counter
from collections.abc import Collection, Sequence
from typing import NamedTuple
from uuid import UUID

from sqlalchemy import text

from chassis.data import Changes, ContentionError, Transaction
from order.errors import QuotaExceededError

TRY_LOCK = text("""
    SELECT customer FROM unnest(CAST(:customers AS text[])) AS customer
    WHERE pg_try_advisory_xact_lock(hashtext('quota'), hashtext(customer))
""")
UNPAID = text("SELECT id, customer, items FROM orders WHERE customer = ANY(:customers) AND status = 'pending'")


class Claim(NamedTuple):
    """The units of a new order, and its customer's limit."""

    order_id: UUID
    customer: str
    units: int
    limit: int


class Claims(list[Claim]):
    """The claims of one command (an HTTP request) that are not granted yet. `stock.py` grants them with the stock."""


class Quotas:
    """The unpaid units of each customer whose lock the transaction holds."""

    def __init__(self, locked: Collection[str] = ()) -> None:
        self._locked = locked
        self._unpaid: Counter[str] = Counter()

    @classmethod
    async def lock(cls, transaction: Transaction, commands: Sequence[Changes]) -> Quotas:
        """Lock these commands' customers until the commit, and count their unpaid units."""
        new = {claim.order_id: claim.customer for command in commands for claim in command.state(Claims)}
        if not new:
            return cls()
        locked = list(await transaction.scalars(TRY_LOCK, {"customers": sorted({*new.values()})}))
        quotas = cls(locked)
        # Count in a second statement: only a snapshot taken after locking sees the orders of the lock's last holder.
        for id_, customer, items in await transaction.execute(UNPAID, {"customers": locked}):
            if id_ not in new:  # skip this transaction's new orders, which a flush may have written already
                quotas._unpaid[customer] += sum(item["quantity"] for item in items)
        return quotas

    def grant(self, command: Changes) -> Exception | None:
        """Add a command's claims to the unpaid units. If any claim cannot be granted, add none and return the error."""
        if not (claims := command.state(Claims)):
            return None
        unpaid = self._unpaid.copy()
        for _, customer, units, limit in claims:
            if customer not in self._locked:
                return ContentionError("another transaction is adding to the unpaid units")
            if unpaid[customer] + units > limit:
                return QuotaExceededError(limit, unpaid[customer])
            unpaid[customer] += units
        self._unpaid = unpaid
        claims.clear()
        return None
