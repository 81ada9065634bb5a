"""The examples of docs/how-to/streaming.md work through the edge and in a browser, in a copy of the checkout."""

import asyncio
import json
import os
import re
from collections import Counter

import aiohttp
import pytest

from outside.checkout import copied, python, run
from outside.shop import Shop
from quicksand.base.checkout import CHECKOUT
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.native import NativeStack, free_base
from web_pages.chromium import chromium

pytestmark = pytest.mark.phase("no_stack")

PAGE = (CHECKOUT / "docs" / "how-to" / "streaming.md").read_text()
NAME = f"{os.environ.get('TEST_STACK', 'tests')}-streaming"
PINGS = 11  # they take longer than the edge's timeouts for a server and for a client
EDGE_STREAMS = 600
MORE = """
PAGE = 2

@router.get("/exports/endless")
async def endless() -> AsyncIterator[int]:
    while True:
        yield 1
        await asyncio.sleep(1)
"""


def blocks(language: str) -> str:
    return "\n\n".join(re.findall(rf"^```{language}\n(.*?)^```", PAGE, re.MULTILINE | re.DOTALL))


@pytest.fixture(scope="module")
def copy(tmp_path_factory):
    with copied(tmp_path_factory.mktemp("streaming")) as checkout:
        app = checkout / "services/order/order/app.py"
        app.with_name("streams.py").write_text(blocks("python") + MORE)
        routers = re.sub(r"(Http\(.*)\)", r"\1, streams.router, max_streams=350)", app.read_text())
        app.write_text(routers.replace("import api,", "import api, streams,"))
        python(checkout, "-m", "quicksand.dev.generate")
        variables = {"RUNTIME": "native", "STACK": NAME, "BASE_PORT": str(free_base()), "REPLICAS": "2"}
        NativeStack(NAME).down(volumes=True)
        try:
            run(checkout, "make", "up", variables=variables)
            yield checkout
        finally:
            NativeStack(NAME).down(volumes=True)


@pytest.fixture
async def session(copy):
    async with aiohttp.ClientSession(NativeStack(NAME).url("edge"), connector=aiohttp.TCPConnector(limit=0)) as session:
        yield session


@pytest.fixture
def shop(session):
    return Shop(session, NativeStack(NAME).url("edge"), Tokens.load(NAME))


async def test_the_export_has_every_order_of_the_caller(shop, session):
    items = {await shop.stock_up(): 1}
    placed = [await shop.place("ann", items) for _ in range(5)]
    headers = Tokens.load(NAME).header("ann") | {"X-Consistency-Token": placed[-1].headers["x-consistency-token"]}
    async with session.get("/orders/exports/csv", headers=headers) as response:
        ids = [line.split(",")[0] for line in (await response.text()).splitlines()]
    assert ids == ["id", *sorted(each.json()["id"] for each in placed)]


async def test_event_streams_leave_room_at_the_edge(shop, session):
    tokens, held = Tokens.load(NAME), []
    for number in range(EDGE_STREAMS + 5):
        headers = tokens.header(f"caller{number % 20}") | {"Accept": "text/event-stream"}
        held.append(await session.get("/orders/exports/endless", headers=headers))
    await shop.placed("cy", {await shop.stock_up(): 1})
    for response in held:
        response.close()
    assert Counter(response.status for response in held) == {200: EDGE_STREAMS, 503: 5}


async def test_a_quiet_stream_lasts_until_a_deployment_and_the_browser_reconnects(shop, session, copy, tmp_path):
    order = await shop.placed("bob", {await shop.stock_up(): 1}, token="tok_3ds")
    path, tokens = f"/orders/{order}/status", Tokens.load(NAME)
    bob = tokens.header("bob")
    async with session.get(path, headers=tokens.header("eve")) as foreign:
        assert foreign.status == 404
    async with (
        chromium(tmp_path) as page,
        session.get(path, headers=bob) as quiet,
        session.get("/orders/exports/endless", headers=bob) as download,
    ):
        await page.open(f"{NativeStack(NAME).url('edge')}/products")
        await page.until("location.pathname == '/products'")
        token = json.dumps(bob["Authorization"].split()[1])
        await page.run(f"{blocks('js')}; var seen = []; void followOrder('{path}', () => {token}, (s) => seen.push(s))")
        for _ in range(PINGS):
            assert await quiet.content.readuntil(b": ping\n\n")
        assert await page.run("seen") == ["pending"]
        for instance in ("order", "order-2"):
            await asyncio.to_thread(python, copy, "-m", "quicksand", "restart", instance, "--stack", NAME)
        await quiet.read()
        with pytest.raises(aiohttp.ClientPayloadError):
            await download.read()
        await page.until("seen.length > 1")
        await shop.cancel("bob", order)
        await page.until("seen.at(-1) == 'cancelled'")
