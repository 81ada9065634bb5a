"""The first run with Docker alone: the commands of the README, word by word, and the tools that other pages name."""

import os
import re
import subprocess
import time
from datetime import UTC, datetime, timedelta

import pytest

from containers.live.conftest import compose, say
from quicksand.checkout import CHECKOUT
from quicksand.compose import Stack
from quicksand.observe.prometheus import Prometheus

BLOCK = re.compile(r"^```sh\n(.*?)^```", re.MULTILINE | re.DOTALL)
BLOCKS = [block.replace("\\\n", "").splitlines() for block in BLOCK.findall((CHECKOUT / "README.md").read_text())]
COMMANDS = [BLOCKS[0][-1], *BLOCKS[1]]
OFFERED = "max_over_time(loadtest_requests_offered_total[5m]) > 0"
JUDGED = {0, 1, 3}  # a busy machine may be too slow for a profile's limits


def typed(project: Stack, command: str) -> subprocess.CompletedProcess[str]:
    """Run it in a shell that has Docker and no Python environment; the project has a name and ports of its own."""
    environment = {name: value for name, value in project.environment().items() if name != "VIRTUAL_ENV"}
    environment["PATH"] = os.pathsep.join(
        place for place in environment["PATH"].split(os.pathsep) if not place.startswith(str(CHECKOUT))
    )
    environment["COMPOSE_ENV_FILES"] = ",".join(map(str, project.image_set.files))
    words = ["bash", "-c", command.replace("localhost:8080", f"localhost:{project.published['edge']}")]
    return subprocess.run(
        words, cwd=CHECKOUT, env=environment, capture_output=True, text=True, check=False, timeout=600
    )


def test_the_first_run_of_the_readme(project: Stack, request: pytest.FixtureRequest) -> None:
    up, demo, order, load, drill = COMMANDS
    done = {}
    for command in COMMANDS:
        began = time.monotonic()
        done[command] = typed(project, command)
        say(request, f"{time.monotonic() - began:5.0f} s  {command}")
    assert done[up].returncode == 0, done[up].stderr
    assert "every invariant holds" in done[demo].stdout, done[demo].stdout + done[demo].stderr
    assert done[demo].returncode == 0
    assert "202 Accepted" in done[order].stdout, done[order].stdout + done[order].stderr
    assert done[load].returncode in JUDGED, done[load].stdout + done[load].stderr
    assert Prometheus(project.url("prometheus")).at(OFFERED, time.time()), "the dashboard of load tests is empty"
    assert done[drill].returncode == 0, done[drill].stdout + done[drill].stderr


def test_the_report_of_a_load_test_can_be_taken_out(project: Stack) -> None:
    assert "</html>" in typed(project, "docker compose run --rm tools report").stdout


def test_what_was_told_a_subscriber_can_be_sent_again(project: Stack) -> None:
    since = (datetime.now(UTC) - timedelta(hours=1)).isoformat(timespec="seconds")
    words = f"outbox republish order --to payment --since {since} --dry-run"
    done = compose(project, "run", "--rm", "tools", *words.split())
    assert re.fullmatch(r"[1-9]\d* events would be republished to payment\s*", done.stdout), done.stderr


def test_nothing_is_parked_and_a_person_can_see_that(project: Stack) -> None:
    done = compose(project, "run", "--rm", "tools", "parked", "list", "payment")
    assert done.stdout.strip() == "0 parked", done.stderr
