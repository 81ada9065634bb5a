"""The shop as a customer uses it: over HTTP, through the edge. What it answers is written down for `verify`."""

import asyncio
import time
from collections.abc import Collection
from dataclasses import dataclass
from typing import Any
from uuid import UUID, uuid4

import aiohttp

from quicksand.bearer import Tokens
from quicksand.stack import StackError
from quicksand.verify.client_record import Recorder
from quicksand.verify.exchange import TOKEN, Exchange
from quicksand.verify.lines import ACCEPTED, Fault

CUSTOMER, ADMIN = "demo", "admin"
EMAIL = "demo@mail.example"
SPARE = 1_000  # on the shelf beside what earlier runs have sold
POLL_SECONDS = 0.02
PATIENCE_SECONDS = 60


@dataclass(frozen=True)
class Product:
    sku: str
    name: str
    price_cents: int


class Shop:
    def __init__(
        self, http: aiohttp.ClientSession, url: str, recorder: Recorder, tokens: Tokens, email: str = EMAIL
    ) -> None:
        self._tokens = tokens
        self._http = http
        self._email = email
        self._url = url
        self._recorder = recorder
        self._token: dict[str, str] = {}  # where the last command's writing ended: what is read next must see it

    async def stock_up(self, product: Product) -> None:
        """Offer a product, with enough of it for this run."""
        path = f"/products/{product.sku}"
        stock = await self._call("GET", f"{path}/stock", wanted=(200, 404))
        gone = stock.get("reserved", 0) + stock.get("sold", 0)
        body = {"name": product.name, "price_cents": product.price_cents, "stocked": gone + SPARE}
        await self._call("PUT", path, body, customer=ADMIN)

    async def place(self, items: dict[str, int], payment_token: str, at: str | None = None) -> UUID:
        """Order these; `at` is an order service's own address, past the edge."""
        lines = [{"sku": sku, "quantity": quantity} for sku, quantity in items.items()]
        body = {"items": lines, "payment_token": payment_token, "email": self._email}
        answer = await self._call("POST", "/orders", body, wanted=(ACCEPTED,), key=str(uuid4()), at=at)
        return UUID(answer["id"])

    async def cancel(self, order_id: UUID) -> None:
        await self._call("POST", f"/orders/{order_id}/cancel")

    def broken(self, name: str) -> None:
        """From now on something is broken on purpose: that stands in the record, too."""
        self._recorder.add(Fault(at=time.time(), name=name))

    async def wait_until(self, order_id: UUID, status: str) -> None:
        """Look at the order until it has this status."""
        deadline = time.monotonic() + PATIENCE_SECONDS
        while (found := (await self._call("GET", f"/orders/{order_id}"))["status"]) != status:
            if time.monotonic() > deadline:
                raise StackError(
                    f"order {order_id} is {found} after {PATIENCE_SECONDS} s, not {status}: see make status"
                )
            await asyncio.sleep(POLL_SECONDS)

    async def _call(
        self,
        method: str,
        path: str,
        body: object = None,
        *,
        wanted: Collection[int] = (200,),
        key: str | None = None,
        customer: str = CUSTOMER,
        at: str | None = None,
    ) -> dict[str, Any]:
        asked: dict[str, Any] = {"body": body, "customer": customer, "key": key, "token": bool(self._token)}
        headers = self._tokens.header(customer) | ({"Idempotency-Key": key} if key else {}) | self._token
        sent = time.time()
        try:
            async with self._http.request(method, f"{at or self._url}{path}", json=body, headers=headers) as response:
                answer: dict[str, Any] = await response.json(content_type=None)
        except (aiohttp.ClientError, TimeoutError, ValueError) as error:
            self._recorder.add(Exchange(method, path, sent, time.time(), "timeout", **asked).line)
            reason = error or type(error).__name__
            raise StackError(f"{method} {path} was not answered ({reason}): see make status") from None
        status, said = response.status, response.headers
        self._recorder.add(Exchange(method, path, sent, time.time(), status, answer, headers=said, **asked).line)
        if TOKEN in said:
            self._token = {TOKEN: said[TOKEN]}
        if status not in wanted:
            raise StackError(f"{method} {path} was answered with {status}: {answer.get('detail', answer)}")
        return answer
