"""An order as a two-phase commit and as a saga, on the same tables. A process may crash between `begin` and `finish`.

`begin` takes the stock and charges the card, and `finish` confirms the order. `recover` ends an order whose process
crashed in between. Statements that are sent together run as one transaction, in one round trip.
"""

import asyncio
from uuid import UUID

from shop.experiments.twophase.workspace import PREPARED, Databases


class TwoPhaseCommit:
    """Both databases prepare a transaction, then both commit. The commit in the orders database decides the outcome."""

    async def begin(self, databases: Databases, order: UUID, sku: int) -> None:
        take, charge = _take_stock(order, sku, "confirmed"), _charge(order)
        await asyncio.gather(
            databases.orders.execute(f"BEGIN; {take}; PREPARE TRANSACTION 'two_phase/{order}/order'"),
            databases.payments.execute(f"BEGIN; {charge}; PREPARE TRANSACTION 'two_phase/{order}/charge'"),
        )

    async def finish(self, databases: Databases, order: UUID) -> None:
        await databases.orders.execute(f"COMMIT PREPARED 'two_phase/{order}/order'")
        await databases.payments.execute(f"COMMIT PREPARED 'two_phase/{order}/charge'")

    async def recover(self, databases: Databases, order: UUID) -> None:
        """Act as an operator would: commit the charge if the order has committed, otherwise roll back both."""
        decided = await databases.orders.fetchval("SELECT EXISTS (SELECT FROM orders WHERE id = $1)", order)
        for connection in databases:
            for (gid,) in await connection.fetch(f"{PREPARED} AND gid LIKE '%{order}%'"):
                await connection.execute(f"{'COMMIT' if decided else 'ROLLBACK'} PREPARED '{gid}'")


class Saga:
    """Each step is a separate transaction that is safe to retry. The status `pending` marks an unfinished order."""

    async def begin(self, databases: Databases, order: UUID, sku: int) -> None:
        await databases.orders.execute(_take_stock(order, sku, "pending"))
        await databases.payments.execute(_charge(order))

    async def finish(self, databases: Databases, order: UUID) -> None:
        await databases.orders.execute("UPDATE orders SET status = 'confirmed' WHERE id = $1", order)

    async def recover(self, databases: Databases, order: UUID) -> None:
        """Retry the charge and finish the order. Any process can do this, without an operator."""
        await databases.payments.execute(_charge(order))
        await self.finish(databases, order)


Approach = TwoPhaseCommit | Saga


def _take_stock(order: UUID, sku: int, status: str) -> str:
    take = f"UPDATE products SET available = available - 1 WHERE sku = {sku}"  # noqa: S608  our own number
    return f"{take}; INSERT INTO orders VALUES ('{order}', {sku}, '{status}')"  # noqa: S608  likewise


def _charge(order: UUID) -> str:
    return f"INSERT INTO charges VALUES ('{order}', 1000) ON CONFLICT DO NOTHING"  # noqa: S608  our own id
