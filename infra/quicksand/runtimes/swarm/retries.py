"""Repeating a step while the swarm is not ready for it."""

import time
from collections.abc import Callable
from contextlib import suppress
from typing import TypeVar

from quicksand.stack import StackError

T = TypeVar("T")

STEP_SECONDS = 600.0  # a broker's start, or all instances of the services, on machines that do much else
ASK_SECONDS = 20.0  # managers refuse an update where they have just written something else about the service
POLL_SECONDS = 2.0


def insist(step: Callable[[], T], seconds: float = STEP_SECONDS) -> T:
    """Repeat a step until it raises no `StackError`, for at most `seconds`."""
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        with suppress(StackError):
            return step()
        time.sleep(POLL_SECONDS)
    return step()
