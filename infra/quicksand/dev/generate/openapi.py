"""Generates an OpenAPI document for each service from its routes, and the merged document that the edge serves."""

import importlib
import inspect
import json
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any

from fastapi import APIRouter, Depends
from fastapi.openapi.utils import get_openapi
from fastapi.routing import APIRoute, RouteContext, iter_route_contexts

from chassis.engines import is_of_engine, members
from chassis.http.decorators import ANONYMOUS
from chassis.http.dependencies import authentication_of
from chassis.http.middleware import OWN_BODY_LIMIT
from chassis.http.routes import ServiceRoute
from quicksand.base.project import PROJECT
from quicksand.base.services import SERVICES
from quicksand.dev.generate import webhooks
from quicksand.dev.generate.headers import TEXT, complete
from quicksand.dev.generate.schema_names import qualified

PATTERNS = ["docs/openapi/*.json"]
PAGES = "infra/edge/pages"
ABOUT = """\
Every error is a problem document (RFC 9457) whose `detail` says what to do. A command responds with an
`X-Consistency-Token`: send it with later queries to read your writes. An unknown query parameter is rejected if it
would filter, sort or paginate, and ignored otherwise. A trailing slash is ignored.
"""
BEARER = {
    "type": "http",
    "scheme": "bearer",
    "bearerFormat": "JWT",
    "description": "`quicksand token me` prints one; `quicksand token me --scope admin` an administrator's.",
}
PROBLEM = {
    "description": "RFC 9457. `detail` says what is wrong and what to do about it.",
    "type": "object",
    "required": ["type", "title", "status", "detail"],
    "properties": {"type": TEXT, "title": TEXT, "status": {"type": "integer"}, "detail": TEXT},
}
ERROR_RESPONSE = {
    "description": "The request was rejected, or failed.",
    "content": {"application/problem+json": {"schema": {"$ref": "#/components/schemas/Problem"}}},
}

Document = dict[str, Any]


@cache  # the edge's generator calls this too, for the merged document's size
def files() -> dict[str, str]:
    documents = {name: document(name) for name in SERVICES}
    return {
        **{f"docs/openapi/{name}.json": _text(found) for name, found in documents.items()},
        f"{PAGES}/openapi.json": _text(merged(documents)),
    }


def merged(documents: dict[str, Document]) -> Document:
    """Merge the services' documents into the one that the edge serves."""
    schemas: Document = {}
    paths: Document = {}
    schemes: Document = {"bearer": BEARER}
    for service, found in qualified(documents).items():
        schemes |= found["components"].get("securitySchemes", {})
        schemas |= found["components"]["schemas"]
        for path, operations in found["paths"].items():
            paths[path] = {method: {"tags": [service], **operation} for method, operation in operations.items()}
    return {
        "openapi": "3.1.0",
        "info": {"title": PROJECT.name.capitalize(), "version": "1", "description": ABOUT},
        "paths": paths,
        "components": {"schemas": schemas, "securitySchemes": schemes},
    }


def document(service: str) -> Document:
    package = importlib.import_module(service)
    routes = sorted(routes_of(service), key=lambda route: (route.path, route.name))
    operations = [(route, method, _for_method(route, method)) for route in routes for method in _methods(route)]
    described = [each for _, _, each in operations]
    found = get_openapi(title=service, version="1", description=package.__doc__, routes=described)
    schemas = found.setdefault("components", {}).setdefault("schemas", {})  # a service may have no routes
    for unused in ("HTTPValidationError", "ValidationError"):  # FastAPI's error schemas; we use `Problem`
        schemas.pop(unused, None)
    schemas["Problem"] = PROBLEM
    found["components"].setdefault("securitySchemes", {})["bearer"] = BEARER
    for route, method, _ in operations:
        operation = found["paths"][route.path_format][method.lower()]
        operation["responses"].pop("422", None)
        operation["responses"]["default"] = ERROR_RESPONSE
        if isinstance(route.original_route, ServiceRoute):
            complete(operation, route)
    of_engine = [path for each in members(service) if is_of_engine(each) for path in getattr(each, "webhook_paths", ())]
    for path, operation in webhooks.operations(Path(package.__path__[0]), ERROR_RESPONSE, of_engine):
        found["paths"].setdefault(path, {})["post"] = operation
    return found


def _text(document: Document) -> str:
    return json.dumps(document, indent=2) + "\n"


def _methods(route: RouteContext) -> list[str]:
    """Return a route's documented methods. HEAD is omitted, because every GET route serves it."""
    return sorted((route.methods or set()) - {"HEAD"}) if route.include_in_schema else []


def _for_method(route: RouteContext, method: str) -> APIRoute:
    """Copy the route with only this method, because FastAPI names a route's schemas after an arbitrary method."""
    options = {name: getattr(route, name) for name in inspect.signature(APIRoute).parameters if hasattr(route, name)}
    if route.stream_item_type is not None:
        del options["response_model"]  # FastAPI then finds the items' type in the return annotation
    if (authenticate := authentication_of(route.dependant)) and not getattr(route.endpoint, ANONYMOUS, False):
        options["dependencies"] = [Depends(authenticate), *options["dependencies"]]
    options["methods"] = [method]
    found = APIRoute(**options)
    name = route.operation_id or route.name
    found.operation_id = name if len(_methods(route)) == 1 else f"{name}_{method.lower()}"
    return found


def routes_of(service: str) -> Iterator[RouteContext]:
    """The routes of every router that a module of the service defines, except those for webhooks."""
    found = {id(member): member for member in members(service) if isinstance(member, APIRouter)}
    listed = [route for router in found.values() for route in iter_route_contexts(router.routes)]
    # A router that is included without a prefix lists its routes twice. Sort, so that the dict below keeps the copy
    # that also has the outer router's dependencies.
    listed.sort(key=lambda route: len(getattr(route, "dependencies", ())))
    routes = {(id(route.original_route), route.path): route for route in listed}.values()
    for route in routes:
        own = route.original_route
        if not isinstance(own, APIRoute) or getattr(own.endpoint, OWN_BODY_LIMIT, False):
            continue
        # A router that is included with a prefix also lists its routes twice. Keep only the copy with the prefix.
        if not any(each.original_route is own and _is_below(each, route) for each in routes):
            yield route


def _is_below(route: RouteContext, other: RouteContext) -> bool:
    """Whether the path of `route` is that of `other` with a prefix."""
    return route.path != other.path and str(route.path).endswith(str(other.path))
