"""`Http`, the part (pluggable component) of a service that serves the HTTP API."""

import asyncio
from collections.abc import AsyncIterator, Callable, Mapping, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from itertools import product
from typing import Any

from fastapi import APIRouter, FastAPI
from fastapi.routing import APIRoute, RouteContext, iter_route_contexts
from starlette.middleware import Middleware

from chassis.data.metrics import QUERIES_TOTAL
from chassis.http import metrics, problems
from chassis.http.admission import Admission
from chassis.http.authentication import Authenticator
from chassis.http.checks import check_handlers, check_routers
from chassis.http.commands import Commands
from chassis.http.failures import Failures
from chassis.http.keys import TokenSettings
from chassis.http.middleware import (
    OWN_BODY_LIMIT,
    BodyLimit,
    Forwarded,
    LifespanState,
    OuterBodyLimit,
    StartContext,
    Telemetry,
)
from chassis.http.streams import MAX_STREAMS, Streaming, Streams
from chassis.runtime import BaseProcessSettings, HeadAsGet, Part, Server, Shared, Stage
from chassis.runtime.health import Health
from chassis.telemetry.metrics import preset

ERROR_STATUSES = (429, 500, 503)  # each route's metric starts at 0 for these statuses, and for its success status

Handlers = Mapping[Any, Callable[..., Any]]  # keyed by exception class or by status


class Http(Part):
    """The part that serves FastAPI routers. Each route is a `ServiceRoute`, is `anonymous()`, or is a webhook.

    `middleware` and `exception_handlers` work as in `FastAPI(..)`. The middleware runs after load shedding, and before
    authentication. `max_streams` limits the open streamed responses of an instance, and one caller may use a quarter of
    that limit.
    """

    stage = Stage.TRAFFIC
    grace_seconds = 10.0  # the time allowed for stopping; running requests get `server.DRAIN_SECONDS` of it

    def __init__(
        self,
        *routers: APIRouter,
        middleware: Sequence[Middleware] = (),
        exception_handlers: Handlers | None = None,
        max_streams: int = MAX_STREAMS,
    ) -> None:
        """Raises `TypeError` for an unsafe or unusable route or handler, and `ValueError` for a limit below 1."""
        check_routers(routers)
        check_handlers(exception_handlers or {})
        if max_streams < 1:
            raise ValueError(f"`max_streams` is {max_streams}: it must be at least 1")
        self._routers = routers
        self._middleware = middleware
        self._handlers = exception_handlers
        self._streams = Streams(max_streams)
        self._lifespan = AsyncExitStack()

    def join(self, shared: Shared) -> None:
        """Register `Admission`, where other parts add admission checks."""
        self._shared = shared
        settings = shared.get(BaseProcessSettings)
        authenticator = Authenticator(shared.get(TokenSettings), production=settings.environment == "production")
        shared.put(authenticator)
        self._issuer = issuer = authenticator.issuer
        if issuer and (health := shared.find(Health)):
            health.prefers("issuer", lambda: not issuer.failure)
            health.reports("issuer", issuer.fault, ejects=True)
        shared.put(Admission())
        shared.put(Commands(shared))
        _preset(self._routers)

    async def open(self) -> None:
        """Create the application. This runs after every part's `join`, so all checks and middleware are registered."""
        settings = self._shared.get(BaseProcessSettings)
        api = await self._lifespan.enter_async_context(self.application())
        api.add_middleware(StartContext, self._shared.new_context)
        self._server = Server(api, settings.http_host, settings.http_port)

    @asynccontextmanager
    async def application(self) -> AsyncIterator[FastAPI]:
        """Yield the application, inside the lifespans of its routers."""
        check_routers(self._routers)  # a route may have been declared after its router was passed
        api = create_api(self._shared, self._routers, self._middleware, self._handlers, self._streams)
        async with api.router.lifespan_context(api) as state:
            if state:
                api.add_middleware(LifespanState, state)
            yield api

    async def run(self) -> None:
        if self._issuer is None:
            await self._server.serve()
            return
        async with asyncio.TaskGroup() as group:
            fetching = group.create_task(self._issuer.run(), name="issuer")
            await self._server.serve()
            fetching.cancel()

    async def stop(self) -> None:
        self._server.should_exit = True
        self._streams.stop()

    async def close(self) -> None:
        await self._lifespan.aclose()


def create_api(
    shared: Shared,
    routers: Sequence[APIRouter],
    middleware: Sequence[Middleware] = (),
    handlers: Handlers | None = None,
    streams: Streams | None = None,
) -> FastAPI:
    """Create the public application, with problem documents, limited bodies and correlation ids."""
    failures = Failures(shared)
    if health := shared.find(Health):
        health.reports("requests", failures.describe, ejects=True)
    routes = _routes(routers)
    exempt = [str(route.path) for route in routes if getattr(route.endpoint, OWN_BODY_LIMIT, False)]
    streams = Streams() if streams is None else streams
    api = FastAPI(
        docs_url=None,
        redoc_url=None,
        openapi_url=None,
        redirect_slashes=False,
        telemetry={"tracing": False, "metrics": False, "logs": False},  # chassis.http.middleware does this
        middleware=[
            Middleware(Forwarded),
            Middleware(Telemetry, failures),
            *shared.get(Admission).middleware,
            *([Middleware(OuterBodyLimit, exempt, routes), *middleware] if middleware else []),
            Middleware(BodyLimit, exempt, routes),  # after the service's middleware, which thus sees the 413
            Middleware(Streaming, streams),
            Middleware(HeadAsGet),
        ],
    )
    for router in routers:
        api.include_router(router)
    api.state.shared = shared
    api.state.streams = streams
    problems.install(api)
    api.exception_handlers.update(handlers or {})
    return api


def _preset(routers: Sequence[APIRouter]) -> None:
    """Create the metric series, so that they are exported as 0 from the start."""
    metrics.TRANSACTION_RETRIES.labels("http")
    preset(metrics.TOKEN_KEY_FETCHES, ("ok", "failed"))
    preset(metrics.STREAMS_TOTAL, metrics.STREAM_OUTCOMES)
    QUERIES_TOTAL.labels("primary", "primary", "fresh")
    for route in _routes(routers):
        methods = (route.methods or set()) - {"HEAD"}  # HEAD is too rare to justify a histogram for each status
        for method, status in product(methods, (route.status_code or 200, *ERROR_STATUSES)):
            metrics.HTTP_DURATION.labels(route.path, method, status)
            metrics.ROUTE_FAILING.labels(route.path, method)


def _routes(routers: Sequence[APIRouter]) -> list[RouteContext]:
    """Return all routes with their full paths, including those of included routers."""
    found = iter_route_contexts([route for router in routers for route in router.routes])
    return [route for route in found if isinstance(route.original_route, APIRoute)]
