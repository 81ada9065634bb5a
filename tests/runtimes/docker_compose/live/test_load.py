"""The load test's web UI with two workers: it sends what was asked for, Prometheus sees it, and verify agrees."""

import asyncio
import subprocess
from pathlib import Path

import aiohttp
import pytest

from docker_compose.live.conftest import compose, inside
from outside.waiting import eventually
from quicksand.base.checkout import CHECKOUT, PYTHON
from quicksand.runtimes.compose import ComposeStack

pytestmark = pytest.mark.long

ORDERS_A_SECOND, ENOUGH = 4, 40
PROFILE = ("--profile", "loadtest")
OFFERED = "http://127.0.0.1:9090/api/v1/query?query=count(loadtest_requests_offered_total%3E0)"


@pytest.fixture
def ui(project: ComposeStack) -> object:
    """The web UI's address, with two workers behind it."""
    done = compose(project, *PROFILE, "up", "--detach", "--wait", "--build", "--scale", "loadtest-worker=2")
    assert done.returncode == 0, done.stderr
    yield project.url("loadtest")
    compose(project, *PROFILE, "rm", "--stop", "--force", "loadtest", "loadtest-worker")


async def test_two_workers_send_what_the_web_ui_is_asked_for(
    project: ComposeStack, ui: str, session: aiohttp.ClientSession, told: Path, tmp_path: Path
) -> None:
    async def sent() -> int:
        async with session.get(f"{ui}/stats/requests") as answer:
            return int((await answer.json())["stats"][-1]["num_requests"])

    async def scraped() -> str:
        return (await asyncio.to_thread(inside, project, "prometheus", "wget", "-q", "-O", "-", OFFERED)).stdout

    wish = {"user_count": ORDERS_A_SECOND, "spawn_rate": ORDERS_A_SECOND, "load_profile": "surge"}
    async with session.post(f"{ui}/swarm", data=wish) as answer:
        assert (await answer.json())["success"]
    await eventually(sent, lambda requests: requests > ENOUGH)
    await eventually(scraped, lambda text: ',"2"]' in text)
    async with session.post(f"{ui}/stop") as answer:
        assert (await answer.json())["success"]

    add_workers(project, told, tmp_path)
    words = [
        str(PYTHON),
        "-m",
        "quicksand.verify",
        "--stack",
        project.name,
        "--told",
        str(told),
    ]
    verify = await asyncio.to_thread(subprocess.run, words, cwd=CHECKOUT, capture_output=True, text=True, check=False)
    assert verify.returncode == 0, verify.stdout + verify.stderr


def add_workers(project: ComposeStack, told: Path, directory: Path) -> None:
    """Add what the workers were told to the clients' record. It explains what the faults before have left behind."""
    assert compose(project, *PROFILE, "cp", "loadtest-worker:/data", str(directory)).returncode == 0
    workers = "".join(file.read_text() for file in directory.glob("data/*/told.jsonl"))
    assert workers
    with told.open("a") as record:
        record.write(workers)
