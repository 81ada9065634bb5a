from collections.abc import Iterable

from quicksand.clients.database import Node

UNBALANCED = """
    SELECT customer, balance_cents FROM wallets WHERE balance_cents < 0 OR balance_cents <> gifts_cents + (
        SELECT coalesce(sum(50 * rewarded::int - credit_cents), 0) FROM payments
        WHERE customer = wallets.customer AND status NOT IN ('declined', 'voided'))
"""


async def check_wallets(databases: Node) -> Iterable[object]:
    """A balance is not the gifts plus the cashback, minus the credit spent."""
    return await databases["payment"].fetch(UNBALANCED)
