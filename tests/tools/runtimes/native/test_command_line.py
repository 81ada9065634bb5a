"""Mistakes on the command line are one sentence and exit status 1, never a traceback."""

import os
import subprocess
from pathlib import Path

import pytest

from quicksand.base.checkout import CHECKOUT, PYTHON
from quicksand.runtimes.native import patroni
from quicksand.runtimes.native.layout import SOCKET_PATH_BYTES, Layout
from quicksand.stack import StackError


@pytest.fixture
def state(tmp_path: Path) -> Path:
    """A place for stacks in which Patroni is installed."""
    here = patroni.interpreter(Layout.of("unit")).parents[1]
    (tmp_path / here.name).symlink_to(here)
    return tmp_path


def native(state: Path, *arguments: str) -> subprocess.CompletedProcess[str]:
    own = {"QUICKSAND_STATE": str(state), "STACK": "unit", "BASE_PORT": "", "RUNTIME": "native"}
    command: list[str | Path] = [PYTHON, "-m", "quicksand.ops.lifecycle", *arguments]
    environment = {**os.environ, **own}
    return subprocess.run(command, env=environment, capture_output=True, text=True, check=False)


@pytest.mark.parametrize(
    ("arguments", "sentence"),
    [
        (["status"], "'unit' does not run: start it with: quicksand up --stack unit"),
        (["kill", "order"], "'unit' does not run: start it with: quicksand up --stack unit"),
        (["env"], "'unit' does not run: start it with: quicksand up --stack unit"),
        (["logs"], "'unit' does not run: start it with: quicksand up --stack unit"),
        (["up", "--stack", "No Name"], "'No Name' is no name for a stack"),
        (["up", "--set", "order"], "'order' is no setting"),
        (["up", "--replicas", "9"], "9 replicas is out of range"),
        (["up", "--base-port", "web"], "BASE_PORT=web is no port"),
    ],
)
def test_a_mistake_is_one_sentence(state: Path, arguments: list[str], sentence: str) -> None:
    result = native(state, *arguments)
    assert result.returncode == 1
    assert result.stderr.startswith(sentence)
    assert "Traceback" not in result.stderr


def test_production_is_refused(state: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("ENVIRONMENT", "production")
    result = native(state, "up")
    assert result.returncode == 1
    assert result.stderr.startswith("the native runtime is for development, and ENVIRONMENT=production: ")
    assert not (state / "unit").exists()


def test_taking_down_what_never_was_up_is_fine(state: Path) -> None:
    result = native(state, "down")
    assert (result.returncode, result.stdout) == (0, "'unit' is down\n")
    assert not (state / "unit").exists()


def test_a_state_directory_too_long_for_a_socket_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("QUICKSAND_STATE", "/" + "x" * SOCKET_PATH_BYTES)
    with pytest.raises(StackError, match="set QUICKSAND_STATE to a shorter one"):
        Layout.of("unit")


def test_make_names_the_missing_component() -> None:
    result = subprocess.run(["make", "kill"], cwd=CHECKOUT, capture_output=True, text=True, check=False)
    assert result.returncode == 2
    assert "which component? make kill C=payment" in result.stderr


def test_make_help_shows_the_contributors_targets_and_where_the_rest_is() -> None:
    shown = subprocess.run(["make", "help"], cwd=CHECKOUT, capture_output=True, text=True, check=True).stdout
    for target in ("demo", "down", "test", "test-all", "lint", "types", "generate"):
        assert f"make {target} " in shown
    assert "quicksand help" in shown


def test_on_a_machine_that_is_no_linux_make_installs_no_servers(tmp_path: Path) -> None:
    """It has neither flock nor any server on its path."""
    for program in ("dirname", "mktemp", "rm"):
        (tmp_path / program).symlink_to(f"/usr/bin/{program}")
    command = [str(CHECKOUT / "infra/native/bootstrap"), "dev"]
    done = subprocess.run(command, env={"PATH": str(tmp_path)}, capture_output=True, text=True, check=False)
    assert (done.returncode, done.stdout, done.stderr) == (0, "", "")
