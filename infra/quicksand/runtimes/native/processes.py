"""Kills and freezes process trees: a component together with everything that it started.

A signal to the process group is not enough, because every PostgreSQL backend has its own group.
"""

import os
import signal
from collections.abc import Iterable, Mapping
from pathlib import Path

from quicksand.base.waiting import attempts
from quicksand.runtimes.native.reaper import PROC, left_in, parents, send, stat

# An environment variable that marks a stack's processes; its value is the stack's directory.
MARK = "QUICKSAND_SUPERVISED"


def tree(pid: int) -> list[int]:
    """The process and all its descendants, parents first."""
    return trees({"": pid})[""]


def trees(pids: Mapping[str, int]) -> dict[str, list[int]]:
    """Return each named process's `tree`, from one scan of /proc. Pid 0 (a stopped component) gives an empty tree."""
    children: dict[int, list[int]] = {}
    for child, parent in parents().items():
        children.setdefault(parent, []).append(child)
    found = {name: [pid] if pid else [] for name, pid in pids.items()}
    for members in found.values():
        for process in members:
            members.extend(children.get(process, []))
    return found


def freeze(pid: int) -> list[int]:
    """SIGSTOP the whole tree, and return its pids. Repeats until no new child has appeared meanwhile."""
    frozen: list[int] = []
    while (now := tree(pid)) != frozen:
        send(now, signal.SIGSTOP)
        frozen = now
    return frozen


def kill(pid: int) -> None:
    """Simulate a power failure: freeze the whole tree so that no process can react, then SIGKILL it."""
    send(reversed(freeze(pid)), signal.SIGKILL)


def resume(pid: int) -> None:
    send(tree(pid), signal.SIGCONT)


def is_frozen(pid: int) -> bool:
    return stat(pid)[:1] == ["T"]


def of_directory(directory: Path) -> list[int]:
    """Return all processes of the stack in `directory`, even those that left their parent and group.

    Most are found by `MARK` in their environment. PostgreSQL and Redis overwrite their environment with their process
    titles, so they are found by their working directory instead.
    """
    mark = os.fsencode(f"{MARK}={directory}")
    return list({*left_in(directory), *(pid for pid in parents() if mark in _environment(pid))})


def wait_gone(pids: Iterable[int], timeout_seconds: float) -> list[int]:
    """Wait until these processes have exited, and return those that remain after the timeout."""
    left = list(pids)
    for _ in attempts(timeout_seconds, 0.05):
        if not (left := [pid for pid in left if stat(pid)[:1] not in ([], ["Z"])]):
            break
    return left


def _environment(pid: int) -> list[bytes]:
    try:
        return (PROC / str(pid) / "environ").read_bytes().split(b"\0")
    except OSError:  # the process has exited, or belongs to another user
        return []
