"""CORS at the edge: HAProxy with its real configuration, in front of one small server."""

import asyncio
import subprocess
from contextlib import asynccontextmanager

import aiohttp
import pytest
from aiohttp import web

from outside.waiting import eventually
from quicksand.base.ports import HOST, free_base
from quicksand.runtimes.native import edge, tokens
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.plan import Plan

APP, LOCAL = "https://app.example", "http://localhost:5173"
ALLOWED = "Access-Control-Allow-Origin"
PREFLIGHT = {"Access-Control-Request-Method": "POST", "Access-Control-Request-Headers": "authorization,idempotency-key"}
REQUESTS_OF_AN_ADDRESS = 20_000  # in ten seconds


async def respond(request):
    return web.json_response({}, status=int(request.query.get("status", 200)), headers={"Cache-Control": "max-age=5"})


@asynccontextmanager
async def running(directory, origins, *, rate_limit=REQUESTS_OF_AN_ADDRESS):
    """A function that sends requests to an edge. Only the service `order` has an instance."""
    settings = {} if origins is None else {"edge": {"QS_CORS_ORIGINS": origins}}
    layout, plan = Layout(directory), Plan(free_base(), settings=settings)
    layout.config.mkdir()
    tokens.generate(layout)
    runner = web.ServerRunner(web.Server(respond))
    await runner.setup()
    await web.TCPSite(runner, HOST, 0).start()
    server = f"    server order {HOST}:{runner.addresses[0][1]}\n"
    layout.configure(
        "backends.cfg",
        f"backend payment from service\nbackend notification from service\nbackend order from service\n{server}",
    )
    program = edge.program(layout, plan)
    main = directory / "haproxy.cfg"
    main.write_text(program.files[0].read_text().replace(f"gt {REQUESTS_OF_AN_ADDRESS} ", f"gt {rate_limit} "))
    command = [str(main) if word == str(program.files[0]) else word for word in program.command if word != "-W"]
    haproxy = await asyncio.create_subprocess_exec(*command, env=program.environment, stdout=subprocess.DEVNULL)
    try:
        await eventually(lambda: asyncio.to_thread(program.ready), lambda ready: ready or haproxy.returncode)
        async with aiohttp.ClientSession(f"http://{HOST}:{plan.ports['edge']}") as session:

            async def send(method, path, origin, headers=None, body=None):
                headers = {**({"Origin": origin} if origin else {}), **(headers or {})}
                async with session.request(method, path, headers=headers, data=body) as response:
                    await response.read()
                    return response

            yield send
    finally:
        if haproxy.returncode is None:
            haproxy.kill()
        await haproxy.wait()
        await runner.cleanup()


@pytest.fixture(scope="module")
async def send(tmp_path_factory):
    async with running(tmp_path_factory.mktemp("edge"), f"{APP}, {LOCAL}/,http://[::1]:3000") as send:
        yield send


def listed(response, name):
    return set(response.headers[name].split(", "))


@pytest.mark.parametrize("origin", [APP, LOCAL, "http://[::1]:3000"])
@pytest.mark.parametrize("path", ["/orders", "/payments", "/nothing"])
async def test_the_edge_responds_to_a_preflight_itself(send, origin, path):
    response = await send("OPTIONS", path, origin, PREFLIGHT)
    assert (response.status, response.headers[ALLOWED]) == (204, origin)
    assert {"Authorization", "Idempotency-Key"} <= listed(response, "Access-Control-Allow-Headers")
    assert {"POST", "PUT"} <= listed(response, "Access-Control-Allow-Methods")
    assert "Access-Control-Allow-Credentials" not in response.headers


@pytest.mark.parametrize(
    ("path", "body", "status"),
    [
        ("/orders", None, 200),
        ("/orders?status=500", None, 500),
        ("/orders?status=400", None, 400),
        ("/nothing", None, 404),
        ("/orders", b"x" * 65_537, 413),
        ("/payments", None, 503),
    ],
    ids=lambda value: "large" if isinstance(value, bytes) else None,
)
async def test_a_page_can_read_every_response(send, path, body, status):
    response = await send("POST", path, APP, body=body)
    assert (response.status, response.headers.getall(ALLOWED), response.headers["Vary"]) == (status, [APP], "Origin")
    assert {"Location", "Retry-After", "X-Consistency-Token"} <= listed(response, "Access-Control-Expose-Headers")


async def test_a_page_can_read_the_edges_429(tmp_path):
    async with running(tmp_path, APP, rate_limit=0) as send:
        assert (await send("OPTIONS", "/orders", APP, PREFLIGHT)).status == 204
        response = await send("POST", "/orders", APP)
        assert (response.status, response.headers[ALLOWED], response.headers["Retry-After"]) == (429, APP, "10")


@pytest.mark.parametrize(
    "origin",
    [
        "null",
        "http://app.example",
        "https://app.example:8443",
        "https://app.example.other.example",
        "https://app.exampl",
        "https://app-example",
        "ttps://app.example",
        f"{APP} https://other.example",
        f"{APP},{LOCAL}",
    ],
)
async def test_another_origin_gets_no_permission(send, origin):
    preflight, response = await send("OPTIONS", "/orders", origin, PREFLIGHT), await send("GET", "/orders", origin)
    assert (preflight.status, response.status) == (403, 200)
    assert [each.headers.get(ALLOWED) for each in (preflight, response)] == [None, None]


async def test_the_cache_serves_no_origins_header_to_another(send):
    for origin, allowed in ((LOCAL, [LOCAL]), ("https://other.example", []), (None, []), (APP, [APP])):

        async def after_app(origin=origin):
            await send("GET", "/products", APP)
            return await send("GET", "/products", origin)

        cached = await eventually(after_app, lambda response: response.headers.get("X-Served-By") == "cache")
        assert (cached.headers.getall(ALLOWED, []), cached.headers.getall("Vary")) == (
            allowed,
            ["Origin", "X-Consistency-Token"],
        )


async def test_a_star_allows_every_origin_but_not_the_development_pages(tmp_path):
    async with running(tmp_path, "*") as send:
        assert (await send("GET", "/orders", LOCAL)).headers[ALLOWED] == LOCAL
        token = await send("GET", "/front/token", LOCAL)
        assert (token.status, token.headers.get(ALLOWED)) == (200, None)
        assert (await send("OPTIONS", "/room/drills", LOCAL, PREFLIGHT)).status == 403


async def test_without_the_setting_nothing_is_added(tmp_path):
    async with running(tmp_path, None) as send:
        response = await send("OPTIONS", "/orders?status=405", APP, PREFLIGHT)
        assert (response.status, response.headers.get(ALLOWED), response.headers.get("Vary")) == (405, None, None)
