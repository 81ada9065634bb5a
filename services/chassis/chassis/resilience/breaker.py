"""The circuit breaker: calls to a failing dependency are rejected until a few probes succeed.

Closed: all calls pass, and their results are counted. Open: no call passes. Half-open: exactly `probes` calls pass. If
all succeed, the breaker closes; if a probe fails, the breaker opens again. After Nygard, *Release It!* (2007).
"""

import time
from collections import deque
from collections.abc import Callable
from dataclasses import dataclass
from enum import StrEnum

from chassis.resilience import metrics
from chassis.resilience.policy import BreakerPolicy, OpenError
from chassis.telemetry import get_logger
from chassis.telemetry.metrics import preset

SLICES = 10

Clock = Callable[[], float]


@dataclass
class Slice:
    """A tenth of the window."""

    since: float
    calls: int = 0
    failed: int = 0
    slow: int = 0


class Window:
    """Counts calls of the last `seconds`, in slices, so that memory does not grow with the calls."""

    def __init__(self, seconds: float) -> None:
        self._seconds = seconds
        self._slices: deque[Slice] = deque()
        self.calls = self.failed = self.slow = 0

    def add(self, now: float, *, failed: bool, slow: bool) -> None:
        if not self._slices or now - self._slices[-1].since >= self._seconds / SLICES:
            self._slices.append(Slice(now))
        while self._slices[0].since <= now - self._seconds:
            old = self._slices.popleft()
            self.calls -= old.calls
            self.failed -= old.failed
            self.slow -= old.slow
        for counts in (self._slices[-1], self):
            counts.calls += 1
            counts.failed += failed
            counts.slow += slow

    def clear(self) -> None:
        self._slices.clear()
        self.calls = self.failed = self.slow = 0


class State(StrEnum):
    """The state of a circuit breaker: closed admits all calls, open none, and half-open only probes."""

    CLOSED = "closed"
    OPEN = "open"
    HALF_OPEN = "half_open"


@dataclass(frozen=True)
class Permit:
    """An admitted call. `epoch` numbers the breaker's state changes; a result from an earlier epoch is ignored."""

    epoch: int
    began: float


class Breaker:
    """The circuit breaker of one dependency, in one process. A `Guard` has one as its attribute `breaker`.

    `clock` returns monotonic seconds. Each function in the list `listeners` is called with every new `State`.
    """

    def __init__(self, name: str, policy: BreakerPolicy, clock: Clock = time.monotonic) -> None:
        self.name = name
        self.policy = policy
        self.listeners: list[Callable[[State], None]] = []
        self._clock = clock
        self._state = State.CLOSED
        self._epoch = 0
        self._window = Window(policy.window_seconds)
        self._consecutive = 0
        self._opened_at = 0.0
        self._probing = self._succeeded_probes = 0
        preset(metrics.BREAKER_TRANSITIONS_TOTAL, [name], State)
        self._export_state()

    @property
    def state(self) -> State:
        """The current state. An open breaker becomes half-open after the policy's `open_seconds`."""
        if self._state is State.OPEN and self._clock() - self._opened_at >= self.policy.open_seconds:
            self._change(State.HALF_OPEN)
        return self._state

    def room(self, wanted: int) -> int:
        """Return how many of `wanted` calls the breaker would admit now."""
        if (state := self.state) is State.HALF_OPEN:
            return min(wanted, self.policy.probes - self._probing - self._succeeded_probes)
        return wanted if state is State.CLOSED else 0

    def admit(self) -> Permit:
        """Admit a call, or raise `OpenError`. Pass the returned permit to `report` or `withdraw` afterwards."""
        if not self.room(1):
            raise OpenError(f"{self.name} is not called now: its circuit breaker is {self._state}")
        if self._state is State.HALF_OPEN:
            self._probing += 1
        return Permit(self._epoch, self._clock())

    def report(
        self,
        permit: Permit,
        *,
        failed: bool,
        lag_seconds: float = 0,
        isolated: bool = False,
        slow_seconds: float | None = None,
    ) -> None:
        """Record the result of an admitted call. The result is ignored if the state has changed since the admission.

        `lag_seconds` is the event loop's lag during the call, and is deducted from the call's duration. Set `isolated`
        for a call that is known to fail even while the dependency is healthy: such a call counts only if it succeeds.
        `slow_seconds` overrides the policy's threshold for this call.
        """
        if permit.epoch != self._epoch:
            return
        now = self._clock()
        slow = now - permit.began - lag_seconds > (slow_seconds or self.policy.slow_seconds)
        if isolated and (failed or slow):
            self.withdraw(permit)
        elif self._state is State.HALF_OPEN:
            self._probing -= 1
            self._succeeded_probes += 1
            if failed or slow:
                self._change(State.OPEN)
            elif self._succeeded_probes == self.policy.probes:
                self._change(State.CLOSED)
        else:
            self._window.add(now, failed=failed, slow=slow)
            self._consecutive = self._consecutive + 1 if failed else 0
            if self._tripped():
                self._change(State.OPEN)

    def withdraw(self, permit: Permit) -> None:
        """Record that an admitted call was cancelled, so that another probe may take its place."""
        if permit.epoch == self._epoch and self._state is State.HALF_OPEN:
            self._probing -= 1

    def _tripped(self) -> bool:
        if self._consecutive >= self.policy.consecutive_failures:
            return True
        calls = self._window.calls
        return calls >= self.policy.minimum_calls and (
            self._window.failed >= self.policy.failure_rate * calls
            or self._window.slow >= self.policy.slow_rate * calls
        )

    def _export_state(self) -> None:
        for state in State:
            metrics.BREAKER_STATE.labels(self.name, state).set(state is self._state)

    def _change(self, state: State) -> None:
        self._state = state
        self._epoch += 1
        self._window.clear()
        self._consecutive = self._probing = self._succeeded_probes = 0
        if state is State.OPEN:
            self._opened_at = self._clock()
        self._export_state()
        metrics.BREAKER_TRANSITIONS_TOTAL.labels(self.name, state).inc()
        get_logger().info("a circuit breaker changed", dependency=self.name, state=str(state))
        for listener in self.listeners:
            listener(state)
