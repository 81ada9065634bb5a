"""Timer coalescing: the periodic work of a process is due at the same moments.

Due times are rounded down to *ticks*, which are `TICK_SECONDS` apart. A process that wakes up has cold CPU caches. So
ten polls in a row cost much less than ten polls at different times.
"""

import math
import time

TICK_SECONDS = 0.5
EARLY_SECONDS = 0.01  # a timer that fires this much before its tick still counts as having reached the tick
ORIGIN = time.monotonic()  # differs between processes, so that they do not all wake at once


def due(interval_seconds: float, now: float) -> float:
    """Return the monotonic time at which to repeat work that has ended `now`: the last tick within the interval.

    An interval of whole seconds uses only every other tick. An interval shorter than a tick is not rounded.
    """
    if not TICK_SECONDS <= interval_seconds < math.inf:
        return now + interval_seconds
    grid = TICK_SECONDS if interval_seconds % 1 else 2 * TICK_SECONDS
    return ORIGIN + (now + interval_seconds + EARLY_SECONDS - ORIGIN) // grid * grid


def pause(interval_seconds: float) -> float:
    """Return the seconds from now until work with this interval is due again."""
    now = time.monotonic()
    return due(interval_seconds, now) - now
