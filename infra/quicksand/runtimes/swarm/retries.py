"""Repeating a step while the swarm is not ready for it."""

from collections.abc import Callable
from typing import TypeVar

from quicksand.base.waiting import attempts
from quicksand.stack import StackError

T = TypeVar("T")

STEP_SECONDS = 600.0  # a broker's start, or all instances of the services, on machines that do much else
ASK_SECONDS = 20.0  # managers refuse an update where they have just written something else about the service
POLL_SECONDS = 2.0


def insist(step: Callable[[], T], seconds: float = STEP_SECONDS) -> T:
    """Repeat a step until it raises no `StackError`, for at most `seconds`."""
    for _ in attempts(seconds, POLL_SECONDS):
        try:
            return step()
        except StackError as error:
            failure = error
    raise failure
