"""Completes an OpenAPI operation with what the chassis handles outside FastAPI: the token, headers and body limits."""

from typing import Any

from fastapi.dependencies.utils import get_dependant
from fastapi.routing import RouteContext

from chassis.data import consistency
from chassis.http import idempotency
from chassis.http.attempts import SERVED_BY_HEADER
from chassis.http.decorators import ANONYMOUS, KEYED
from chassis.http.dependencies import authentication_of, is_query, scopes_of, walk
from chassis.http.middleware import MAX_BODY_BYTES

TEXT = {"type": "string"}
UUID = {"type": "string", "format": "uuid"}
KEY_HEADER = {
    "name": idempotency.HEADER,
    "in": "header",
    "required": True,
    "description": "Unique for each command. A retry with the same key and content gets the first response.",
    "schema": {"type": "string", "minLength": 1, "maxLength": idempotency.MAX_LENGTH},
}
TOKEN_HEADER = {
    "name": consistency.HEADER,
    "in": "header",
    "required": False,
    "description": "The token from a command's response. The read then includes that write (read-your-writes).",
    "schema": TEXT,
}
CORRELATION = {"X-Correlation-Id": {"description": "The request's ID in logs and traces.", "schema": UUID}}
BUILT_IN = ("fastapi.", "chassis.http.dependencies")  # dependencies from these modules never check a token
BODY = "JSON in UTF-8, not compressed, at most {limit} bytes. No duplicate keys, no integer beyond 2^53 - 1."


def complete(operation: dict[str, Any], route: RouteContext) -> None:
    """Add the security requirements, the body's description, and the headers of the request and of its response."""
    is_read = is_query(route.methods, route.dependant)
    if "requestBody" in operation:
        limit = MAX_BODY_BYTES if route.max_body_size is None else route.max_body_size
        about = BODY if "application/json" in operation["requestBody"].get("content", ()) else "At most {limit} bytes."
        operation["requestBody"] = {"description": about.format(limit=limit), **operation["requestBody"]}
    if not getattr(route.endpoint, ANONYMOUS, False):
        operation["security"] = _security(route, operation.get("security", []))
    for parameter in operation.get("parameters", []):
        if parameter["in"] == "query" and not parameter["required"]:
            parameter["allowEmptyValue"] = True  # the chassis treats an empty value as absent
    added = [*([KEY_HEADER] if getattr(route.endpoint, KEYED, None) else []), *([TOKEN_HEADER] if is_read else [])]
    if added:
        operation["parameters"] = [*operation.get("parameters", []), *added]
    headers = dict(CORRELATION)
    if is_read:
        headers[SERVED_BY_HEADER] = {"description": "The database node or cache that served it.", "schema": TEXT}
    else:
        headers[consistency.HEADER] = {"description": "Send it with reads that need this write.", "schema": TEXT}
    success = next(iter(operation["responses"].values()))  # FastAPI lists the success response first
    success["headers"] = {**success.get("headers", {}), **headers}


def _security(route: RouteContext, declared: list[dict[str, list[str]]]) -> list[dict[str, list[str]]]:
    """Return the operation's security requirements, of which a request must meet one.

    If a custom authentication function takes the whole `Request`, we assume that it also accepts bearer tokens.
    """
    scopes = sorted({scope for each in walk(route.dependant) for scope in scopes_of(each)})
    if (authenticate := authentication_of(route.dependant)) is None:
        return [own | {"bearer": scopes} for own in declared or [{}]]
    parts = walk(get_dependant(path=str(route.path), call=authenticate))
    own_parts = (each for each in parts if not str(each.call.__module__).startswith(BUILT_IN))
    bearer = [{"bearer": scopes}] if any(each.request_param_name for each in own_parts) else []
    return bearer + [{name: sorted({*listed, *scopes}) for name, listed in own.items()} for own in declared]
