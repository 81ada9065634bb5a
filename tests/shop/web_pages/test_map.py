"""The computed map of projects of every size: nothing overlaps, and every declared part is on it."""

import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import asdict
from pathlib import Path
from typing import Any

import pytest
from aiohttp import web
from aiohttp.test_utils import TestServer

from large.growth import NAMES
from quicksand.control_room.app import PAGE
from quicksand.control_room.sentence import Sentences
from quicksand.control_room.snapshot import Flow, Instance, Lane, Node, Outside, Seen
from quicksand.control_room.verification import VerifyResult
from web_pages.accessibility import violations
from web_pages.chromium import Page
from web_pages.conftest import Keep

SIZES = {"wide": (1440, 900), "narrow": (360, 780)}
# Services (external with a star, with their simulators after a colon), and lanes with their event types.
PROJECTS = {
    "none": ("", ""),
    "one": ("booking", ""),
    "two": ("booking slot", "booking>slot:cancelled,expired,requested slot>booking:held,refused"),
    "seven": (
        "booking:fraud,weather slot room:locks,heating housekeepingplanner invoice:locks loyalty audit crm* pager*",
        (
            "booking>slot:requested slot>booking:held booking>room:confirmed room>booking:assigned,unavailable"
            " room>housekeepingplanner:assigned,vacated,unavailable,repaired slot>room:held invoice>loyalty:paid"
            " booking>invoice:confirmed invoice>invoice:overdue booking>booking:expired booking>crm:confirmed"
            " crm>loyalty:merged housekeepingplanner>room:a_very_long_name_of_an_event_type"
        ),
    ),
}
# Pairs of words, boxes, dots and lanes that cover each other, and words that leave their box or the map.
CLASHES = """(() => {
    const all = (selector) => [...document.querySelectorAll(`#map svg ${selector}`)]
        .map((each) => [each.textContent || each.outerHTML, each.getBoundingClientRect()])
        .filter(([, box]) => box.width);
    const meet = ([, a], [, b]) =>
        a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 3 && b.top < a.bottom - 3;
    const within = (a, b) =>
        a.left > b.left - 1 && a.right < b.right + 1 && a.top > b.top - 1 && a.bottom < b.bottom + 1;
    const [texts, boxes] = [all('text'), all('.box')];
    const pairs = (some, others) =>
        some.flatMap((one) => others.filter((other) => one !== other && meet(one, other)).map((other) => [one, other]));
    return [
        ...pairs(texts, [...texts, ...all('.track'), ...all('.dot'), ...all('.disk')]), ...pairs(boxes, boxes),
        ...pairs(texts, boxes).filter(([text, box]) => !within(text[1], box[1])),
        ...texts.filter(([, box]) => !within(box, all('')[0][1])).map((text) => [text, ['the margin']]),
    ].map(([one, other]) => `${one[0]} | ${other[0]}`);
})()"""


def declared(services: str, lanes: str) -> dict[str, Any]:
    found = {}
    for word in services.split():
        name, _, calls = word.partition(":")
        external = name.endswith("*")
        found[name.rstrip("*")] = {
            "external": external,
            "paths": [] if external else [f"/{name}s"],
            "simulators": calls.split(",") if calls else [],
        }
    return {
        "name": "hotel",
        "subject": "booking",
        "subjects": "bookings",
        "services": found,
        "simulators": {name: "a third party" for service in found.values() for name in service["simulators"]},
        "lanes": {
            lane: [f"{lane.partition('>')[0]}.{type_}" for type_ in types.split(",")]
            for lane, _, types in (word.partition(":") for word in lanes.split())
        },
    }


def busy(system: dict[str, Any]) -> dict[str, Any]:
    """The stream's document while the last service is down, and every second lane has a backlog."""
    own = [name for name, service in system["services"].items() if not service["external"]]
    lanes = {name: Lane([40, 25, 60, 31] if n % 2 == 0 else [0] * 4, [], 12) for n, name in enumerate(system["lanes"])}
    seen = Seen(
        services={name: [Instance(name, "gone" if name == own[-1] else "ready", 120)] * 2 for name in own},
        external={name: Outside("gone") for name in system["services"] if name not in own},
        simulators=dict.fromkeys(system["simulators"], Outside("ready")),
        requests=120,
        nodes=[Node("postgres-1", "ready", leads=True), Node("postgres-2", "ready")],
        broker=Outside("ready"),
        redis=Outside("ready"),
        flow=Flow(lanes=lanes, calls=dict.fromkeys(own[:3], 30), started=Lane([], [], 20)),
    )
    return {
        "now": 0,
        "system": system,
        "seen": asdict(seen),
        "sentence": Sentences().say(seen)._asdict(),
        "visitors": {"per_second": 0},
        "run": None,
        "books": asdict(VerifyResult()),
        "failures": [],
        "running": [],
    }


@asynccontextmanager
async def staged(state: dict[str, Any], own: Path = PAGE / "default") -> AsyncIterator[str]:
    """The address of the page with the project's page files in `own`, whose stream sends this."""

    async def stream(_: web.Request) -> web.Response:
        return web.Response(text=f"retry: 500\ndata: {json.dumps(state)}\n\n", content_type="text/event-stream")

    app = web.Application()
    app.add_routes(
        [
            web.get("/room/stream", stream),
            web.static("/room/page", PAGE),
            web.static("/room/extension", own),
        ]
    )
    async with TestServer(app, host="127.0.0.1") as server:
        yield str(server.make_url("/room/page/room.html"))


@pytest.mark.parametrize("name", PROJECTS)
async def test_every_declared_part_has_a_place_of_its_own(page: Page, keep: Keep, name: str) -> None:
    system = declared(*PROJECTS[name])
    parts = {*system["services"], *system["simulators"], "edge", "broker", "redis", "postgres-1", "postgres-2"}
    async with staged(busy(system)) as url:
        await page.open(url)
        for screen, size in SIZES.items():
            await page.screen(size)
            width = 1000 if screen == "wide" else 350
            await page.until(f"document.querySelector('#map svg')?.viewBox.baseVal.width === {width}")
            keep(f"map-{name}-{screen}", await page.picture(size, whole=True))
            assert await page.run(CLASHES) == []
            assert {
                *await page.run("[...document.querySelectorAll('[data-part]')].map((one) => one.dataset.part)")
            } == parts
            assert await page.run("document.querySelectorAll('#map .arrow').length") == len(system["lanes"])
            assert await page.run("document.documentElement.scrollWidth") <= size[0]
        for part in parts:
            await page.click(f"[data-part='{part}']")
            assert await page.run("document.querySelector('#part[open] h2 + p').innerText")
            await page.press("Escape")


async def test_thirty_services_stand_in_a_grid_with_their_backlogs(page: Page, keep: Keep) -> None:
    names = NAMES[:30]
    lanes = [f"{names[n - back]}>{name}:done" for n, name in enumerate(names) for back in (1, 3)]
    system = declared(f"{' '.join(names)}:locks,heating crm*", " ".join(lanes))
    async with staged(busy(system)) as url:
        await page.open(url)
        for screen, size in SIZES.items():
            await page.screen(size)
            width = 1000 if screen == "wide" else 350
            await page.until(f"document.querySelector('#map svg')?.viewBox.baseVal.width === {width}")
            keep(f"map-thirty-{screen}", await page.picture(size, whole=True))
            assert await page.run(CLASHES) == []
            assert await page.run("document.querySelectorAll('[data-part]').length") == 38
            assert (await page.run("document.querySelector('#map').textContent")).count("156 pending") == 27


async def test_moving_dots_do_not_force_a_layout_each(page: Page) -> None:
    """The browser often shares its CPU with the stack."""

    async def layouts() -> float:
        metrics = (await page.tell("Performance.getMetrics"))["metrics"]
        return float(next(each["value"] for each in metrics if each["name"] == "LayoutCount"))

    async with staged(busy(declared(*PROJECTS["two"]))) as url:
        await page.tell("Performance.enable")
        await page.open(url)
        await page.until("document.querySelector('#map .track')")
        await page.run("window.track = document.querySelector('#map .track')")
        await page.run("import('/room/page/dots.js').then(({ travel }) => setInterval(travel, 100, track, 9))")
        await page.until("document.querySelectorAll('#map .grain').length > 50")
        await page.run("window.drawn = 0; (function count() { drawn += 1; requestAnimationFrame(count); })()")
        before = await layouts()
        await page.until("drawn > 60")
        assert await layouts() - before < 3 * await page.run("drawn")


async def test_five_postgres_nodes_have_a_place_each(page: Page, keep: Keep) -> None:
    state = busy(declared(*PROJECTS["two"]))
    state["seen"]["nodes"] = [asdict(Node(f"postgres-{n}", "ready", leads=n == 4)) for n in range(1, 6)]
    async with staged(state) as url:
        await page.open(url)
        for screen, size in SIZES.items():
            await page.screen(size)
            width = 1000 if screen == "wide" else 350
            await page.until(f"document.querySelector('#map svg')?.viewBox.baseVal.width === {width}")
            keep(f"map-five-nodes-{screen}", await page.picture(size, whole=True))
            assert await page.run(CLASHES) == []
            assert await page.run("document.querySelectorAll('[data-part^=postgres]').length") == 5
        await page.click("[data-part='postgres-5']")
        assert "Postgres node" in await page.run("document.querySelector('#part[open] h2 + p').innerText")


async def test_a_phone_has_a_button_on_its_first_screen_and_a_term_explains_itself(page: Page) -> None:
    async with staged(busy(declared(*PROJECTS["two"]))) as url:
        await page.screen(SIZES["narrow"])
        await page.tell("Emulation.setFocusEmulationEnabled", enabled=True)
        await page.open(url)
        await page.until("document.querySelector('#one')?.innerText === 'Start a booking'")
        assert await page.run("document.querySelector('#one').getBoundingClientRect().bottom < innerHeight / 2")
        assert await violations(page) == []
        await page.run("document.querySelector('#map [data-term=vhost]').focus()")
        await page.until("document.querySelector('#tip:not([hidden])')?.innerText.includes('RabbitMQ namespace')")
        await page.press("Escape")
        await page.until("document.querySelector('#tip').hidden")


@pytest.mark.parametrize(
    ("script", "selector", "said"),
    [
        ('export const words = { start: "Book a slot" };', "#traffic-title", "Book a slot"),
        ("export const words = {", "#failures", "project.js failed: SyntaxError"),
    ],
)
async def test_a_projects_script_is_used_or_its_error_is_shown(
    page: Page, tmp_path: Path, script: str, selector: str, said: str
) -> None:
    (tmp_path / "page").mkdir()
    (tmp_path / "page" / "project.js").write_text(script)
    async with staged(busy(declared(*PROJECTS["two"])), tmp_path / "page") as url:
        await page.open(url)
        await page.until("document.querySelector('#map svg')")
        assert said in await page.run(f"document.querySelector('{selector}').innerText")
