"""The project that has come up: which servers these are, what the demonstration shows, and what it costs at rest."""

import asyncio
import os
import re
import subprocess
import time

import pytest

from docker_compose.live.conftest import inside, memory, say, starts
from oncall.typed import run
from outside.waiting import eventually
from quicksand.base.checkout import CHECKOUT, PYTHON
from quicksand.base.waiting import until
from quicksand.clients.prometheus import Prometheus, Series
from quicksand.ops.doctor import disks
from quicksand.runtimes.compose import ComposeStack

pytestmark = pytest.mark.phase("idle")

# Prometheus forgets an address that has gone after about 30 s: it looks for targets every 5 s and takes them over every
# 5 s, a last scrape may take 4 s, and `up` ends two scrapes later.
SCRAPED_SECONDS = 90


@pytest.mark.server_version
def test_rabbitmq_4_and_postgresql_17_run(project: ComposeStack, request: pytest.FixtureRequest) -> None:
    rabbitmq = inside(project, "rabbitmq", "rabbitmqctl", "version").stdout.strip()
    postgres = project.sql("SHOW server_version")
    redis = inside(project, "redis", "redis-server", "--version").stdout.split()[2]
    haproxy = inside(project, "edge", "haproxy", "-v").stdout.split()[2]
    say(request, f"RabbitMQ {rabbitmq}, PostgreSQL {postgres}, Redis {redis}, HAProxy {haproxy}")
    assert rabbitmq.startswith("4.")
    assert postgres.startswith("17.")


async def test_admin_passes_standard_input_unless_its_command_is_complete(project):
    script = "echo 'SELECT 6 * 7' | { quicksand admin primary -Atc 'SELECT 1'; quicksand admin primary -At; }"
    done = await run(project, script)
    assert (done.status, done.said.split()) == (0, ["1", "42"])


def test_docker_and_prometheus_both_measure_the_disk_of_each_postgres_node(project, monkeypatch):
    monkeypatch.setattr(disks, "FULL_BYTES", 2**60)
    nodes, prometheus = ["postgres-1", "postgres-2"], Prometheus(project.url("prometheus"))
    assert [finding.where for finding in disks.full(project, None)] == nodes
    assert until(lambda: [finding.where for finding in disks.full(None, prometheus)] == nodes, SCRAPED_SECONDS)


def test_a_second_up_replaces_nothing(project: ComposeStack) -> None:
    before = starts(project)
    project.up()
    assert starts(project) == before
    assert project.find("localhost").ready


@pytest.mark.parametrize(("component", "module"), [("order", "order.app"), ("room", "quicksand.control_room.__main__")])
def test_a_container_compiles_no_module_when_it_starts(project: ComposeStack, component: str, module: str) -> None:
    done = inside(project, component, "python", "-v", "-c", f"import {module}")
    assert done.returncode == 0, done.stderr[-2000:]
    loaded = re.findall(r"^# code object from '?([^'\n]+)", done.stderr, re.MULTILINE)
    assert [file for file in loaded if "/asyncio/" in file]
    assert [file for file in loaded if not file.endswith(".pyc")] == []


@pytest.mark.server_version
def test_an_idle_stack_writes_no_wal(project: ComposeStack) -> None:
    """Any periodic write costs a new 16 MB segment on both nodes at each `archive_timeout`."""
    positions = []

    def stands_still() -> bool:
        positions.append(project.sql("SELECT pg_current_wal_insert_lsn()"))
        return positions[-6:] == positions[-1:] * 6

    assert until(stands_still, 90, poll_seconds=1), positions


@pytest.mark.long
async def test_the_demonstration_ends_with_every_invariant_holding_and_its_result_is_shown(
    project: ComposeStack,
) -> None:
    demo = await asyncio.to_thread(
        subprocess.run,
        [PYTHON, "-m", "quicksand.demo", "--stack", project.name],
        cwd=CHECKOUT,
        capture_output=True,
        text=True,
        check=False,
    )
    assert demo.returncode == 0, demo.stdout + demo.stderr
    assert "every invariant holds" in demo.stdout
    assert "expired" in demo.stdout
    found = await eventually(lambda: told(project, "verify_invariant_violations"), len, seconds=SCRAPED_SECONDS)
    assert {series.values[0] for series in found} == {0.0}


@pytest.mark.server_version
def test_every_component_says_that_it_is_ready(project: ComposeStack, request: pytest.FixtureRequest) -> None:
    for name in project.containers:
        project.wait_ready(name)
    up = {name: time.time() - container.started for name, container in project.containers.items()}
    lines = [f"{name:<22}{used}, up for {up[name]:.0f} s" for name, used in memory(project).items()]
    say(request, "\n".join(lines))


@pytest.mark.server_version
async def test_prometheus_reaches_everything_that_has_metrics(project: ComposeStack) -> None:
    await eventually(lambda: told(project, "up == 0"), lambda found: not found, seconds=SCRAPED_SECONDS)


@pytest.mark.long
async def test_what_is_broken_by_hand_is_shown_until_it_is_over(project: ComposeStack) -> None:
    frozen = 'faults_active{fault="freeze", target="redis-exporter"}'
    by_hand(project, "freeze", "redis-exporter")
    await eventually(lambda: told(project, frozen), len, seconds=SCRAPED_SECONDS)
    by_hand(project, "resume", "redis-exporter")
    await eventually(lambda: told(project, frozen), lambda found: not found, seconds=SCRAPED_SECONDS)
    by_hand(project, "kill", "redis-exporter")
    killed = 'max_over_time(faults_active{fault="kill", target="redis-exporter"}[5m])'
    await eventually(lambda: told(project, killed), len, seconds=SCRAPED_SECONDS)


def by_hand(project: ComposeStack, *words: str) -> None:
    """As `make` does it."""
    environment = {**os.environ, "STACK": project.name}
    subprocess.run([PYTHON, "-m", "quicksand.ops.lifecycle", *words], cwd=CHECKOUT, env=environment, check=True)


def asked(project: ComposeStack, query: str) -> list[Series]:
    """What Prometheus answers now."""
    return Prometheus(project.url("prometheus")).at(query, time.time())


async def told(project: ComposeStack, query: str) -> list[Series]:
    """The same, to wait for."""
    return await asyncio.to_thread(asked, project, query)
