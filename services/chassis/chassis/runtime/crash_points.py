"""Crash points: named places where a process can be killed or frozen, so that tests can prove it recovers.

`FAULT=crash:<point>:<n>` kills the process (SIGKILL) the n-th time it reaches the point; `freeze:` stops it (SIGSTOP).
In production, a service refuses to start if `FAULT` is set. Without `FAULT`, a point costs one comparison. The idea is
FreeBSD's *failpoints*.
"""

import os
import signal
from collections.abc import Iterator
from contextlib import contextmanager

POINTS = {
    "http.before_commit": "a command's rows are written, nothing is committed",
    "http.after_commit": "a command is committed, the relay is not woken and the client has no response",
    "relay.after_fetch": "the relay has a batch and has sent nothing",
    "relay.after_send": "an event was sent, the broker's confirm has not arrived",
    "relay.after_confirm": "a batch is confirmed, not marked as published",
    "relay.after_flag": "a batch is marked as published; in a polling pass, the mark is not committed",
    "consumer.after_inbox": "a batch's ids are in the inbox, no handler has run",
    "consumer.before_commit": "a batch is handled, not committed",
    "consumer.after_commit": "a batch is committed, not acknowledged",
    "consumer.after_ack": "a batch is acknowledged",
    "effects.after_lease": "an effect is leased, the call is not made",
    "effects.after_answer": "the dependency has responded, the result is not written",
    "effects.before_commit": "results are written, not committed",
    "sweeper.before_commit": "overdue work is cancelled, not committed",
    "settlement.before_commit": "a reconciliation is written, not committed",
    "topology.after_first": "the topology job has declared its first section only",
}

ACTIONS = {"crash": signal.SIGKILL, "freeze": signal.SIGSTOP}


class Fault:
    """A crash or freeze that is to happen at a point."""

    def __init__(self, point: str, number: signal.Signals, passes: int) -> None:
        self.point = point
        self._number = number
        self._passes = passes

    @classmethod
    def parse(cls, text: str) -> Fault:
        """Parse text such as `crash:relay.after_send:3`. Raises `ValueError` that names the valid points."""
        action, _, rest = text.partition(":")
        point, _, passes = rest.partition(":")
        if action not in ACTIONS or point not in POINTS or not passes.isdigit() or int(passes) < 1:
            raise ValueError(f"'{text}' is not crash:<point>:<n> or freeze:<point>:<n> with one of {', '.join(POINTS)}")
        return cls(point, ACTIONS[action], int(passes))

    def reach(self, point: str) -> None:
        """Count a visit of the point, and kill or freeze the process at the n-th."""
        if point == self.point:
            self._passes -= 1
            if self._passes == 0:
                os.kill(os.getpid(), self._number)


class SimulatedCrash(BaseException):
    """Ends the running work as a kill would: `except Exception` misses it, and the transaction is rolled back."""


class _BeforeCommit(Fault):
    def reach(self, point: str) -> None:
        if point.endswith(self.point):
            raise SimulatedCrash


_armed: Fault | None = None


@contextmanager
def crashing_before_commit() -> Iterator[None]:
    """Make each transaction inside the block raise `SimulatedCrash` after its writes, instead of committing."""
    global _armed  # noqa: PLW0603  as in `arm`
    before, _armed = _armed, _BeforeCommit(".before_commit", signal.SIGKILL, 1)
    try:
        yield
    finally:
        _armed = before


def arm(text: str | None) -> None:
    """Activate a fault such as `crash:relay.after_send:3`, or none. Raises `ValueError` if the text is invalid."""
    global _armed  # noqa: PLW0603  a process has one fault, and all modules have points
    _armed = Fault.parse(text) if text else None


def armed_at(point: str) -> bool:
    """Whether the fault is set for this point. Use it to skip code that only serves to reach the point."""
    return _armed is not None and _armed.point == point


def reach(point: str) -> None:
    """Mark a crash point in the code. If the active fault is due here, the process is killed or frozen."""
    if _armed is not None:
        _armed.reach(point)
