"""The timeout for one kind of effect, and the warning that is logged if all calls of that kind time out."""

import math
import time
from typing import Any

from chassis.effects.performer import Performer
from chassis.telemetry import get_logger

# An effect with a longer timeout than this counts as a long job.
LONG_JOB_SECONDS = 10.0
FIRST_WARNING, WARNING_EVERY = 3, 100  # warn at the 3rd timeout in a row, and then after every 100 more
QUIET_SECONDS = 30.0  # timeouts are not counted while a call has succeeded this recently
TIMED_OUT = "the call has exceeded its timeout"  # `quicksand doctor` searches the table `effects` for this text


class Timeout:
    """A performer's timeout, and the number of consecutive calls that have exceeded the timeout."""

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
