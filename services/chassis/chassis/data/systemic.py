"""Systemic faults: the environment is broken, and no single event, outcome or request is the cause.

An error's class is only a hint, because a bug in a rare statement raises the same classes. So an *activity* (the
consumer, the effect runner, the relay or the HTTP API) pauses only if the chassis' own statements, such as a write to
the inbox, fail with such an error. The activity keeps retrying, and resumes after the repair.
"""

import asyncio
from contextvars import Context
from typing import ClassVar, Literal, get_args

from sqlalchemy.exc import DBAPIError

from chassis.data import metrics
from chassis.data.connect import ConnectError
from chassis.data.errors import systemic_cause
from chassis.telemetry import get_logger
from chassis.telemetry.metrics import preset
from chassis.values import printable

Activity = Literal["consumer", "effects", "relay", "http"]
ACTIVITIES: tuple[Activity, ...] = get_args(Activity)
CAUSES = ("rights", "schema", "read_only", "resources", "connections", "login", "declared")


class SystemicError(Exception):
    """Raise it if the environment is broken, for example if a file is missing. The message says what is wrong.

    An event or an effect's outcome is retried, while those of other aggregates continue. A request gets 503.
    """

    cause: ClassVar[str] = "declared"


def cause_of(error: BaseException) -> str | None:
    """Return the error's cause, one of `CAUSES`, or `None` if the error may come from a single event."""
    return error.cause if isinstance(error, SystemicError) else systemic_cause(_original(error))


def systemic(error: BaseException) -> bool:
    """Whether the environment is the cause of this error."""
    return cause_of(error) is not None


def _original(error: BaseException) -> BaseException:
    """Return the Postgres error that this error wraps, or else the error itself."""
    if isinstance(error, DBAPIError) and error.orig is not None:
        return error.orig.__cause__ or error.orig
    return (error.__cause__ if isinstance(error, ConnectError) else None) or error


class SystemicFault:
    """The systemic fault of one activity, if any. It is logged once, and exported as a metric while it lasts."""

    def __init__(self, activity: Activity) -> None:
        self._activity = activity
        self.cause: str | None = None
        self._message = ""
        self._expiry: asyncio.TimerHandle | None = None
        preset(metrics.SYSTEMIC_FAULT, [activity], CAUSES)

    def describe(self) -> str | None:
        """Return the cause and the error's first line, or `None` without a fault."""
        return self.cause and f"{self.cause}: {self._message}"

    def report(self, error: BaseException, seconds: float | None = None) -> None:
        """Record a systemic error. The fault lasts until `end` is called, or for `seconds`."""
        cause, self._message = cause_of(error), printable(str(_original(error))).partition("\n")[0]
        if cause != self.cause:
            self._show(cause)
            get_logger().error(
                f"{self._message}: a systemic fault", activity=self._activity, cause=cause, exc_info=error
            )
        if self._expiry is not None:
            self._expiry.cancel()
        if seconds is not None:
            self._expiry = asyncio.get_running_loop().call_later(seconds, self.end, context=Context())

    def end(self) -> None:
        """Record that the activity works."""
        if self.cause is not None:
            get_logger().info("the systemic fault has ended", activity=self._activity, cause=self.cause)
            self._show(None)

    def _show(self, cause: str | None) -> None:
        """Set the current cause, and update the metric."""
        self.cause = cause
        for each in CAUSES:
            metrics.SYSTEMIC_FAULT.labels(self._activity, each).set(each == cause)
