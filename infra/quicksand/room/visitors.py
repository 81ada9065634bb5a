"""Who orders from the page: one customer at a time, or some each second for as long as somebody looks.

What the shop tells them is written down, and `verify` holds it against the books.
"""

import asyncio
import itertools
import random
import time
from collections.abc import AsyncIterator
from contextlib import ExitStack, asynccontextmanager
from pathlib import Path
from typing import Literal
from uuid import UUID

import aiohttp

from quicksand.demo.shop import Product, Shop
from quicksand.errors import StackError
from quicksand.failures import Failures
from quicksand.room.places import Places
from quicksand.verify.client_record import Recorder

Card = Literal["pays", "declined", "slow", "answer lost"]

# Sold by nobody else: `verify` knows from the record how many there must be.
PRODUCTS = (
    Product("room-concert", "Concert", 2_500),
    Product("room-festival", "Festival", 4_000),
    Product("room-theatre", "Theatre", 3_500),
)
CARDS: dict[Card, str] = {
    "pays": "tok_ok",
    "declined": "tok_declined",
    "slow": "tok_slow",
    "answer lost": "tok_answer_lost",
}
MOST_PIECES = 3
SHELVED_ORDERS = 300  # a thousand pieces of each are put on the shelf
MOST_AT_ONCE = 100
MOST_WAITING = 20  # for the shelf to be filled, which each of them would try in turn
EMAIL = "visitor@mail.example"


class Visitors:
    """`per_second` orders come while nobody pauses them."""

    def __init__(self, http: aiohttp.ClientSession, places: Places, directory: Path, failures: Failures) -> None:
        self._failures = failures
        self._http = http
        self._places = places
        self._tokens = places.tokens()
        self._directory = directory
        self._numbers = itertools.count(1)
        self._placing: set[asyncio.Task[UUID]] = set()
        self._record = ExitStack()
        self._stocking = asyncio.Lock()
        self._closed = 0  # how many want nobody to order
        self.per_second = 0
        self.card: Card = "pays"
        self.refusal = ""  # why the last one did not get a ticket, if so
        self._begin_record()

    async def record_anew(self) -> None:
        """From now on, what they are told is written into another file."""
        async with self.away():
            self._begin_record()

    def close(self) -> None:
        self._record.close()

    async def place(self, card: Card) -> UUID:
        """Order some tickets. Raises `StackError` saying why that was refused."""
        if self._closed:
            raise StackError("the books are being checked: try again in some seconds")
        return await asyncio.shield(self._visit(card))

    async def come(self) -> None:
        """For ever: as many as are wanted, evenly, and none that would wait behind a hundred others."""
        due = time.monotonic()
        while True:
            if self.per_second and not self._closed and len(self._placing) < MOST_AT_ONCE:
                self._visit(self.card)
            due = max(due + 1 / (self.per_second or 5), time.monotonic())
            await asyncio.sleep(due - time.monotonic())

    @asynccontextmanager
    async def away(self) -> AsyncIterator[None]:
        """Inside, nobody orders. Those who have begun are waited for."""
        self._closed += 1
        try:
            if self._placing:
                await asyncio.wait(self._placing)
            yield
        finally:
            self._closed -= 1

    def _begin_record(self) -> None:
        self._record.close()
        for last in self._directory.iterdir():
            last.unlink()
        self.told = self._directory / f"told-{next(self._numbers)}.jsonl"
        self.recorded = 0  # orders
        recorder = self._record.enter_context(Recorder(self.told))
        self._shop = Shop(self._http, self._places.edge, recorder, self._tokens, EMAIL)
        self._shelved = 0  # orders for which there is enough on the shelf

    def _visit(self, card: Card) -> asyncio.Task[UUID]:
        task = asyncio.create_task(self._order(card))
        self._placing.add(task)
        task.add_done_callback(self._leave)
        return task

    def _leave(self, task: asyncio.Task[UUID]) -> None:
        self._placing.discard(task)
        if task.cancelled():
            return
        self.refusal = ""
        with self._failures.attempt("Placing an order"):
            try:
                task.result()
            except StackError as error:
                self.refusal = str(error)

    async def _order(self, card: Card) -> UUID:
        if self._stocking.locked() and len(self._placing) > MOST_WAITING:
            raise StackError("the shop does not answer: try again")
        async with self._stocking:
            if self._shelved == 0:
                for product in PRODUCTS:
                    await self._shop.stock_up(product)
                self._shelved = SHELVED_ORDERS
            self._shelved -= 1
            self.recorded += 1
        pieces = random.randint(1, MOST_PIECES)  # noqa: S311  a choice, no secret
        return await self._shop.place({random.choice(PRODUCTS).sku: pieces}, CARDS[card])  # noqa: S311  likewise
