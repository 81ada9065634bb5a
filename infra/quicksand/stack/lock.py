"""The stack's lock: nothing starts, stops or reconfigures a component during a restore, a major upgrade or a rotation.

Those operations hold the lock exclusively, and the other commands share it. The lock is an `flock` in each of the
stack's `lock_sites`, so it applies to every user, checkout and host. A shell holds it there until its standard input
closes, which also happens when the command is killed. A site that does not respond is skipped.
"""

import getpass
import os
import socket
import subprocess
import threading
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from datetime import UTC, datetime

from quicksand.base.errors import StackError
from quicksand.base.interrupts import DETACHED
from quicksand.stack.stack import LockSite, Stack

# Names the stack whose lock a parent command holds. Its child commands would otherwise be rejected because of it.
INHERITED = "QUICKSAND_LOCKED"
# How long to wait for the lock: a command that has just ended may not have released it yet. It is a whole number,
# because flock reads a fraction by the locale.
GRACE_SECONDS = 2
RESPONSE_SECONDS = 15.0  # a frozen container never responds
RELEASE_SECONDS = 2.0
LOCKED, BUSY, FAILED = "locked", "busy: ", "failed: "
# Arguments: the directory, the option of flock, the seconds to wait, and the operation's description, if any.
# Only the exit status 1 of flock means that another process holds the lock.
HOLD = f"""
command -v flock > /dev/null && exec 9< "$1" || exit
if error=$(flock "$2" -w "$3" 9 2>&1); then
    [ -z "$4" ] || {{ rm -f "$1/operation"; echo "$4" > "$1/operation"; }}
    echo {LOCKED}; read -r _
elif [ $? != 1 ]; then echo "{FAILED}$error"
elif flock -s -n 9; then echo "{BUSY}a command that changes it, such as up or a drill"
else echo "{BUSY}$(grep . "$1/operation" || echo another operation)"
fi
"""


class BusyError(StackError):
    """Another command holds the stack's lock."""

    def __init__(self, stack: str, holder: str) -> None:
        super().__init__(f"'{stack}' is busy with {holder}: repeat the command when that has ended")


@contextmanager
def held(stack: Stack, operation: str = "") -> Iterator[None]:
    """Hold the lock during the block: exclusively for an `operation`, such as "a restore", and otherwise shared.

    Raises `BusyError`, which names the holder, and `StackError` if flock fails, or if none of an operation's sites
    responds.
    """
    if os.environ.get(INHERITED) == stack.name:
        yield
        return
    option, description = ("-x", _describe(operation)) if operation else ("-s", "")
    try:
        sites = stack.lock_sites(exclusive=bool(operation))
    except StackError as error:  # an unreachable engine or cluster is for the command's own steps to explain
        if operation or isinstance(error, BusyError):
            raise
        sites = []
    with ExitStack() as running:
        shells = [running.enter_context(_shell(site, option, str(GRACE_SECONDS), description)) for site in sites]
        responses = [_response(shell) for shell in shells]
        if busy := next((line for line in responses if line.startswith(BUSY)), None):
            raise BusyError(stack.name, busy.removeprefix(BUSY))
        if failed := next((line.removeprefix(FAILED) for line in responses if line.startswith(FAILED)), None):
            raise StackError(f"'{stack.name}' cannot be locked ({failed}): it needs a file system that supports flock")
        if operation and sites and LOCKED not in responses:
            raise StackError(f"'{stack.name}' cannot be locked for {operation}: see quicksand status, then repeat it")
        yield


def _describe(operation: str) -> str:
    try:
        user = getpass.getuser()
    except KeyError, OSError:  # a container's user may have no name
        user = "?"
    return f"{operation} ({user}@{socket.gethostname()}, pid {os.getpid()}, since {datetime.now(UTC):%F %T} UTC)"


@contextmanager
def _shell(site: LockSite, *arguments: str) -> Iterator[subprocess.Popen[str]]:
    command, pipe = [*site.shell, "-c", HOLD, "sh", site.directory, *arguments], subprocess.PIPE
    with subprocess.Popen(command, stdin=pipe, stdout=pipe, stderr=subprocess.DEVNULL, text=True, **DETACHED) as shell:  # noqa: S603  our own script
        try:
            yield shell
        finally:
            with suppress(subprocess.TimeoutExpired):  # a frozen shell ends when it is resumed
                shell.communicate(timeout=RELEASE_SECONDS)
            shell.kill()


def _response(shell: subprocess.Popen[str]) -> str:
    """Return the shell's first line, or an empty string if the shell fails or does not respond in time."""
    assert shell.stdout is not None
    timer = threading.Timer(RESPONSE_SECONDS, shell.kill)
    timer.start()
    try:
        return str(shell.stdout.readline()).strip()
    finally:
        timer.cancel()
