"""Runs a command such that nothing it ever started outlives it: reaper.py <directory> <command> [argument...]

Patroni's postgres is not its child, and goes on without it: a primary that nobody watches, beside the one that was
promoted meanwhile, acknowledges what will be thrown away. Here whoever loses its parent becomes this process's child
(a "child subreaper", prctl(2)), and is killed when the command ends. Should this process itself be killed, the command
goes with it, and what is left at work in <directory> is killed before the next start.

Copied beside the configuration and run by the distribution's Python, as the server's user: it knows only the library.
"""

import ctypes
import os
import signal
import subprocess
import sys
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

PR_SET_PDEATHSIG, PR_SET_CHILD_SUBREAPER = 1, 36
PROC = Path("/proc")
PROGRAMS = ("postgres", "pg_basebackup", "pg_rewind", "redis-server")  # known by where they work
PASSED_ON = (signal.SIGTERM, signal.SIGINT, signal.SIGHUP)
AWAITED = (*PASSED_ON, signal.SIGCHLD)


def main(directory: Path, command: list[str]) -> int:
    """Returns the command's exit status."""
    libc = ctypes.CDLL(None)
    libc.prctl(PR_SET_CHILD_SUBREAPER, 1)
    kill(left_in(directory))

    # No handlers: Python runs none for a signal that arrives just before a blocking call, until that call returns.
    before = signal.pthread_sigmask(signal.SIG_BLOCK, AWAITED)

    def go_with_parent() -> None:
        libc.prctl(PR_SET_PDEATHSIG, signal.SIGKILL)
        signal.pthread_sigmask(signal.SIG_SETMASK, before)

    process = subprocess.Popen(command, preexec_fn=go_with_parent)  # noqa: PLW1509, S603  no threads; our own command
    status = reap_until(process.pid)
    while children := children_of(os.getpid()):
        kill(children)
        os.wait()  # their children are ours now
    return status


def reap_until(command: int) -> int:
    """Reap children and pass signals on, until the command exits. Returns its exit status as a shell does."""
    while True:
        pid, status = os.waitpid(-1, os.WNOHANG)
        if pid == command:
            code = os.waitstatus_to_exitcode(status)
            return code if code >= 0 else 128 - code
        if not pid and (number := signal.sigwait(AWAITED)) in PASSED_ON:
            os.kill(command, number)


def stat(pid: int) -> list[str]:
    """The fields after the name, which may itself hold blanks and brackets: state, parent, group, ..."""
    try:
        return (PROC / str(pid) / "stat").read_text().rpartition(")")[2].split()
    except OSError:  # gone meanwhile, or another user's and hidden
        return []


def parents() -> dict[int, int]:
    """Every process, with its parent."""
    stats = {int(entry.name): stat(int(entry.name)) for entry in PROC.glob("[0-9]*")}
    return {pid: int(fields[1]) for pid, fields in stats.items() if fields}


def children_of(parent: int) -> list[int]:
    return [pid for pid, other in parents().items() if other == parent]


def left_in(directory: Path) -> list[int]:
    """The servers' programs at work in this directory, whoever their parent is."""
    found = []
    for entry in PROC.glob("[0-9]*"):
        with suppress(OSError):  # gone meanwhile, or another user's
            name = entry.joinpath("comm").read_text().strip()
            if name in PROGRAMS and entry.joinpath("cwd").readlink().is_relative_to(directory):
                found.append(int(entry.name))
    return found


def kill(pids: list[int]) -> None:
    """SIGKILL, all at one instant: frozen first, so that nobody reacts."""
    send(pids, signal.SIGSTOP)
    send(pids, signal.SIGKILL)


def send(pids: Iterable[int], number: signal.Signals) -> None:
    """Signal each one; those already gone are what was wanted, or no longer matter."""
    for pid in pids:
        with suppress(ProcessLookupError):
            os.kill(pid, number)


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]).resolve(), sys.argv[2:]))
