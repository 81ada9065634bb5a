"""An ASGI extension that simulates a lost response by closing the connection, which plain ASGI cannot do."""

from collections.abc import Callable
from typing import cast

from starlette.requests import Request

from chassis.runtime import Connection

EXTENSION = "provider.connection"


class ClosableConnection(Connection):
    """An HTTP connection that puts its `close` function into the scope of every request."""

    def on_message_begin(self) -> None:
        """Add the extension to the new scope. The HTTP parser calls this when a request begins."""
        super().on_message_begin()
        self.scope["extensions"] = {EXTENSION: {"close": self.transport.close}}


async def hang_up(request: Request) -> None:
    """Close the connection and wait until it is closed. Any later response is discarded."""
    close = cast("Callable[[], None]", request.scope["extensions"][EXTENSION]["close"])
    close()
    while (await request.receive())["type"] != "http.disconnect":
        pass
