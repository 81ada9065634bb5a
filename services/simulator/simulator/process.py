"""Runs a simulator's HTTP server, with a graceful shutdown on SIGTERM."""

import asyncio
import signal
from collections.abc import Callable
from typing import Any

from starlette.applications import Starlette

from chassis.runtime import BaseProcessSettings, HeadAsGet, Server
from chassis.telemetry import get_logger


async def serve(
    app: Any,
    settings: BaseProcessSettings,
    *,
    http: type[asyncio.Protocol] | str = "httptools",
    on_stop: Callable[[], None] = lambda: None,
) -> None:
    """Serve the ASGI application until SIGTERM or SIGINT. `on_stop` runs before requests in flight are drained."""
    # Middleware cannot be added after the first request.
    if isinstance(app, Starlette) and app.middleware_stack is None:
        app.add_middleware(HeadAsGet)
    server = Server(app, settings.http_host, settings.http_port, http)

    def stop() -> None:
        on_stop()
        server.should_exit = True

    for number in (signal.SIGTERM, signal.SIGINT):
        asyncio.get_running_loop().add_signal_handler(number, stop)
    get_logger().info("started", **settings.model_dump(mode="json"))
    await server.serve()
