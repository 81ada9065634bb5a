"""A fault for drills: one customer sends unusual traffic, while every component stays up."""

import asyncio
import time
from collections.abc import AsyncIterator, Callable, Coroutine, Sequence
from contextlib import asynccontextmanager, suppress
from functools import partial
from itertools import count
from typing import Any
from uuid import UUID, uuid4

import aiohttp
from pydantic import Field

from quicksand.clients.client import KEY, UNANSWERED
from quicksand.drill.faults import Fault, marked
from quicksand.load.target import REQUEST_SECONDS, Target
from quicksand.stack import Stack, StackError
from shop.client import Client
from shop.journeys import bank
from shop.journeys.options import PLENTY
from shop.journeys.shelf import stock_products
from shop.skus import tool_sku

SKU = tool_sku("drill")
POLL_SECONDS, POLLS = 0.5, 20


class Customer(Fault):
    """An extra customer who places `orders` orders per second in an open loop, and reads each one `reads` times.

    The orders use a separate product, and are not in the load test's client history. The customer pays with `card` and
    confirms at the bank if asked. If `cancels` is set, the customer cancels each order once it is no longer pending.
    """

    customer: str
    orders: float = Field(gt=0, le=100)
    reads: int = Field(default=0, ge=0, le=20)
    card: str = "tok_ok"
    cancels: bool = False

    def __str__(self) -> str:
        reads = f", and sends {self.orders * self.reads:g} reads/s" if self.reads else ""
        cancels = ", and cancels each" if self.cancels else ""
        return f"the customer '{self.customer}' places {self.orders:g} orders/s with {self.card}{reads}{cancels}"

    @property
    def components(self) -> Sequence[str]:
        return ("order",)

    def check(self, stack: Stack) -> None:
        if self.card == bank.CARD and "PROVIDER_URL" not in stack.addresses:
            raise StackError(f"'{stack.name}' has no provider at which {self.customer} could confirm: set PROVIDER_URL")

    @asynccontextmanager
    async def at_work(self, stack: Stack) -> AsyncIterator[set[UUID]]:
        """Place orders during the block. Yields the set of accepted ids, which is complete after the block."""
        target, stop = await asyncio.to_thread(Target.of, stack), asyncio.Event()
        await stock_products(target, {SKU: PLENTY})
        accepted: set[UUID] = set()
        async with aiohttp.ClientSession(timeout=aiohttp.ClientTimeout(REQUEST_SECONDS)) as http:
            client = Client(http, target.edge, target.tokens)
            ordering = asyncio.create_task(self._order_until(stop, partial(self._visit, client, stack, accepted)))
            try:
                with marked(stack, "customer", self.customer):
                    yield accepted
            finally:
                stop.set()
                await ordering

    async def _order_until(self, stop: asyncio.Event, visit: Callable[[], Coroutine[None, None, None]]) -> None:
        began = time.monotonic()
        async with asyncio.TaskGroup() as visits:
            for number in count(1):
                if stop.is_set():
                    return
                visits.create_task(visit())
                await asyncio.sleep(began + number / self.orders - time.monotonic())

    async def _visit(self, client: Client, stack: Stack, accepted: set[UUID]) -> None:
        email, headers = f"{self.customer}@mail.example", {KEY: str(uuid4())}
        with suppress(*UNANSWERED):
            placed = await client.post_order(
                self.customer, {SKU: 1}, payment_token=self.card, email=email, headers=headers
            )
            if placed.status == 202:
                accepted.add(UUID(placed.json()["id"]))
            path = placed.headers.get("Location", "/orders?limit=1")
            for _ in range(self.reads):
                await client.ask("GET", path, customer=self.customer)
            if placed.status != 202:
                return
            if self.card == bank.CARD and (action := (await self._wait(client, path, "action")).get("action")):
                page = bank.page(action["url"], stack.addresses["PROVIDER_URL"])
                await asyncio.to_thread(bank.decide, page, confirmed=True)
            await self._follow_up(client, stack, path)

    async def _follow_up(self, client: Client, stack: Stack, path: str) -> None:
        """What happens to an accepted order afterwards."""
        if self.cancels and await self._wait(client, path):
            await client.ask("POST", f"{path}/cancel", customer=self.customer)

    async def _wait(self, client: Client, path: str, field: str = "") -> dict[str, Any]:
        """Poll the order until it has ended or has this field, and return it. Return {} on a timeout."""
        for _ in range(POLLS):
            await asyncio.sleep(POLL_SECONDS)
            response = await client.ask("GET", path, customer=self.customer)
            order: dict[str, Any] = response.json() if response.status == 200 else {}
            if order and (order["status"] != "pending" or order.get(field)):
                return order
        return {}
