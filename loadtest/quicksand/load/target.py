"""The stack under test: where it is, whether it answers, and what it has to sell."""

import asyncio
import os
import time
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

import aiohttp

from quicksand import runtime
from quicksand.bearer import ADMIN, Tokens
from quicksand.client import UNANSWERED, Client
from quicksand.load.profiles import product
from quicksand.stack import Stack, StackError
from quicksand.stack.ports import taken
from quicksand.verify.exchange import CURRENCY
from quicksand.verify.lines import OK, ProductPut

REQUEST_SECONDS = 10.0


@dataclass(frozen=True)
class Target:
    stack: Stack
    edge: str
    prometheus: str
    tokens: Tokens

    @classmethod
    def find(cls, name: str | None) -> "Target":
        """The stack of this name, or what EDGE_URL says. Raises `StackError` where none runs."""
        return cls.of(runtime.running(name))

    @classmethod
    def of(cls, stack: Stack) -> "Target":
        """This stack, or what EDGE_URL says."""
        own = {key: os.environ[key] for key in ("EDGE_URL", "PROMETHEUS_URL") if os.environ.get(key)}
        addresses = stack.addresses | own
        return cls(stack, addresses["EDGE_URL"], addresses["PROMETHEUS_URL"], Tokens.load(stack.name))

    @property
    def metrics_port(self) -> int | None:
        """Where the generator tells its numbers; `None` where nobody would ask."""
        if chosen := os.environ.get("LOAD_METRICS_PORT"):
            if not chosen.isdigit():
                raise StackError(f"LOAD_METRICS_PORT={chosen} is no port: write a number, or leave it out")
            return int(chosen)
        return self.stack.load_port

    async def check(self) -> None:
        """Raises `StackError` if the edge does not answer, knows no such visitor, or is under load already."""
        if self.metrics_port and taken(self.metrics_port):
            raise StackError(f"port {self.metrics_port} is taken: is another load test of this stack under way?")
        async with aiohttp.ClientSession() as http:
            await self._ask(http, "GET", "/products?limit=1", "load-0")
            await self._ask(http, "GET", "/orders?limit=1", "load-0")

    async def shelve(self, stock: Mapping[str, int]) -> list[ProductPut]:
        """Put so many pieces of each product on the shelf. Returns what was put."""
        shelved = []
        async with aiohttp.ClientSession() as http:
            for sku, pieces in stock.items():
                body, sent = product(sku, pieces), time.time()
                await self._ask(http, "PUT", f"/products/{sku}", ADMIN, body)
                put = ProductPut(sent=sent, at=time.time(), sku=sku, currency=CURRENCY, status=OK, **body)
                shelved.append(put)
        return shelved

    async def _ask(self, http: aiohttp.ClientSession, method: str, path: str, customer: str, body: Any = None) -> None:
        url = f"{self.edge}{path}"
        try:
            async with asyncio.timeout(REQUEST_SECONDS):
                answer = await Client(http, self.edge, self.tokens).ask(method, path, customer=customer, body=body)
        except UNANSWERED as error:
            reason = str(error) or type(error).__name__
            raise StackError(f"nothing answers as the shop at {url} ({reason}): see make status") from None
        if answer.status in (401, 403):
            raise StackError(f"{url} does not accept our token ({answer.status}): is it this stack's edge?")
        if answer.status >= 400:
            words = f"{url} answered {answer.status}: {answer.text[:200]}"
            raise StackError(f"{words} (is that the shop, and does it work? see make status)")
