"""An HTTP server that runs as a task: uvicorn without its signal handling."""

import asyncio
import contextlib
import socket
from collections.abc import Iterator
from typing import Any

import uvicorn
from starlette.applications import Starlette

from chassis.runtime import ticks
from chassis.runtime.requests import Connection, ignore_trailing_slash

DRAIN_SECONDS = 5
# The event loop accepts one connection per listening socket and iteration, and an iteration takes milliseconds under
# load. A spike of new connections would wait in the kernel, where load shedding cannot reject them.
# So the listening socket is duplicated this many times.
ACCEPTED_AT_ONCE = 32


class Server(uvicorn.Server):
    """A uvicorn server for an ASGI application. It runs as a task, and installs no signal handlers."""

    def __init__(self, app: Any, host: str, port: int, http: type[asyncio.Protocol] | str = "httptools") -> None:
        self._exit = asyncio.Event()
        if isinstance(app, Starlette):
            ignore_trailing_slash(app.router)
        super().__init__(
            uvicorn.Config(
                app,
                host=host,
                port=port,
                http=Connection if http == "httptools" else http,
                ws="none",
                lifespan="off",
                access_log=False,
                proxy_headers=False,  # it needs the proxies' addresses; see `chassis.http.middleware.Forwarded`
                reset_contextvars=True,  # else a request can inherit context variables from the previous request
                log_config=None,
                timeout_graceful_shutdown=DRAIN_SECONDS,
                timeout_keep_alive=75,  # longer than the reverse proxy keeps idle connections for reuse
                server_header=False,
            )
        )

    @property
    def should_exit(self) -> bool:
        """Whether the server is stopping. Set it to `True`, in the event loop's thread, to stop the server."""
        return self._exit.is_set()

    @should_exit.setter
    def should_exit(self, value: bool) -> None:
        if value:
            self._exit.set()

    async def main_loop(self) -> None:
        """Renew the header `Date` once a second. uvicorn's own loop wakes ten times as often, to poll `should_exit`."""
        while not await self.on_tick(0):
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(ticks.pause(1)):
                    await self._exit.wait()

    @contextlib.contextmanager
    def capture_signals(self) -> Iterator[None]:
        """Install no signal handlers: the service decides when to stop, and in which order."""
        yield

    async def serve(self, sockets: list[socket.socket] | None = None) -> None:
        """Serve until `should_exit` is set, then drain for up to 5 s. Raises `SystemExit` if the port is taken."""
        with listen(self.config.host, self.config.port) as listener:
            await super().serve([listener.dup() for _ in range(ACCEPTED_AT_ONCE)])


def listen(host: str, port: int) -> socket.socket:
    """Return a TCP socket that is bound to this address. Raises `SystemExit` if it cannot be bound."""
    listener = socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET)
    listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    try:
        listener.bind((host, port))
    except OSError as error:
        listener.close()
        raise SystemExit(f"cannot listen on {host}:{port}: {error.strerror}; free the port or choose another") from None
    return listener
