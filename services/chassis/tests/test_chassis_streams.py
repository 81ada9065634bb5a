"""Streamed responses read the database, leak nothing, leave room for other requests, and end when they must."""

import asyncio
import gc
import logging
import random
from collections.abc import AsyncIterator

import aiohttp
import pytest
from chassis_kit import Thing, make
from chassis_site import site
from fastapi import APIRouter, BackgroundTasks
from fastapi.responses import StreamingResponse
from fastapi.sse import EventSourceResponse
from prometheus_client import REGISTRY
from sqlalchemy import text
from starlette.middleware import Middleware
from starlette.middleware.base import BaseHTTPMiddleware

from chassis.data.ids import uuid7
from chassis.data.reading import LATE_READS, LATE_READS_PER_CALLER, Reads
from chassis.http import CurrentChanges, CurrentQuery, CurrentReading, FreshQuery, Http, ServiceRoute
from chassis.overload.shedding import START
from outside.waiting import until

ONE, ID = text("SELECT 1"), uuid7()
KINDS = ("/returned", "/events", "/lines", "/reading")
router = APIRouter(route_class=ServiceRoute)
queries = []


async def script(query, then: str) -> AsyncIterator[str]:
    """Read once, then behave as `then` says."""
    queries.append(query)
    yield f"{await query.scalar(ONE)}\n"
    if then == "idle":
        await asyncio.Event().wait()
    if then == "fail":
        await query.execute(text("SELECT 1 / 0"))
    while then == "poll":
        await query.execute(text("SELECT pg_sleep(0.001)"))
        yield f"{getattr(await query.get(Thing, ID), 'label', None)}\n"
    while then == "flood":
        yield "x" * 60_000 + "\n"


@router.get("/returned")
async def returned(query: CurrentQuery, then: str = "") -> StreamingResponse:
    await query.get(Thing, ID)
    return StreamingResponse(script(query, then), media_type="text/csv")


@router.get("/lines")
@router.api_route("/events", methods=["GET", "POST"], response_class=EventSourceResponse)
async def generated(query: FreshQuery, then: str = "") -> AsyncIterator[str]:
    async for line in script(query, then):
        yield line


@router.get("/reading", response_class=StreamingResponse)
async def opened_inside(reading: CurrentReading, then: str = "") -> AsyncIterator[str]:
    async with reading.session() as query:
        async for line in script(query, then):
            yield line


@router.get("/halves")
async def halves() -> StreamingResponse:
    async def event():
        yield "data: one"
        await asyncio.sleep(0.05)
        yield " event\n\n"

    return StreamingResponse(event(), media_type="text/event-stream")


@router.post("/command")
async def command(changes: CurrentChanges) -> StreamingResponse:
    make(changes)
    return StreamingResponse(iter(["made"]))


@router.post("/call")
async def call_elsewhere() -> StreamingResponse:
    return StreamingResponse(iter(["called"]))


@router.post("/generate")
async def generate() -> AsyncIterator[int]:
    yield 1


@router.get("/plain")
async def plain(query: CurrentQuery) -> int:
    return await query.scalar(ONE)


@pytest.fixture(params=[False, True], ids=["", "middleware"])
def http(request):
    passing = Middleware(BaseHTTPMiddleware, dispatch=lambda request, call_next: call_next(request))
    return Http(router, middleware=[passing] if request.param else [], max_streams=START)


@pytest.fixture
async def client(lone, http, caplog):
    gc.disable()  # the collector would hide a leak
    try:
        async with site(lone, http) as client:
            yield client
            await client.close()
            await until(lambda: not (http._streams or http._server.server_state.tasks or in_use(lone)))
    finally:
        gc.enable()
    errors = [logging.Formatter().format(each) for each in caplog.get_records("call") if each.levelname == "ERROR"]
    assert not [each for each in errors if "division by zero" not in each]


def in_use(database) -> int:
    return database.engines["api"].pool.checkedout()


async def begun(client, path, caller="somebody", method="GET"):
    response = await client.request(method, path, headers={"Authorization": caller})
    assert response.status == 200
    await response.content.readuntil(b"1")
    return response


async def test_a_stream_reads_its_query_which_is_closed_with_the_request(client, http):
    for path in KINDS * 3:  # the pool has two connections
        await (await begun(client, path)).read()
        await until(lambda: not http._server.server_state.tasks)
        with pytest.raises(RuntimeError, match="this query is closed"):
            await queries[-1].scalar(ONE)


async def test_a_stream_sees_changes_and_survives_the_loss_of_its_connections(client, lone_sql):
    await lone_sql.execute("INSERT INTO things VALUES ($1, 0, 0, 'old')", ID)
    response = await begun(client, "/returned?then=poll")
    await response.content.readuntil(b"old")
    await lone_sql.execute("""
        SELECT pg_terminate_backend(pid) FROM pg_stat_activity
        WHERE datname = current_database() AND pid <> pg_backend_pid();
        UPDATE things SET label = 'new'
    """)
    assert (await response.content.readuntil(b"new")).endswith(b"new")


async def test_idle_streams_hold_no_connection_and_no_admission_but_have_a_limit(client, lone, http):
    labels = {"route": "/events", "method": "GET", "status": "200"}
    before = REGISTRY.get_sample_value("http_server_request_duration_seconds_count", labels)
    held = [await begun(client, f"{path}?then=idle", caller=path) for path in KINDS for _ in range(START // 4)]
    assert in_use(lone) == 0
    assert REGISTRY.get_sample_value("http_server_request_duration_seconds_count", labels) == before + START // 4
    assert await (await client.get("/plain")).json() == 1
    assert await (await client.post("/command")).text() == "made"
    assert await (await client.post("/call")).text() == "called"
    assert (await client.post("/generate")).status == 503
    for path in KINDS:
        assert (await client.get(f"{path}?then=idle", headers={"Authorization": path})).status == 429
        rejected = await client.get(f"{path}?then=flood")
        assert (rejected.status, rejected.headers["X-Unavailable"]) == (503, "streams")
    held.pop().close()
    await until(lambda: len(http._server.server_state.tasks) == len(held))
    await (await begun(client, "/generate", method="POST")).read()
    await begun(client, "/events")


async def test_clients_that_leave_at_any_moment_leak_nothing(client, http):
    chance = random.Random(1)  # noqa: S311  no secret

    async def follow(path):
        async with client.get(path) as response:
            async for _ in response.content.iter_any():
                pass

    async def visit():
        for _ in range(25):
            following = asyncio.create_task(follow(f"{chance.choice(KINDS)}?then={chance.choice(['poll', 'flood'])}"))
            await asyncio.sleep(chance.expovariate(50))
            assert following.cancel()

    await asyncio.gather(*(visit() for _ in range(6)))
    await until(lambda: not http._server.server_state.tasks)
    assert await (await client.get("/plain")).json() == 1


async def test_a_failed_download_is_not_taken_for_complete(client):
    for path in ("/returned", "/lines", "/reading"):
        with pytest.raises(aiohttp.ClientPayloadError):
            await (await client.get(f"{path}?then=fail")).read()


async def test_a_stop_ends_event_streams_and_cuts_the_others_even_if_their_clients_stall(client, http, lone):
    http._streams.drain_seconds = 0.2
    cut = [await begun(client, f"{path}?then=flood") for path in KINDS]
    await until(lambda: all(each.flow.write_paused for each in http._server.server_state.connections))
    assert in_use(lone) == 0
    cut += [await begun(client, "/returned?then=poll"), await begun(client, "/events?then=idle", method="POST")]
    events = await begun(client, "/events?then=idle")
    await http.stop()
    await events.read()
    await until(lambda: not http._server.server_state.tasks)
    for response in cut[:1] + cut[2:]:  # the stalled event stream may end either way
        with pytest.raises(aiohttp.ClientPayloadError):
            await response.read()


async def test_a_quiet_event_stream_has_a_heartbeat_between_events_until_its_token_expires(client, http):
    http._streams.heartbeat_seconds = 0.01
    quiet = await begun(client, "/events?then=idle")
    assert (await quiet.content.readuntil(b": ping\n\n")).endswith(b"\n\n: ping\n\n")
    assert "data: one event\n\n" in await (await client.get("/halves")).text()
    await (await client.get("/events?then=idle", headers={"Authorization": "expiring"})).read()


async def test_head_does_not_run_an_endless_stream(client, http):
    for path in KINDS:
        assert (await client.head(f"{path}?then=poll")).status == 200
    await until(lambda: not http._streams)


async def test_a_background_task_holds_no_slot(lone):
    new, done = APIRouter(route_class=ServiceRoute), asyncio.Event()

    @new.get("/")
    async def export(tasks: BackgroundTasks) -> StreamingResponse:
        tasks.add_task(done.wait)
        return StreamingResponse(iter(["all"]))

    async with site(lone, Http(new, max_streams=1)) as client:
        bodies = [await (await client.get("/")).text() for _ in range(2)]
        done.set()
    assert bodies == ["all", "all"]


async def test_one_callers_slow_reads_leave_room_for_others(client, monkeypatch):
    run_late, running, done = Reads.run_late, [], asyncio.Event()

    def delayed(reads, need, query, caller):
        async def slow(reading):
            running.append(reading)
            await done.wait()
            return await query(reading)

        return run_late(reads, need, slow if caller == "slow" else query, caller)

    monkeypatch.setattr(Reads, "run_late", delayed)
    held = [await client.get("/returned", headers={"Authorization": "slow"}) for _ in range(LATE_READS)]
    await begun(client, "/returned")
    assert len(running) == LATE_READS_PER_CALLER
    done.set()
    assert [await each.text() for each in held] == ["1\n"] * LATE_READS
