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
from shop.bench.shop import Customer, Wanted
from shop.skus import tool_sku

PRODUCTS = 5
CUSTOMERS = 100
DECLINED = 0.1  # the share of cards that are declined
SOLD = 0.9  # the stock, as a share of the demand
PER_SECOND = 40
AT_A_TIME = 64
ANSWER_SECONDS = 5.0
PAUSE_SECONDS = 0.25
PATIENCE_SECONDS = 60.0
TOO_MANY = 429


def draw(seed: int, count: int) -> list[Wanted]:
    """Generate `count` orders. SKUs and keys differ between runs, because the shop remembers both."""
    random, run = Random(seed), uuid4().hex[:8]  # noqa: S311  a load, not a secret
    return [
        Wanted(
            key=f"contrast-{run}-{number}",
            customer=f"contrast-{random.randrange(CUSTOMERS)}",
            sku=tool_sku(f"contrast-{run}-{random.randrange(PRODUCTS)}"),
            quantity=random.randint(1, 3),
            payment_token="tok_declined" if random.random() < DECLINED else "tok_ok",
        )
        for number in range(count)
    ]


def shelf(orders: list[Wanted]) -> dict[str, int]:
    """Return the units to stock, by SKU."""
    asked: Counter[str] = Counter()
    for wanted in orders:
        asked[wanted.sku] += wanted.quantity
    return {sku: int(SOLD * pieces) for sku, pieces in asked.items()}


class Customers:
    """Places all orders, at up to `PER_SECOND`, and records the client history."""

    def __init__(self, edge: str, tokens: Tokens, orders: list[Wanted]) -> None:
        self._edge = edge
        self._tokens = tokens
        self._orders = orders
        self.told: list[Line] = []
        self._deadline = 0.0
        self.answered = 0
        self._one_more = asyncio.Event()

    async def place(self) -> None:
        """Place the orders. Retries stop `PATIENCE_SECONDS` after the last order was due."""
        began = time.monotonic()
        self._deadline = began + len(self._orders) / PER_SECOND + PATIENCE_SECONDS
        due = ((began + number / PER_SECOND, wanted) for number, wanted in enumerate(self._orders))
        await asyncio.gather(*(self._customer(due) for _ in range(AT_A_TIME)))

    async def reached(self, answered: int) -> None:
        """Wait until this many orders have been completed or given up."""
        while self.answered < answered:
            await self._one_more.wait()

    async def _customer(self, orders: Iterator[tuple[float, Wanted]]) -> None:
        customer = Customer(self._edge, self._tokens)
        for due, wanted in orders:
            await asyncio.sleep(due - time.monotonic())
            while time.monotonic() < self._deadline:
                if await self._settled(customer, wanted):
                    break
                await asyncio.sleep(PAUSE_SECONDS)
            self.answered += 1
            self._one_more.set()
            self._one_more.clear()
        customer.leave()

    async def _settled(self, customer: Customer, wanted: Wanted) -> bool:
        """Send the order once. Return False if it should be retried."""
        waiting = asyncio.get_running_loop().call_later(ANSWER_SECONDS, customer.leave)
        try:
            order = await customer.place(wanted)
        except StackError:  # the connection failed, because the service was killed
            return False
        finally:
            waiting.cancel()
        self.told += [order.line] if order.line else []
        return not unknown(order.status) and order.status != TOO_MANY
