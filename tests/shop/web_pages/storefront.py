"""A customer at the storefront, a network that fails on request, and the journeys that run on every runtime."""

import asyncio
import json
import time
from collections import deque
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Literal, NamedTuple
from uuid import UUID

import aiohttp
from aiohttp import web
from multidict import CIMultiDictProxy

from outside.provider import Provider
from outside.shop import NO_TOKEN, Document, Shop, fresh
from outside.waiting import eventually
from quicksand.base.ports import HOST
from quicksand.stack import Stack
from web_pages.accessibility import violations
from web_pages.chromium import Page, tab

DESK, PHONE = (1280, 800), (390, 844)
MARKUP = "<img src=x onerror=window.attacked=1>"
RETRY_AFTER_SECONDS = 2
STEPS = (
    "[...document.querySelectorAll('.steps li')].map((li) => `${li.firstChild.innerText}: ${li.lastChild.innerText}`)"
)
NOTICE_LINK = "[...document.querySelectorAll('.notices a')].find((link) => link.checkVisibility())"
HOP_BY_HOP = {"connection", "content-length", "host", "transfer-encoding"}


class Request(NamedTuple):
    path: str
    headers: CIMultiDictProxy[str]
    at: float


class Network:
    """A proxy between the browser and the edge. It gives the page the token of a customer whom no other test has.

    Each of `faults` hits one POST /orders. `shed` rejects it. The others let the shop place the order: `hold` never
    responds, `cut` breaks the response off, and `expire` responds with 401.

    An `outage` hits every POST while it lasts: `down` loses the request, and `mute` the response.
    """

    def __init__(self, session: aiohttp.ClientSession, edge: str, token: str) -> None:
        self.faults: deque[Literal["cut", "expire", "hold", "shed"]] = deque()
        self.outage: Literal["down", "mute"] | None = None
        self.requests: list[Request] = []
        self.documents: dict[str, object] = {}  # by path: served in place of the edge's response
        self.held = asyncio.Event()
        self._session, self._edge, self._token = session, edge, token

    @property
    def posts(self) -> list[Request]:
        return [request for request in self.requests if request.path == "POST /orders"]

    async def forward(self, request: web.BaseRequest) -> web.StreamResponse:
        path = f"{request.method} {request.path}"
        self.requests.append(Request(path, request.headers, time.monotonic()))
        if path == "GET /front/token":
            return web.Response(text=self._token)
        if request.path in self.documents:
            return web.json_response(self.documents[request.path])
        fault = self.faults.popleft() if self.faults and path == "POST /orders" else None
        outage = self.outage if request.method == "POST" else None
        if fault == "shed" or outage == "down":
            return web.Response(status=503, headers={"Retry-After": str(RETRY_AFTER_SECONDS)})
        url, sent = self._edge + request.path_qs, await request.read()
        async with self._session.request(request.method, url, headers=_passed(request.headers), data=sent) as found:
            status, headers, body = found.status, _passed(found.headers), await found.read()
        if fault == "expire" or outage == "mute":
            return web.Response(status=401 if fault else 504)
        if fault == "hold":
            self.held.set()
            await asyncio.Event().wait()
        if fault == "cut":  # after the headers: before them, Chromium itself would send the request again
            response = web.StreamResponse(status=status, headers={"Content-Length": str(len(body))})
            response.force_close()
            await response.prepare(request)
            await response.write(body[:10])
            return response
        return web.Response(status=status, headers=headers, body=body)


def _passed(headers: CIMultiDictProxy[str]) -> dict[str, str]:
    return {name: value for name, value in headers.items() if name.lower() not in HOP_BY_HOP}


def part(name: str) -> str:
    return f"#view [data-part={name}]"


class Storefront:
    """The page, as its customer uses it."""

    def __init__(self, page: Page, origin: str) -> None:
        self.page = page
        self.url = f"{origin}/shop"

    async def go(self, view: str = "") -> None:
        await self.page.open(f"{self.url}#/{view}")

    async def reload(self) -> None:
        await self.page.run("window.stale = true")
        await self.page.reload()
        await self.page.until("!window.stale")

    async def says(self, *texts: str) -> None:
        """Wait until all of these can be read."""
        await self.page.until(f"{json.dumps(texts)}.every((text) => document.body?.innerText.includes(text))")

    async def text(self) -> str:
        return await self.page.run("document.body.innerText")

    async def has_step(self, name: str, state: str) -> None:
        """Wait until the order's view has this step."""
        await self.page.until(f"{STEPS}.includes({json.dumps(f'{name}: {state}')})")

    async def steps(self) -> list[str]:
        return await self.page.run(STEPS)

    async def cancel(self) -> None:
        """The order on the page."""
        await self.click(part("cancel"))
        await self.click("dialog [value=cancel]")

    async def click(self, selector: str, times: int = 1) -> None:
        """With the mouse, once it is visible. A second click hits whatever is at that place by then."""
        element = f"document.querySelector({json.dumps(selector)})"
        await self.page.until(f"{element}?.checkVisibility()")
        box = await self.page.run(
            f"{element}.scrollIntoView({{block: 'center'}}); {element}.getBoundingClientRect().toJSON()"
        )
        await self.page.click_at(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2, times)

    async def buy(self, sku: str, card: str = "tok_ok", clicks: int = 1) -> None:
        await self.go(f"checkout/{sku}")
        await self.click(f"[value={card}]")
        await self.click(part("pay"), clicks)

    async def order_id(self) -> UUID:
        """Of the order that the page shows, once it does."""
        await self.page.until("location.hash.startsWith('#/orders/')")
        return UUID(await self.page.run("location.hash.split('/').pop()"))

    async def audit(self) -> None:
        """axe-core finds nothing, and nothing is wider than the screen: dark on a phone, and light on a desktop."""
        for size, dark in ((PHONE, True), (DESK, False)):
            await self.page.screen(size, dark=dark)
            assert await violations(self.page) == []
            assert await self.page.run("document.documentElement.scrollWidth") <= size[0]


class Customer(Storefront):
    """A new customer, whose browser reaches the edge through a `Network`."""

    def __init__(self, page: Page, origin: str, shop: Shop, name: str, network: Network) -> None:
        super().__init__(page, origin)
        self.shop, self.name, self.network = shop, name, network

    async def orders(self) -> list[Document]:
        """All of them, newest first."""
        await self.shop.stock_up(1)  # a write, whose token is later than the browser's
        return (await self.shop.ask("GET", "/orders?limit=100", customer=self.name)).json()["orders"]

    async def has_paid_once(self, provider: Provider) -> None:
        """The order on the page is confirmed, is the customer's only one, and has one charge in the ledger."""
        order_id = await self.order_id()
        await self.says("Your tickets are booked")
        assert [order["id"] for order in await self.orders()] == [str(order_id)]
        assert await provider.ledger(order_id) == ["capture"]
        assert len({post.headers["Idempotency-Key"] for post in self.network.posts}) == 1


@asynccontextmanager
async def new_customer(page: Page, session: aiohttp.ClientSession, shop: Shop, edge: str) -> AsyncIterator[Customer]:
    name = fresh("customer")
    network = Network(session, edge, shop.tokens.of(name))
    runner = web.ServerRunner(web.Server(network.forward, handler_cancellation=True), shutdown_timeout=1)
    await runner.setup()
    try:
        await web.TCPSite(runner, HOST, 0).start()
        await page.screen(DESK)
        yield Customer(page, f"http://{HOST}:{runner.addresses[0][1]}", shop, name, network)
        await page.open("about:blank")
    finally:
        await runner.cleanup()


@asynccontextmanager
async def further_tab(customer: Customer, directory: Path) -> AsyncIterator[Storefront]:
    """Of the browser that keeps its files in `directory`."""
    async with tab(directory) as page:
        await page.screen(DESK)
        yield Storefront(page, customer.url.removesuffix("/shop"))
        await page.open("about:blank")
        assert page.complaints == []


@asynccontextmanager
async def killed(stack: Stack, service: str) -> AsyncIterator[None]:
    """Inside, no instance of the service runs."""
    instances = stack.instances(service)
    try:
        for instance in instances:
            await asyncio.to_thread(stack.lose, instance)
        yield
    finally:
        for instance in instances:
            await asyncio.to_thread(stack.start, instance)


async def buy_while_payment_is_killed(customer: Customer, stack: Stack, provider: Provider) -> None:
    """A double click, a reload before the response, and a reload after it lead to one charge."""
    sku = await customer.shop.stock_up()
    customer.network.faults.append("hold")
    async with killed(stack, "payment"):
        await customer.buy(sku, clicks=2)
        await eventually(lambda: asyncio.sleep(0, customer.network.held.is_set()), bool)
        await customer.says("Placing your order")
        await customer.reload()
        order_id = await customer.order_id()
        await customer.reload()
        await customer.says("We are processing your payment")
        assert await provider.ledger(order_id) == []
    await customer.has_paid_once(provider)
    assert len(customer.network.posts) == 2  # the first click's, and the reloaded page's
    await customer.has_step("Confirmation email", "Sent")


async def audit_every_view_of_a_product_named_like_markup(customer: Customer) -> None:
    sku = f"0-{fresh('sku')}"  # on the catalogue's first page
    product = {"name": MARKUP, "price_cents": 1250, "stocked": 10}
    assert (await customer.shop.put_product(sku, product)).status == 200

    async def listed() -> bool:  # in the edge's cache, too
        return sku in (await customer.shop.ask("GET", "/products?limit=12", headers=NO_TOKEN)).text

    async def check(*texts: str) -> None:
        await customer.says(MARKUP, *texts)
        assert await customer.page.run("[document.querySelectorAll('main img').length, window.attacked]") == [0, None]
        await customer.audit()

    await eventually(listed, bool)
    await customer.go()
    await check("Only 10 left")
    await customer.click(f"a[href='#/checkout/{sku}']")
    await check("Checkout")
    await customer.click(part("pay"))
    await check("Your tickets are booked")
    await customer.click("nav [data-section=orders]")
    await customer.page.until("document.title.startsWith('My orders')")
    await check("Confirmed")
