"""Lets the edge prefer instances that are well, without ever leaving it with none.

HAProxy says in each health check how many instances it uses (`http-check send-state`). An instance whose requests keep
failing (`http.failures`) fails that check, but only while enough others serve. If all have the fault, some stay and
answer what they can. After the *outlier detection* of Envoy, with its limit of ejected hosts.
"""

import re
import time
from collections.abc import Callable

HEADER = "X-Haproxy-Server-State"
STATE = re.compile(r"(?P<state>\w+).*; weight=(?P<own>\d{1,9})/(?P<all>\d{1,9})")  # all: of the instances that are up
USUAL_SECONDS = 300.0  # after this time with fewer instances, their number is the usual one


class Ejection:
    """Decides whether this instance asks the edge to leave it out."""

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self._usual = 0  # the weight of all instances, while this one was well
        self._usual_at = clock()

    def ejects(self, header: str, *, faulty: bool) -> bool:
        """Whether to fail a check with this header: if others remain, and at least half as many as usual."""
        if (found := STATE.match(header)) is None:
            return False
        weight, now = int(found["all"]), self._clock()
        if weight >= self._usual or (not faulty and now - self._usual_at > USUAL_SECONDS):
            self._usual, self._usual_at = weight, now
        others = weight - (int(found["own"]) if found["state"] == "UP" else 0)
        return faulty and others >= max(1, self._usual // 2)
