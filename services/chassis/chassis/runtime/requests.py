"""Normalizes HTTP requests for every server: it ignores trailing whitespace in headers, and a trailing slash."""

import asyncio

from starlette.routing import Router
from starlette.types import Receive, Scope, Send
from uvicorn.protocols.http.httptools_impl import HttpToolsProtocol

ABORT = "quicksand.abort"  # in a request's state: the function that closes its connection at once
SLASH_RETRIED = "quicksand.slash"  # in the scope of a request whose path was tried both ways


class Connection(HttpToolsProtocol):
    """The HTTP protocol of `Server`: uvicorn's, except that it strips trailing whitespace from header values."""

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]  # as uvicorn's
        """Let requests abort their connection, for which ASGI has no message."""
        super().connection_made(transport)
        self.app_state = {**self.app_state, ABORT: transport.abort}

    def on_header(self, name: bytes, value: bytes) -> None:
        """Strip trailing whitespace from a value (RFC 9110, 5.5). The parser strips only leading whitespace."""
        super().on_header(name, value.rstrip(b" \t"))


def ignore_trailing_slash(router: Router) -> None:
    """Serve an unknown path like the same path without, or with, a trailing slash.

    There is no redirect, because many clients repeat a redirected POST without its body, or as a GET.
    """
    unknown = router.default

    async def try_other(scope: Scope, receive: Receive, send: Send) -> None:
        path: str = scope.get("path", "")
        slash = path.endswith("/")
        encoded = slash and not scope.get("raw_path", b"/").endswith(b"/")  # `%2F` is a part of a name
        if scope["type"] != "http" or SLASH_RETRIED in scope or encoded or path == "/":
            return await unknown(scope, receive, send)
        scope[SLASH_RETRIED] = True
        scope["path"] = path[:-1] if slash else f"{path}/"
        return await router.app(scope, receive, send)

    router.redirect_slashes = False
    router.default = try_other
