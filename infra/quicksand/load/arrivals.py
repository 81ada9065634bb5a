"""The arrival times of virtual users in an open-loop test. The times do not depend on any response.

A closed-loop generator waits for each response, so it sends nothing while the server stalls, and misses the latencies
that matter most ("coordinated omission": Tene, *How NOT to Measure Latency*, 2015).
"""

from collections.abc import Iterator, Sequence
from random import Random
from typing import NamedTuple


class Phase(NamedTuple):
    per_second: float
    seconds: float


def arrivals(phases: Sequence[Phase], seed: str) -> Iterator[float]:
    """Yield the arrival times of a Poisson process, in seconds from the start. The same seed gives the same times."""
    random = Random(f"{seed}/arrivals")  # noqa: S311  a choice that can be repeated, not a secret
    start = 0.0
    for phase in phases:
        now, end = start, start + phase.seconds
        while phase.per_second > 0 and (now := now + random.expovariate(phase.per_second)) < end:
            yield now
        start = end


def rate_at(phases: Sequence[Phase], seconds: float) -> float:
    """Return the phases' rate at this many seconds from the start; 0 after their end."""
    for phase in phases:
        if seconds < phase.seconds:
            return phase.per_second
        seconds -= phase.seconds
    return 0.0
