"""Rejects at startup the routes and exception handlers that FastAPI accepts, but that are unsafe or cannot work."""

from collections.abc import Collection, Sequence

from fastapi import APIRouter
from fastapi.routing import APIRoute, RouteContext, iter_route_contexts
from starlette.routing import BaseRoute, Host, Mount, WebSocketRoute

from chassis.http.decorators import ANONYMOUS, KEYED
from chassis.http.dependencies import needs_service_route
from chassis.http.middleware import OWN_BODY_LIMIT
from chassis.http.replays import Replays
from chassis.http.routes import ServiceRoute

PUBLIC = (ANONYMOUS, OWN_BODY_LIMIT)


def check_routers(routers: Sequence[APIRouter]) -> None:
    """Raise `TypeError` for the first route that cannot work, or that checks no token without being `anonymous`."""
    routes = [route for router in routers for route in router.routes]
    _check_routes(routes)
    for route in iter_route_contexts(routes):
        _require_mark(route)
    if any(True for router in routers for _ in router._iter_low_priority_routes()):  # noqa: SLF001  FastAPI lists them nowhere else
        raise TypeError(
            "`router.frontend` would serve its files without a token:"
            " use `router.mount(path, anonymous(StaticFiles(directory=.., html=True)))`"
        )


def _check_routes(routes: Sequence[BaseRoute], *, mounted: bool = False) -> None:
    for route in iter_route_contexts(routes):
        own = route.original_route
        if isinstance(own, WebSocketRoute):
            raise TypeError(f"{own.name} is a WebSocket route, which a service does not serve: use server-sent events")
        if isinstance(own, Mount):
            _check_routes(own.routes, mounted=mounted or hasattr(own.app, "state"))
        elif isinstance(own, ServiceRoute):
            if mounted:
                raise TypeError(f"{own.name} is a `ServiceRoute` in a mounted application: use `include_router`")
            if hasattr(own.endpoint, KEYED) and "GET" not in (own.methods or ()):
                _require_declared_checks(route)
        elif isinstance(own, APIRoute) and needs_service_route(route.dependant):
            raise TypeError(
                f"{own.name} needs a caller, a query or a transaction, which a plain route does not have:"
                " create its router with `APIRouter(route_class=ServiceRoute)`"
            )


def _require_declared_checks(route: RouteContext) -> None:
    if ambiguous := Replays(route).ambiguous:
        raise TypeError(
            f"{route.name} is `@idempotent`, and the dependency of `{ambiguous[0].name}` may be a permission check or"
            " act on the outside: add it to `dependencies=[..]` if a replay may run it again, or else call it from the"
            " endpoint"
        )


def _require_mark(route: RouteContext) -> None:
    """Only a `ServiceRoute` checks a token. A webhook (`OWN_BODY_LIMIT`) checks a signature instead."""
    own = route.original_route
    if isinstance(own, Mount | Host):
        if not getattr(own.app, ANONYMOUS, False):
            raise TypeError(
                f"the mount {route.path or '/'} would be served without a token: mount `anonymous(app)` if it is"
                " public, or else use routes of `APIRouter(route_class=ServiceRoute)`"
            )
    elif not isinstance(own, ServiceRoute) and not any(hasattr(route.endpoint, mark) for mark in PUBLIC):
        raise TypeError(
            f"{route.path} would be served without a token: declare it on an `APIRouter(route_class=ServiceRoute)`,"
            " which an included router does not inherit, or mark it as `@anonymous` if it is public"
        )


def check_handlers(handled: Collection[object]) -> None:
    """Raise `TypeError` for a catch-all exception handler, which would never be called."""
    if Exception in handled or 500 in handled:
        raise TypeError(
            "`exception_handlers` has a handler for `Exception` or 500, but the chassis responds to unexpected errors:"
            " handle a specific class"
        )
