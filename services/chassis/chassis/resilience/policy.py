"""The limits for calls to a dependency, and the errors of calls that were not made.

After one of these errors it is certain that the dependency received nothing.
"""

from dataclasses import dataclass


@dataclass(frozen=True)
class BreakerPolicy:
    """The thresholds of a circuit breaker. Raises `ValueError` for a value that is out of range.

    The breaker opens after `consecutive_failures`. It also opens if there were at least `minimum_calls` in the last
    `window_seconds`, and the fraction `failure_rate` of them failed, or the fraction `slow_rate` took longer than
    `slow_seconds`. After `open_seconds` it admits `probes` calls, and closes if all of them succeed in time.
    """

    slow_seconds: float
    window_seconds: float = 10.0
    minimum_calls: int = 20
    failure_rate: float = 0.6
    slow_rate: float = 0.9
    consecutive_failures: int = 8
    open_seconds: float = 1.0
    probes: int = 3

    def __post_init__(self) -> None:
        if min(self.minimum_calls, self.consecutive_failures, self.probes) < 1:
            raise ValueError("minimum_calls, consecutive_failures and probes are at least 1")
        if not (0 < self.failure_rate <= 1 and 0 < self.slow_rate <= 1):
            raise ValueError("failure_rate and slow_rate are shares above 0 and at most 1")
        if min(self.slow_seconds, self.window_seconds, self.open_seconds) <= 0:
            raise ValueError("slow_seconds, window_seconds and open_seconds are above 0")


@dataclass(frozen=True)
class Policy:
    """The limits of a `Guard`. Raises `ValueError` for a value that is out of range.

    `timeout_seconds` limits one attempt. `deadline_seconds` limits the whole call, with queueing and retries; by
    default it equals the timeout. `concurrency` calls may run, and `queue` more may wait.

    A call makes at most `attempts` attempts, with exponential backoff from `retry_base_seconds`. The retry budget
    limits retries to about a tenth of all calls. `rate_per_second` applies only to effects (durable jobs for external
    calls); 0 means no limit.
    """

    timeout_seconds: float
    concurrency: int
    breaker: BreakerPolicy
    queue: int = 0
    attempts: int = 1
    deadline_seconds: float = 0.0
    retry_base_seconds: float = 0.02
    rate_per_second: float = 0.0

    def __post_init__(self) -> None:
        if self.timeout_seconds <= 0 or self.concurrency < 1 or self.queue < 0 or self.attempts < 1:
            raise ValueError("timeout_seconds is above 0, concurrency and attempts at least 1, queue at least 0")
        if not self.rate_per_second >= 0:
            raise ValueError("rate_per_second is at least 0")
        if not self.deadline_seconds:
            object.__setattr__(self, "deadline_seconds", self.timeout_seconds)
        if self.deadline_seconds < self.timeout_seconds:
            raise ValueError("deadline_seconds is at least timeout_seconds")


class RefusedError(Exception):
    """A `Guard` has rejected an attempt before sending it, so the dependency has not received that attempt."""


class OpenError(RefusedError):
    """The dependency's circuit breaker is open, or half-open with all probes running."""


class FullError(RefusedError):
    """The dependency's bulkhead is full, or no slot became free before the deadline."""
