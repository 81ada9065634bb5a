"""Decides whether a service gets one more instance, one fewer, or no change. All functions here are pure."""

import math
from dataclasses import dataclass
from typing import NamedTuple

MIN_WAITING = 20  # ignore a smaller backlog, because under little load the processing rate says nothing about capacity
MAX_BUSY = 0.6  # scale down only if utilisation stays within this share; above it, waiting times grow fast


@dataclass(frozen=True)
class Policy:
    """One service's limits. `pause_seconds` is the cooldown after a scaling step, which prevents flapping.

    Scale up if the backlog takes more than `backlog_seconds` to drain. Scale down after `calm_seconds` with spare
    capacity.
    """

    min_instances: int
    max_instances: int
    backlog_seconds: float
    pause_seconds: float
    calm_seconds: float


class Backlog(NamedTuple):
    """A number of waiting items, and the rate at which they are processed."""

    waiting: float = 0
    done_per_second: float = 0

    @property
    def seconds(self) -> float:
        """The time to drain the backlog if nothing is added. It is infinite if nothing is processed."""
        if self.waiting < MIN_WAITING:
            return 0.0
        return self.waiting / self.done_per_second if self.done_per_second > 0 else math.inf


@dataclass(frozen=True, kw_only=True)
class Reading:
    """The measurements of one service at one moment.

    `busy` is the number of instances that the current work would fully use. `impaired` means an open circuit breaker
    or a failure of the environment. `room` is the number of further instances for which Postgres has connections.
    """

    instances: int
    ready: int
    events: Backlog
    effects: Backlog
    busy: float
    impaired: bool
    room: int

    @property
    def backlog_seconds(self) -> float:
        """The longer of the two backlogs, because events may flow while all effects are stuck."""
        return max(self.events.seconds, self.effects.seconds)


class Decision(NamedTuple):
    """`step` is the change in instances: 1, 0 or -1. `reason` is empty if there is nothing to report."""

    step: int = 0
    reason: str = ""


def has_spare_capacity(policy: Policy, reading: Reading) -> bool:
    """Whether one instance fewer could do the work."""
    short = reading.backlog_seconds <= policy.backlog_seconds / 2
    return short and not reading.impaired and reading.busy <= MAX_BUSY * (reading.instances - 1)


def decide(policy: Policy, reading: Reading, *, since_step_seconds: float, calm_for_seconds: float) -> Decision:
    """Decide the next scaling step. `calm_for_seconds` is how long `has_spare_capacity` has held without a break."""
    if since_step_seconds < policy.pause_seconds:
        return Decision()
    if reading.ready < reading.instances:
        return Decision(0, "not all of them are ready: see quicksand doctor")
    if reading.instances > policy.max_instances:
        return Decision(-1, f"at most {policy.max_instances} may run")
    if reading.instances < policy.min_instances:
        return _scale_up(policy, reading, f"at least {policy.min_instances} must run")
    return _within_bounds(policy, reading, calm_for_seconds)


def _within_bounds(policy: Policy, reading: Reading, calm_for_seconds: float) -> Decision:
    if reading.backlog_seconds > policy.backlog_seconds:
        if reading.impaired or math.isinf(reading.backlog_seconds):
            return Decision(0, "its backlog waits for a repair, not for instances: see quicksand doctor")
        return _scale_up(policy, reading, f"its backlog would take {reading.backlog_seconds:.0f} s")
    if reading.instances > policy.min_instances and calm_for_seconds >= policy.calm_seconds:
        return Decision(-1, f"fewer would have done for {policy.calm_seconds:.0f} s")
    return Decision()


def _scale_up(policy: Policy, reading: Reading, reason: str) -> Decision:
    if reading.instances >= policy.max_instances:
        return Decision(0, f"it has a backlog, and at most {policy.max_instances} may run")
    if reading.room < 1:
        return Decision(0, "Postgres has no connections for one more: raise max_connections, or use smaller pools")
    return Decision(1, reason)
