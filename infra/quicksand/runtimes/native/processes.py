"""Process trees: to kill and freeze a component with everything it started.

A signal to the process group is not enough: every PostgreSQL backend is a group of its own.
"""

import os
import signal
from collections.abc import Iterable, Mapping
from pathlib import Path

from quicksand.base.waiting import attempts
from quicksand.runtimes.native.reaper import PROC, left_in, parents, send, stat

MARK = "QUICKSAND_SUPERVISED"


def tree(pid: int) -> list[int]:
    """The process and all its descendants, parents first."""
    return trees({"": pid})[""]


def trees(pids: Mapping[str, int]) -> dict[str, list[int]]:
    """The `tree` of each process by name, from one scan of /proc. The id 0, of a stopped component, has none."""
    children: dict[int, list[int]] = {}
    for child, parent in parents().items():
        children.setdefault(parent, []).append(child)
    found = {name: [pid] if pid else [] for name, pid in pids.items()}
    for members in found.values():
        for process in members:
            members.extend(children.get(process, []))
    return found


def freeze(pid: int) -> list[int]:
    """Stop the whole tree, and again until it has not grown: a child may have been born while we looked."""
    frozen: list[int] = []
    while (now := tree(pid)) != frozen:
        send(now, signal.SIGSTOP)
        frozen = now
    return frozen


def kill(pid: int) -> None:
    """SIGKILL the whole tree at one instant, as a machine that loses power: frozen first, so that nobody reacts."""
    send(reversed(freeze(pid)), signal.SIGKILL)


def resume(pid: int) -> None:
    send(tree(pid), signal.SIGCONT)


def is_frozen(pid: int) -> bool:
    return stat(pid)[:1] == ["T"]


def of_directory(directory: Path) -> list[int]:
    """Every process that was started for the stack in `directory`, even one that left its parent and group.

    It carries MARK in its environment. PostgreSQL and Redis write their titles over that and are known by where they
    work.
    """
    mark = os.fsencode(f"{MARK}={directory}")
    return list({*left_in(directory), *(pid for pid in parents() if mark in _environment(pid))})


def wait_gone(pids: Iterable[int], timeout_seconds: float) -> list[int]:
    """Wait until they are gone; returns those that are not."""
    left = list(pids)
    for _ in attempts(timeout_seconds, 0.05):
        if not (left := [pid for pid in left if stat(pid)[:1] not in ([], ["Z"])]):
            break
    return left


def _environment(pid: int) -> list[bytes]:
    try:
        return (PROC / str(pid) / "environ").read_bytes().split(b"\0")
    except OSError:  # gone, or another user's
        return []
