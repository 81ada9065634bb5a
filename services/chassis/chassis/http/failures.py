"""Decides from recent responses whether this instance is faulty, like Envoy's detection of consecutive 5xx.

One error proves nothing, because a bug in a rare branch can raise the same errors as a broken environment, such as a
missing privilege. So an instance is faulty only if several different requests in a row fail on one route.
"""

import math
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from http import HTTPStatus

from starlette.types import Scope

from chassis.data import Database
from chassis.http import metrics
from chassis.http.problems import SYSTEMIC_ERROR
from chassis.runtime import Shared
from chassis.telemetry import get_logger

CONSECUTIVE = 5  # this many failed requests in a row make an instance faulty
FAULT_SECONDS = 15.0  # how long the instance stays faulty after the last failure; then the edge proxy uses it again
RECENT_SECONDS = 60.0  # failures that are further apart do not add up
# A route without idempotency keys can identify retries by this entry of the request's state, so that they count once.
RETRY_KEY = "retry_key"


@dataclass
class Streak:
    """The failures of one route since its last success. Retries with the same idempotency key count once."""

    requests: set[object] = field(default_factory=set)
    last: float = -math.inf


class Failures:
    """Tracks each route's consecutive failures: status 500, or a 503 caused by a broken environment (systemic).

    A 4xx or any other 503 neither counts nor ends a streak. Such responses are mostly sent before the route's own code
    runs, or mean overload, which taking the instance out of rotation would make worse.
    """

    def __init__(self, shared: Shared, clock: Callable[[], float] = time.monotonic) -> None:
        self._shared = shared
        self._clock = clock
        self._streaks: dict[tuple[str, str], Streak] = {}
        self._failing_until: dict[tuple[str, str], float] = {}  # routes that respond 500

    def record(self, scope: Scope, route: str, method: str, status: int) -> None:
        """Count a response. `route` is the path's template."""
        if HTTPStatus.OK <= status < HTTPStatus.BAD_REQUEST:
            self._streaks.pop((route, method), None)
            return
        error: Exception | None = scope["state"].get(SYSTEMIC_ERROR)
        if error is None and status != HTTPStatus.INTERNAL_SERVER_ERROR:
            return
        key = scope["state"].get(RETRY_KEY) or dict(scope["headers"]).get(b"idempotency-key")
        faulty = self._extend((route, method), key or object())
        if error is None:
            if faulty:
                self._report((route, method))
        elif faulty:
            self._shared.get(Database).faults["http"].report(error, FAULT_SECONDS)
        else:
            get_logger().error("a request failed", exc_info=error)

    def describe(self) -> str | None:
        """The routes that respond 500, or `None` if there are none."""
        failing = [f"{method} {route}" for route, method in self._failing_until if self._fails((route, method))]
        return f"responds 500 to {', '.join(failing)}" if failing else None

    def _extend(self, route: tuple[str, str], request: object) -> bool:
        """Add a failure to the route's streak. Returns whether the streak now makes the instance faulty."""
        streak, now = self._streaks.setdefault(route, Streak()), self._clock()
        if now - streak.last > RECENT_SECONDS:
            streak.requests.clear()
        streak.last = now
        if len(streak.requests) < CONSECUTIVE:
            streak.requests.add(request)
        return len(streak.requests) == CONSECUTIVE

    def _report(self, route: tuple[str, str]) -> None:
        self._failing_until[route] = self._clock() + FAULT_SECONDS
        metrics.ROUTE_FAILING.labels(*route).set_function(lambda: self._fails(route))

    def _fails(self, route: tuple[str, str]) -> bool:
        return self._clock() < self._failing_until[route]
