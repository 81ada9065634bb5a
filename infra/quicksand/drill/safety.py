"""What every command that injects faults does first and last: it asks in production, and finishes its undo."""

import asyncio
import os
import signal
from collections.abc import Awaitable
from contextlib import suppress
from types import FrameType
from typing import TypeVar

from quicksand.cli import guard
from quicksand.stack import Stack

T = TypeVar("T")

STDERR = 2
UNDOING = b"\nundoing the faults; Ctrl-\\ ends at once, and leaves them active\n"


def confirm_production(stack: Stack) -> None:
    """The dispatcher's guard, for `python -m` and for a project's command that declares no impact."""
    if stack.in_production:
        guard.confirm(stack.name, "disturbs")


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
