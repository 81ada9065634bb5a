"""What every command that injects faults does first and last: it asks in production, and finishes its undo."""

import asyncio
import os
import signal
import sys
from collections.abc import Awaitable
from contextlib import suppress
from types import FrameType
from typing import TypeVar

from quicksand.stack import Stack, StackError

T = TypeVar("T")

STDERR = 2
UNDOING = b"\nundoing the faults; Ctrl-\\ ends at once, and leaves them active\n"


def confirm_production(stack: Stack) -> None:
    """Raises `StackError` unless a user at a terminal types a production stack's name. A script gets a warning."""
    if os.environ.get("CONFIRM") == stack.name or not stack.in_production:
        return
    warning = f"'{stack.name}' is in production: faults fail real requests, and some delete messages or rows"
    if not (sys.stdin and sys.stdin.isatty()):
        print(f"warning: {warning}", file=sys.stderr)
        return
    with suppress(EOFError):
        if input(f"{warning}. To continue, type {stack.name}: ").strip() == stack.name:
            os.environ["CONFIRM"] = stack.name  # one command may run several loads
            return
    raise StackError(f"nothing was injected: type the stack's name, or set CONFIRM={stack.name}")


def run_to_undo(work: Awaitable[T]) -> T:
    """As `asyncio.run`, but only the first Ctrl-C counts: a second one would cancel the undo."""

    async def guarded() -> T:
        cancel = signal.getsignal(signal.SIGINT)  # asyncio's handler
        if not callable(cancel):
            return await work

        def once(number: int, frame: FrameType | None) -> None:
            signal.signal(signal.SIGINT, signal.SIG_IGN)  # the undo's subprocesses inherit that
            with suppress(OSError):  # the terminal may be gone
                os.write(STDERR, UNDOING)  # `print` is not reentrant
            cancel(number, frame)

        signal.signal(signal.SIGINT, once)
        try:
            return await work
        finally:
            signal.signal(signal.SIGINT, cancel)

    return asyncio.run(guarded())
