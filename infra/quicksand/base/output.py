"""Handles a closed standard output, as in `quicksand logs | head`."""

import os
import select
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

STDOUT = 1
CLOSED = 141  # the status that a shell reports after SIGPIPE


def is_closed() -> bool:
    """Whether stdout's reader has gone. This tells whether a `BrokenPipeError` came from stdout or from a socket."""
    if sys.platform == "win32":  # Windows has no `poll`, but there a socket never raises `BrokenPipeError`
        return True
    poll = select.poll()
    poll.register(STDOUT, select.POLLERR | select.POLLHUP)
    return bool(poll.poll(0))


@contextmanager
def may_close() -> Iterator[None]:
    """Exit silently if stdout's reader closes the pipe.

    Restoring the default handler of SIGPIPE would skip all cleanup, such as undoing injected faults.
    """
    if sys.stdout is None:  # the shell has closed stdout with `>&-`
        sys.stdout = Path(os.devnull).open("w", encoding="utf-8")  # noqa: SIM115  for the life of the process
    try:
        try:
            yield
        finally:
            _flush()
    except BrokenPipeError:
        if not is_closed():
            raise
        _discard()
        sys.exit(CLOSED)


def _flush() -> None:
    try:
        sys.stdout.flush()
    except BrokenPipeError:
        raise
    except OSError as error:
        _discard()
        sys.exit(f"the output cannot be written: {error.strerror}")


def _discard() -> None:
    """Redirect stdout to the null device, because Python flushes it once more at exit."""
    os.dup2(os.open(os.devnull, os.O_WRONLY), STDOUT)
