"""The real page and its real server, without a stack: the tests supply the snapshots, drills and checks."""

import asyncio
import socket
import time
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack
from copy import deepcopy
from dataclasses import asdict
from pathlib import Path
from typing import Any

import pytest
import uvicorn

from outside.waiting import eventually
from quicksand.base.checkout import INFRA
from quicksand.base.simulators import SIMULATORS
from quicksand.control_room import drills, poller, room, verification, visitors
from quicksand.control_room.app import create_app
from quicksand.control_room.places import VARIABLES, Places
from quicksand.control_room.snapshot import Alert, Instance, Node, Outside, Seen
from quicksand.drill.offers import Offer
from quicksand.verify.report import Report, Result
from web_pages.accessibility import violations
from web_pages.chromium import Page, tab
from web_pages.conftest import PHONE, Keep
from web_pages.room import OVER, Room

DRILL = "provider-down"
OFFER = Offer(
    name=DRILL,
    title="The card provider is down",
    question="What happens to orders?",
    seen="Charges are retried.",
    cannot="",
    parts=["provider"],
    lasts=True,
    pattern="Circuit breaker",
)
GAP = Result(11, "liveness", {"s longest without an order accepted": 47}, loud=True)
# A headless browser has no tabs in the background.
HIDE = """
    Object.defineProperty(document, 'hidden', {value: %s, configurable: true});
    document.dispatchEvent(new Event('visibilitychange'));
"""
IN_VIEW = """((box) => box.height > 0 && box.top >= 0 && box.bottom <= innerHeight + 1)(
    document.querySelector('%s').getBoundingClientRect())"""


class Stage:
    """Stands in for the stack and the tools."""

    def __init__(self, server: room.Room) -> None:
        self.server = server
        self.report = Report([Result(0, "rest"), Result(11, "liveness")], 0.1)
        self.seen = Seen(
            services={name: [Instance(name, "ready")] for name in ("order", "payment", "notification")},
            requests=1.0,
            nodes=[Node("postgres-1", "ready", leads=True), Node("postgres-2", "ready")],
            broker=Outside("ready"),
            redis=Outside("ready"),
            simulators=dict.fromkeys(SIMULATORS, Outside("ready")),
        )
        self._steps: asyncio.Queue[dict[str, Any]] = asyncio.Queue()

    async def look(self, _: str) -> Seen:
        return deepcopy(self.seen)

    async def verify(self, *_: str) -> dict[str, Any]:
        return self.report.document

    async def play(self, run: drills.Run, _: Path) -> None:
        self.step("fault in")
        while not run.over:
            run.facts.append(await self._steps.get())
            run.over = run.happened("recovered") is not None

    def step(self, what: str, **more: object) -> None:
        self._steps.put_nowait({"what": what, "words": "", "seconds": 1.0, "at": time.time(), **more})

    async def finish(self, page: Page, outcomes: dict[str, int] | None = None) -> None:
        self.step("fault out")
        self.step("recovered", outcomes=outcomes)
        await page.until(OVER)


@pytest.fixture
async def stage(monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Stage]:
    async def nothing(*_: object) -> None: ...

    async def offers(_: str) -> list[dict[str, Any]]:
        return [asdict(OFFER)]

    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        variables = (*VARIABLES.values(), *(one.http.variable for one in SIMULATORS.values()))
        given = {name: "http://" * name.endswith("_URL") + f"127.0.0.1:{closed.getsockname()[1]}" for name in variables}
        stage = Stage(room.Room(Places.load({**given, "QUICKSAND_SECRETS": str(INFRA / "compose" / "secrets")})))
        monkeypatch.setattr(poller.Poller, "look", stage.look)
        monkeypatch.setattr(verification, "run_for_json", stage.verify)
        monkeypatch.setattr(drills, "run_for_json", offers)
        monkeypatch.setattr(drills.Drills, "play", stage.play)
        monkeypatch.setattr(drills.Drills, "repair", nothing)
        monkeypatch.setattr(visitors.TrafficGenerator, "_start", nothing)
        yield stage


@pytest.fixture
async def shown(stage: Stage, page: Page) -> AsyncIterator[Room]:
    """The open page."""
    config = uvicorn.Config(create_app(stage.server), log_config=None, ws="none", timeout_graceful_shutdown=1)
    server = uvicorn.Server(config)
    with socket.create_server(("127.0.0.1", 0)) as listener:
        opened = Room(page, f"http://127.0.0.1:{listener.getsockname()[1]}")
        serving = asyncio.create_task(server.serve([listener]))
        await page.screen((1440, 900))
        await opened.open()
        yield opened
        await page.open("about:blank")
        server.should_exit = True
        await serving


@pytest.mark.parametrize(
    ("outcomes", "said"),
    [
        ({"cancelled (provider unavailable)": 60, "confirmed": 7}, "60 cancelled (provider unavailable), 7 confirmed"),
        (None, "unknown"),
    ],
)
async def test_a_drills_result_has_the_outcomes(stage: Stage, shown: Room, outcomes: Any, said: str) -> None:
    await shown.play(DRILL)
    await stage.finish(shown.page, outcomes)
    assert f"Orders during the drill: {said}." in await shown.text("#course")


async def test_a_warning_is_shown_with_its_text(stage: Stage, shown: Room, keep: Keep) -> None:
    stage.report = Report([Result(0, "rest"), GAP], 0.1, closed="GET /payments got 503")
    await shown.play(DRILL)
    await stage.finish(shown.page, {"confirmed": 12})
    keep("warning", await shown.page.picture((1440, 900)))
    for section in ("#course", "#books"):
        text = await shown.text(section)  # without what is collapsed
        assert "47 s longest without an order accepted" in text
        assert "GET /payments got 503" in text
        assert " hold" not in text
        assert "no long stall" not in text
    assert await violations(shown.page) == []


@pytest.mark.parametrize("cause", ["a cancelled drill", "a check here", "a check elsewhere", "a fault elsewhere"])
async def test_a_result_has_its_time_and_is_marked_once_it_is_outdated(
    stage: Stage, shown: Room, cause: str, monkeypatch: pytest.MonkeyPatch, keep: Keep
) -> None:
    page = shown.page
    await shown.play(DRILL)
    await stage.finish(page)
    assert await page.run(r"/ at \d\d:\d\d:\d\d/.test(document.querySelector('.verdict.good').innerText)")
    assert "Outdated" not in await shown.text("main")
    match cause:
        case "a cancelled drill":
            await shown.play(DRILL)
            await shown.step(OFFER.title)
            monkeypatch.setattr(room, "LEAVE_SECONDS", 0)
            await page.open("about:blank")
            await eventually(lambda: asyncio.sleep(0, stage.server.traffic.per_second), lambda rate: rate == 0)
            await shown.open()
        case "a check here":
            stage.report.of(11).blame("orders stalled", ["47 s"])
            await page.click("#check")
        case "a check elsewhere":
            stage.seen.alerts = [Alert("InvariantViolated", time.time())]
        case "a fault elsewhere":
            stage.seen.figures = {"fault_at": time.time()}
    await page.until("document.querySelector('main').innerText.includes('Outdated: ')")
    await page.until("!document.querySelector('#books h2').innerText.includes('verifying')")
    keep(cause.replace(" ", "-"), await page.picture((1440, 900)))
    assert await page.run("document.querySelectorAll('main .good').length") == 0


async def test_a_rejected_choice_is_reset_and_its_reason_goes_away(shown: Room) -> None:
    await shown.play(DRILL)
    await shown.page.click("[name=card][value=declined]")
    await shown.page.until("document.getElementById('refusal').innerText.includes('a drill needs')")
    await shown.page.until("document.querySelector('[name=card]:checked').value === 'pays'")
    await shown.page.until("document.getElementById('refusal').innerText === ''")


async def test_a_repair_is_acknowledged_and_the_focus_stays_in_the_drill(stage: Stage, shown: Room) -> None:
    page = shown.page
    await shown.play(DRILL)
    await shown.step(OFFER.title)
    await page.run("document.getElementById('repair').focus()")
    await page.press("Enter")
    await page.until("document.activeElement.innerText === 'Repairing…'")
    await stage.finish(page)
    assert await page.run("document.activeElement.id") == "course"


async def test_the_headline_drops_a_fault_when_its_repair_begins(stage: Stage, shown: Room) -> None:
    """A restarted component may serve long before its repair is reported as done."""
    await shown.play(DRILL)
    await shown.says(f"^{OFFER.title}")
    stage.step("repairing")
    await shown.page.until("document.querySelector('#course h2').innerText.includes('repairing')")
    assert (await shown.text("#now")).startswith("Everything works")
    await shown.step("The repair begins")
    await shown.repair()
    assert await shown.text("#repair") == "Repairing…"


@pytest.mark.parametrize(
    ("fields", "said"),
    [
        ({}, "Recovered in 1.0 s from the start of the repair: orders take at most 5 s again."),
        ({"lasts": False}, "Recovered in 1.0 s: orders take at most 5 s again."),
        ({"stand_in": True}, "Recovered in 1.0 s: orders take at most 5 s again."),
    ],
)
async def test_a_recovery_says_what_was_measured(stage: Stage, shown: Room, fields: dict[str, bool], said: str) -> None:
    stage.server.drills.offered[DRILL] |= fields
    await shown.open()
    await shown.play(DRILL)
    await stage.finish(shown.page)
    assert said in await shown.text(".brief")


async def test_the_map_does_not_deny_that_an_unready_instance_runs(stage: Stage, shown: Room) -> None:
    stage.seen.services["order"] = [Instance("order", "waiting", 3)]
    del stage.seen.services["payment"]
    await shown.says("^Order is not ready")
    text = await shown.page.run("document.getElementById('map').textContent")
    assert ("0 of 1 up" in text, "0 running" in text) == (True, False)


async def test_the_void_after_a_customers_cancellation_is_not_called_given_up(stage: Stage, shown: Room) -> None:
    stage.seen.simulators["provider"] = Outside("gone")
    stage.seen.flow.todo["void"] = 1
    await shown.says("^The card provider is down.* 1 charge")
    assert "1 charge is being voided" in await shown.text("#now")


async def test_a_phone_shows_the_progress_and_then_the_result(stage: Stage, shown: Room, keep: Keep) -> None:
    page = shown.page
    await page.screen(PHONE)
    await shown.play(DRILL)
    await shown.step(OFFER.title)
    keep("phone-progress", await page.picture(PHONE))
    assert await page.run(IN_VIEW % "#course h2")
    await shown.repair()
    stage.step("fault out")
    await page.until("document.querySelector('#course h2').innerText.includes('recovering')")
    await stage.finish(page, {"confirmed": 12})
    await page.until(IN_VIEW % ".verdict")
    keep("phone-result", await page.picture(PHONE))


async def test_each_alert_is_listed_under_its_own_time(stage: Stage, shown: Room) -> None:
    await shown.play(DRILL)
    await shown.step(OFFER.title)
    for name in ("CircuitBreakerOpen", "EffectsStalled"):
        stage.seen.alerts.append(Alert(name, time.time()))
        await shown.page.until(f"document.querySelector('.steps').innerText.includes('{name}')")
    rows = await shown.page.run("[...document.querySelectorAll('.steps .alert span')].map((row) => row.innerText)")
    assert rows == ["Alert: CircuitBreakerOpen", "Alert: EffectsStalled"]


async def test_a_timeout_is_not_taken_for_a_hang(stage: Stage, shown: Room) -> None:
    """An instance that is starting accepts connections before it responds."""
    stage.seen.services["notification"] = [Instance("notification", "silent", 12)]
    await shown.says("^Notification (does not respond|hangs)")
    assert "hangs" not in await shown.page.run("document.body.textContent")


async def test_hidden_tabs_leave_connections_for_the_buttons(stage: Stage, shown: Room, tmp_path: Path) -> None:
    async def viewers(number: int) -> None:
        await eventually(lambda: asyncio.sleep(0, stage.server._viewers), lambda found: found == number)

    async with AsyncExitStack() as tabs:
        page = shown.page
        for _ in range(7):
            await page.run(HIDE % "true")
            hidden, page = page, await tabs.enter_async_context(tab(tmp_path))
            await page.open(shown.url)
            await page.until("document.querySelector('#map svg')")
        await page.click("[data-rate='20']")
        await page.until("document.querySelector('[data-rate=\"20\"][aria-pressed=true]')")

        await page.run(HIDE % "true")
        await viewers(1)  # or a drill would be cancelled while its user looks at a dashboard
        await shown.page.open("about:blank")
        await hidden.run(HIDE % "false")
        await hidden.until("document.querySelector('[data-rate=\"20\"][aria-pressed=true]')")
        await viewers(2)
