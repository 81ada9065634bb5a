"""Outlier ejection: lets the edge (HAProxy) avoid a faulty instance, as long as enough other instances remain.

HAProxy reports in each health check how many instances it uses (`http-check send-state`). An instance whose requests
keep failing fails that check on purpose, but only while enough other instances serve. If all instances have the fault,
some stay and serve what they can. This follows Envoy's *outlier detection*, with its limit of ejected hosts.
"""

import re
import time
from collections.abc import Callable

HEADER = "X-Haproxy-Server-State"
# `own` is this instance's weight, and `all` is the total weight of the instances that are up.
STATE = re.compile(r"(?P<state>\w+).*; weight=(?P<own>\d{1,9})/(?P<all>\d{1,9})")
USUAL_SECONDS = 300.0  # a lower number of instances becomes the new normal after this time


class Ejection:
    """Decides whether this instance asks the edge to eject it."""

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self._usual = 0  # the total weight of all instances in normal operation
        self._usual_at = clock()

    def ejects(self, header: str, *, faulty: bool) -> bool:
        """Whether to fail this health check: only if faulty, and at least half the usual instances remain."""
        if (found := STATE.match(header)) is None:
            return False
        weight, now = int(found["all"]), self._clock()
        if weight >= self._usual or (not faulty and now - self._usual_at > USUAL_SECONDS):
            self._usual, self._usual_at = weight, now
        others = weight - (int(found["own"]) if found["state"] == "UP" else 0)
        return faulty and others >= max(1, self._usual // 2)
