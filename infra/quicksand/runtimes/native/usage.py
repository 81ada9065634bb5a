"""What components use, read from /proc. A tree's CPU time is that of its living processes, and what ended ones left."""

import os
from collections.abc import Collection, Mapping
from pathlib import Path

from quicksand.runtimes.native.processes import trees
from quicksand.runtimes.native.reaper import PROC, stat

TICKS_PER_SECOND = os.sysconf("SC_CLK_TCK")


def cpu_seconds(pids: Mapping[str, int]) -> dict[str, float]:
    """By name, of each tree since it began."""
    return {name: sum(map(_cpu_seconds, tree)) for name, tree in trees(pids).items()}


def footprint(pids: Mapping[str, int]) -> tuple[dict[str, float], dict[str, float]]:
    """Bytes of memory, and bytes written to disk so far, by name; only of processes that are ours to look at."""
    found = trees(pids)
    memory = {name: sum(1024 * _field(pid, "smaps_rollup", "Pss:") for pid in tree) for name, tree in found.items()}
    written = {name: sum(_field(pid, "io", "write_bytes:") for pid in tree) for name, tree in found.items()}
    return memory, written


def of(pids: Collection[int]) -> tuple[float, float]:
    """CPU seconds and bytes written so far by these processes, and by their children that have ended."""
    return sum(map(_cpu_seconds, pids)), sum(_field(pid, "io", "write_bytes:") for pid in pids)


def _cpu_seconds(pid: int) -> float:
    return sum(map(int, stat(pid)[11:15])) / TICKS_PER_SECOND


def _field(pid: int, file: str, name: str) -> float:
    try:
        lines = Path(PROC, str(pid), file).read_text().splitlines()
    except OSError:  # it has ended, or is not ours to look at
        return 0.0
    return next((float(line.split()[1]) for line in lines if line.startswith(name)), 0.0)
