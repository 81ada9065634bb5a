"""Paces the calls to a dependency: at most a configured rate, and slower if the dependency rejects calls.

After rejections, the rate drops to a little below what the dependency has just accepted. From there the rate grows
slowly at first and then quickly, as in TCP CUBIC. So calls stay near a real limit most of the time, and recover quickly
when the limit is lifted.
"""

import math
import time
from collections import deque
from collections.abc import Iterable
from contextlib import suppress

from chassis.resilience.breaker import Clock

BURST_SECONDS = 0.5  # the token bucket holds this many seconds' worth of calls
MIN_BURST = 2.0  # the bucket's minimum size; with only one token, any delay in taking it would lower the rate
# The accepted rate is measured over both windows, and the higher result is used. The short window captures a burst, and
# the long window uneven traffic.
WINDOWS_SECONDS = (1.0, 5.0)
BACKOFF_SHARE = 0.9  # after rejections, the rate drops to this share of the accepted rate
MIN_RATE = 1.0  # rejections never lower the rate below this many calls/s
# Without further rejections, the lowered rate has doubled after this time.
DOUBLING_SECONDS = 15.0
FORGET_SECONDS = 30.0  # after this long without a rejection, only the configured rate applies
# The longest pause of all calls. A longer `Retry-After` may concern only the call that received it.
MAX_PAUSE_SECONDS = 10.0
# Without `Retry-After`, the rate is lowered only if the rejections of the last `RECENT_SECONDS` reach both this number
# and this share of the calls.
MIN_REJECTIONS, MIN_REJECTED_SHARE, RECENT_SECONDS = 3, 0.05, 2.0
BLOCKED_PAUSE_SECONDS = 1.0  # the minimum pause after each slowdown while the dependency rejects all calls
MAX_TENANTS, REMEMBERED_CALLS = 1000, 2000


class Throttle:
    """A token bucket for one dependency, in one process. `limit` is in calls/s; 0 means no limit.

    `accepted` seeds the history with the start times of earlier calls.
    """

    def __init__(self, limit: float, clock: Clock = time.monotonic, accepted: Iterable[float] = ()) -> None:
        self._limit = limit or math.inf
        self._clock = clock
        self._accepted = deque(accepted)  # the start times of recent calls that were not rejected
        self._accepted_rate = math.inf
        self._rejected: deque[float] = deque()
        self._floor = 0.0  # the estimate of the accepted rate may not fall below this during the current slowdown
        self._resume_at = self._slowed_at = self._success_began = -math.inf
        self._tokens = 0.0
        self._refilled_at = -math.inf

    @property
    def rate(self) -> float:
        """The current limit in calls/s, or infinity if there is no limit."""
        calm_seconds = max(0.0, self._clock() - self._resume_at)
        if calm_seconds > FORGET_SECONDS:
            return self._limit
        base = max(MIN_RATE, BACKOFF_SHARE * self._accepted_rate)
        return min(self._limit, base * (1 + (calm_seconds / DOUBLING_SECONDS) ** 4))

    @property
    def active(self) -> bool:
        return self.rate < math.inf

    def room(self, wanted: int) -> int:
        """Return how many of `wanted` calls may begin now."""
        now, rate = self._clock(), self.rate
        if now > self._refilled_at:
            self._tokens = min(max(MIN_BURST, BURST_SECONDS * rate), self._tokens + rate * (now - self._refilled_at))
            self._refilled_at = now
        return int(min(wanted, self._tokens))

    def take(self, began: float | None = None) -> float:
        """Take a token for a call that `room` has admitted. Returns the call's start time, by default now."""
        now = self._clock() if began is None else began
        self._tokens -= 1
        self._accepted.append(now)
        while self._accepted[0] < now - 2 * max(WINDOWS_SECONDS):
            self._accepted.popleft()
        return now

    def discount(self, began: float) -> None:
        """Remove the call that started at `began` from the accepted calls, because it was rejected."""
        with suppress(ValueError):  # a very slow call has already dropped out of the history
            self._accepted.remove(began)

    def succeeded(self, began: float) -> None:
        self._success_began = max(self._success_began, began)

    def slow_down(self, began: float, retry_after_seconds: float | None) -> None:
        """Pause, then continue below the rate that was accepted before the rejected call began."""
        now, pause_seconds = self._clock(), min(retry_after_seconds or 0, MAX_PAUSE_SECONDS)
        self._rejected.append(now)
        while self._rejected[0] < now - RECENT_SECONDS:
            self._rejected.popleft()
        enough = max(MIN_REJECTIONS, MIN_REJECTED_SHARE * self._count(now, RECENT_SECONDS))
        if not pause_seconds and len(self._rejected) < enough:
            return
        if began > self._slowed_at:
            # Set a floor under the new estimate, because our own pauses lower the measured rate too. A first slowdown
            # has no floor, and a repeated slowdown at most halves the rate. If no call has succeeded since the last
            # slowdown, our rate is not the cause, so keep the rate and pause instead.
            if now - self._resume_at > FORGET_SECONDS:
                self._floor = 0
            elif self._success_began > self._slowed_at:
                self._floor = self._accepted_rate / 2
            else:
                self._floor, pause_seconds = self._accepted_rate, max(pause_seconds, BLOCKED_PAUSE_SECONDS)
            self._slowed_at = now
        self._accepted_rate = max(self._floor, *(self._count(began, seconds) / seconds for seconds in WINDOWS_SECONDS))
        self._resume_at = self._refilled_at = max(self._resume_at, now + pause_seconds)
        self._tokens = 0

    def _count(self, until: float, seconds: float) -> int:
        return sum(until - seconds < began <= until for began in self._accepted)


class TenantThrottles:
    """A throttle for each tenant of a dependency that has recently hit its own rate limit."""

    def __init__(self, clock: Clock = time.monotonic) -> None:
        self._clock = clock
        self._throttles: dict[str, Throttle] = {}
        self._calls: deque[tuple[str, float]] = deque(maxlen=REMEMBERED_CALLS)  # recent calls, to seed a new throttle

    @property
    def limited(self) -> list[str]:
        """The tenants that are throttled now, beginning with the tenant that has waited longest to be served."""
        return [tenant for tenant, throttle in self._throttles.items() if throttle.active]

    def limits(self, tenant: str | None) -> bool:
        """Whether this tenant is throttled now."""
        return tenant in self._throttles and self._throttles[tenant].active

    def room(self, tenant: str | None, wanted: int) -> int:
        return self._throttles[tenant].room(wanted) if tenant in self._throttles else wanted

    def end_turn(self, tenant: str) -> None:
        """Move the tenant to the end of `limited`, so that tenants are served round-robin."""
        if tenant in self._throttles:
            self._throttles[tenant] = self._throttles.pop(tenant)

    def take(self, tenant: str | None, began: float) -> None:
        if tenant in self._throttles:
            self._throttles[tenant].take(began)
        elif tenant is not None:
            self._calls.append((tenant, began))

    def succeeded(self, tenant: str | None, began: float) -> None:
        if tenant in self._throttles:
            self._throttles[tenant].succeeded(began)

    def rejected(self, tenant: str, began: float, retry_after_seconds: float | None) -> None:
        """Slow this tenant down after a rejected call, and create its throttle if needed."""
        if tenant not in self._throttles:
            if len(self._throttles) >= MAX_TENANTS:
                del self._throttles[min(self._throttles, key=self.limits)]  # evict an inactive throttle if there is one
            self._throttles[tenant] = Throttle(0, self._clock, (at for whose, at in self._calls if whose == tenant))
        self._throttles[tenant].discount(began)
        self._throttles[tenant].slow_down(began, retry_after_seconds)
