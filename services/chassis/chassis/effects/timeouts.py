"""The timeout of a kind of effect, and the warning that is logged if all its calls time out."""

import math
import time
from typing import Any

from chassis.effects.performer import Performer
from chassis.telemetry import get_logger

LONG_JOB_SECONDS = 10.0
FIRST_WARNING, WARNING_EVERY = 3, 100  # timeouts in a row
QUIET_SECONDS = 30.0  # a more recent outcome shows that only some calls time out
TIMED_OUT = "the call has exceeded its timeout"  # `quicksand doctor` looks for it in the table


class Timeout:
    """A performer's timeout, and the number of its calls in a row that have exceeded it."""

    def __init__(self, performer: Performer[Any, Any]) -> None:
        self.seconds = performer.perform_timeout_seconds or performer.guard.policy.timeout_seconds
        self.is_long = self.seconds > LONG_JOB_SECONDS
        own = f"{type(performer).__name__}.perform_timeout_seconds"
        shared = f"the timeout of the guard '{performer.guard.name}' (by default QS_EFFECT_TIMEOUT_SECONDS)"
        advice = f"raise {own}" if performer.perform_timeout_seconds else f"set {own}, or raise {shared}"
        self._message = f"{TIMED_OUT} of {self.seconds:g} s; if it needs longer, {advice}"
        self._met_at = -math.inf
        self._in_a_row = 0

    def met(self) -> None:
        """Record that a call has returned in time."""
        self._met_at, self._in_a_row = time.monotonic(), 0

    def exceeded(self) -> TimeoutError:
        """Record that a call has timed out. Returns an error that names the setting."""
        if self._met_at < time.monotonic() - self.seconds - QUIET_SECONDS:
            self._in_a_row += 1
            if self._in_a_row % WARNING_EVERY == FIRST_WARNING:
                get_logger().warning("every call of an effect times out", calls=self._in_a_row, reason=self._message)
        return TimeoutError(self._message)
