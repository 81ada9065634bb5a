"""The demo's client. It records a history for `verify`, and raises `StackError` on any unexpected response."""

import time
from collections.abc import Awaitable, Collection
from contextlib import nullcontext
from dataclasses import dataclass
from typing import Any
from uuid import UUID, uuid4

import aiohttp

from quicksand.clients.client import KEY, UNANSWERED, Answer
from quicksand.clients.history import Fault, Recorder
from quicksand.clients.polling import polls
from quicksand.clients.tokens import Tokens
from quicksand.stack import StackError
from shop.client import Client
from shop.history.lines import ACCEPTED

CUSTOMER = "demo"
EMAIL = "demo@mail.example"
SPARE_UNITS = 1_000  # units to stock in addition to those that earlier runs have reserved or sold
POLL_SECONDS = 0.02
TIMEOUT_SECONDS = 60


@dataclass(frozen=True)
class Product:
    sku: str
    name: str
    price_cents: int


class Shop:
    def __init__(
        self, http: aiohttp.ClientSession, url: str, recorder: Recorder, tokens: Tokens, email: str = EMAIL
    ) -> None:
        self._client = Client(http, url, tokens, recorder=recorder)
        self._recorder = recorder
        self._email = email

    async def stock_up(self, product: Product) -> None:
        """Create or update a product, with enough stock for this run."""
        stock = await self._call("GET", f"/products/{product.sku}/stock", expected=(200, 404))
        taken = stock.get("reserved", 0) + stock.get("sold", 0)
        body = {"name": product.name, "price_cents": product.price_cents, "stocked": taken + SPARE_UNITS}
        await _expect_json(f"PUT /products/{product.sku}", self._client.put_product(product.sku, body), (200,))

    async def place(
        self, items: dict[str, int], payment_token: str, at: str | None = None, customer: str = CUSTOMER
    ) -> UUID:
        """Place an order. `at` is the URL of an order service instance, to bypass the edge."""
        sending = self._client.post_order(
            customer, items, payment_token=payment_token, email=self._email, headers={KEY: str(uuid4())}
        )
        with self._client.at(at) if at else nullcontext():
            return UUID((await _expect_json("POST /orders", sending, (ACCEPTED,)))["id"])

    async def cancel(self, order_id: UUID) -> None:
        await self._call("POST", f"/orders/{order_id}/cancel")

    def record_fault(self, name: str) -> None:
        """Record in the client history that a fault is being injected."""
        self._recorder.add(Fault(at=time.time(), name=name))

    async def wait_until(self, order_id: UUID, status: str, customer: str = CUSTOMER) -> None:
        """Poll the order until it has this status."""
        async for _ in polls(TIMEOUT_SECONDS, POLL_SECONDS):
            if (found := (await self._call("GET", f"/orders/{order_id}", customer=customer))["status"]) == status:
                return
        raise StackError(f"order {order_id} is {found} after {TIMEOUT_SECONDS} s, not {status}: see quicksand status")

    async def _call(
        self, method: str, path: str, *, expected: Collection[int] = (200,), customer: str = CUSTOMER
    ) -> dict[str, Any]:
        return await _expect_json(f"{method} {path}", self._client.ask(method, path, customer=customer), expected)


async def _expect_json(request: str, sending: Awaitable[Answer], expected: Collection[int]) -> dict[str, Any]:
    try:
        response = await sending
        document: dict[str, Any] = response.json()
    except (*UNANSWERED, ValueError) as error:
        reason = str(error) or type(error).__name__
        raise StackError(f"{request} got no response ({reason}): see quicksand status") from None
    if response.status not in expected:
        raise StackError(f"{request} got status {response.status}: {document.get('detail', document)}")
    return document
