"""The stack's start on a terminal: one line that changes, in place of a line for each step."""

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
    """Gives a reporter. A message of one indented line is a step, which the next message overwrites on a terminal."""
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
