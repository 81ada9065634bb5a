"""Helpers for commands that query a stack: error reporting, and a type for arguments."""

import argparse
import signal
import sys
from collections.abc import Iterator
from contextlib import contextmanager

import asyncpg

from quicksand.base import files, output
from quicksand.base.errors import StackError
from quicksand.base.parser import EXIT_CANNOT_RUN, Parser
from quicksand.topology.management import ManagementError

__all__ = ["EXIT_CANNOT_RUN", "Parser", "positive", "sentences"]


@contextmanager
def sentences() -> Iterator[None]:
    """Print an expected error in the block as one line, and exit with status 2. SIGTERM and SIGHUP act as Ctrl-C."""
    before = {number: signal.getsignal(number) for number in (signal.SIGINT, signal.SIGTERM)}
    # Under `nohup`, SIGHUP stays ignored.
    if sys.platform != "win32" and signal.getsignal(signal.SIGHUP) == signal.SIG_DFL:
        before[signal.SIGHUP] = signal.signal(signal.SIGHUP, _hang_up)
    signal.signal(signal.SIGINT, signal.default_int_handler)  # background jobs start with SIGINT ignored
    signal.signal(signal.SIGTERM, lambda *_: signal.raise_signal(signal.SIGINT))
    try:
        with output.may_close():
            yield
    except StackError as error:
        message = str(error)
    except ManagementError as error:
        message = f"RabbitMQ's management API cannot be used: {error}; see quicksand status"
    except (asyncpg.PostgresError, asyncpg.InterfaceError, asyncpg.InternalClientError, OSError) as error:
        message = files.explained(error) if isinstance(error, OSError) else ""
        message = message or f"the stack cannot be queried: {str(error) or type(error).__name__}; see quicksand status"
    except KeyboardInterrupt:
        message = "interrupted: faults are removed, and started sagas continue; see quicksand verify"
    else:
        return
    finally:
        for number, handler in before.items():
            signal.signal(number, handler)
    print(message, file=sys.stderr)
    sys.exit(EXIT_CANNOT_RUN)


def _hang_up(number: int, _: object) -> None:
    signal.signal(number, signal.SIG_IGN)  # ignore a second SIGHUP: the shell and the kernel each send one
    signal.raise_signal(signal.SIGINT)


def positive(text: str) -> float:
    """Parse a command-line argument that must be a finite number above 0."""
    try:
        value = float(text)
    except ValueError:
        value = 0.0
    if not 0 < value < float("inf"):
        raise argparse.ArgumentTypeError(f"'{text}' is not a number above 0")
    return value
