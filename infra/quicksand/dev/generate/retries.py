"""Generates HAProxy rules that recognize requests to `@idempotent` routes, the only writes that HAProxy may retry."""

import re
from collections.abc import Iterable, Iterator

from fastapi.routing import RouteContext

from chassis.http.decorators import KEYED

PARAMETER = re.compile(r"(\{[^}]*\})")


def rules(routes: Iterable[RouteContext]) -> Iterator[str]:
    """Yield rules that set `txn.idempotent`, then rules that unset it for overlapping, non-idempotent routes."""
    keyed: set[tuple[str, str]] = set()  # the method and path of each `@idempotent` route
    others: set[tuple[str, str]] = set()
    for route in routes:
        writes = {(method, str(route.path).rstrip("/")) for method in (route.methods or set()) - {"GET", "HEAD"}}
        (keyed if getattr(route.endpoint, KEYED, False) else others).update(writes)
    for method, path in sorted(keyed):
        yield f"http-request set-var(txn.idempotent) bool(true) if {condition(method, path)}"
    for method, path in sorted(others):
        if any(method == keyed_method and _overlap(path, keyed_path) for keyed_method, keyed_path in keyed):
            yield f"http-request unset-var(txn.idempotent) if {condition(method, path)}"


def condition(method: str, path: str) -> str:
    """Return an HAProxy condition that matches a route as the services do: URL-decoded, trailing slash optional."""
    pattern = "".join(map(_pattern, PARAMETER.split(path)))
    return f"{{ method {method} }} {{ path,url_dec -m reg '^{pattern}/?$' }}"


def _pattern(part: str) -> str:
    if PARAMETER.fullmatch(part):
        return ".*" if part.endswith(":path}") else "[^/]+"
    return re.sub(rb"[^\w/-]", lambda byte: rb"\x%02x" % ord(byte[0]), part.encode()).decode()


def _overlap(one: str, other: str) -> bool:
    """Whether some URL path may match both of these route templates."""
    for first, second in zip(one.split("/"), other.split("/"), strict=False):
        if ":path}" in first + second:
            return True
        if first != second and "{" not in first + second:
            return False
    return one.count("/") == other.count("/") or ":path}" in one + other
