"""What follows from a route's `max_body_size`: the edge passes its bodies on, and its service gets a disk for them."""

from collections.abc import Iterable

from fastapi.routing import RouteContext

from chassis.http.middleware import MAX_BODY_BYTES
from chassis.http.spool import MEMORY_BYTES
from quicksand.dev.generate.retries import condition


def rules(routes: Iterable[RouteContext]) -> list[str]:
    """They exempt these routes from the edge's body limit. The service enforces each route's own."""
    return sorted(
        f"http-request set-var(txn.large_body) bool(true) if {condition(method, str(route.path).rstrip('/'))}"
        for route in routes
        if (route.max_body_size or 0) > MAX_BODY_BYTES
        for method in route.methods or ()
    )


def spools(routes: Iterable[RouteContext]) -> bool:
    """Whether one of them accepts bodies that go to a temporary file."""
    return any((route.max_body_size or 0) > MEMORY_BYTES for route in routes)
