"""Runs work that must finish its cleanup after Ctrl-C."""

import asyncio
import os
import signal
from collections.abc import Awaitable
from contextlib import suppress
from types import FrameType

STDERR = 2


def notify(message: str) -> None:
    """Write a line to standard error, which may be closed by now. Unlike `print`, it is safe in a signal handler."""
    with suppress(OSError):
        os.write(STDERR, f"{message}\n".encode())


def run_cancelling_once[T](work: Awaitable[T], notice: str = "") -> T:
    """Like `asyncio.run`, but only the first Ctrl-C has an effect: it prints `notice`, and cancels the work.

    Later ones are ignored, because they would cancel the cleanup. Programs such as `timeout` send their signal twice.
    """

    async def guarded() -> T:
        cancel = signal.getsignal(signal.SIGINT)  # asyncio's handler
        if not callable(cancel):
            return await work

        def once(number: int, frame: FrameType | None) -> None:
            signal.signal(signal.SIGINT, signal.SIG_IGN)  # the cleanup's subprocesses then ignore Ctrl-C too
            notify(notice)
            cancel(number, frame)

        signal.signal(signal.SIGINT, once)
        try:
            return await work
        finally:
            signal.signal(signal.SIGINT, cancel)

    return asyncio.run(guarded())
