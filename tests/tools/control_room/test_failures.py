"""What fails in the control room's background is logged once and sent to the page, which links only to what runs."""

import asyncio
import json
import socket
import time
from collections.abc import AsyncIterator, Callable
from contextlib import aclosing
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from aiohttp import test_utils, web

from outside.waiting import eventually
from quicksand.base.checkout import INFRA
from quicksand.base.errors import DeclarationError, StackError
from quicksand.base.failures import Failures
from quicksand.base.project import Project
from quicksand.base.simulators import SIMULATORS
from quicksand.control_room import drills, extension, links, poller
from quicksand.control_room.places import VARIABLES, Places
from quicksand.control_room.room import LEAVE_SECONDS, Room

State = dict[str, Any]
pytestmark = pytest.mark.timeout(120)


def address(of: socket.socket) -> str:
    return f"127.0.0.1:{of.getsockname()[1]}"


@pytest.fixture
async def places(monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Places]:
    """Of a stack that is down: a port that refuses connections. The tools that the control room starts find none."""
    monkeypatch.setattr(poller, "START_SECONDS", 0)
    monkeypatch.setenv("RUNTIME", "native")
    monkeypatch.setenv("STACK", "there-is-none")
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        variables = (*VARIABLES.values(), *(one.http.variable for one in SIMULATORS.values()))
        given = {name: ("http://" if name.endswith("_URL") else "") + address(closed) for name in variables}
        yield Places.load({**given, "QUICKSAND_SECRETS": str(INFRA / "compose" / "secrets")})


async def until(room: Room, holds: Callable[[State], object]) -> State:
    states: Any = room.watch()
    async with aclosing(states):
        while not holds(state := json.loads(await anext(states))):
            pass
    return dict(state)


async def test_a_missing_library_is_shown_until_it_is_there_and_logged_once(
    places: Places, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    attempts = tmp_path / "attempts"
    (tmp_path / "yaml.py").write_text(f"print(end='.', file=open({str(attempts)!r}, 'a')); import xyzzy_plugh")
    monkeypatch.setenv("PYTHONPATH", str(tmp_path))
    monkeypatch.setattr(drills, "RETRY_SECONDS", 0)
    said = "Listing the drills failed: ModuleNotFoundError: No module named 'xyzzy_plugh'"
    room = Room(places)
    async with room.open():
        state = await until(room, lambda _: attempts.exists() and len(attempts.read_text()) >= 3)
        assert said in state["failures"]
        log = capsys.readouterr().err
        assert log.count(said) == 1
        assert 'yaml.py", line 1' in log
        monkeypatch.delenv("PYTHONPATH")
        await until(room, lambda state: said not in state["failures"])


async def test_the_client_history_is_not_where_the_system_cleans_up(places: Places, tmp_path: Path) -> None:
    room = Room(replace(places, journal=tmp_path / "fault.json"))
    async with room.open():
        assert room.traffic.told.exists()
        assert room.traffic.told.is_relative_to(tmp_path)


async def test_a_defect_in_a_drill_is_shown_and_logged(
    places: Places, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    async def play(*_: object) -> None:
        raise KeyError("what")

    room = Room(places)
    room.drills.offered = {"some": {"cannot": "", "alerts": []}}
    monkeypatch.setattr(room.drills, "play", play)
    async with room.open():
        await room.drill("some")
        state = await until(room, lambda state: not state["run"]["busy"])
    assert "The drill failed: KeyError: 'what'" in state["failures"]
    assert 'raise KeyError("what")' in capsys.readouterr().err


async def test_a_drill_outlasts_a_slow_update_and_ends_when_the_page_stays_closed(
    places: Places, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The edge closes a stream that is silent. The page needs its grace period to reconnect after that update."""
    now, look = 0.0, poller.Poller.look
    cancelled = asyncio.Future()

    def monotonic() -> float:
        nonlocal now
        now += 0.5
        return now

    async def slow_look(self: poller.Poller, curve: str) -> object:
        nonlocal now
        now += 10 * LEAVE_SECONDS
        return await look(self, curve)

    async def play(*_: object) -> None:
        try:
            await asyncio.Future()
        finally:
            cancelled.set_result(now)

    monkeypatch.setattr("quicksand.control_room.room.time", SimpleNamespace(monotonic=monotonic, time=time.time))
    monkeypatch.setattr(poller.Poller, "look", slow_look)
    room = Room(places)
    room.drills.offered = {"some": {"cannot": "", "alerts": []}}
    monkeypatch.setattr(room.drills, "play", play)
    async with room.open():
        await room.drill("some")
        await until(room, lambda state: state["run"]["busy"])
        closed = now
        assert await cancelled - closed >= LEAVE_SECONDS
        assert "nobody had the page open" in (await until(room, bool))["run"]["refusal"]


async def test_an_optional_server_is_linked_while_it_runs(places: Places, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(links, "POLL_SECONDS", 0)
    grafana = socket.create_server(("127.0.0.1", 0))
    room = Room(replace(places, optional={"loadtest": places.redis, "grafana": address(grafana)}))
    room.drills.offered = {"some": {}}
    async with room.open():
        with grafana:
            assert (await until(room, lambda state: state["running"]))["running"] == ["grafana"]
        await until(room, lambda state: not state["running"])


async def test_a_failure_is_shown_after_its_grace_period_and_logged_again_after_a_success(
    capsys: pytest.CaptureFixture[str],
) -> None:
    failures = Failures()

    def attempt(cause: str) -> list[str]:
        with failures.attempt("Polling", grace_seconds=0.01):
            if cause:
                raise StackError(cause)
        return failures.lasting

    assert attempt("down") == []
    await asyncio.sleep(0.02)
    assert attempt("down") == ["Polling failed: down"]
    assert attempt("slow") == ["Polling failed: slow"]
    assert attempt("") == attempt("slow") == []
    assert capsys.readouterr().err.splitlines() == [f"Polling failed: {cause}" for cause in ("down", "slow", "slow")]


@pytest.mark.parametrize(
    ("module", "said"),
    [
        ({}, "needs EXTENSION = Extension"),
        ({"EXTENSION": {"figures": {}}}, "needs EXTENSION = Extension"),
        (
            {"EXTENSION": extension.Extension(checks={"bank": print})},
            "checks names bank, but there is no such simulator",
        ),
    ],
)
def test_a_wrong_extension_is_named(module: dict[str, Any], said: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Project, "module", lambda *_: SimpleNamespace(__file__="control_room.py", **module))
    with pytest.raises(DeclarationError, match=f"loadtest/shop/control_room.*{said}"):
        extension.load()


async def test_the_drills_are_listed_before_the_first_visit_and_again_at_it(places, monkeypatch):
    statuses, listings = [200, 503], [[{"name": "some", "cannot": why}] for why in ("", "it is starting")]

    async def routes(_):
        return web.Response(status=statuses.pop())

    async def document(_):
        assert statuses == []
        return listings.pop()

    async def offered():
        return room.drills.offered

    monkeypatch.setattr(drills, "run_for_json", document)
    monkeypatch.setattr("quicksand.control_room.room.ROUTES_POLL_SECONDS", 0)
    app = web.Application()
    app.router.add_get("/routes", routes)
    async with test_utils.TestServer(app) as edge:
        room = Room(replace(places, edge_metrics=f"http://127.0.0.1:{edge.port}"))
        async with room.open():
            await eventually(offered, bool)
            assert not room.drills.listed
            await until(room, lambda _: room.drills.listed)
    assert room.drills.offered["some"]["cannot"] == ""
