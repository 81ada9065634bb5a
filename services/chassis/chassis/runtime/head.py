"""Serves HEAD on routes that declare only GET, as FastAPI's routes do. RFC 9110, 9.1, requires both methods."""

import asyncio
from http import HTTPStatus

from starlette.types import ASGIApp, Message, Receive, Scope, Send


class HeadAsGet:
    """ASGI middleware: a HEAD that the application rejects with 405 gets the status and headers of a GET.

    A streamed response is cut off after its headers. Other bodies are passed on, and the ASGI server discards them.
    """

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope.get("method") != "HEAD":
            await self._app(scope, receive, send)
            return
        as_get = {**scope, "method": "GET"}  # copied before the routers change the scope
        rejected = streamed = False

        async def send_unless_rejected(message: Message) -> None:
            nonlocal rejected
            rejected = rejected or message.get("status") == HTTPStatus.METHOD_NOT_ALLOWED
            if not rejected:
                await send(message)

        async def send_without_stream(message: Message) -> None:
            nonlocal streamed
            if streamed:
                await asyncio.sleep(0)  # lets Starlette cancel a generator that never waits
                return
            if message["type"] == "http.response.start":
                scope.update(as_get, method="HEAD")  # outer middleware reads the matched route from `scope`
                streamed = b"content-length" not in dict(message.get("headers", ()))
            await send(message)
            if streamed:  # end the response: the server then reports a disconnect, which stops the body's generator
                await send({"type": "http.response.body", "body": b""})

        await self._app(scope, receive, send_unless_rejected)
        if rejected:
            await self._app(as_get, receive, send_without_stream)
