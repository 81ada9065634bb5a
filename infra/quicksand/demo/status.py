"""Shows the progress of a stack's start on a terminal, in one line that is overwritten."""

import shutil
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial

from quicksand.stack import Report

CLEAR = "\r\x1b[K"


@contextmanager
def status_line() -> Iterator[Report]:
    """Yield a function that prints a message. An indented one-line message is progress, and is overwritten later."""
    if not sys.stdout.isatty():
        yield partial(print, flush=True)
        return
    began = time.monotonic()

    def report(message: str) -> None:
        if message.startswith("  ") and "\n" not in message:
            line = f"starting ({time.monotonic() - began:.0f} s): {' '.join(message.split())}"
            print(CLEAR + line[: shutil.get_terminal_size().columns - 1], end="\r", flush=True)
        else:
            print(CLEAR + message, flush=True)

    try:
        yield report
    finally:
        print(CLEAR, end="", flush=True)
