"""The control room's dashboards, on canned series.

tests/shop/web_pages/test_dashboards.py has a real stack and a browser.
"""

import asyncio
import json
import socket
from types import SimpleNamespace
from xml.etree.ElementTree import fromstring

import aiohttp
import pytest
import uvicorn

from quicksand.base.addresses import dashboards_path
from quicksand.base.errors import StackError
from quicksand.clients.prometheus import Prometheus
from quicksand.control_room.app import create_app
from quicksand.observe.boards import boards
from quicksand.observe.preview import live


@pytest.fixture
def prometheus(monkeypatch):
    """Records the queries, and rejects those that contain `rejects`."""
    state = SimpleNamespace(queries=[], rejects="nothing")

    def get(_, __, *, query, **times):
        state.queries.append({"query": query, **times})
        if state.rejects in query:
            raise StackError("rejected <here>")
        labels = {"service": "order", "dependency": "<b>&", "le": "1"}
        return {"result": [{"metric": labels, "value": [0, "1"], "values": [[times.get("end", 0), "1"]]}]}

    monkeypatch.setattr(Prometheus, "_get", get)
    return state


@pytest.fixture
async def client(prometheus):
    app = create_app(room := SimpleNamespace(places=SimpleNamespace(prometheus="http://127.0.0.1")))
    app.state.room = room
    server = uvicorn.Server(uvicorn.Config(app, lifespan="off", log_config=None, ws="none"))
    with socket.create_server(("127.0.0.1", 0)) as listener:
        serving = asyncio.create_task(server.serve([listener]))
        async with aiohttp.ClientSession(f"http://127.0.0.1:{listener.getsockname()[1]}") as client:
            yield client
        server.should_exit = True
        await serving


async def get(client, path, **options):
    async with client.get(path, **options) as response:
        return SimpleNamespace(status=response.status, text=await response.text())


async def panels(client, uid, **query):
    response = await get(client, f"/room/panels/{uid}", params={"width": 1400, **query})
    parsed = map(fromstring, json.loads(response.text)["panels"])
    return {svg.get("aria-label"): svg for svg in parsed}


@pytest.mark.parametrize("width", [240, 1400])
async def test_every_panel_is_drawn_once_and_fits(client, prometheus, width):
    for board in boards():
        rows = [0, *range(1001, 1001 + len({panel.row for panel in board.panels} - {""}))]
        drawn = [svg for row in rows for svg in (await panels(client, board.uid, row=row, width=width)).values()]
        assert sorted(svg.get("aria-label") for svg in drawn) == sorted(panel.title for panel in board.panels)
        assert max(int(svg.get("width")) for svg in drawn) <= width


async def test_links_keep_the_range_and_select_the_service(client, prometheus):
    drawn = await panels(client, "overview", minutes=60)
    assert drawn["Availability"].find("a").get("href") == "/dashboards/d/services?minutes=60"
    assert "/dashboards/d/services?minutes=60&service=order" in {
        a.get("href") for a in drawn["Component health"].iter("a")
    }
    await panels(client, "services", service="order")
    assert any('service=~"order"' in each["query"] for each in prometheus.queries)
    assert [*await panels(client, "overview", viewPanel=2)] == ["Server errors"]


async def test_a_long_range_has_few_points_and_skips_no_sample(client, prometheus):
    await panels(client, "overview", minutes=1440)
    ranges = [each for each in prometheus.queries if "step" in each]
    assert prometheus.queries[0]["query"].endswith("[86400s:5s]")
    assert {each["step"] for each in ranges} == {240}
    assert any("[245s]" in each["query"] for each in ranges)


async def test_a_failure_is_shown_where_it_occurs(client, prometheus, monkeypatch):
    async def saying(message):
        return [name for name, svg in (await panels(client, "overview")).items() if message in svg.itertext()]

    prometheus.rejects = "verify_invariant_violations"
    assert await saying("rejected <here>") == ["Invariant violations"]
    monkeypatch.setattr(live, "BUDGET_SECONDS", 0)
    assert "Availability" in await saying("Prometheus is too slow")
    prometheus.rejects = ""
    assert "rejected <here>" in (await get(client, "/room/panels/overview?width=900")).text


async def test_a_link_from_another_site_opens_the_page_which_has_no_metrics(client, prometheus):
    foreign = {"Sec-Fetch-Site": "cross-site"}
    for path in ("/dashboards", "/dashboards/", "/dashboards/d/data", "/room/dashboards"):
        assert (await get(client, path, headers=foreign)).status == 200
    assert (await get(client, "/room/panels/overview?width=900", headers=foreign)).status == 403
    assert prometheus.queries == []


@pytest.mark.parametrize(
    ("path", "said"), [("/d/nope", "no dashboard"), ("?service=nope", "no service"), ("?viewPanel=99", "no panel 99")]
)
async def test_a_wrong_address_is_explained(client, path, said):
    response = await get(client, f"/dashboards{path}")
    assert (response.status, said in response.text) == (404, True)


def test_a_project_keeps_its_own_path():
    assert dashboards_path([SimpleNamespace(paths=["/dashboards-2"])], []) == "/dashboards"
    assert dashboards_path([SimpleNamespace(paths=["/dashboards"])], []) == "/room/dashboards"
    assert dashboards_path([], [SimpleNamespace(path="/dashboards/mine")]) == "/room/dashboards"
