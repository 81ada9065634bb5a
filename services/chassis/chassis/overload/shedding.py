"""The adaptive concurrency limit: requests that could not be served in time are rejected before any work is done.

While the mean latency is below the target, the limit grows; above it, the limit shrinks (additive increase,
multiplicative decrease, as in TCP; Chiu and Jain, 1989). Reads are shed first: a fifth of the limit is reserved for
commands (requests that write).
"""

import time
from collections.abc import Callable

from starlette.types import ASGIApp, Message, Receive, Scope, Send

from chassis.http.problems import LATER, problem
from chassis.overload import metrics

MIN_LIMIT, START, MAX_LIMIT = 64, 256, 1024
STEP = 16
SHRINK = 0.9
WINDOW_SECONDS = 1.0
BUSY_SHARE = 0.5  # the limit only grows if at least this share of it was used
READING_SHARE = 0.8
READING = ("GET", "HEAD")

BUSY = problem(503, "the service is overloaded; try again", headers=LATER)


class AdaptiveLimit:
    """The number of requests that may be in flight. `target_seconds` is the target for the mean latency."""

    def __init__(self, target_seconds: float, clock: Callable[[], float] = time.monotonic) -> None:
        self.limit = float(START)
        self.in_flight = 0
        self._target_seconds = target_seconds
        self._clock = clock
        self._since, self._responses, self._seconds, self._peak = clock(), 0, 0.0, 0

    def begin(self, *, reading: bool) -> bool:
        """Try to admit a request. If this returns `True`, the caller must call `end` later."""
        if self.in_flight >= self.limit * (READING_SHARE if reading else 1):
            return False
        self.in_flight += 1
        self._peak = max(self._peak, self.in_flight)
        return True

    def end(self, began: float) -> None:
        """Record the end of a request whose start time is `began`."""
        self.in_flight -= 1
        now = self._clock()
        self._responses += 1
        self._seconds += now - began
        if now - self._since >= WINDOW_SECONDS:
            self._adapt()

    def _adapt(self) -> None:
        if self._seconds / self._responses > self._target_seconds:
            self.limit = max(MIN_LIMIT, self.limit * SHRINK)
        elif self._peak >= self.limit * BUSY_SHARE:
            self.limit = min(MAX_LIMIT, self.limit + STEP)
        metrics.CONCURRENCY_LIMIT.set(self.limit)
        self._since, self._responses, self._seconds, self._peak = self._clock(), 0, 0.0, self.in_flight


class Shedding:
    """The middleware that responds with 503 above the limit, without reading the body or changing the limit.

    A request counts as in flight only until its response begins, because a stream, a slow download or a background task
    is no sign of overload.
    """

    def __init__(self, app: ASGIApp, target_seconds: float) -> None:
        self._app = app
        self._limit = AdaptiveLimit(target_seconds)

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if not self._limit.begin(reading=scope["method"] in READING):
            metrics.REFUSED_TOTAL.labels("overload").inc()
            return await BUSY(scope, receive, send)
        began, counted = time.monotonic(), True

        def end() -> None:
            nonlocal counted
            if counted:
                counted = False
                self._limit.end(began)

        async def respond(message: Message) -> None:
            end()
            await send(message)

        try:
            return await self._app(scope, receive, respond)
        finally:
            end()
