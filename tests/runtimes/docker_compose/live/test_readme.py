"""Every command for Docker alone, in the README and the Compose guide, as printed, and what each leaves behind."""

import asyncio
import os
import re
import subprocess
import time
from collections.abc import Callable, Iterator
from datetime import UTC, datetime, timedelta

import aiohttp
import pytest

from docker_compose.live.conftest import compose, starts
from outside.provider import Provider
from outside.shop import Shop, fresh
from outside.waiting import eventually
from quicksand.base.checkout import CHECKOUT
from quicksand.base.ports import DEFAULT_BASE
from quicksand.base.waiting import until
from quicksand.clients.prometheus import Prometheus, Window
from quicksand.clients.tokens import Tokens
from quicksand.drill.declared import drills
from quicksand.observe.preview import boards
from quicksand.observe.preview.sheet import Sheet
from quicksand.runtimes.compose import ComposeStack

pytestmark = pytest.mark.phase("healthy")

BLOCK = re.compile(r"^```sh\n(.*?)^```", re.MULTILINE | re.DOTALL)
GUIDE = (CHECKOUT / "docs" / "how-to" / "docker-compose.md").read_text().partition("## With Docker alone\n")[2]
LINES = (
    "".join([*BLOCK.findall((CHECKOUT / "README.md").read_text()), BLOCK.findall(GUIDE)[0]])
    .replace("\\\n", "")
    .splitlines()
)
WORDS = [line.partition(" #")[0].strip() for line in LINES if line.startswith(("docker ", "curl "))]
# tests/projects/new_project/test_docker_alone.py runs the container `test`.
COMMANDS = [command for command in WORDS if not re.search(r"\$\((make|quicksand) |--rm test$", command)]
# Each finds one of them.
UP, DEMO, ORDER, LOAD, DRILL = r"up --wait$", "tools demo", "/orders", "tools load", "tools drill provider-down"
SCALE, FAULT = "--scale payment=3", "/faults"

OFFERED = "max_over_time(loadtest_requests_offered_total[5m]) > 0"
FIRED = 'max_over_time(ALERTS{alertstate="firing",severity!="none"}[30m])'
# They need a kernel with /proc/pressure, and an open control room.
ELSEWHERE = {"Services: Host pressure", "Messaging: Topology drift"}
PATIENCE_SECONDS = 180.0
ORDERS = 8


def shell(project: ComposeStack, command: str) -> str:
    """What it prints in a shell that has Docker and no Python environment. Fails where it does.

    The project has a name, ports and images of its own, and builds trust the machine's CAs.
    """
    ours = ("VIRTUAL_ENV", "LOCALHOST_SCALE", "BUILDX_NO_DEFAULT_ATTESTATIONS")
    environment = {name: value for name, value in project.environment().items() if name not in ours}
    environment["PATH"] = os.pathsep.join(
        place for place in environment["PATH"].split(os.pathsep) if not place.startswith(str(CHECKOUT))
    )
    environment["COMPOSE_ENV_FILES"] = ",".join(map(str, project.image_set.files))
    shift = project.published["edge"] - DEFAULT_BASE
    here = re.sub(r"(?<=localhost:)\d+", lambda port: str(int(port[0]) + shift), command)
    done = subprocess.run(
        ["bash", "-c", here], cwd=CHECKOUT, env=environment, capture_output=True, text=True, check=False, timeout=900
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def printed(pattern: str) -> str:
    (command,) = {command for command in COMMANDS if re.search(pattern, command)}
    return command


@pytest.fixture
def typed(project: ComposeStack) -> Callable[[str], str]:
    """Runs the README's command that has this pattern."""
    return lambda pattern: shell(project, printed(pattern))


@pytest.fixture
def prometheus(project: ComposeStack) -> Prometheus:
    return Prometheus(project.url("prometheus"))


def test_no_command_is_left_out() -> None:
    assert set(COMMANDS) == set(map(printed, (UP, DEMO, ORDER, LOAD, DRILL, SCALE, FAULT)))


def test_up_leaves_what_runs(project: ComposeStack, typed: Callable[[str], str]) -> None:
    before = {each for each in starts(project) if each[0] != "localhost"}
    typed(UP)
    assert starts(project) == before


def test_the_order_is_accepted_before_any_demo(typed: Callable[[str], str]) -> None:
    assert "202 Accepted" in typed(ORDER)


@pytest.mark.server_version
def test_the_demo_ends_with_every_invariant_holding(typed: Callable[[str], str]) -> None:
    assert "every invariant holds" in typed(DEMO)


@pytest.mark.server_version
def test_the_load_test_passes(project: ComposeStack, prometheus: Prometheus) -> None:
    # A load test fails with any alert that begins to fire, also with one that the stack's start has caused.
    assert until(lambda: "pending" not in {alert["state"] for alert in prometheus.alerts()}, PATIENCE_SECONDS)
    report = shell(project, f"{printed(LOAD)} || true")
    assert re.search(r"^(passed|failed): .*; every invariant holds", report, re.MULTILINE), report
    # One slow order among these few misses the latency SLO, and a test must not depend on the host's speed.
    assert set(re.findall(r"^RED +(\S+)", report, re.MULTILINE)) <= {"orders-latency:", "alerts"}, report
    [fired] = re.findall(r"^\S+ +alerts that began to fire +(.*?) +wanted", report, re.MULTILINE)
    assert set(re.findall(r"\b[A-Z]\w+", fired)) <= {"OrdersLatencyBurning"}, report
    assert prometheus.at(OFFERED, time.time()), "the dashboard of load tests is empty"
    assert "</html>" in shell(project, "docker compose run --rm tools report")


@pytest.mark.server_version
async def test_the_drill_passes_its_alerts_are_mailed_and_the_panels_show_data(
    project: ComposeStack, typed: Callable[[str], str], prometheus: Prometheus, session: aiohttp.ClientSession
) -> None:
    drill, began = drills()["provider-down"], project.find("prometheus").started
    assert re.search(r"^passed\b", await asyncio.to_thread(typed, DRILL), re.MULTILINE)
    assert {series.labels["alertname"] for series in prometheus.at(FIRED, time.time())} >= set(drill.alerts)

    async def mails() -> str:
        async with session.get(f"{project.url('mailsink')}/api/v1/search?query=to:on-call@quicksand.example") as found:
            return await found.text()

    await eventually(mails, lambda found: any(alert in found for alert in drill.alerts), seconds=PATIENCE_SECONDS)

    async def empty() -> set[str]:
        window = Window(began, time.time())
        return {f"{board['title']}: {title}" for board in boards() for title in Sheet(board, prometheus, window).empty}

    async with session.get(f"{project.url('edge')}/room/panels/overview?width=1200&minutes=15") as live:
        assert "circuit open" in await live.text()
    await eventually(empty, ELSEWHERE.issuperset, poll_seconds=2)  # the drill's verdict comes with the next scrape


@pytest.fixture
def three_payments(project: ComposeStack, typed: Callable[[str], str]) -> Iterator[None]:
    typed(SCALE)
    yield
    for name in reversed(project.instances("payment")[1:]):
        project.find(name).remove()


@pytest.mark.usefixtures("three_payments")
async def test_three_instances_whose_answers_are_lost_charge_nobody_twice(
    project: ComposeStack, typed: Callable[[str], str], session: aiohttp.ClientSession
) -> None:
    assert project.instances("payment") == ["payment", "payment-2", "payment-3"]
    shop, customer = Shop(session, project.url("edge"), Tokens.load(project.name)), fresh("customer")
    sku = await shop.stock_up()
    async with Provider(session, project.url("provider")).faults():  # its end takes the README's away
        assert re.search(r'"lost_answer_rate": ?0\.5', await asyncio.to_thread(typed, FAULT))
        orders = [await shop.placed(customer, {sku: 1}) for _ in range(ORDERS)]
    assert {(await shop.ended(customer, order))["status"] for order in orders} == {"confirmed"}
    verdict = await asyncio.to_thread(shell, project, "docker compose run --rm tools verify")
    assert "every invariant holds" in verdict


@pytest.mark.long
def test_what_was_told_a_subscriber_can_be_sent_again(project: ComposeStack, typed: Callable[[str], str]) -> None:
    typed(ORDER)
    since = (datetime.now(UTC) - timedelta(hours=1)).isoformat(timespec="seconds")
    words = f"outbox republish order --to payment --since {since} --dry-run"
    done = compose(project, "run", "--rm", "tools", *words.split())
    assert re.fullmatch(r"[1-9]\d* events would be republished to payment\s*", done.stdout), done.stderr
    done = compose(project, "run", "--rm", "tools", "backfill", "notification", "--yes")
    assert done.returncode == 0, done.stdout + done.stderr
    assert "notification consumes again" in done.stdout


@pytest.mark.long
def test_nothing_is_parked_and_a_person_can_see_that(project: ComposeStack) -> None:
    done = compose(project, "run", "--rm", "tools", "parked", "list", "payment")
    assert done.stdout.strip() == "0 parked", done.stderr
