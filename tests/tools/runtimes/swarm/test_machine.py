"""A machine of the lab is on for exactly as long as its process 1 lives."""

import subprocess
from pathlib import Path

import pytest

from quicksand.runtimes.swarm import machine
from quicksand.runtimes.swarm.machine import Machine


def test_a_machine_whose_first_process_has_just_ended_is_off(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setattr(machine, "HOME", tmp_path)
    node = Machine(1)
    node.directory.mkdir()
    with subprocess.Popen(["tail", "-f", "/dev/null", node.directory / "log"], stderr=subprocess.DEVNULL) as childless:
        (node.directory / "pid").write_text(f"{childless.pid}\n")
        try:
            assert not node.runs
        finally:
            childless.kill()
