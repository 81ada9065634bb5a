"""The guard of a dependency: retries within a deadline, a bulkhead, a circuit breaker, a timeout for each attempt."""

import asyncio
import math
import time
from collections.abc import Awaitable, Callable

from tenacity import (
    AsyncRetrying,
    retry_if_exception,
    stop_after_attempt,
    stop_before_delay,
    wait_random_exponential,
)

from chassis.resilience import metrics
from chassis.resilience.breaker import Breaker, Clock
from chassis.resilience.bulkhead import Bulkhead
from chassis.resilience.policy import OpenError, Policy, RefusedError
from chassis.resilience.timer import FairTimer
from chassis.telemetry.metrics import preset

RETRY_SHARE = 0.1  # tokens that each call adds to the retry budget
RETRY_RESERVE = 10.0  # the budget's initial and maximum tokens, so that a service with few calls can retry, too

Judge = Callable[[Exception], bool]
RETRY_CAP_SECONDS = 1.0
# A timeout is not blamed on the dependency if the deadline left the attempt less than this share of its normal time.
MIN_BLAMED_SHARE = 0.5


class RetryBudget:
    """Limits retries to a tenth of the calls, so that retries do not multiply a failing dependency's load.

    The budget is a token bucket: calls add tokens, retries take them. After the SRE book's *Handling Overload* and
    Finagle's `RetryBudget`.
    """

    def __init__(self) -> None:
        self._tokens = RETRY_RESERVE

    def deposit(self) -> None:
        self._tokens = min(RETRY_RESERVE, self._tokens + RETRY_SHARE)

    def withdraw(self) -> bool:
        """Take a token for a retry. Returns whether there was one."""
        if self._tokens < 1:
            return False
        self._tokens -= 1
        return True


class Guard:
    """Applies a `Policy` to the calls to one dependency. All callers of that dependency must share its guard.

    `name` is the dependency's label in metrics. `blames(error)` decides whether an error is a failure of the
    dependency. Other errors are raised without a retry, and the circuit breaker counts them as successes.

    ```python
    guard = Guard("maps", Policy(timeout_seconds=1, concurrency=8, breaker=BreakerPolicy(slow_seconds=0.8)))
    place = await guard.call(lambda: client.locate(address))
    ```
    """

    def __init__(
        self, name: str, policy: Policy, *, blames: Judge = lambda _: True, clock: Clock = time.monotonic
    ) -> None:
        self.name = name
        self.policy = policy
        self.breaker = Breaker(name, policy.breaker, clock)
        self.bulkhead = Bulkhead(name, policy.concurrency, policy.queue)
        self._budget = RetryBudget()
        preset(metrics.GUARDED_CALLS_TOTAL, [name], ("ok", "failed", "timeout", "open", "full"))
        preset(metrics.RETRIES_TOTAL, [name], ("made", "no_budget"))
        self._blames = blames
        self._succeeded = metrics.GUARDED_CALLS_TOTAL.labels(name, "ok")

    async def call[T](self, action: Callable[[], Awaitable[T]]) -> T:
        """Await `action()`, and return its result. Failures are retried as far as the policy and retry budget permit.

        Raises the last attempt's error: `RefusedError` (that attempt was not sent), `TimeoutError` (its outcome is
        unknown), or what `action` raises. The action must be idempotent, unless the policy has only one attempt.
        """
        until = asyncio.get_running_loop().time() + self.policy.deadline_seconds
        if self.policy.attempts == 1:
            return await self._bounded(action, until)
        self._budget.deposit()
        return await self._retrying()(self._bounded, action, until)

    async def once[T](
        self,
        action: Callable[[], Awaitable[T]],
        until: float = math.inf,
        *,
        isolated: Callable[[], bool] = lambda: False,
        timeout_seconds: float | None = None,
    ) -> T:
        """Make one attempt. The caller must have a slot of the bulkhead. Raises as `call` does.

        The attempt ends at `until` (event loop time), or after the policy's timeout. Either counts as a failure of the
        dependency, unless `until` left the attempt less than half of the timeout. Callers must not add a timeout of
        their own, because the breaker would see a cancellation and no failure. If `isolated()` is true after the call,
        the call is known to fail even while the dependency is healthy, and the breaker ignores its failure.
        `timeout_seconds` replaces the policy's timeout, and scales the breaker's `slow_seconds` in proportion.
        """
        timeout = timeout_seconds or self.policy.timeout_seconds
        slow = timeout_seconds and self.breaker.policy.slow_seconds * timeout / self.policy.timeout_seconds
        seconds = min(until - asyncio.get_running_loop().time(), timeout)
        try:
            permit = self.breaker.admit()
        except OpenError:
            metrics.GUARDED_CALLS_TOTAL.labels(self.name, "open").inc()
            raise
        late = asyncio.timeout(None)
        timer = FairTimer(seconds, lambda: late.reschedule(0))
        try:
            async with late:
                outcome = await action()
        except Exception as error:
            failed = self._blames(error)
            if late.expired() and seconds < MIN_BLAMED_SHARE * timeout:
                self.breaker.withdraw(permit)
            else:
                self.breaker.report(
                    permit, failed=failed, lag_seconds=timer.lag_seconds, isolated=isolated(), slow_seconds=slow
                )
            result = "ok" if not failed else "timeout" if isinstance(error, TimeoutError) else "failed"
            metrics.GUARDED_CALLS_TOTAL.labels(self.name, result).inc()
            raise
        except BaseException:
            self.breaker.withdraw(permit)
            raise
        finally:
            timer.cancel()
        self.breaker.report(permit, failed=False, lag_seconds=timer.lag_seconds, isolated=isolated(), slow_seconds=slow)
        self._succeeded.inc()
        return outcome

    async def _bounded[T](self, action: Callable[[], Awaitable[T]], until: float) -> T:
        async with self.bulkhead.slot(until):
            return await self.once(action, until)

    def _retrying(self) -> AsyncRetrying:
        return AsyncRetrying(
            retry=retry_if_exception(self._should_retry),
            stop=stop_after_attempt(self.policy.attempts) | stop_before_delay(self.policy.deadline_seconds),
            wait=wait_random_exponential(multiplier=self.policy.retry_base_seconds, max=RETRY_CAP_SECONDS),
            before_sleep=lambda _: metrics.RETRIES_TOTAL.labels(self.name, "made").inc(),
            reraise=True,
        )

    def _should_retry(self, error: BaseException) -> bool:
        """Whether to retry a failed call. Takes a token from the budget, even if no attempt is left."""
        if not isinstance(error, Exception) or isinstance(error, RefusedError) or not self._blames(error):
            return False
        if self._budget.withdraw():
            return True
        metrics.RETRIES_TOTAL.labels(self.name, "no_budget").inc()
        return False
