"""Reads the resource usage of components from /proc. CPU time includes child processes that have exited."""

import os
from collections.abc import Collection, Mapping
from pathlib import Path

from quicksand.runtimes.native.processes import trees
from quicksand.runtimes.native.reaper import PROC, stat

TICKS_PER_SECOND = os.sysconf("SC_CLK_TCK")


def cpu_seconds(pids: Mapping[str, int]) -> dict[str, float]:
    """Return the CPU time of each named process tree since its start."""
    return {name: sum(map(_cpu_seconds, tree)) for name, tree in trees(pids).items()}


def footprint(pids: Mapping[str, int]) -> tuple[dict[str, float], dict[str, float]]:
    """Return each tree's memory use and total disk writes, in bytes. Unreadable processes count as 0."""
    found = trees(pids)
    memory = {name: sum(1024 * _field(pid, "smaps_rollup", "Pss:") for pid in tree) for name, tree in found.items()}
    written = {name: sum(_field(pid, "io", "write_bytes:") for pid in tree) for name, tree in found.items()}
    return memory, written


def of(pids: Collection[int]) -> tuple[float, float]:
    """Return the CPU seconds and bytes written by these processes, including their children that have exited."""
    return sum(map(_cpu_seconds, pids)), sum(_field(pid, "io", "write_bytes:") for pid in pids)


def _cpu_seconds(pid: int) -> float:
    return sum(map(int, stat(pid)[11:15])) / TICKS_PER_SECOND


def _field(pid: int, file: str, name: str) -> float:
    try:
        lines = Path(PROC, str(pid), file).read_text().splitlines()
    except OSError:  # the process has exited, or belongs to another user
        return 0.0
    return next((float(line.split()[1]) for line in lines if line.startswith(name)), 0.0)
