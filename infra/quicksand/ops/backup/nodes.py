"""Runs the commands of `quicksand.archive` on the Postgres nodes."""

import re
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from typing import IO, Self

from quicksand.base import programs
from quicksand.base.interrupts import DETACHED
from quicksand.stack import Stack, StackError

LOCKED_BY_ANOTHER = "another restore"  # part of the error message of `quicksand.archive lock`


def run_on_node(stack: Stack, node: str, command: str) -> str:
    """Run a command on the node, without a timeout, and return its output. Raises `StackError` if the command fails."""
    argv = stack.archive(node, command)
    done = programs.run(argv, check=False)
    if done.returncode != 0:
        raise _failure(node, done.stderr)
    return done.stdout


@dataclass(frozen=True)
class Attached:
    """A command that runs on a node until its standard input is closed."""

    node: str
    process: subprocess.Popen[str]
    errors: IO[str]

    def response(self, request: str = "") -> str:
        """Send the request, if there is one, and wait for a line. Raises `StackError` if the command ends instead."""
        assert self.process.stdin is not None
        assert self.process.stdout is not None
        if request:
            with suppress(BrokenPipeError):  # the command has ended; its error is read below
                print(request, file=self.process.stdin, flush=True)
        if line := self.process.stdout.readline():
            return str(line)
        self.process.wait()
        self.errors.seek(0)
        raise _failure(self.node, self.errors.read())


@contextmanager
def attached(stack: Stack, node: str, command: str) -> Iterator[Attached]:
    """Start the command, out of reach of the terminal's signals. The command ends with the block or this process."""
    argv, pipe = stack.archive(node, command), subprocess.PIPE
    with tempfile.TemporaryFile("w+", errors="replace") as errors:
        process = subprocess.Popen(argv, stdin=pipe, stdout=pipe, stderr=errors, text=True, **DETACHED)  # noqa: S603  no shell
        try:
            yield Attached(node, process, errors)
        finally:
            process.communicate()


class RestoreLock(ExitStack):
    """Allows one restore of a stack at a time, from any host. The lock is held on each node until this process ends.

    Entering raises `StackError` if another restore holds the lock. Nodes that are down are skipped.
    """

    def __init__(self, stack: Stack) -> None:
        super().__init__()
        self._stack = stack
        self._holders: dict[str, Attached] = {}

    def __enter__(self) -> Self:
        try:
            for node in self._stack.postgres_nodes:
                self.take(node)
        except BaseException:
            self.close()
            raise
        return self

    def take(self, node: str) -> None:
        """Lock this node, unless the lock is still held. A container loses the lock when it stops."""
        if node in self._holders and self._holders[node].process.poll() is None:
            return
        try:
            holder = self.enter_context(attached(self._stack, node, "lock"))
            holder.response()
        except StackError as error:
            if LOCKED_BY_ANOTHER in str(error):
                raise
        else:
            self._holders[node] = holder


def _failure(node: str, stderr: str) -> StackError:
    stderr = re.sub(r"command terminated with exit code \d+", "", stderr)  # kubectl appends this line
    return StackError(f"{node}: {(stderr.strip() or 'the command has failed without a message').splitlines()[-1]}")
