"""Which responses a tool retries, and when it gives up."""

from contextlib import asynccontextmanager

import pytest
from aiohttp import web
from aiohttp.test_utils import RawTestServer

from quicksand.base.errors import StackError
from quicksand.clients import retries
from quicksand.clients.http import ask, session


@asynccontextmanager
async def rejecting(times, status, headers):
    """A function that sends a request to a server which rejects the first ones, and the bodies that it has received."""
    bodies = []

    async def handle(request):
        bodies.append(await request.json())
        return (
            web.json_response({}, status=status, headers=headers) if len(bodies) <= times else web.json_response("ok")
        )

    async with RawTestServer(handle) as server, session(middlewares=[retries.RetryShed()]) as client:
        yield lambda: ask(client, "POST", str(server.make_url("/")), {"a": 1}), bodies


@pytest.mark.parametrize(
    ("status", "headers"),
    [(429, {}), (503, {"Retry-After": "0"}), (503, {"Retry-After": "Tue, 29 Dec 2026 12:00:00 GMT"})],
)
async def test_a_shed_request_is_sent_again_with_its_body(status, headers):
    async with rejecting(2, status, headers) as (send, bodies):
        assert await send() == "ok"
    assert bodies == [{"a": 1}] * 3


@pytest.mark.parametrize(
    ("status", "headers"), [(503, {}), (500, {"Retry-After": "0"}), (409, {}), (429, {"Retry-After": "3600"})]
)
async def test_other_errors_and_a_long_wait_are_reported_at_once(status, headers):
    async with rejecting(1, status, headers) as (send, bodies):
        with pytest.raises(StackError, match=str(status)):
            await send()
    assert len(bodies) == 1


async def test_an_outage_uses_up_the_retries_of_one_request_only(monkeypatch):
    monkeypatch.setattr(retries, "RETRY_SECONDS", 1)
    async with rejecting(100, 429, {}) as (send, bodies):
        with pytest.raises(StackError, match="429"):
            await send()
        assert len(bodies) <= 4
        bodies.clear()
        for _ in range(20):
            with pytest.raises(StackError, match="429"):
                await send()
        assert len(bodies) == 20


async def test_a_server_that_has_recovered_gets_retries_again(monkeypatch):
    async with rejecting(1, 429, {}) as (send, bodies):
        monkeypatch.setattr(retries, "RETRY_SECONDS", 0)
        with pytest.raises(StackError, match="429"):
            await send()
        monkeypatch.undo()
        assert await send() == "ok"
        bodies.clear()
        assert await send() == "ok"
    assert len(bodies) == 2
