"""An HTTP proxy on the loopback between a gateway and its provider. Each fault hits the next matching POST."""

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import Self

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


class Proxy:
    """`seen` has every request. While `outage` is set, it responds to all of them."""

    def __init__(self, upstream: str, session: aiohttp.ClientSession) -> None:
        self._upstream = upstream
        self._session = session
        self._faults: list[tuple[str, Fault]] = []
        self._failed_keys: set[str] = set()
        self._closing = asyncio.Event()
        self.seen: list[Seen] = []
        self.outage: Callable[[], web.Response] | None = None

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
            headers = {name: request.headers[name] for name in FORWARDED if name in request.headers}
            url = f"{self._upstream}{request.raw_path}"
            async with self._session.request(request.method, url, headers=headers, data=body or None) as response:
                kept = {name: response.headers[name] for name in ("Content-Type", REPLAYED) if name in response.headers}
                return web.Response(status=response.status, body=await response.read(), headers=kept)

        if self.outage:
            return self.outage()
        if request.headers.get("Idempotency-Key") in self._failed_keys:
            return error(500, **{REPLAYED: "true"})
        for index, (ending, fault) in enumerate(self._faults):
            if request.method == "POST" and request.path.endswith(ending):
                del self._faults[index]
                return await fault(request, forward)
        return await forward()
