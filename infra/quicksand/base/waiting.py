"""Waiting for a condition."""

import time
from collections.abc import Callable, Iterator

POLL_SECONDS = 0.1


def attempts(seconds: float, poll_seconds: float = POLL_SECONDS) -> Iterator[None]:
    """Drive a polling loop: yield at once, and then after each sleep of `poll_seconds`, until `seconds` have passed."""
    deadline = time.monotonic() + seconds
    yield
    while time.monotonic() < deadline:
        time.sleep(poll_seconds)
        yield


def until(holds: Callable[[], bool], seconds: float, poll_seconds: float = POLL_SECONDS) -> bool:
    """Wait until `holds()` is true, for at most `seconds`. Returns False after a timeout."""
    return any(holds() for _ in attempts(seconds, poll_seconds))
