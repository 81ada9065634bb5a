"""Many customers at many addresses: as fast as they are answered, or ten times as fast as anybody could answer them.

They ask from the same two cores, so what they cost is lost to the shop: ready-made bytes, and a loop of their own, the
services' own kind, in a thread.
"""

import asyncio
import itertools
import json
import time
from collections import deque
from collections.abc import Coroutine, Sequence
from dataclasses import dataclass, replace
from statistics import median
from typing import Any
from uuid import uuid4

import uvloop

from quicksand.base.ports import HOST
from quicksand.clients.history import Exchange, Line, Status
from quicksand.clients.tokens import Tokens
from shop.bench.client import Connection, ConnectionLostError, Response, request
from shop.history.lines import ACCEPTED

CUSTOMERS = 1000
ADDRESSES = 200  # so that the edge's limit for each is not what refuses
CONNECTIONS = 1200  # more than the service lets in at once: else the customers wait, instead of being refused
TICK_SECONDS = 0.02  # they come in bunches: to be woken costs more than to ask
ANSWER_SECONDS = 60  # for the last answers: longer than the edge waits for any
KEY = "key-of-this-order"  # where a template has the key's place


@dataclass(frozen=True)
class Asked:
    """One order that was asked for, and what came of it; a status of 0 where the connection broke off."""

    order: Order
    status: int
    seconds: float
    ended: float
    answer: bytes

    @property
    def line(self) -> Line | None:
        """The same as `verify` reads it."""
        sent = self.ended - self.seconds
        status: Status = self.status or "timeout"
        document = json.loads(self.answer) if self.status == ACCEPTED else None
        asked: dict[str, Any] = {"body": self.order.body, "customer": self.order.customer, "key": self.order.key}
        return Exchange("POST", "/orders", sent, self.ended, status, document, **asked).line


@dataclass(frozen=True)
class Order:
    """What one customer wants, and how it goes over the wire."""

    customer: str
    key: str
    body: dict[str, Any]
    content: bytes


def of(asked: list[Asked], *statuses: int) -> list[float]:
    """How long the answers with these took."""
    return [each.seconds for each in asked if each.status in statuses]


def typical(asked: list[Asked], *statuses: int) -> float:
    """The median of the same."""
    return median(of(asked, *statuses))


class Caller(Connection):
    """A connection whose answers are only written down: nobody waits for them, so nobody has to be woken."""

    def __init__(self, asked: list[Asked], free: deque[Caller]) -> None:
        super().__init__()
        self._asked, self._free = asked, free
        self._began = 0.0
        self._order: Order | None = None  # while something is asked

    def ask(self, order: Order) -> None:
        """Send it."""
        self._began, self._order = time.perf_counter(), order
        if self._transport is None or self._transport.is_closing():
            self._over(0)
        else:
            self._transport.write(order.content)

    def answered(self, answer: Response) -> None:
        """This one is free again."""
        self._over(answer.status, answer.body)
        self._free.append(self)

    def connection_lost(self, error: Exception | None) -> None:
        """Called by asyncio."""
        self._over(0)

    def _over(self, status: int, answer: bytes = b"") -> None:
        if self._order is not None:
            self._asked.append(Asked(self._order, status, time.perf_counter() - self._began, time.time(), answer))
            self._order = None


class Crowd:
    """Places orders of one product each at the edge."""

    def __init__(self, edge: int, skus: Sequence[str], tokens: Tokens) -> None:
        self._edge = edge
        templates = [_template(skus[number % len(skus)], tokens, number) for number in range(CUSTOMERS)]
        self._orders = itertools.cycle(templates)
        self._addresses = itertools.cycle(f"127.0.1.{number}" for number in range(1, ADDRESSES + 1))

    async def closed(self, clients: int, seconds: float) -> list[Asked]:
        """Each client orders again as soon as it is answered."""

        async def everybody() -> list[Asked]:
            end = time.monotonic() + seconds
            found = await asyncio.gather(*(self._client(end) for _ in range(clients)))
            return [asked for some in found for asked in some]

        return await _apart(everybody(), seconds)

    async def open(self, per_second: float, seconds: float) -> list[Asked]:
        """Orders begin at their times, whatever became of the earlier ones; where no connection is free, late."""
        return await _apart(self._come(per_second, seconds), seconds)

    async def _client(self, end: float) -> list[Asked]:
        asked: list[Asked] = []
        connection = await self._connect(Connection())
        while time.monotonic() < end:
            order, began = self._order(), time.perf_counter()
            status, body = 0, b""
            try:
                answer = await connection.request(order.content)
                status, body = answer.status, answer.body
            except ConnectionLostError:
                connection = await self._connect(Connection())
            asked.append(Asked(order, status, time.perf_counter() - began, time.time(), body))
        connection.close()
        return asked

    async def _come(self, per_second: float, seconds: float) -> list[Asked]:
        asked: list[Asked] = []
        free: deque[Caller] = deque()
        callers = [await self._connect(Caller(asked, free)) for _ in range(CONNECTIONS)]
        free.extend(callers)
        begun, start = 0, time.monotonic()
        while (passed := time.monotonic() - start) < seconds or len(asked) < begun:
            due = int(passed * per_second) - begun if passed < seconds else 0
            for _ in range(min(due, len(free))):
                free.popleft().ask(self._order())
                begun += 1
            await asyncio.sleep(TICK_SECONDS)
        for caller in callers:
            caller.close()
        return asked

    async def _connect[ConnectionT: Connection](self, connection: ConnectionT) -> ConnectionT:
        loop = asyncio.get_running_loop()
        address = (next(self._addresses), 0)
        await loop.create_connection(lambda: connection, HOST, self._edge, local_addr=address)
        return connection

    def _order(self) -> Order:
        template, key = next(self._orders), str(uuid4())
        return replace(template, key=key, content=template.content.replace(KEY.encode(), key.encode(), 1))


def _template(sku: str, tokens: Tokens, number: int) -> Order:
    """A customer's order, with a word in its key's place."""
    customer = f"crowd-{number}"
    body = {"items": [{"sku": sku, "quantity": 1}], "payment_token": "tok_ok", "email": f"{customer}@customers.example"}
    content = request("POST", "/orders", body, idempotency_key=KEY, **tokens.header(customer))
    return Order(customer, KEY, body, content)


async def _apart(everybody: Coroutine[None, None, list[Asked]], seconds: float) -> list[Asked]:
    """All of them at once, on a loop and in a thread of their own. Raises `TimeoutError` if an answer never comes."""
    return await asyncio.to_thread(uvloop.run, asyncio.wait_for(everybody, seconds + ANSWER_SECONDS))
