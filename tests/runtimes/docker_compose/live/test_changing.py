"""A line of a service's code is changed: only that service is replaced, and with `make up` no request fails."""

import asyncio
import json
import os
import shutil
from pathlib import Path

import aiohttp
import pytest

from chassis.contracts.snapshot import FILE
from docker_compose.live.conftest import compose, inside, starts
from faults import capacity
from faults.load import Load
from outside.probing import REACHED, statuses_during
from outside.recording import RecordingShop
from outside.rotated import other_than_overload, reasons
from quicksand.base.checkout import CHECKOUT
from quicksand.clients.tokens import Tokens
from quicksand.runtimes import docker
from quicksand.runtimes.compose import ComposeStack

pytestmark = pytest.mark.long

LINE = "# One more line."
MANY = 1_000_000


def change_order(directory: Path, monkeypatch: pytest.MonkeyPatch, line: str) -> None:
    """From now on the order service is built from a copy of the code, with one more line."""
    shutil.copy(CHECKOUT / ".dockerignore", directory)
    (directory / FILE).parent.mkdir(exist_ok=True)
    shutil.copy(CHECKOUT / FILE, directory / FILE)
    shutil.copytree(
        CHECKOUT / "services", directory / "services", ignore=shutil.ignore_patterns("__pycache__", "tests")
    )
    with (directory / "services" / "order" / "order" / "app.py").open("a") as code:
        code.write(f"{line}\n")
    override = directory / "changed.yml"
    override.write_text(json.dumps({"services": {"order": {"build": {"context": str(directory)}}}}))
    monkeypatch.setenv("COMPOSE_FILE", os.pathsep.join(["docker-compose.yml", str(override)]))


def has_line(project: ComposeStack) -> bool:
    return LINE in inside(project, "order", "cat", "/opt/service/order/app.py").stdout


def started_since(project: ComposeStack, before: set[tuple[str, float]]) -> list[str]:
    return [name for name, _ in starts(project) - before]


async def test_no_request_fails_while_a_service_is_replaced_and_restarted(
    project: ComposeStack, session: aiohttp.ClientSession, told: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    shop = RecordingShop(session, project.url("edge"), Tokens.load(project.name))
    shop.told = told
    load = Load(shop, told, [await shop.stock_up(MANY)], "changing")
    refused = reasons(shop)
    await asyncio.to_thread(project.add_localhost)  # `up` would, and a plain `docker compose up` has removed it
    change_order(tmp_path, monkeypatch, LINE)

    async with load.closed_loop(capacity.LEAST_PER_SECOND), asyncio.TaskGroup() as group:
        group.create_task(load.run(MANY, capacity.LEAST_PER_SECOND, {"tok_ok": 1}))
        for change in (project.up, lambda: project.restart("order")):
            before = await asyncio.to_thread(starts, project)
            await asyncio.to_thread(change)
            assert await asyncio.to_thread(started_since, project, before) == ["order"]
        load.stop()

    assert has_line(project)
    print(f"{load.answers}, refused: {refused}")
    assert load.accepted
    assert set(load.answers) <= {202, 503}
    # While it builds, a slow machine sheds load, or stalls the stock's lock. A closed shop gives another reason.
    assert not other_than_overload(refused)


async def test_no_request_fails_while_the_edge_reloads(project: ComposeStack) -> None:
    statuses = await statuses_during(lambda: [project.restart("edge") for _ in range(10)], project.url("edge"))
    assert statuses.keys() == {REACHED}, statuses


def test_compose_alone_replaces_only_the_service_whose_code_has_changed(project: ComposeStack) -> None:
    """It takes out the line that the test above has added. Without that line, it replaces nothing."""
    before, changed = starts(project), ["order"] if has_line(project) else []
    done = compose(project, "up", "--build", "--wait")
    assert done.returncode == 0, done.stderr
    assert started_since(project, before) == changed
    assert not has_line(project)


def test_up_rebuilds_the_tools_which_replay_parked_events(project, tmp_path, monkeypatch):
    assert compose(project, "build", "tools").returncode == 0
    override = tmp_path / "changed.yml"
    override.write_text(json.dumps({"services": {"tools": {"build": {"labels": {"changed": tmp_path.name}}}}}))
    monkeypatch.setenv("COMPOSE_FILE", os.pathsep.join(["docker-compose.yml", str(override)]))
    project.up()
    assert docker.run("image", "inspect", "--format={{.Config.Labels.changed}}", f"{project.name}-tools").split() == [
        tmp_path.name
    ]
