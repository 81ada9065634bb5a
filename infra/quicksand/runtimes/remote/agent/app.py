"""The HTTP API of the fault-injection agent. The control room reaches the container engine only through this API."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import aiohttp
from fastapi import FastAPI, Request
from fastapi.responses import PlainTextResponse, Response

from chassis.runtime import HeadAsGet
from quicksand.base.errors import StackError
from quicksand.runtimes.remote.agent.engine import Engine, Verb

TIMEOUT_SECONDS = 90.0  # a container may take a minute to stop


def create_app(socket: str, project: str) -> FastAPI:
    """Create the app for a Compose project in the engine at `socket`. On shutdown it heals all network partitions."""
    engine: Engine

    @asynccontextmanager
    async def lifespan(_: FastAPI) -> AsyncIterator[None]:
        nonlocal engine
        timeout = aiohttp.ClientTimeout(total=TIMEOUT_SECONDS)
        async with aiohttp.ClientSession(connector=aiohttp.UnixConnector(socket), timeout=timeout) as http:
            engine = Engine(http, project)
            yield
            await engine.join_all()

    app = FastAPI(lifespan=lifespan, exception_handlers={StackError: _conflict}, openapi_url=None)
    app.add_middleware(HeadAsGet)

    @app.get("/containers")
    async def states() -> dict[str, str]:
        return await engine.states()

    @app.post("/containers/{name}/{verb}")
    async def apply(name: str, verb: Verb) -> None:
        await engine.apply(name, verb)

    @app.put("/cuts/{name}/{server}")
    async def cut(name: str, server: str) -> None:
        await engine.cut(name, server)

    @app.delete("/cuts/{name}")
    async def join(name: str) -> None:
        await engine.join(name)

    return app


async def _conflict(_: Request, error: Exception) -> Response:
    return PlainTextResponse(str(error), 409)
