"""The effect runner's state for one external system: how many calls to allow now, and which calls keep failing.

Every call runs inside `Dependency.admitting`, which checks the rate limits, and records how the call went. Each limit
has a method `room(wanted)`, which returns how many of `wanted` calls it would admit now.
"""

import asyncio
import math
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from chassis.effects import metrics
from chassis.effects.effect import Attempt
from chassis.effects.failing import Failing
from chassis.effects.leases import Lane
from chassis.effects.performer import Performers, RateLimitedError, RetryableError
from chassis.effects.throttle import TenantThrottles, Throttle
from chassis.resilience import Guard, RefusedError, State

LANE_SHARE = 1 / 4  # the share of the bulkhead for each lane (class of effects) other than first attempts
# A lane of retries may have this many failing calls per second, or `FAILURES_SHARE` of a rate limit if that is less.
FAILURES_PER_SECOND = 5.0
FAILURES_SHARE = 0.05
# The failure budget can save up this many seconds' worth of tokens.
RESERVE_SECONDS = 5.0
TOKENS_PER_SUCCESS = 3.0


class FailureBudget:
    """A token bucket that limits a lane's failing calls. Successes add tokens, so a backlog drains quickly."""

    def __init__(self, throttle: Throttle) -> None:
        self._throttle = throttle
        self._tokens, self._refilled_at = 0.0, -math.inf

    def room(self, wanted: int) -> int:
        """Refill the bucket, and return how many of `wanted` calls may begin now."""
        now = time.monotonic()
        per_second = min(FAILURES_PER_SECOND, FAILURES_SHARE * self._throttle.rate)
        capacity = max(wanted, RESERVE_SECONDS * per_second)
        earned = per_second * (now - self._refilled_at)
        self._tokens = min(capacity, self._tokens + earned)
        self._refilled_at = now
        return min(wanted, int(self._tokens))

    def record(self, *, failed: bool) -> None:
        self._tokens = max(0, self._tokens + (-1 if failed else TOKENS_PER_SUCCESS))


class Dependency:
    """An external system's guard, throttles and failure history, shared by the effects of these `kinds`."""

    def __init__(self, guard: Guard, kinds: Sequence[str]) -> None:
        self.guard = guard
        self.kinds = kinds
        self.failing = Failing()
        self.throttle = Throttle(guard.policy.rate_per_second)
        self.tenants = TenantThrottles()
        self.lane_slots = max(1, int(LANE_SHARE * guard.policy.concurrency))
        self.budgets = {lane: FailureBudget(self.throttle) for lane in (Lane.RETRY, Lane.SWEEP)}
        self._rate_limited = metrics.EFFECT_RATE_LIMITED_TOTAL.labels(guard.name)
        guard.breaker.listeners.append(self._breaker_changed)

    @property
    def is_closed(self) -> bool:
        """Whether the circuit breaker passes all calls."""
        return self.guard.breaker.state is State.CLOSED

    def room(self, wanted: int) -> int:
        """Return how many of `wanted` calls the circuit breaker and the rate limit would admit now."""
        past_breaker = self.guard.breaker.room(wanted)
        return self.throttle.room(past_breaker)

    @contextmanager
    def admitting(self, attempt: Attempt, lane: Lane = Lane.NEW) -> Iterator[None]:
        """Wrap the attempt's call, and record its success or error. Raises `RefusedError` at a rate limit."""
        admitted = self.throttle.room(1)  # 1 if the dependency's rate limit admits a call now, and otherwise 0
        admitted = self.tenants.room(attempt.tenant, admitted)  # the tenant may have a limit, too
        if not admitted:
            raise RefusedError(f"{self.guard.name} is at its rate limit")
        began = self.throttle.take()
        budget = self.budgets.get(lane)  # first attempts have none
        self.tenants.take(attempt.tenant, began)
        # Detect whether the performer yields to the event loop. If not, it has made no call, and its success says
        # nothing about the dependency.
        waited: list[bool] = []
        asyncio.get_running_loop().call_soon(waited.append, True)  # noqa: FBT003  an item
        try:
            yield
        except RefusedError:
            self.throttle.discount(began)
            raise
        except Exception as error:
            if self._record_error(attempt, began, error) and budget:
                budget.record(failed=True)
            raise
        if waited:
            self.throttle.succeeded(began)
            self.tenants.succeeded(attempt.tenant, began)
            self.failing.responded(began)
        self.failing.succeeded(attempt)
        if budget:
            budget.record(failed=False)

    def _record_error(self, attempt: Attempt, began: float, error: Exception) -> bool:
        """Record a failed call, and return whether it counts against its lane's budget."""
        if isinstance(error, RateLimitedError):
            self._rate_limited.inc()
            self.throttle.discount(began)
            if error.per_tenant:
                if attempt.tenant is not None:
                    self.tenants.rejected(attempt.tenant, began, error.pause_seconds)
                return True
            # Slow all calls only for a typical call, because some rate limits apply to just one object or account.
            if self.failing.is_representative(attempt):
                self.throttle.slow_down(began, error.pause_seconds)
            self.failing.failed(attempt, began, blames_kind=False)
        elif isinstance(error, RetryableError) and error.alive:
            # A requested retry is normal, so it counts only under a rate limit, which it uses up.
            return self.throttle.active
        else:
            self.failing.failed(attempt, began)
        return True

    def _breaker_changed(self, state: State) -> None:
        if state is State.OPEN:
            self.failing.forget_successes()


def dependencies(performers: Performers) -> dict[str, Dependency]:
    """Return the dependency of each kind of effect. Performers that share a guard share a dependency."""
    kinds: dict[Guard, list[str]] = {}
    for performer in performers:
        kinds.setdefault(performer.guard, []).append(performer.kind)
    found = [Dependency(guard, guard_kinds) for guard, guard_kinds in kinds.items()]
    return {kind: dependency for dependency in found for kind in dependency.kinds}
