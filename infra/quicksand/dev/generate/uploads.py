"""Applies a route's `max_body_size`: the edge lets large bodies through, and the service gets disk space for them."""

from collections.abc import Iterable

from fastapi.routing import RouteContext

from chassis.http.middleware import MAX_BODY_BYTES
from chassis.http.spool import MEMORY_BYTES
from quicksand.dev.generate.retries import condition


def rules(routes: Iterable[RouteContext]) -> list[str]:
    """Return HAProxy rules that exempt routes with a larger limit from the edge's limit. Services check the size."""
    return sorted(
        f"http-request set-var(txn.large_body) bool(true) if {condition(method, str(route.path).rstrip('/'))}"
        for route in routes
        if (route.max_body_size or 0) > MAX_BODY_BYTES
        for method in route.methods or ()
    )


def spools(routes: Iterable[RouteContext]) -> bool:
    """Whether any route accepts bodies large enough to be spooled to a temporary file."""
    return any((route.max_body_size or 0) > MEMORY_BYTES for route in routes)
