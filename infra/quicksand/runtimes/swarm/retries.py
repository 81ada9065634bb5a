"""Retries a step while the swarm is not ready for it."""

from collections.abc import Callable
from typing import TypeVar

from quicksand.base.waiting import attempts
from quicksand.stack import StackError

T = TypeVar("T")

STEP_SECONDS = 600.0  # enough to start a broker, or all instances of the services, on busy hosts
CONFLICT_SECONDS = 20.0  # managers reject an update right after another change to the service
POLL_SECONDS = 2.0


def retry(step: Callable[[], T], seconds: float = STEP_SECONDS) -> T:
    """Retry a step until it raises no `StackError`, for at most `seconds`."""
    for _ in attempts(seconds, POLL_SECONDS):
        try:
            return step()
        except StackError as error:
            failure = error
    raise failure
