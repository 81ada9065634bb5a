"""Retries a step until the swarm is ready for the step."""

from collections.abc import Callable

from quicksand.base.waiting import attempts
from quicksand.stack import StackError

STEP_SECONDS = 600.0  # enough to start a broker, or all instances of the services, on busy hosts
CONFLICT_SECONDS = 20.0  # timeout for retrying an update, which managers reject right after another change
POLL_SECONDS = 2.0


def retry[T](step: Callable[[], T], seconds: float = STEP_SECONDS) -> T:
    """Retry a step until it raises no `StackError`, for at most `seconds`."""
    for _ in attempts(seconds, POLL_SECONDS):
        try:
            return step()
        except StackError as error:
            failure = error
    raise failure
