"""What FastAPI does not know of an operation, because the chassis reads and writes it: the token, headers, the body."""

from typing import Any

from fastapi.routing import APIRoute

from chassis.data import consistency
from chassis.http import idempotency
from chassis.http.routes import ANONYMOUS, KEYED, SERVED_BY_HEADER, admin_of, depends_on

TEXT = {"type": "string"}
UUID = {"type": "string", "format": "uuid"}
KEY = {
    "name": idempotency.HEADER,
    "in": "header",
    "required": True,
    "description": "Unique for each command. A retry with the same key and content gets the first response.",
    "schema": {"type": "string", "minLength": 1, "maxLength": idempotency.MAX_LENGTH},
}
SEEN = {
    "name": consistency.HEADER,
    "in": "header",
    "required": False,
    "description": "The token from a command's response. The read then includes that write (read-your-writes).",
    "schema": TEXT,
}
CORRELATION = {"X-Correlation-Id": {"description": "The request's ID in logs and traces.", "schema": UUID}}
BODY = "JSON in UTF-8, not compressed, at most 65536 bytes. No duplicate keys, no integer beyond 2^53 - 1."


def complete(operation: dict[str, Any], route: APIRoute) -> None:
    """Add who may ask, how a body is written, and the headers of the request and of a successful response."""
    reads = "GET" in (route.methods or ())
    if "requestBody" in operation:
        operation["requestBody"] = {"description": BODY, **operation["requestBody"]}
    if not getattr(route.endpoint, ANONYMOUS, False):
        operation["security"] = [{"bearer": ["admin"] if depends_on(route.dependant, admin_of) else []}]
    for parameter in operation.get("parameters", []):
        if parameter["in"] == "query" and not parameter["required"]:
            parameter["allowEmptyValue"] = True  # it counts as absent
    added = [*([KEY] if getattr(route.endpoint, KEYED, None) else []), *([SEEN] if reads else [])]
    if added:
        operation["parameters"] = [*operation.get("parameters", []), *added]
    answered = dict(CORRELATION)
    if reads:
        answered[SERVED_BY_HEADER] = {"description": "The database node or cache that served it.", "schema": TEXT}
    else:
        answered[consistency.HEADER] = {"description": "Send it with reads that need this write.", "schema": TEXT}
    success = operation["responses"][str(route.status_code or 200)]
    success["headers"] = {**success.get("headers", {}), **answered}
