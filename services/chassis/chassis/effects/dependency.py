"""An external system as the effect runner sees it: how many calls it takes now, and what their results say of it."""

import math
import time
from collections.abc import Awaitable, Callable, Sequence
from functools import partial
from typing import TypeVar

from chassis.effects import metrics
from chassis.effects.effect import Attempt
from chassis.effects.failing import Failing
from chassis.effects.performer import Performers, RateLimitedError, RetryableError
from chassis.effects.throttle import Throttle
from chassis.resilience import Guard, RefusedError, State

T = TypeVar("T")

FAILING_SHARE = 1 / 3  # of the bulkhead: for retries, and again for the first attempts of a failing kind
# The retry budget is a token bucket. A retry that fails takes a token, and one that succeeds adds some.
FAILED_RETRIES_PER_SECOND = 10.0
FAILED_RETRIES_SHARE = 0.1  # of a rate limit, if that is less
RESERVE_SECONDS = 5.0
TOKENS_PER_SUCCESS = 3.0


class Dependency:
    """The state that the effects of these kinds share in one process."""

    def __init__(self, guard: Guard, kinds: Sequence[str]) -> None:
        self.guard = guard
        self.kinds = kinds
        self.failing = Failing()
        self.throttle = Throttle(guard.policy.rate_per_second)
        self.failing_slots = max(1, int(FAILING_SHARE * guard.policy.concurrency))
        self._retry_tokens, self._refilled_at = 0.0, -math.inf
        self._rate_limited = metrics.EFFECT_RATE_LIMITED_TOTAL.labels(guard.name)
        guard.breaker.listeners.append(self._breaker_changed)

    @property
    def is_closed(self) -> bool:
        """Whether the circuit breaker passes all calls."""
        return self.guard.breaker.state is State.CLOSED

    def room(self, wanted: int) -> int:
        """How many of `wanted` calls the circuit breaker and the rate limit would admit now."""
        return self.throttle.room(self.guard.breaker.room(wanted))

    def retry_budget(self) -> int:
        """How many retries may fail now."""
        now, rate = time.monotonic(), min(FAILED_RETRIES_PER_SECOND, FAILED_RETRIES_SHARE * self.throttle.rate)
        self._retry_tokens = min(1 + RESERVE_SECONDS * rate, self._retry_tokens + rate * (now - self._refilled_at))
        self._refilled_at = now
        return int(self._retry_tokens)

    async def call(self, attempt: Attempt, action: Callable[[], Awaitable[T]]) -> T:
        """Make the attempt's call. The caller must have a slot of the bulkhead. Raises as `Guard.once` does."""
        if not self.throttle.room(1):
            raise RefusedError(f"{self.guard.name} is at its rate limit")
        began = self.throttle.take()
        try:
            outcome = await self.guard.once(action, isolated=partial(self.failing.is_isolated, attempt))
        except RefusedError:
            self.throttle.discount(began)
            raise
        except Exception as error:
            self._failed(attempt, began, error)
            raise
        if not self.failing.is_representative(attempt):
            self._retry_tokens += TOKENS_PER_SUCCESS
        self.failing.succeeded(attempt, began)
        return outcome

    def _failed(self, attempt: Attempt, began: float, error: Exception) -> None:
        representative = self.failing.is_representative(attempt)
        if isinstance(error, RateLimitedError):
            self._rate_limited.inc()
            self.throttle.discount(began)
            if representative:  # providers also limit the calls for one object or one account
                self.throttle.slow_down(began, error.pause_seconds)
            self.failing.failed(attempt, began, blames_kind=False)
        elif not (isinstance(error, RetryableError) and error.alive):
            self.failing.failed(attempt, began)
        elif not self.throttle.active:
            return  # asking again is part of this call's protocol, and takes nothing from others
        if not representative:
            self._retry_tokens = max(0, self._retry_tokens - 1)

    def _breaker_changed(self, state: State) -> None:
        if state is State.OPEN:
            self.failing.forget_successes()


def dependencies(performers: Performers) -> dict[str, Dependency]:
    """The dependency of each kind of effect. Performers that share a guard share a dependency."""
    kinds: dict[Guard, list[str]] = {}
    for performer in performers:
        kinds.setdefault(performer.guard, []).append(performer.kind)
    found = [Dependency(guard, its_kinds) for guard, its_kinds in kinds.items()]
    return {kind: dependency for dependency in found for kind in dependency.kinds}
