"""Whether processes have to wait for a processor, a disk or memory, by Linux' *pressure stall information*."""

import math
from pathlib import Path

PRESSURE = Path("/proc/pressure")


def waiting_share(resource: str) -> float:
    """The share of the last ten seconds in which a process waited for `cpu`, `io` or `memory`; NaN if that is unknown.

    It is the whole machine's, also inside a container.
    """
    try:
        some = (PRESSURE / resource).read_text().split()
    except OSError:
        return math.nan
    return float(some[1].removeprefix("avg10=")) / 100
