"""Normalizes HTTP requests: trailing whitespace in header values, and a trailing slash in the path, are ignored."""

import asyncio

from starlette.routing import Router
from starlette.types import Receive, Scope, Send
from uvicorn.protocols.http.httptools_impl import HttpToolsProtocol

ABORT = "quicksand.abort"  # a key in a request's state; the value is a function that closes the connection at once
SLASH_RETRIED = "quicksand.slash"  # a key in the ASGI scope, set once the path is retried with or without a slash


class Connection(HttpToolsProtocol):
    """uvicorn's HTTP protocol, extended to strip trailing whitespace from header values and to allow aborts."""

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]  # as uvicorn's
        """Give requests a function to abort their connection, because ASGI has no message for aborting."""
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
        encoded = slash and not scope.get("raw_path", b"/").endswith(b"/")  # a trailing `%2F` is data, not a separator
        if scope["type"] != "http" or SLASH_RETRIED in scope or encoded or path == "/":
            return await unknown(scope, receive, send)
        scope[SLASH_RETRIED] = True
        scope["path"] = path[:-1] if slash else f"{path}/"
        return await router.app(scope, receive, send)

    router.redirect_slashes = False
    router.default = try_other
