"""Serves a test's routes through the part `Http`, with load shedding, and without a stack."""

import asyncio
import math
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from types import SimpleNamespace

import aiohttp
from starlette.middleware import Middleware

from chassis.data import Database
from chassis.data.reading import Reads
from chassis.http import Http
from chassis.http.admission import Admission
from chassis.http.authentication import Authenticator, Caller
from chassis.overload.shedding import Shedding
from chassis.runtime import BaseProcessSettings, Shared
from chassis.testing.routes import _bearer
from outside.waiting import until


async def named(header: str | None) -> Caller:
    """The header is the caller's name."""
    return Caller(header or "somebody", "", expires_at=0 if header == "expiring" else math.inf)


@asynccontextmanager
async def site(database: Database, http: Http) -> AsyncIterator[aiohttp.ClientSession]:
    """A client of the running part."""
    shared = Shared()
    with _bearer(None, "") as (tokens, _):
        settings = BaseProcessSettings.model_construct(http_host="127.0.0.1", http_port=0)
        for each in (database, Reads(database), tokens, settings):
            shared.put(each)
        http.join(shared)
    shared.put(SimpleNamespace(caller=named), Authenticator)
    shared.get(Admission).middleware.append(Middleware(Shedding, target_seconds=1))
    responses = []

    async def keep(request, send):
        responses.append(await send(request))
        return responses[-1]

    await http.open()
    running = asyncio.create_task(http.run())
    try:
        await until(lambda: http._server.started)
        url = f"http://127.0.0.1:{http._server.servers[0].sockets[0].getsockname()[1]}"
        async with aiohttp.ClientSession(url, connector=aiohttp.TCPConnector(limit=0), middlewares=[keep]) as client:
            yield client
    finally:
        for response in responses:
            response.close()
        await http.stop()
        await running
        await http.close()
