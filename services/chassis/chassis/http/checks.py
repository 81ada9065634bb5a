"""Rejects at startup the routes and exception handlers that FastAPI accepts, but that cannot work in a service."""

from collections.abc import Collection, Iterable, Sequence

from fastapi.routing import APIRoute, RouteContext, iter_route_contexts
from starlette.routing import BaseRoute, Mount, WebSocketRoute

from chassis.http.decorators import ANONYMOUS
from chassis.http.dependencies import needs_service_route
from chassis.http.middleware import OWN_BODY_LIMIT
from chassis.http.routes import ServiceRoute

UNAUTHENTICATED = (
    "routes of a plain `APIRouter` need no token: use `route_class=ServiceRoute`, or mark them as `@anonymous`"
)


def check_routes(routes: Sequence[BaseRoute], *, mounted: bool = False) -> None:
    """Raise `TypeError` for the first route that cannot work."""
    for route in iter_route_contexts(routes):
        own = route.original_route
        if isinstance(own, WebSocketRoute):
            raise TypeError(f"{own.name} is a WebSocket route, which a service does not serve: use server-sent events")
        if isinstance(own, Mount):
            check_routes(own.routes, mounted=mounted or hasattr(own.app, "state"))
        elif isinstance(own, ServiceRoute):
            if mounted:
                raise TypeError(f"{own.name} is a `ServiceRoute` in a mounted application: use `include_router`")
        elif isinstance(own, APIRoute) and needs_service_route(route.dependant):
            raise TypeError(
                f"{own.name} needs a caller, a query or a transaction, which a plain route does not have:"
                " create its router with `APIRouter(route_class=ServiceRoute)`"
            )


def unauthenticated(routes: Iterable[RouteContext]) -> list[str]:
    """List the plain routes that are not marked as public. Webhooks (`OWN_BODY_LIMIT`) check signatures instead."""
    return [
        f"{method} {route.path}"
        for route in routes
        if not isinstance(route.original_route, ServiceRoute)
        and not any(getattr(route.endpoint, mark, False) for mark in (ANONYMOUS, OWN_BODY_LIMIT))
        for method in sorted(route.methods or ())
    ]


def check_handlers(handled: Collection[object]) -> None:
    """Raise `TypeError` for a catch-all exception handler, which would never be called."""
    if Exception in handled or 500 in handled:
        raise TypeError(
            "`exception_handlers` has a handler for `Exception` or 500, but the chassis responds to unexpected errors:"
            " handle a specific class"
        )
