"""Middleware that admits only requests from the control room's own page, on this host.

Any site that is open in the browser could send requests here, so `Origin` and `Sec-Fetch-Site` are checked (CSRF).
`Host` must be a loopback name, because an attacker's domain can be made to resolve here (DNS rebinding).
"""

import re

from starlette.datastructures import Headers
from starlette.responses import JSONResponse
from starlette.types import ASGIApp, Receive, Scope, Send

LOOPBACK_HOST = re.compile(r"(localhost|127\.0\.0\.1|\[::1\])(:\d+)?", re.IGNORECASE)
SAME_ORIGIN = {None, "same-origin", "none"}  # values of Sec-Fetch-Site; None: not a browser; "none": a typed address
LINKABLE = re.compile(r"/|/room/page/.*|(/room)?/dashboards(/|/d/[^/]+)?")  # paths that other sites may link to
HEADERS = {
    "Cache-Control": "no-store",
    "X-Content-Type-Options": "nosniff",
    "Content-Security-Policy": "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self';"
    " img-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
}


class Guard:
    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        rejection = _rejection(scope) if scope["type"] == "http" else None
        await (rejection or self._app)(scope, receive, send)


def _rejection(scope: Scope) -> JSONResponse | None:
    path, headers, is_read = scope["path"], Headers(scope=scope), scope["method"] in {"GET", "HEAD"}
    host, origin = headers.get("host", ""), headers.get("origin")
    if is_read and path == "/openapi.json":  # public, as when the edge serves it
        return None
    if not LOOPBACK_HOST.fullmatch(host):
        return _problem(421, "the control room serves only loopback host names: use http://localhost")
    is_own = origin in {None, f"http://{host}", f"https://{host}"} and headers.get("sec-fetch-site") in SAME_ORIGIN
    if not is_own and not (is_read and LINKABLE.fullmatch(path)):
        return _problem(403, "the control room rejects cross-origin requests")
    return None


def _problem(status: int, detail: str) -> JSONResponse:
    problem = {"type": "about:blank", "title": "Rejected", "status": status, "detail": detail}
    return JSONResponse(problem, status, media_type="application/problem+json")
