"""Rejects at the start what FastAPI accepts, but a service could not serve."""

from collections.abc import Collection, Sequence

from fastapi.routing import APIRoute, iter_route_contexts
from starlette.routing import BaseRoute, Mount, WebSocketRoute

from chassis.http.dependencies import needs_service_route
from chassis.http.routes import ServiceRoute


def check_routes(routes: Sequence[BaseRoute], *, mounted: bool = False) -> None:
    """Raises `TypeError` for the first route that could only fail."""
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


def check_handlers(handled: Collection[object]) -> None:
    """Raises `TypeError` for a handler of all errors, which Starlette would never call here."""
    if Exception in handled or 500 in handled:
        raise TypeError(
            "`exception_handlers` has a handler for `Exception` or 500, but the chassis responds to unexpected errors:"
            " handle a specific class"
        )
