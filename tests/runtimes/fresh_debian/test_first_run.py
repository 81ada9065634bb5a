"""The first run as a user has it: a bare Debian, a fresh clone, and the README's commands as they are printed."""

import json
import re
import shlex
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from packaging.utils import canonicalize_name

from fresh_debian.machine import PREREQUISITES, ROOT, USER, Account, Machine, bare_machine
from quicksand.base.ports import Ports
from web_pages.chromium import chromium
from web_pages.room import STALL, VOIDED, Room

RELEASES = {"Debian 12": "bookworm", "Debian 13": "trixie"}
BLOCK = re.compile(r"^```sh\n(.*?)^```", re.MULTILINE | re.DOTALL)
PINNED = re.compile(r"^([\w.-]+)==", re.MULTILINE)
WARNING = re.compile(r"^(?:!!|RED).*|.*(?:warning|traceback).*", re.MULTILINE | re.IGNORECASE)
OF_A_BUSY_HOST = ("OrdersLatencyBurning", "SagasInTimeBurning", "EventLoopLagHigh")
OF_VENV = {"pip", "setuptools"}


def printed(machine: Machine) -> list[str]:
    """The commands of the clone's README."""
    blocks = BLOCK.findall(machine.types("cat README.md"))
    return [line.partition(" #")[0].strip() for block in blocks for line in block.replace("\\\n", "").splitlines()]


def distributions(pins: str) -> set[str]:
    return set(map(canonicalize_name, PINNED.findall(pins)))


@contextmanager
def timed(capsys: pytest.CaptureFixture[str], what: str) -> Iterator[None]:
    began = time.monotonic()
    try:
        yield
    finally:
        with capsys.disabled():
            print(f"\n{(time.monotonic() - began) / 60:5.1f} min  {what}", end=" ")


def assert_clean(machine: Machine, demo: str) -> None:
    assert "every invariant holds" in demo, demo
    assert WARNING.findall(demo) == [], demo
    *_, address, hint = demo.splitlines()
    assert f"http://127.0.0.1:{machine.port}/dashboards" in address, demo
    assert hint == "hint: the command `quicksand` is " + shlex.quote(f"{machine.clone}/.venv/bin/quicksand"), demo
    exported = machine.types(f"curl -s 127.0.0.1:{Ports(machine.port)['redis-exporter']}/metrics")
    assert "redis_up 1" in exported.splitlines(), "the alert RedisAway would fire"


def assert_healthy(machine: Machine) -> None:
    """Doctor exits with 0. It may warn of latency, as other tests share the CPUs, and give hints without a runbook."""
    findings = json.loads(machine.types(".venv/bin/quicksand doctor --json"))["findings"]
    assert {finding["runbook"] for finding in findings} <= {"", *OF_A_BUSY_HOST}, findings


def assert_restorable(machine: Machine) -> None:
    """The restored table is younger than the backup, so it has come through the WAL archive."""
    machine.types(".venv/bin/quicksand backup")
    machine.types(".venv/bin/quicksand admin primary -d postgres -c 'CREATE TABLE later AS SELECT 42'")
    machine.types(".venv/bin/quicksand restore --to latest --into restored")
    assert machine.types(".venv/bin/quicksand admin --stack restored primary -d postgres -Atc 'TABLE later'") == "42\n"
    machine.types(".venv/bin/quicksand down --stack restored --volumes")


@pytest.mark.timeout(1500)
async def test_the_demo_an_order_a_restore_and_a_drill_need_only_the_users_lock(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    with bare_machine(RELEASES["Debian 12"]) as machine:
        assert f"apt-get install {' '.join(PREREQUISITES)}" in machine.types("cat README.md")
        demo, *others = printed(machine)
        (activate,) = (command for command in others if command.endswith("/activate"))
        (order,) = (command for command in others if command.startswith("curl") and "$(quicksand token" in command)

        with timed(capsys, demo):
            assert_clean(machine, machine.types(demo))
        query = "SELECT version FROM products WHERE sku NOT LIKE 'qs-test-%'"
        versions = machine.types(f'.venv/bin/quicksand admin primary -d orders -Atc "{query}"')
        assert versions.split() == ["1"] * 3, "the demo leaves the sample products alone, which `up` has added"
        assert "202 Accepted" in machine.types(f"{activate}; {order}")
        assert WARNING.findall(machine.types("make verify")) == []
        assert "Overview" in machine.types(".venv/bin/quicksand watch --once")
        assert "Component health" in machine.types(
            f"curl -s '127.0.0.1:{machine.port}/room/panels/overview?width=1200'"
        )
        assert "provider-down" in machine.types(".venv/bin/quicksand drill list")

        with timed(capsys, "backup, restore and doctor"):
            assert_restorable(machine)
            assert_healthy(machine)

        with timed(capsys, "the control room, and a drill in it"):
            async with chromium(tmp_path) as page, Room.opened(page, f"http://127.0.0.1:{machine.port}") as room:
                still = {"name": "prefers-reduced-motion", "value": "reduce"}  # moving dots take a third of a core
                await page.tell("Emulation.setEmulatedMedia", features=[still])
                await room.play("provider-down")
                await room.step("Symptom: ")
                await room.repair()
                await room.ends_well(STALL, VOIDED)
                assert await room.text("#failures") == ""
                assert not re.search("Grafana|Locust", await room.text("#links"))
                assert page.complaints == []

        machine.types("make stop C=edge")  # as if the start had been interrupted
        assert "every invariant holds" in machine.types(demo)

        installed = distributions(machine.types(".venv/bin/python -m pip freeze --all"))
        assert installed - distributions(machine.types("cat requirements.txt")) - OF_VENV == set()
        assert machine.types("git status --short") == ""


@pytest.mark.long
@pytest.mark.timeout(3600)
@pytest.mark.parametrize(("release", "account"), [("Debian 12", ROOT), ("Debian 13", USER)], ids=list(RELEASES))
def test_the_commands_of_the_readme(release: str, account: Account, capsys: pytest.CaptureFixture[str]) -> None:
    with bare_machine(RELEASES[release], account) as machine:
        demo, test, *others = printed(machine)
        assert (demo.split()[:2], test.split()[:2]) == (["make", "demo"], ["make", "test"])
        with timed(capsys, f"{release}: make demo"):
            assert_clean(machine, machine.types(demo))
        assert_restorable(machine)
        assert_healthy(machine)
        load, drill = (command for command in others if command.startswith(("quicksand load", "quicksand drill")))
        for command in (load, drill):
            assert "\npassed: " in machine.types(f". .venv/bin/activate; {command}")
        with timed(capsys, f"{release}: make test"):
            machine.types(test)
