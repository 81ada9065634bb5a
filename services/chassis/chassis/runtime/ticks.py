"""Timer coalescing: the periodic work of a process is due at the same moments.

A process that wakes up has cold CPU caches. So ten polls in a row cost much less than ten polls at different times.
"""

import math
import time

TICK_SECONDS = 0.5
EARLY_SECONDS = 0.01  # a timer may fire just before its tick, which then counts as reached
ORIGIN = time.monotonic()  # differs between processes, so that they do not all wake at once


def due(interval_seconds: float, now: float) -> float:
    """Return the monotonic time at which to repeat work that has ended `now`: the last tick within the interval.

    An interval of whole seconds uses every second tick. One that is shorter than a tick stays as it is.
    """
    if not TICK_SECONDS <= interval_seconds < math.inf:
        return now + interval_seconds
    grid = TICK_SECONDS if interval_seconds % 1 else 2 * TICK_SECONDS
    return ORIGIN + (now + interval_seconds + EARLY_SECONDS - ORIGIN) // grid * grid


def pause(interval_seconds: float) -> float:
    """Seconds from now until `due`."""
    now = time.monotonic()
    return due(interval_seconds, now) - now
