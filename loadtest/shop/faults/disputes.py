"""A fault for drills: banks and staff take money back at the provider, without any request of the shop."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from uuid import UUID

import aiohttp
from pydantic import Field

from quicksand.clients.http import ask, session
from quicksand.load.target import Target
from quicksand.stack import Stack, StackError
from shop.client import Client
from shop.faults.customer import Customer


class Disputed(Customer):
    """A customer who disputes `disputes` percent of their charges. Staff refund the others at the provider.

    The disputes stay open while the fault lasts. Then about half of them are won, and the others lost.
    """

    disputes: int = Field(ge=0, le=100)

    def __str__(self) -> str:
        return f"{super().__str__()}, and disputes {self.disputes}%; staff refund the others at the provider"

    @property
    def components(self) -> tuple[str, ...]:
        return ("provider",)

    def check(self, stack: Stack) -> None:
        if "PROVIDER_URL" not in stack.addresses:
            raise StackError(f"'{stack.name}' has no provider at which {self.customer} could dispute: set PROVIDER_URL")

    @asynccontextmanager
    async def at_work(self, stack: Stack) -> AsyncIterator[set[UUID]]:
        try:
            async with super().at_work(stack) as accepted:
                yield accepted
        finally:
            await self.repair(stack)

    async def repair(self, stack: Stack) -> None:
        """End the open disputes of this customer."""
        target, provider = await asyncio.to_thread(Target.of, stack), stack.addresses["PROVIDER_URL"]
        async with session() as http:
            async for id_ in self._confirmed(Client(http, target.edge, target.tokens)):
                charge = await ask(http, "GET", f"{provider}/v1/charges/{id_}")
                if any(dispute["status"] == "open" for dispute in charge.get("disputes", ())):
                    await _dispute(http, stack, id_, "won" if id_.int % 200 < 100 else "lost")

    async def _follow_up(self, client: Client, stack: Stack, path: str) -> None:
        order = await self._wait(client, path)
        if order.get("status") != "confirmed":
            return
        id_ = UUID(order["id"])
        async with session() as http:
            if id_.int % 100 < self.disputes:
                await _dispute(http, stack, id_, "open")
            else:
                await ask(http, "POST", f"{stack.addresses['PROVIDER_URL']}/v1/dashboard/charges/{id_}/refund")

    async def _confirmed(self, client: Client) -> AsyncIterator[UUID]:
        cursor = ""
        while True:
            response = await client.ask("GET", f"/orders?status=confirmed&limit=100{cursor}", customer=self.customer)
            if response.status != 200:
                raise StackError(f"the orders of {self.customer} cannot be listed ({response.status}): try again")
            page = response.json()
            for order in page["orders"]:
                yield UUID(order["id"])
            if not page.get("cursor"):
                return
            cursor = f"&cursor={page['cursor']}"


async def _dispute(http: aiohttp.ClientSession, stack: Stack, id_: UUID, status: str) -> None:
    await ask(http, "POST", f"{stack.addresses['PROVIDER_URL']}/v1/dashboard/charges/{id_}/dispute", {"status": status})
