"""Reads how long processes wait for CPU, disk or memory, from Linux' *pressure stall information*."""

import math
from pathlib import Path

PRESSURE = Path("/proc/pressure")


def waiting_share(resource: str) -> float:
    """Return the share of the last ten seconds in which a process waited for `cpu`, `io` or `memory`, or NaN.

    The value covers the whole host, also inside a container.
    """
    try:
        some = (PRESSURE / resource).read_text().split()
    except OSError:
        return math.nan
    return float(some[1].removeprefix("avg10=")) / 100
