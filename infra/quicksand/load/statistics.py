"""Exact percentiles by the nearest-rank method. They need no histogram, because every request is recorded."""

import math
from collections.abc import Sequence

PERCENTS = (50, 95, 99)


def percentile(values: Sequence[float], percent: float) -> float:
    """Return the smallest value that `percent` % of the values do not exceed. Raises `ValueError` if empty."""
    if not values:
        raise ValueError("there is no percentile of nothing")
    return sorted(values)[rank(len(values), percent)]


def rank(count: int, percent: float) -> int:
    """Return the index of a percentile among `count` sorted values."""
    return max(0, math.ceil(count * percent / 100) - 1)
