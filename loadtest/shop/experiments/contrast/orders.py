"""Generates the experiment's orders, and places them at a steady rate.

The same seed gives the same orders, and demand exceeds the stock by a tenth. After a timeout, a 5xx or a 429, the
client retries with the same idempotency key.
"""

import asyncio
import time
from collections import Counter
from collections.abc import Iterator
from random import Random
from uuid import uuid4

from quicksand.base.errors import StackError
from quicksand.clients.history import Line, unknown
from quicksand.clients.tokens import Tokens
from shop.bench.shop import Customer, OrderRequest
from shop.skus import tool_sku

PRODUCTS = 5
CUSTOMERS = 100
DECLINED_SHARE = 0.1  # the share of cards that are declined
STOCK_SHARE = 0.9  # the stock, as a share of the demand
PER_SECOND = 40
CONCURRENCY = 64
REQUEST_TIMEOUT_SECONDS = 5.0
BACKOFF_SECONDS = 0.25
GIVE_UP_SECONDS = 60.0
TOO_MANY = 429


def draw(seed: int, count: int) -> list[OrderRequest]:
    """Generate `count` orders. SKUs and keys differ between runs, because the shop keeps those of earlier runs."""
    random, run = Random(seed), uuid4().hex[:8]  # noqa: S311  a load, not a secret
    return [
        OrderRequest(
            key=f"contrast-{run}-{number}",
            customer=f"contrast-{random.randrange(CUSTOMERS)}",
            sku=tool_sku(f"contrast-{run}-{random.randrange(PRODUCTS)}"),
            quantity=random.randint(1, 3),
            payment_token="tok_declined" if random.random() < DECLINED_SHARE else "tok_ok",
        )
        for number in range(count)
    ]


def initial_stock(orders: list[OrderRequest]) -> dict[str, int]:
    """Return the units to stock, by SKU."""
    demand: Counter[str] = Counter()
    for request in orders:
        demand[request.sku] += request.quantity
    return {sku: int(STOCK_SHARE * units) for sku, units in demand.items()}


class Customers:
    """Places all orders, at up to `PER_SECOND`, and records the client history."""

    def __init__(self, edge: str, tokens: Tokens, orders: list[OrderRequest]) -> None:
        self._edge = edge
        self._tokens = tokens
        self._orders = orders
        self.history: list[Line] = []
        self._deadline = 0.0
        self.completed = 0
        self._progress = asyncio.Event()

    async def place(self) -> None:
        """Place the orders. Retries stop `GIVE_UP_SECONDS` after the last order was due."""
        began = time.monotonic()
        self._deadline = began + len(self._orders) / PER_SECOND + GIVE_UP_SECONDS
        due = ((began + number / PER_SECOND, request) for number, request in enumerate(self._orders))
        await asyncio.gather(*(self._customer(due) for _ in range(CONCURRENCY)))

    async def wait_for(self, completed: int) -> None:
        """Wait until this many orders have been completed or given up."""
        while self.completed < completed:
            await self._progress.wait()

    async def _customer(self, orders: Iterator[tuple[float, OrderRequest]]) -> None:
        customer = Customer(self._edge, self._tokens)
        for due, request in orders:
            await asyncio.sleep(due - time.monotonic())
            while time.monotonic() < self._deadline:
                if await self._attempt(customer, request):
                    break
                await asyncio.sleep(BACKOFF_SECONDS)
            self.completed += 1
            self._progress.set()
            self._progress.clear()
        customer.close()

    async def _attempt(self, customer: Customer, request: OrderRequest) -> bool:
        """Send the order once. Return False if it should be retried."""
        timeout = asyncio.get_running_loop().call_later(REQUEST_TIMEOUT_SECONDS, customer.close)
        try:
            order = await customer.place(request)
        except StackError:  # the connection failed, because the service was killed
            return False
        finally:
            timeout.cancel()
        self.history += [order.line] if order.line else []
        return not unknown(order.status) and order.status != TOO_MANY
