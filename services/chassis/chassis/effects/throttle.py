"""Paces the calls to a dependency: to a configured rate, and to the rate that its rejections reveal.

After rejections the rate drops to a little below what the dependency has just accepted. From there it grows slowly at
first and then quickly, as in TCP CUBIC. So calls stay near a real limit most of the time, and recover quickly when the
limit is lifted.
"""

import math
import time
from collections import deque
from collections.abc import Iterable
from contextlib import suppress

from chassis.resilience.breaker import Clock

BURST_SECONDS = 0.5  # the token bucket holds this many seconds' worth of calls
MIN_BURST = 2.0  # with room for only one token, each delay in taking it would lower the rate
WINDOWS_SECONDS = (1.0, 5.0)  # the higher rate counts: a burst shows in the first, uneven traffic in the second
BACKOFF_SHARE = 0.9  # of the accepted rate
MIN_RATE = 1.0  # calls/s, unless the configured rate is lower
DOUBLING_SECONDS = 15.0
FORGET_SECONDS = 30.0  # after the last rejection, only the configured rate applies
MAX_PAUSE_SECONDS = 10.0  # for all calls; a longer `Retry-After` may concern only the call that received it
# Without `Retry-After`, fewer rejections than this number and share of the recent calls do not lower the rate.
MIN_REJECTIONS, MIN_REJECTED_SHARE, RECENT_SECONDS = 3, 0.05, 2.0
BLOCKED_PAUSE_SECONDS = 1.0  # while the dependency rejects all calls
MAX_TENANTS, REMEMBERED_CALLS = 1000, 2000


class Throttle:
    """A token bucket for one dependency, in one process. `limit` is in calls/s; 0 means none.

    `accepted` has the start times of earlier calls.
    """

    def __init__(self, limit: float, clock: Clock = time.monotonic, accepted: Iterable[float] = ()) -> None:
        self._limit = limit or math.inf
        self._clock = clock
        self._accepted = deque(accepted)  # the start times of recent calls that were not rejected
        self._accepted_rate = math.inf
        self._rejected: deque[float] = deque()
        self._floor = 0.0  # a lower bound of the accepted rate, while calls in flight are still being rejected
        self._resume_at = self._slowed_at = self._success_began = -math.inf
        self._tokens = 0.0
        self._refilled_at = -math.inf

    @property
    def rate(self) -> float:
        """The current limit in calls/s. It is infinite if there is none."""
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
        """Take the token of a call for which there is `room`. Returns the time of its start, by default now."""
        now = self._clock() if began is None else began
        self._tokens -= 1
        self._accepted.append(now)
        while self._accepted[0] < now - 2 * max(WINDOWS_SECONDS):
            self._accepted.popleft()
        return now

    def discount(self, began: float) -> None:
        """Record that the call that started at `began` was rejected."""
        with suppress(ValueError):  # its response took longer than the calls are remembered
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
            # Our own pauses lower the measured rate, too. If nothing is accepted, the rate is not the cause.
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
        self._calls: deque[tuple[str, float]] = deque(maxlen=REMEMBERED_CALLS)  # they give a new throttle its rate

    @property
    def limited(self) -> list[str]:
        """The tenants that are paced now. The first has waited longest for its turn."""
        return [tenant for tenant, throttle in self._throttles.items() if throttle.active]

    def limits(self, tenant: str | None) -> bool:
        return tenant in self._throttles and self._throttles[tenant].active

    def room(self, tenant: str | None, wanted: int) -> int:
        return self._throttles[tenant].room(wanted) if tenant in self._throttles else wanted

    def end_turn(self, tenant: str) -> None:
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
        if tenant not in self._throttles:
            if len(self._throttles) >= MAX_TENANTS:
                del self._throttles[min(self._throttles, key=self.limits)]  # if possible, one that is no longer paced
            self._throttles[tenant] = Throttle(0, self._clock, (at for whose, at in self._calls if whose == tenant))
        self._throttles[tenant].discount(began)
        self._throttles[tenant].slow_down(began, retry_after_seconds)
