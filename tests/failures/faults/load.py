"""Orders at a steady rate, sent whether or not the ones before were answered, and a record of every answer.

A customer asks again, under the same key, after a lost connection, a time-out or a status of 500 and more, as the edge
does. What became of a request without an answer is not known here: `verify` looks it up.
"""

import asyncio
import math
import random
from collections import Counter
from collections.abc import AsyncIterator, Mapping, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass
from pathlib import Path
from uuid import UUID

import aiohttp

from outside.recording import RecordingShop
from outside.shop import EDGE_SECONDS, fresh
from quicksand.clients.history import Status

TIMEOUT_SECONDS = 15.0  # the edge gives an instance ten
PATIENCE_SECONDS = 120.0  # a customer asks again for this long: a lost primary takes a slow machine most of a minute
PAUSE_SECONDS, LONGEST_PAUSE_SECONDS = 0.3, 2.0
TOKENS = {"tok_ok": 86, "tok_declined": 6, "tok_down_once": 6, "tok_slow": 2}
CANCELLED_SHARE = 0.06  # of the orders, by their customers, soon after they were placed
LOOKED_SHARE = 0.1  # of the orders whose customers look, as soon
WITHIN_SECONDS = 0.6


@dataclass(frozen=True)
class Wish:
    """What one customer wants, and the key under which it is asked for."""

    customer: str
    items: dict[str, int]
    token: str
    key: str
    regrets: bool
    looks: bool


class Load:
    """One stream of orders, recorded in a file. `accepted`: what was promised; `answers` counts every answer."""

    def __init__(
        self,
        shop: RecordingShop,
        file: Path,
        skus: Sequence[str],
        seed: str,
        *,
        longest_pause_seconds: float = LONGEST_PAUSE_SECONDS,
    ) -> None:
        shop.told = file
        self._longest_pause_seconds = longest_pause_seconds
        self._shop = shop
        self._skus = skus
        self._random = random.Random(seed)  # noqa: S311  a choice that can be repeated, not a secret
        self._least: int | None = None  # how many to send, once it was told to stop
        self._in_flight: set[asyncio.Event] = set()  # each is set when its request has ended
        self._max_concurrency = math.inf
        self._timeout_seconds = TIMEOUT_SECONDS
        self.accepted: dict[UUID, Wish] = {}
        self.answers: Counter[Status] = Counter()
        self.failures: Counter[str] = Counter()  # why attempts have failed, for a test's message

    async def run(self, orders: int, per_second: float, tokens: Mapping[str, int] = TOKENS) -> None:
        """Send so many, at this rate, or until `stop`; returns when every customer has an answer or has given up.

        `tokens`: the payment tokens and how often each is used; only where they are the usual mixture do customers
        cancel.
        """
        clock = asyncio.get_running_loop().time
        started = clock()
        async with asyncio.TaskGroup() as group:
            for number in range(orders):
                await asyncio.sleep(started + number / per_second - clock())
                if self._least is not None and number >= self._least:
                    self._least = None  # it can run again
                    return
                if len(self._in_flight) < self._max_concurrency:
                    group.create_task(self._order(self._wish(tokens)))

    def stop(self, *, least: int = 0) -> None:
        """Send no more, once so many were sent."""
        self._least = least

    @asynccontextmanager
    async def closed_loop(self, concurrency: float) -> AsyncIterator[None]:
        """Inside, no customer arrives while so many orders are in flight, and each waits for as long as the edge does.

        A timeout then means that a request was lost, and not that the host is short of CPU. Orders that were sent
        before the block are recorded when it begins, and those that were sent inside when it has ended.
        """
        self._max_concurrency, self._timeout_seconds = concurrency, EDGE_SECONDS
        try:
            await asyncio.gather(*(ended.wait() for ended in self._in_flight))
            yield
            await asyncio.gather(*(ended.wait() for ended in self._in_flight))
        finally:
            self._max_concurrency, self._timeout_seconds = math.inf, TIMEOUT_SECONDS

    def _wish(self, tokens: Mapping[str, int]) -> Wish:
        choose = self._random
        skus = choose.sample(self._skus, choose.randint(1, min(3, len(self._skus))))
        return Wish(
            customer=fresh("customer"),
            items={sku: choose.randint(1, 3) for sku in skus},
            token=choose.choices(list(tokens), list(tokens.values()))[0],
            key=fresh("key"),
            regrets=tokens is TOKENS and choose.random() < CANCELLED_SHARE,
            looks=choose.random() < LOOKED_SHARE,
        )

    async def _order(self, wish: Wish) -> None:
        deadline = asyncio.get_running_loop().time() + PATIENCE_SECONDS
        pause = PAUSE_SECONDS
        while asyncio.get_running_loop().time() < deadline:
            status, order_id = await self._ask(wish)
            self.answers[status] += 1
            if order_id is not None:
                self.accepted[order_id] = wish
                return await self._come_back(wish, order_id)
            if status != "timeout" and status < 500:
                return None
            await asyncio.sleep(pause)
            pause = min(2 * pause, self._longest_pause_seconds)
        return None

    async def _ask(self, wish: Wish) -> tuple[Status, UUID | None]:
        self._in_flight.add(ended := asyncio.Event())
        try:
            async with asyncio.timeout(self._timeout_seconds):
                answer = await self._shop.place(wish.customer, wish.items, token=wish.token, key=wish.key)
        except (aiohttp.ClientError, OSError) as error:  # a time-out is an OSError
            self.failures[type(error).__name__] += 1
            return "timeout", None
        finally:
            self._in_flight.remove(ended)
            ended.set()
        if answer.status >= 500:
            self.failures[answer.text] += 1
        return answer.status, UUID(answer.json()["id"]) if answer.status == 202 else None

    async def _come_back(self, wish: Wish, order_id: UUID) -> None:
        """Change one's mind, or look at the order, or both; until somebody has listened."""
        if wish.regrets or wish.looks:
            await asyncio.sleep(random.uniform(0, WITHIN_SECONDS))  # noqa: S311  likewise
        if wish.regrets:
            await self._insist("POST", f"/orders/{order_id}/cancel", wish.customer)
        if wish.looks:
            await self._insist("GET", f"/orders/{order_id}", wish.customer)

    async def _insist(self, method: str, path: str, customer: str) -> None:
        for _ in range(5):
            try:
                async with asyncio.timeout(TIMEOUT_SECONDS):
                    if (await self._shop.ask(method, path, customer=customer)).status == 200:
                        return
            except aiohttp.ClientError, OSError:
                pass
            await asyncio.sleep(PAUSE_SECONDS)
