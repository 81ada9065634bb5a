"""Waiting for a condition."""

import time
from collections.abc import Callable, Iterator

POLL_SECONDS = 0.1


def attempts(seconds: float, poll_seconds: float = POLL_SECONDS) -> Iterator[None]:
    """Yields at once, then after each sleep of `poll_seconds`, until an attempt ends after `seconds`."""
    deadline = time.monotonic() + seconds
    yield
    while time.monotonic() < deadline:
        time.sleep(poll_seconds)
        yield


def until(holds: Callable[[], bool], seconds: float, poll_seconds: float = POLL_SECONDS) -> bool:
    """Wait for a condition, for at most `seconds`. Returns whether it holds."""
    return any(holds() for _ in attempts(seconds, poll_seconds))
