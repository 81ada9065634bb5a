"""The payment provider: its own books, which decide what was really taken, and its faults."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any
from uuid import UUID

import aiohttp

from outside.waiting import eventually

PAGE = 10_000


class Provider:
    """The simulator, as its operator sees it."""

    def __init__(self, session: aiohttp.ClientSession, url: str) -> None:
        self._session = session
        self._url = url

    async def ledger(self, order_id: UUID) -> list[str]:
        """What the ledger says of this order's charge, in order: capture, decline, refund, void."""
        return [entry["kind"] for entry in await self._entries() if entry["key"] == str(order_id)]

    async def ledger_says(self, order_id: UUID, *kinds: str) -> None:
        """Wait until it says exactly this."""
        await eventually(lambda: self.ledger(order_id), lambda found: found == list(kinds))

    async def asked(self, order_id: UUID) -> list[dict[str, Any]]:
        """What was asked for this order, as the provider's log has it."""
        return [asked for asked in await self._rows("requests", "requests") if asked["key"] == str(order_id)]

    async def kept_cents(self, order_id: UUID) -> int:
        """How much of this customer's money is there: captures less refunds."""
        entries = [entry for entry in await self._entries() if entry["key"] == str(order_id)]
        signs = {"capture": 1, "refund": -1}
        return sum(signs.get(entry["kind"], 0) * entry["amount_cents"] for entry in entries)

    async def confirm(self, url: str, *, confirmed: bool = True) -> int:
        """Decide at the bank as the customer, at an `action.url`. The HTTP status: 200, or 409 if it is too late."""
        async with self._session.post(url, json={"confirmed": confirmed}) as response:
            await response.read()
            return response.status

    async def refund_by_hand(self, order_id: UUID, cents: int | None = None) -> None:
        """Refund this amount, or all that is left, as staff do in the provider's dashboard."""
        url = f"{self._url}/v1/dashboard/charges/{order_id}/refund"
        async with self._session.post(url, json={"amount_cents": cents}) as response:
            assert response.status == 200, await response.text()

    async def dispute(self, order_id: UUID, status: str) -> None:
        """Open or end the charge's dispute, as the customer's bank."""
        url = f"{self._url}/v1/dashboard/charges/{order_id}/dispute"
        async with self._session.post(url, json={"status": status}) as response:
            assert response.status == 200, await response.text()

    @asynccontextmanager
    async def faults(self, **faults: object) -> AsyncIterator[None]:
        """Inside, these go wrong; afterwards, nothing."""
        await self._set(faults)
        try:
            yield
        finally:
            await self._set({})

    async def _set(self, faults: dict[str, Any]) -> None:
        async with self._session.put(f"{self._url}/faults", json=faults) as answer:
            assert answer.status == 200, await answer.text()

    async def _entries(self) -> list[dict[str, Any]]:
        return await self._rows("ledger", "entries")

    async def _rows(self, path: str, name: str) -> list[dict[str, Any]]:
        rows: list[dict[str, Any]] = []
        after: int | None = 0
        while after is not None:
            async with self._session.get(f"{self._url}/v1/{path}?after={after}&limit={PAGE}") as answer:
                page = await answer.json()
            rows += page[name]
            after = page["next"]
        return rows
