"""The fault-injection agent ends its faults at a deadline. Its container engine is a stand-in that records requests."""

import asyncio
import tempfile
from collections.abc import AsyncIterator

import aiohttp
import pytest
from aiohttp import web

from quicksand.runtimes.docker.containers import LABEL
from quicksand.runtimes.remote.agent.engine import Engine

Agent = tuple[Engine, "asyncio.Queue[str]"]


@pytest.fixture
async def agent() -> AsyncIterator[Agent]:
    posted: asyncio.Queue[str] = asyncio.Queue()

    async def respond(request: web.Request) -> web.Response:
        if request.method == "POST":
            posted.put_nowait(request.path)
        if request.path != "/containers/json":
            return web.json_response({"NetworkSettings": {"Networks": {"data": {"Aliases": []}}}})
        labels = {name: {f"{LABEL}.service": name, f"{LABEL}.container-number": "1"} for name in ("payment", "redis")}
        return web.json_response([{"Id": name, "Labels": own} for name, own in labels.items()])

    app = web.Application()
    app.router.add_route("*", "/{path:.*}", respond)
    runner = web.AppRunner(app)
    await runner.setup()
    with tempfile.TemporaryDirectory() as directory:
        await web.UnixSite(runner, f"{directory}/engine").start()
        async with aiohttp.ClientSession(connector=aiohttp.UnixConnector(f"{directory}/engine")) as http:
            yield Engine(http, "ours"), posted
        await runner.cleanup()


async def test_only_a_fault_that_nobody_has_undone_ends_at_its_deadline(agent: Agent) -> None:
    engine, posted = agent
    engine.deadline_seconds = 1.0
    await engine.apply("redis", "stop")
    await engine.apply("redis", "start")
    await engine.apply("payment", "pause")
    await engine.cut("payment", "redis")
    assert sorted([await posted.get() for _ in range(6)]) == [
        "/containers/payment/pause",
        "/containers/payment/unpause",
        "/containers/redis/start",
        "/containers/redis/stop",
        "/networks/data/connect",
        "/networks/data/disconnect",
    ]
