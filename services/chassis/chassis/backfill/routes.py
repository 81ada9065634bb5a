"""Finds a service's routes that write. A request without an idempotency key or an event leaves no other trace."""

import importlib
import pkgutil
from collections.abc import Iterator

from fastapi import APIRouter
from fastapi.routing import APIRoute, iter_route_contexts

from chassis.http.dependencies import is_query

NOT_IMPORTED = {"app", "__main__", "migrations"}


def writing(service: str) -> list[str]:
    """The method and the path of each. Imports the service's modules."""
    routes = (each.original_route for router in _routers(service) for each in iter_route_contexts(router.routes))
    return sorted(
        {
            f"{method} {route.path}"
            for route in routes
            if isinstance(route, APIRoute) and not is_query(route.methods, route.dependant)
            for method in {*(route.methods or ())} - {"HEAD", "OPTIONS"}
        }
    )


def _routers(service: str) -> Iterator[APIRouter]:
    for found in pkgutil.walk_packages(importlib.import_module(service).__path__, f"{service}."):
        if NOT_IMPORTED.isdisjoint(found.name.split(".")[1:]):
            try:
                module = importlib.import_module(found.name)
            except ImportError:  # it needs a development package, so the running service does not use it
                continue
            yield from [each for each in vars(module).values() if isinstance(each, APIRouter)]
