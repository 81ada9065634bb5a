"""Waits for the benchmark's orders to finish, and reads their timings from the databases as the role `verifier`.

Polling is cheap under load: two lookups in partial indexes per database. Rows are counted only once both find nothing.
"""

import asyncio
from collections.abc import Mapping
from datetime import datetime
from typing import Any
from uuid import UUID

import aiohttp
from uuid_utils.compat import uuid7

from quicksand.base.errors import StackError
from quicksand.clients.http import ask
from quicksand.clients.polling import polls
from quicksand.load.sagas import Reading
from quicksand.stack import Stack

POLL_SECONDS = 0.1
IDLE_POLL_SECONDS = 0.004
TIMEOUT_SECONDS = 60.0

PENDING = "SELECT EXISTS (SELECT FROM orders WHERE status = 'pending' AND action IS NULL)"
UNPUBLISHED = "SELECT EXISTS (SELECT FROM outbox WHERE published_at IS NULL)"
OPEN = "SELECT EXISTS (SELECT FROM effects WHERE open)"
IN_FLIGHT = {
    "orders": (PENDING, UNPUBLISHED),
    "payments": (OPEN, UNPUBLISHED),
    "notifications": (OPEN, UNPUBLISHED),
}
# Counts the finished orders. It uses DISTINCT, because the three emails of a refunded order would otherwise hide orders
# without any. An order that awaits its customer's confirmation counts as finished: the services can take it no further.
RECORDED = """
    SELECT count(DISTINCT subject) + (SELECT count(*) FROM orders WHERE id > $1 AND action IS NOT NULL)
    FROM inbox WHERE id > $1 AND type LIKE 'notification.%'
"""
WAITING = "SELECT EXISTS (SELECT FROM payments WHERE id > $1 AND status IN ('requires_action', 'refund_pending'))"
# A parked (dead-lettered) event is already in the inbox, although it has not been handled.
PARKED = "SELECT EXISTS (SELECT FROM parked WHERE subject > $1)"
DECIDED = "SELECT EXISTS (SELECT FROM orders WHERE id = $1 AND status <> 'pending')"
COMPLETION = """
    SELECT extract(epoch FROM done.created_at - orders.created_at)::float8
    FROM orders JOIN outbox AS done ON done.subject = orders.id
    WHERE orders.id = ANY($1) AND done.type IN ('order.confirmed.v1', 'order.cancelled.v1')
"""
REFUND_MAILED = "SELECT status = 'sent' FROM notifications WHERE order_id = $1 AND kind = 'payment_refunded'"
LAST_MAIL = "SELECT max(created_at) FROM outbox WHERE id > $1 AND type LIKE 'notification.%'"


class Watch(Reading):
    """Watches the orders that were placed since its creation, or since the last `mark`."""

    def __init__(self, stack: Stack) -> None:
        super().__init__(stack)
        self._since = uuid7()

    def mark(self) -> None:
        """Ignore all orders placed before now."""
        self._since = uuid7()

    async def wait_until_done(self, orders: int) -> None:
        """Wait until this many orders since the mark have finished. Raises `StackError` on a timeout."""
        async for _ in polls(TIMEOUT_SECONDS, POLL_SECONDS):
            if await self._is_done(orders):
                return
        raise StackError(
            f"not quiescent {TIMEOUT_SECONDS:.0f} s after the last order was placed: "
            "see what waits with: quicksand verify, and the services' logs with: quicksand logs"
        )

    async def _is_done(self, orders: int) -> bool:
        for database, queries in IN_FLIGHT.items():
            for query in queries:
                if await self._connections[database].fetchval(query):
                    return False
        recorded: int = await self._connections["orders"].fetchval(RECORDED, self._since)
        parked = (await self._connections[database].fetchval(PARKED, self._since) for database in IN_FLIGHT)
        return recorded >= orders and not any([found async for found in parked])

    async def wait_for_payments(self, seconds: float) -> None:
        """Wait up to `seconds` until no payment since the mark awaits a confirmation or a refund."""
        async for _ in polls(seconds, POLL_SECONDS):
            if not await self._connections["payments"].fetchval(WAITING, self._since):
                return

    async def wait_for_outcome(self, order_id: UUID) -> None:
        while True:
            if await self._connections["orders"].fetchval(DECIDED, order_id):
                return
            await asyncio.sleep(IDLE_POLL_SECONDS)

    async def wait_for_refund_email(self, order_id: UUID) -> None:
        """Raises `StackError` on a timeout."""
        async for _ in polls(TIMEOUT_SECONDS, POLL_SECONDS):
            if await self._connections["notifications"].fetchval(REFUND_MAILED, order_id):
                return
        raise StackError(f"order {order_id} got no email about its refund: see quicksand story {order_id}")

    async def completions(self, order_ids: list[UUID]) -> list[float]:
        """Return the seconds from each order's creation to its confirmation or cancellation."""
        return [row[0] for row in await self._connections["orders"].fetch(COMPLETION, order_ids)]

    async def last_mail(self) -> datetime:
        """Return the time at which the last email since the mark was recorded as sent or failed."""
        found: datetime = await self._connections["notifications"].fetchval(LAST_MAIL, self._since)
        return found


class MailWatch:
    """The counterpart of `Watch` for a baseline (a shop without the chassis). It counts the mail server's emails."""

    def __init__(self, client: aiohttp.ClientSession, addresses: Mapping[str, str]) -> None:
        self._client = client
        self._url = f"{addresses['MAILSINK_URL']}/api/v1/messages"
        self._before = 0

    def mark(self) -> None:
        """Do nothing, because `wait_until_done` counts the emails since it was last called."""

    async def wait_until_done(self, orders: int) -> None:
        """Wait until this many more emails have arrived. Raises `StackError` on a timeout."""
        async for _ in polls(TIMEOUT_SECONDS, POLL_SECONDS):
            if (arrived := (await self._newest())["total"] - self._before) >= orders:
                self._before += arrived
                return
        raise StackError(
            f"the baseline sent {arrived} of {orders} emails in {TIMEOUT_SECONDS:.0f} s: see its logs, which"
            " lie beside the stack's: contrast-*.log"
        )

    async def last_mail(self) -> datetime:
        return datetime.fromisoformat((await self._newest())["messages"][0]["Created"])

    async def _newest(self) -> dict[str, Any]:
        page: dict[str, Any] = await ask(self._client, "GET", self._url, limit=1)
        return page
