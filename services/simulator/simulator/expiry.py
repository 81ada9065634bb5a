"""A deadline for injected faults, so that they end even if the client that has set them is killed."""

import asyncio
import math
from collections.abc import Callable

MAX_SECONDS = 86_400


class Expiry:
    """Calls `end` when the deadline passes. Only the most recently set deadline counts."""

    def __init__(self, end: Callable[[], None]) -> None:
        self._end = end
        self._timer: asyncio.TimerHandle | None = None

    def set(self, seconds: str | None) -> None:
        """Replace the deadline; `None` removes it. An invalid value raises `ValueError` and changes nothing."""
        delay = None if seconds is None else _parse_seconds(seconds)
        if self._timer:
            self._timer.cancel()
        self._timer = None if delay is None else asyncio.get_running_loop().call_later(delay, self._end)


def _parse_seconds(text: str) -> float:
    try:
        seconds = float(text)
    except ValueError:
        seconds = math.nan
    if not 0 < seconds <= MAX_SECONDS:
        raise ValueError(f"seconds: give a number above 0 and up to {MAX_SECONDS}")
    return seconds
