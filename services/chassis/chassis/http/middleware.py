"""Middleware for every request: a correlation id, metrics, a trace span, error logging, and the body size limit.

These are plain ASGI middlewares, because Starlette's `BaseHTTPMiddleware` starts a task and two streams for each
request.
"""

import asyncio
import time
from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import AbstractContextManager
from contextvars import Context
from typing import Any
from uuid import UUID

from fastapi.routing import RouteContext
from opentelemetry.trace import SpanKind
from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from chassis.data.ids import uuid7
from chassis.http import metrics
from chassis.http.failures import Failures
from chassis.http.problems import LATER, problem, unexpected_error_response
from chassis.telemetry import bound, get_logger, tracing
from chassis.telemetry.metrics import child

CORRELATION_HEADER = b"x-correlation-id"
CLIENT_DISCONNECTED = 499  # nginx's status for a disconnected client; only metrics and traces show it

MAX_BODY_BYTES = 64 * 1024
TOO_LONG = "a request body may have at most {limit} bytes"
OWN_BODY_LIMIT = "__own_body_limit__"  # marks an endpoint that limits its body itself
STOPPING = "this instance is stopping; try again"


class StartContext:
    """Gives each request the context variables of the service's startup, as the server starts with an empty context."""

    def __init__(self, app: ASGIApp, new_context: Callable[[], Context]) -> None:
        self._app = app
        self._new_context = new_context

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        for variable, value in self._new_context().items():
            variable.set(value)
        await self._app(scope, receive, send)


class Forwarded:
    """Gives a request its client's address and scheme. The edge appends them, and earlier values may be forged."""

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        for name, value in scope.get("headers", ()):
            if name == b"x-forwarded-for":
                scope["client"] = value.rpartition(b",")[2].strip().decode("latin-1"), 0
            elif name == b"x-forwarded-proto":
                scope["scheme"] = "https" if value.lower() == b"https" else "http"
        await self._app(scope, receive, send)


class Telemetry:
    """Binds the correlation id (from the request, if it is a UUID), and measures durations by route template."""

    def __init__(self, app: ASGIApp, failures: Failures) -> None:
        self._app = app
        self._failures = failures

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        correlation_id = _correlation_id(scope)
        scope.setdefault("state", {})["correlation_id"] = correlation_id
        exchange = Exchange(scope, receive, send, correlation_id, self._failures)
        with bound(correlation_id=correlation_id), _span(scope, exchange.method, correlation_id):
            try:
                await self._app(scope, exchange.receive, exchange.send)
            except asyncio.CancelledError:
                if not exchange.status:  # the server cancels requests at shutdown; respond with 503 instead of its 500
                    await problem(503, STOPPING, headers=LATER)(scope, receive, exchange.send)
                raise
            except Exception as error:
                # Do not raise, because the server would close the connection, which may serve another request by now.
                if exchange.responded:
                    get_logger().error("a request failed after its response was sent", exc_info=error)
                elif exchange.status and not exchange.disconnected:
                    raise
                elif not exchange.disconnected:
                    await (await unexpected_error_response(Request(scope), error))(scope, receive, exchange.send)
            finally:
                exchange.end()


class Exchange:
    """A request and its response. The duration ends when the response begins, so that streams do not count as slow."""

    def __init__(self, scope: Scope, receive: Receive, send: Send, correlation_id: UUID, failures: Failures) -> None:
        self.method = metrics.method(scope["method"])
        self.status = 0
        self.disconnected = False  # whether the client disconnected before its request was complete
        self.responded = False  # whether the response is complete
        self._scope, self._receive, self._send = scope, receive, send
        self._correlation_id = correlation_id
        self._failures = failures
        self._received = False
        self._route = ""
        self._started = time.perf_counter()
        metrics.HTTP_ACTIVE.inc()

    async def receive(self) -> Message:
        message = await self._receive()
        if message["type"] == "http.disconnect":
            self.disconnected = not self._received
        elif not message.get("more_body", False):
            self._received = True
        return message

    async def send(self, message: Message) -> None:
        if message["type"] == "http.response.start":
            message["headers"] = [*message.get("headers", ()), (CORRELATION_HEADER, str(self._correlation_id).encode())]
            self._measure(message["status"])
        await self._send(message)
        self.responded = message["type"] == "http.response.body" and not message.get("more_body", False)

    def end(self) -> None:
        """Annotate the request's span. Also record the request's metrics, if no response was sent."""
        if not self.status:
            self._measure(0)
        found: tracing.Attributes = {"http.route": self._route, "http.response.status_code": self.status}
        failure = f"responded {self.status}" if self.status >= 500 else None
        tracing.annotate(found, name=f"{self.method} {self._route}", error=failure)

    def _measure(self, status: int) -> None:
        if self.disconnected:  # no client reads the response, and the error is not the service's
            status = CLIENT_DISCONNECTED
            get_logger().info("the client disconnected before its request was complete")
        self.status, self._route = status, _template(self._scope)
        seconds = time.perf_counter() - self._started
        metrics.HTTP_ACTIVE.dec()
        child(metrics.HTTP_DURATION, self._route, self.method, status).observe(seconds, tracing.exemplar())
        self._failures.record(self._scope, self._route, self.method, status)


def _template(scope: Scope) -> str:
    """Return the route's path template. FastAPI's entry is preferred, as it has the prefixes of `include_router`."""
    route = scope.get("fastapi", {}).get("effective_route_context") or scope.get("route")
    return getattr(route, "path", "unmatched")


def _correlation_id(scope: Scope) -> UUID:
    for name, value in scope["headers"]:
        if name == CORRELATION_HEADER:
            try:
                return UUID(value.decode("latin-1"))
            except ValueError:
                break
    return uuid7()


def _span(scope: Scope, method: str, correlation_id: UUID) -> AbstractContextManager[Any]:
    """A span around a received request. It continues the caller's trace, if there is one."""
    if tracing.tracer() is None:
        return tracing.NOTHING
    header = tracing.HEADER.encode()
    caller = next((value.decode("latin-1") for name, value in scope["headers"] if name == header), None)
    attributes = {
        "http.request.method": method,
        "url.scheme": scope["scheme"],
        "url.path": scope["path"],
        "quicksand.correlation_id": str(correlation_id),
    }
    return tracing.span(method, SpanKind.SERVER, caller, attributes)


class BodyTooLargeError(HTTPException):
    """More of a body was read than its limit allows."""

    def __init__(self, limit: int) -> None:
        super().__init__(413, TOO_LONG.format(limit=limit))


class BodyLimit:
    """Responds with 413 if a body exceeds the limit. A body whose declared size is too large is not read at all.

    A POST to a path in `exempt` is not limited here, because its endpoint has its own limit. If a route in `routes`
    sets FastAPI's `max_body_size`, that value replaces the default limit.
    """

    def __init__(self, app: ASGIApp, exempt: Collection[str] = (), routes: Sequence[RouteContext] = ()) -> None:
        self._app = app
        self._routes = routes if any(route.max_body_size is not None for route in routes) else ()
        self._exempt = {path.removesuffix("/") + end for path in exempt for end in ("", "/")}

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["path"] in self._exempt and scope["method"] == "POST":
            return await self._app(scope, receive, send)
        limit = self._limit(scope) if self._routes else MAX_BODY_BYTES
        declared = dict(scope["headers"]).get(b"content-length", b"0")
        if declared.isdigit() and int(declared) > limit:
            return await problem(413, TOO_LONG.format(limit=limit))(scope, receive, send)
        return await self._app(scope, _limited(receive, limit), send)

    def _limit(self, scope: Scope) -> int:
        sent: str = scope["path"]
        for path in (sent, sent[:-1] if sent.endswith("/") else f"{sent}/"):
            for route in self._routes:
                if scope["method"] in (route.methods or ()) and route.path_regex.match(path):
                    return MAX_BODY_BYTES if route.max_body_size is None else int(route.max_body_size)
        return MAX_BODY_BYTES


class OuterBodyLimit(BodyLimit):
    """Limits the body that a service's own middleware reads.

    Unlike `BodyLimit`, it ignores the declared size, so that the inner limit's 413 passes the CORS middleware.
    """

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["path"] in self._exempt and scope["method"] == "POST":
            await self._app(scope, receive, send)
            return
        limit, started = self._limit(scope), False

        async def forward(message: Message) -> None:
            nonlocal started
            started = True
            await send(message)

        try:
            await self._app(scope, _limited(receive, limit), forward)
        except* BodyTooLargeError:
            if started:
                raise
            await problem(413, TOO_LONG.format(limit=limit))(scope, receive, send)


def _limited(receive: Receive, limit: int) -> Receive:
    read = 0

    async def counted() -> Message:
        nonlocal read
        try:
            message = await receive()
        except ExceptionGroup as group:  # `BaseHTTPMiddleware` wraps the error of `OuterBodyLimit` in a group
            if group.subgroup(BodyTooLargeError):
                raise BodyTooLargeError(limit) from None
            raise
        read += len(message.get("body", b""))
        if read > limit:
            raise BodyTooLargeError(limit)
        return message

    return counted


class LifespanState:
    """Copies what the routers' lifespans have yielded into each request's state."""

    def __init__(self, app: ASGIApp, state: Mapping[str, Any]) -> None:
        self._app = app
        self._state = state

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        scope.setdefault("state", {}).update(self._state)
        await self._app(scope, receive, send)
