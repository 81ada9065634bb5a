"""Whether processes have to wait for a processor, a disk or memory, by Linux' *pressure stall information*."""

import math
from pathlib import Path

CPU = Path("/proc/pressure/cpu")  # its first line ends with the microseconds in which some process waited


def waited_seconds() -> float:
    """Seconds since the machine's start in which a process waited for a processor; infinite if that is unknown."""
    try:
        some = CPU.read_text().partition("\n")[0]
    except OSError:  # another system, or a kernel that does not count them
        return math.inf
    return int(some.rpartition("total=")[2]) / 1e6


def waiting_share(resource: str) -> float:
    """The share of the last ten seconds in which a process waited for `cpu`, `io` or `memory`; NaN if that is unknown.

    It is the whole machine's, also inside a container.
    """
    try:
        some = CPU.with_name(resource).read_text().split()
    except OSError:
        return math.nan
    return float(some[1].removeprefix("avg10=")) / 100
