"""HTTP queries to other services, with the caller's token, and a timeout and circuit breaker for each service.

These calls only read. Services change each other's state through events.
"""

from collections.abc import Awaitable, Callable, Mapping
from typing import Any, ClassVar, Self

import aiohttp
from opentelemetry.trace import SpanKind
from starlette.requests import Request

from chassis.data import consistency
from chassis.http import authentication
from chassis.resilience import BreakerPolicy, Guard, Policy
from chassis.telemetry import tracing

CORRELATION_HEADER = "X-Correlation-Id"

KEEPALIVE_SECONDS = 10.0  # idle connections close soon, because each stale one fails a call after a peer's outage
# Timeouts are short, as a response takes milliseconds. A second attempt covers an instance that has just stopped.
POLICY = Policy(
    timeout_seconds=0.3,
    deadline_seconds=0.5,
    attempts=2,
    concurrency=32,
    queue=64,
    breaker=BreakerPolicy(slow_seconds=0.25),
)


class PeerError(aiohttp.ClientError):
    def __init__(self, name: str, status: int) -> None:
        super().__init__(f"{name} responded {status}")
        self.at_fault = status >= 500 or status == 429


class Peer:
    """A client for queries to another service, made on behalf of a request. Pass it to the service's `Clients`.

    `url` is the service's base URL, and `name` its label in metrics. A call has two attempts of up to 0.3 s, a deadline
    of 0.5 s, and a circuit breaker. To change another service's state, emit an event.
    """

    # A simulation that runs all services in one process sets this function to replace the network. The function takes
    # the peer's name, the path and the headers.
    transport: ClassVar[Callable[[str, str, Mapping[str, str]], Awaitable[Any]] | None] = None

    def __init__(self, name: str, url: str) -> None:
        self.name = name
        self.guard = Guard(name, POLICY, blames=lambda error: not isinstance(error, PeerError) or error.at_fault)
        self._url = url
        self._http: aiohttp.ClientSession | None = None

    async def __aenter__(self) -> Self:
        """Create the client. Connections are opened when they are needed."""
        connector = aiohttp.TCPConnector(limit=POLICY.concurrency, keepalive_timeout=KEEPALIVE_SECONDS)
        self._http = aiohttp.ClientSession(self._url, connector=connector)
        return self

    async def __aexit__(self, *_: object) -> None:
        assert self._http is not None
        await self._http.close()

    async def get(self, path: str, request: Request) -> Any:
        """GET `path`, and return the JSON. Forwards the request's bearer token, correlation id and consistency token.

        Raises `RefusedError` or `TimeoutError`, or `aiohttp.ClientError` for a network error or a status other than
        200.
        """
        headers = _forwarded_headers(request)
        if Peer.transport is not None:
            return await Peer.transport(self.name, path, headers)
        return await self.guard.call(lambda: self._get(path, headers))

    async def _get(self, path: str, headers: Mapping[str, str]) -> Any:
        assert self._http is not None
        attributes = {"http.request.method": "GET", "url.path": path.partition("?")[0], "peer.service": self.name}
        with tracing.span("GET", SpanKind.CLIENT, tracing.current(), attributes):
            async with self._http.get(path, headers={**headers, **tracing.headers()}) as response:
                tracing.annotate({"http.response.status_code": response.status})
                if response.status != 200:
                    raise PeerError(self.name, response.status)
                return await response.json()


def _forwarded_headers(request: Request) -> dict[str, str]:
    names = (authentication.HEADER, consistency.HEADER)
    known = {name: request.headers[name] for name in names if name in request.headers}
    return {CORRELATION_HEADER: str(request.state.correlation_id), **known}
