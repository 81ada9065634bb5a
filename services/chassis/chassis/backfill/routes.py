"""Finds a service's routes that write. It inspects the code, because a request may leave no trace in the database."""

import importlib
import pkgutil
import re
from collections.abc import Iterator
from pathlib import Path

from fastapi import APIRouter
from fastapi.routing import APIRoute, iter_route_contexts

from chassis.http.dependencies import is_query

# Modules that are not imported here, because importing them has side effects.
NOT_IMPORTED = {"app", "__main__", "migrations"}
DECORATOR = re.compile(r"(\s*)@[\w.]+\.(?:post|put|patch|delete|api_route)\(")


def writing(service: str) -> list[str]:
    """Return `METHOD path`, or else `file:line`, of each route that writes. Imports the service's modules."""
    routes = (each.original_route for router in _routers(service) for each in iter_route_contexts(router.routes))
    named = sorted(
        {
            f"{method} {route.path}"
            for route in routes
            if isinstance(route, APIRoute) and not is_query(route.methods, route.dependant)
            for method in {*(route.methods or ())} - {"HEAD", "OPTIONS"}
        }
    )
    return [*named, *_in_source(service)]


def _in_source(service: str) -> Iterator[str]:
    """Yield `file:line` of the routes that importing cannot find: those in `app.py`, or inside a function."""
    for file in sorted(Path(importlib.import_module(service).__path__[0]).rglob("*.py")):
        for number, line in enumerate(file.read_text(encoding="utf-8", errors="replace").splitlines(), 1):
            if (found := DECORATOR.match(line)) and (found[1] or file.stem in NOT_IMPORTED):
                yield f"{file.name}:{number}"


def _routers(service: str) -> Iterator[APIRouter]:
    for found in pkgutil.walk_packages(importlib.import_module(service).__path__, f"{service}."):
        if NOT_IMPORTED.isdisjoint(found.name.split(".")[1:]):
            try:
                module = importlib.import_module(found.name)
            except ImportError:  # the module needs a development package, so the running service cannot use it
                continue
            yield from [each for each in vars(module).values() if isinstance(each, APIRouter)]
