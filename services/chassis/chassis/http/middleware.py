"""Middleware for every request: correlation id, metrics, a span, a log line for an error, and the limit of the body.

It is a plain ASGI middleware, because Starlette's base class starts a task and two streams for each request.
"""

import asyncio
import time
from collections.abc import Collection
from contextlib import AbstractContextManager
from typing import Any
from uuid import UUID

from opentelemetry.trace import SpanKind
from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from chassis.data.ids import uuid7
from chassis.http import metrics
from chassis.http.failures import Failures
from chassis.http.problems import LATER, of_bug, problem
from chassis.telemetry import bound, get_logger, tracing

CORRELATION_HEADER = b"x-correlation-id"
CLIENT_LEFT = 499  # nginx's status for it, in metrics and traces only, because no client receives it

MAX_BODY_BYTES = 64 * 1024
TOO_LONG = f"a request body may have at most {MAX_BODY_BYTES} bytes"
OWN_BODY_LIMIT = "__own_body_limit__"  # marks an endpoint that limits its body itself
STOPPING = "this instance is stopping; try again"


class Telemetry:
    """Binds the correlation id (from the request, if it is a UUID), and measures durations by route template."""

    def __init__(self, app: ASGIApp, failures: Failures) -> None:
        self._app = app
        self._failures = failures

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        correlation_id = _correlation_id(scope)
        scope.setdefault("state", {})["correlation_id"] = correlation_id
        status, started = 0, time.perf_counter()
        whole = left = False  # whether the body is complete; whether the client disconnected before that

        async def listen() -> Message:
            nonlocal whole, left
            message = await receive()
            left = left or (message["type"] == "http.disconnect" and not whole)
            whole = whole or (message["type"] == "http.request" and not message.get("more_body", False))
            return message

        async def answer(message: Message) -> None:
            nonlocal status
            if message["type"] == "http.response.start":
                status = message["status"]
                message["headers"] = [*message["headers"], (CORRELATION_HEADER, str(correlation_id).encode())]
            await send(message)

        method = metrics.method(scope["method"])
        with (
            bound(correlation_id=correlation_id),
            metrics.HTTP_ACTIVE.track_inprogress(),
            _span(scope, method, correlation_id),
        ):
            try:
                await self._app(scope, listen, answer)
            except asyncio.CancelledError:
                if not status:  # the server cancels requests that outlast its drain, and would respond 500
                    await problem(503, STOPPING, headers=LATER)(scope, receive, answer)
                raise
            except Exception as error:
                if status and not left:
                    raise
                if not left:
                    await (await of_bug(Request(scope), error))(scope, receive, answer)
            finally:
                if left:  # no client reads the response, and the error is not the service's
                    status = CLIENT_LEFT
                    get_logger().info("the client disconnected before its request was complete")
                route = _template(scope)
                seconds = time.perf_counter() - started
                metrics.HTTP_DURATION.labels(route, method, status).observe(seconds, tracing.exemplar())
                self._failures.record(scope, route, method, status)
                found: tracing.Attributes = {"http.route": route, "http.response.status_code": status}
                failure = f"responded {status}" if status >= 500 else None
                tracing.annotate(found, name=f"{method} {route}", error=failure)


def _template(scope: Scope) -> str:
    """The route's path. Only FastAPI's own part of the scope has the prefixes with which its router was included."""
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


class BodyLimit:
    """Answers 413 if a body exceeds the limit: before it is read, if its declared size is too large.

    A POST to one of the paths in `exempt` is left to its endpoint's own limit.
    """

    def __init__(self, app: ASGIApp, exempt: Collection[str] = ()) -> None:
        self._app = app
        self._exempt = {path.removesuffix("/") + end for path in exempt for end in ("", "/")}

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["path"] in self._exempt and scope["method"] == "POST":
            return await self._app(scope, receive, send)
        declared = dict(scope["headers"]).get(b"content-length", b"0")
        if declared.isdigit() and int(declared) > MAX_BODY_BYTES:
            return await problem(413, TOO_LONG)(scope, receive, send)
        read = 0

        async def counted() -> Message:
            nonlocal read
            message = await receive()
            read += len(message.get("body", b""))
            if read > MAX_BODY_BYTES:
                raise HTTPException(413, TOO_LONG)
            return message

        return await self._app(scope, counted, send)
