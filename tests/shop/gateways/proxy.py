"""An HTTP proxy on the loopback between a gateway and its provider. Each fault hits the next matching POST."""

import asyncio
import json
import re
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import Any, Self
from urllib.parse import parse_qsl, urlencode

import aiohttp
from aiohttp import web

FORWARDED = ("Authorization", "Content-Type", "Idempotency-Key", "Stripe-Version")
REPLAYED = "Idempotent-Replayed"

Forward = Callable[[], Awaitable[web.Response]]
Fault = Callable[[web.Request, Forward], Awaitable[web.Response]]


@dataclass(frozen=True)
class Seen:
    method: str
    path: str
    headers: dict[str, str]
    body: str


def error(status: int, message: str = "injected", **headers: str) -> web.Response:
    return web.json_response({"error": {"type": "api_error", "message": message}}, status=status, headers=headers)


class StripeScript:
    """What Stripe documents and localstripe lacks. `api` reads from the stand-in.

    - https://docs.stripe.com/search: intents by their metadata.
    - https://docs.stripe.com/payments/save-during-payment: `setup_future_usage` and `off_session`. If the bank wants
      3-D Secure then, the response is 402, and the intent is `requires_payment_method` until the customer returns.
    - https://docs.stripe.com/api/refunds/create: no more than the rest is refunded, and that is the default amount.
    """

    def __init__(self, api: Callable[[str], Awaitable[Any]]) -> None:
        self._api = api
        self._saving: set[str] = set()
        self._off_session: set[str] = set()

    async def respond(
        self, request: web.Request, body: bytes, send: Callable[[bytes], Awaitable[web.Response]]
    ) -> web.Response:
        if request.path == "/v1/payment_intents/search":
            return await self._search(request.query["query"])
        form = dict(parse_qsl(body.decode()))
        saves, off_session = form.pop("setup_future_usage", None), form.pop("off_session", None)
        if (request.method, request.path) == ("POST", "/v1/refunds"):
            left = await self._left(form["payment_intent"])
            if not 0 < int(form.setdefault("amount", str(left))) <= left:
                return error(400, f"the refund is greater than the unrefunded amount of the charge ({left})")
        response = await send(urlencode(form).encode())
        if response.status != 200 or (intent := json.loads(response.body)).get("object") != "payment_intent":
            return response
        for ids, is_given in ((self._saving, saves), (self._off_session, off_session)):
            if is_given:
                ids.add(intent["id"])
        if off_session and intent["status"] == "requires_action":
            intent = self._shown(intent)
            return web.json_response({"error": intent["last_payment_error"] | {"payment_intent": intent}}, status=402)
        return web.json_response(self._shown(intent))

    def _shown(self, intent: dict[str, Any]) -> dict[str, Any]:
        if intent["id"] in self._off_session and intent["status"] == "requires_action":
            codes = dict.fromkeys(("code", "decline_code"), "authentication_required")
            failure = {"type": "card_error", "payment_method": {"id": intent["payment_method"]}, **codes}
            intent |= {"status": "requires_payment_method", "last_payment_error": failure}
            intent |= {"payment_method": None, "next_action": None}
        return intent | {"setup_future_usage": "off_session" if intent["id"] in self._saving else None}

    async def _search(self, query: str) -> web.Response:
        name, value = re.fullmatch(r'metadata\["(\w+)"\]:"(.+)"', query).groups()
        intents = (await self._api("payment_intents?limit=10000"))["data"]
        return search_result([self._shown(each) for each in intents if each["metadata"].get(name) == value])

    async def _left(self, intent_id: str) -> int:
        refunds = (await self._api(f"refunds?payment_intent={intent_id}&limit=100"))["data"]
        started = sum(each["amount"] for each in refunds if each["status"] != "failed")
        return (await self._api(f"payment_intents/{intent_id}"))["amount_received"] - started


def search_result(intents: list[dict[str, Any]]) -> web.Response:
    return web.json_response({"object": "search_result", "data": intents, "has_more": False})


class Proxy:
    """`seen` has every request. While `outage` is set, it responds to all of them, and `search` to each search."""

    def __init__(self, upstream: str, session: aiohttp.ClientSession, script: StripeScript | None = None) -> None:
        self._script = script
        self._key_prefix = ""
        self._upstream = upstream
        self._session = session
        self._faults: list[tuple[str, Fault]] = []
        self._failed_keys: set[str] = set()
        self._closing = asyncio.Event()
        self.seen: list[Seen] = []
        self.outage: Callable[[], web.Response] | None = None
        self.search: Callable[[], web.Response] | None = None

    async def __aenter__(self) -> Self:
        self._runner = web.ServerRunner(web.Server(self._handle))
        await self._runner.setup()
        await web.TCPSite(self._runner, "127.0.0.1", 0).start()
        self.url = f"http://127.0.0.1:{self._runner.addresses[0][1]}"
        return self

    async def __aexit__(self, *_: object) -> None:
        self._closing.set()
        await self._runner.cleanup()

    @property
    def unused(self) -> list[str]:
        """The path endings whose fault no request has met."""
        return [ending for ending, _ in self._faults]

    def posts(self, ending: str) -> list[Seen]:
        return [each for each in self.seen if each.method == "POST" and each.path.endswith(ending)]

    def expire_keys(self) -> None:
        """The provider forgets all idempotency keys, as Stripe does after a day."""
        self._key_prefix += "later/"
        self._failed_keys.clear()

    def lose_response(self, ending: str) -> None:
        """The provider acts, and the connection closes without a response."""

        async def fault(request: web.Request, forward: Forward) -> web.Response:
            await forward()
            request.transport.close()
            return web.Response()

        self._faults.append((ending, fault))

    def fail(self, ending: str, *, performed: bool) -> None:
        """A 500, which is replayed for its idempotency key from then on, as at Stripe."""

        async def fault(request: web.Request, forward: Forward) -> web.Response:
            if performed:
                await forward()
            self._failed_keys.add(request.headers["Idempotency-Key"])
            return error(500)

        self._faults.append((ending, fault))

    def reject(self, ending: str, status: int = 400) -> None:
        """An error, and the provider does not act."""

        async def fault(*_: object) -> web.Response:
            return error(status)

        self._faults.append((ending, fault))

    def overtake(self, ending: str, other: Callable[[], Awaitable[object]]) -> None:
        """The request is held until `other` has run."""

        async def fault(_: web.Request, forward: Forward) -> web.Response:
            await other()
            return await forward()

        self._faults.append((ending, fault))

    def stall(self, ending: str, arrived: asyncio.Future[Forward]) -> None:
        """The request gets no response while the proxy runs. `arrived` gets a function that delivers it after all."""

        async def fault(_: web.Request, forward: Forward) -> web.Response:
            arrived.set_result(forward)
            await self._closing.wait()
            return error(504)

        self._faults.append((ending, fault))

    async def _handle(self, request: web.Request) -> web.Response:
        body = await request.read()
        self.seen.append(Seen(request.method, request.path, dict(request.headers), body.decode()))

        async def forward() -> web.Response:
            return await (self._script.respond(request, body, send) if self._script else send(body))

        async def send(body: bytes) -> web.Response:
            headers = {name: request.headers[name] for name in FORWARDED if name in request.headers}
            if "Idempotency-Key" in headers:
                headers["Idempotency-Key"] = self._key_prefix + headers["Idempotency-Key"]
            url = f"{self._upstream}{request.raw_path}"
            async with self._session.request(request.method, url, headers=headers, data=body or None) as response:
                kept = {name: response.headers[name] for name in ("Content-Type", REPLAYED) if name in response.headers}
                return web.Response(status=response.status, body=await response.read(), headers=kept)

        if self.outage:
            return self.outage()
        if self.search and request.path.endswith("/search"):
            return self.search()
        if request.headers.get("Idempotency-Key") in self._failed_keys:
            return error(500, **{REPLAYED: "true"})
        for index, (ending, fault) in enumerate(self._faults):
            if request.method == "POST" and request.path.endswith(ending):
                del self._faults[index]
                return await fault(request, forward)
        return await forward()
