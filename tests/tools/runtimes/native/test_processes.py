"""Killing and freezing reach everything a process started, even what left its group."""

import os
import signal
import subprocess
from collections.abc import Iterator
from pathlib import Path
from unittest.mock import Mock

import pytest

from quicksand.base.waiting import until
from quicksand.runtimes.native import processes, reaper, usage

# A parent whose child is a group and session of its own, as PostgreSQL's are; the child has a child too.
FAMILY = "setsid sh -c 'sleep 600 & wait' & wait"


@pytest.fixture
def family(tmp_path: Path) -> Iterator[subprocess.Popen[bytes]]:
    """Three generations, with the mark of a stack."""
    environment = {**os.environ, processes.MARK: str(tmp_path)}
    with subprocess.Popen(["sh", "-c", FAMILY], env=environment, start_new_session=True) as parent:
        assert until(lambda: len(processes.tree(parent.pid)) == 3, 10, 0.01)
        everyone = processes.tree(parent.pid)
        yield parent
        reaper.send(everyone, signal.SIGKILL)


def test_a_tree_has_parents_before_children(family: subprocess.Popen[bytes]) -> None:
    found = processes.tree(family.pid)
    assert found[0] == family.pid
    assert len(found) == 3


def test_kill_leaves_nobody(family: subprocess.Popen[bytes]) -> None:
    everyone = processes.tree(family.pid)
    processes.kill(family.pid)
    assert family.wait(10) == -signal.SIGKILL
    assert processes.wait_gone(everyone, 10) == []


def test_freeze_stops_everybody_and_resume_lets_them_go_on(family: subprocess.Popen[bytes]) -> None:
    everyone = processes.freeze(family.pid)
    assert until(lambda: all(map(processes.is_frozen, everyone)), 10, 0.01)
    processes.resume(family.pid)
    assert until(lambda: not any(map(processes.is_frozen, everyone)), 10, 0.01)


def test_the_mark_finds_those_who_lost_their_parent(family: subprocess.Popen[bytes], tmp_path: Path) -> None:
    orphans = processes.tree(family.pid)[1:]
    reaper.send([family.pid], signal.SIGKILL)
    family.wait(10)
    assert sorted(processes.of_directory(tmp_path)) == sorted(orphans)


def test_another_stacks_processes_are_not_ours(family: subprocess.Popen[bytes], tmp_path: Path) -> None:
    assert processes.of_directory(tmp_path / "other") == []


@pytest.mark.parametrize("sample", [usage.cpu_seconds, usage.footprint])
def test_a_sample_of_many_components_lists_the_processes_once(family, monkeypatch, sample):
    listing = Mock(wraps=processes.parents)
    monkeypatch.setattr(processes, "parents", listing)
    sample(dict.fromkeys("abc", family.pid))
    assert listing.call_count == 1


def test_a_stopped_component_has_no_processes(family):
    found = processes.trees({"running": family.pid, "stopped": 0})
    assert {name: len(pids) for name, pids in found.items()} == {"running": 3, "stopped": 0}
