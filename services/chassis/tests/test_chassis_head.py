"""HEAD works wherever GET does, also on FastAPI's plain routes."""

import asyncio
from contextlib import asynccontextmanager

import aiohttp
import pytest
from chassis_site import site
from fastapi import APIRouter, FastAPI, Response
from fastapi.responses import StreamingResponse
from prometheus_client import REGISTRY
from starlette.middleware import Middleware

from chassis.http import Http, anonymous
from chassis.runtime import HeadAsGet, Server
from outside.waiting import until

router, mounted = APIRouter(), FastAPI()
calls = []


@router.post("/plain")
@router.post("/command")
@anonymous
async def command() -> None:
    calls.append("command")


@router.get("/plain")
@router.get("/own")
@mounted.get("/plain")
@anonymous
async def plain() -> str:
    calls.append("plain")
    return "text"


@router.head("/own")
@anonymous
async def own() -> Response:
    return Response(status_code=204)


@router.get("/endless")
@anonymous
async def endless(idle: int) -> StreamingResponse:
    async def lines():
        if idle:
            await asyncio.Event().wait()
        while True:
            yield "line\n"

    return StreamingResponse(lines())


router.mount("/mounted", anonymous(mounted))


@asynccontextmanager
async def alone():
    """As the control room and the simulators use the middleware."""
    app = FastAPI(middleware=[Middleware(HeadAsGet)])
    app.include_router(router)
    server = Server(app, "127.0.0.1", 0)
    serving = asyncio.create_task(server.serve())
    try:
        await until(lambda: server.started)
        async with aiohttp.ClientSession(f"http://127.0.0.1:{server.servers[0].sockets[0].getsockname()[1]}") as client:
            yield client
            await until(lambda: not server.server_state.tasks)
    finally:
        server.should_exit = True
        await serving


@pytest.fixture(params=["service", "alone"])
async def client(request, lone):
    calls.clear()
    async with site(lone, Http(router)) if request.param == "service" else alone() as client:
        yield client


@pytest.mark.parametrize("path", ["/plain", "/plain/", "/mounted/plain"])
async def test_head_has_the_headers_of_get(client, path):
    response = await client.head(path)
    assert (response.status, response.content_length, calls) == (200, len('"text"'), ["plain"])
    assert await (await client.get(path)).json() == "text"


async def test_head_runs_no_command_and_prefers_its_own_route(client):
    assert [(await client.head(path)).status for path in ("/command", "/own", "/none")] == [405, 204, 404]
    assert calls == []


async def test_head_ends_an_endless_stream_and_frees_its_connection(client):
    for idle in (0, 1):
        assert (await client.head(f"/endless?idle={idle}")).status == 200
        assert await (await client.get("/plain")).json() == "text"


async def test_a_service_allows_head_and_counts_it_by_route(lone):
    async with site(lone, Http(router)) as client:
        assert (await client.put("/plain")).headers["Allow"] == "GET, HEAD, POST"
        await client.head("/plain")
    labels = [{*sample.labels.values()} for metric in REGISTRY.collect() for sample in metric.samples]
    assert {"/plain", "HEAD", "200"} in labels
    assert {"/plain", "HEAD", "405"} not in labels
