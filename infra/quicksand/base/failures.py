"""Tracks failures of background work, which has no caller to raise to. Each cause is logged once."""

import sys
import time
import traceback
from collections.abc import Iterator
from contextlib import contextmanager
from typing import NamedTuple

from quicksand.base.errors import StackError


class Failure(NamedTuple):
    cause: str
    shown_from: float  # monotonic time at which the grace period ends
    shown: bool  # whether the failure has outlasted the grace period


class Failures:
    """The current failure of each activity, such as "Listing the drills". Threads must use separate activities."""

    def __init__(self) -> None:
        self._failing: dict[str, Failure] = {}

    @property
    def lasting(self) -> list[str]:
        """A message for each activity that is still failing after its grace period."""
        return [f"{activity} failed: {each.cause}" for activity, each in self._failing.copy().items() if each.shown]

    @contextmanager
    def attempt(self, activity: str, *expected: type[Exception], grace_seconds: float = 0.0) -> Iterator[None]:
        """Report an exception from the block instead of raising it. Success clears the activity's failure."""
        try:
            yield
        except Exception as error:  # noqa: BLE001  it is logged
            self.report(activity, error, *expected, grace_seconds=grace_seconds)
        else:
            self.clear(activity)

    def report(self, activity: str, error: BaseException, *expected: type[Exception], grace_seconds: float = 0) -> None:
        """Record the failure, and log it to standard error unless the previous attempt failed with the same cause.

        A `StackError`, or an error of an `expected` type, is logged with its notes. Any other error is a bug, and is
        logged with a traceback. The failure appears in `lasting` only after `grace_seconds`.
        """
        now, before = time.monotonic(), self._failing.get(activity)
        cause = str(error) if isinstance(error, StackError) else f"{type(error).__name__}: {error}".removesuffix(": ")
        shown_from = before.shown_from if before else now + grace_seconds
        self._failing[activity] = Failure(cause, shown_from, now >= shown_from)
        if before is None or before.cause != cause:
            known = isinstance(error, (StackError, *expected))
            details = getattr(error, "__notes__", []) if known else ["".join(traceback.format_exception(error))]
            print(f"{activity} failed: {cause}", *details, sep="\n", file=sys.stderr, flush=True)

    def clear(self, activity: str) -> None:
        self._failing.pop(activity, None)
