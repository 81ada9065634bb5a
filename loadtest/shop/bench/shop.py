"""The benchmark's client of the shop: it stocks products, adds latency to the provider, and places orders."""

import asyncio
import time
from collections.abc import Iterable, Mapping
from contextlib import AbstractAsyncContextManager
from itertools import count
from typing import Any, NamedTuple
from uuid import UUID, uuid4

from quicksand.base.errors import StackError
from quicksand.clients.history import Exchange, Line, Status
from quicksand.clients.tokens import ADMIN, Tokens
from quicksand.stack import Stack
from shop.bench.client import Connection, ConnectionLostError, connect, request
from shop.history.lines import ACCEPTED
from shop.simulators import provider_faults
from shop.skus import tool_sku

SKUS = tuple(tool_sku(f"bench-{number}") for number in range(8))
STOCK = dict.fromkeys(SKUS, 1_000_000_000)  # never sold out, however often the bench runs
PRICE_CENTS = 1000
CUSTOMERS = 100
PROVIDER_LATENCY_MS = 5


class OrderRequest(NamedTuple):
    """An order to place. `key` is its idempotency key."""

    key: str
    customer: str
    sku: str
    quantity: int = 1
    payment_token: str = "tok_ok"  # noqa: S105  a test token


class Order(Exchange):
    """The request and response of `POST /orders`. `sent` and `at` are their Unix times."""

    @property
    def id(self) -> UUID | None:
        """The order's id, or `None` if it was not accepted."""
        return UUID(self.answer["id"]) if self.answer else None

    @property
    def seconds(self) -> float:
        return self.at - self.sent


class Customer:
    """Places orders one at a time on one connection, and reconnects for the next order if the connection breaks."""

    def __init__(self, edge: str, tokens: Tokens) -> None:
        self._edge = edge
        self._tokens = tokens
        self._connection = Connection()

    async def place(self, spec: OrderRequest) -> Order:
        """Send the order once, without retries. Raises `StackError` if it cannot connect."""
        items = [{"sku": spec.sku, "quantity": spec.quantity}]
        email = f"{spec.customer}@customers.example"
        body = {"items": items, "payment_token": spec.payment_token, "email": email}
        headers = self._tokens.header(spec.customer)
        content = request("POST", "/orders", body, idempotency_key=spec.key, **headers)
        if not self._connection.open:
            self._connection = await connect(self._edge)
        status: Status = "timeout"
        document: Any = None
        sent, began = time.time(), time.perf_counter()
        try:
            response = await self._connection.request(content)
            status, document = response.status, response.json() if response.status == ACCEPTED else None
        except ConnectionLostError:
            pass  # recorded as a timeout: the outcome is unknown
        at = sent + time.perf_counter() - began
        sent_fields: dict[str, Any] = {"body": body, "customer": spec.customer, "key": spec.key}
        return Order("POST", "/orders", sent, at, status, document, **sent_fields)

    def close(self) -> None:
        """Close the connection, abandoning a request in flight."""
        self._connection.close()


class Shop:
    """A client of the stack's edge, or of a baseline at `addresses`."""

    def __init__(self, stack: Stack, addresses: Mapping[str, str] | None = None) -> None:
        addresses = addresses or stack.addresses
        self._edge, self._provider = addresses["EDGE_URL"], addresses["PROVIDER_URL"]
        self.mailsink = addresses["MAILSINK_URL"]
        self._tokens = Tokens.load(stack.name)
        self._run, self._numbers = uuid4().hex[:12], count()
        self.history: list[Line] = []  # the requests of `stock` and `cancel`, as lines of the client history

    async def stock(self, units_by_sku: Mapping[str, int] = STOCK) -> None:
        """Set the stock, given as units by SKU. Raises `StackError` with the response if the shop rejects it."""
        connection = await connect(self._edge)
        for sku, units in units_by_sku.items():
            product = {"name": "Bench", "price_cents": PRICE_CENTS, "stocked": units}
            path, sent = f"/products/{sku}", time.time()
            response = await connection.request(request("PUT", path, product, **self._tokens.header(ADMIN)))
            if response.status >= 400:
                raise StackError(f"PUT {path} HTTP/1.1 got status {response.status}: {response.body.decode()}")
            line = Exchange("PUT", path, sent, time.time(), response.status, body=product).line
            self.history += [line] if line else []
        connection.close()

    async def cancel(self, order: Order) -> float:
        """Cancel an accepted order as its customer. Returns the request's Unix time. Raises `StackError`."""
        assert order.customer is not None
        connection, path = await connect(self._edge), f"/orders/{order.id}/cancel"
        sent = time.time()
        response = await connection.request(request("POST", path, {}, **self._tokens.header(order.customer)))
        connection.close()
        if response.status != 200:
            raise StackError(f"POST {path} got status {response.status}: {response.body.decode()}")
        line = Exchange("POST", path, sent, time.time(), response.status, response.json(), customer=order.customer).line
        self.history += [line] if line else []
        return sent

    def slow_provider(self) -> AbstractAsyncContextManager[None]:
        """Add 5 ms to each call to the provider, for the duration of the block."""
        return provider_faults(self._provider, latency_ms=PROVIDER_LATENCY_MS)

    async def place(self, orders: int, concurrency: int) -> list[Order]:
        """Place orders in a closed loop: each of `concurrency` clients sends its next one after a response."""
        left = iter(range(orders))
        clients = (self._client(left) for _ in range(concurrency))
        return [order for placed in await asyncio.gather(*clients) for order in placed]

    def customer(self) -> Customer:
        return Customer(self._edge, self._tokens)

    def next_order(self) -> OrderRequest:
        """Build the next order, cycling through customers and products."""
        number = next(self._numbers)
        return OrderRequest(f"{self._run}-{number}", f"bench-{number % CUSTOMERS}", SKUS[number % len(SKUS)])

    async def _client(self, left: Iterable[int]) -> list[Order]:
        customer = self.customer()
        placed = [await customer.place(self.next_order()) for _ in left]
        customer.close()
        return placed
