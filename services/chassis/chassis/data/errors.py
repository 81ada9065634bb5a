"""The errors that a service's domain raises, and which errors of the server are transient or systemic.

Every error rolls the transaction back. A *transient* error comes from the node or from concurrent work: the transaction
is retried, and a request gets 503 if the retries run out. A *systemic* error may come from a broken environment, and
then lasts until the environment is repaired (`chassis.data.systemic`). Every other error of the server is about the
statement or its data, and a request gets 500. An event whose handler fails with any of these errors is set aside and
retried (`chassis.data.isolation`).
"""

from collections.abc import Mapping
from types import MappingProxyType
from typing import Any

import asyncpg
from asyncpg.exceptions import InvalidCachedStatementError
from asyncpg.pgproto.pgproto import BufferError as BrokenMessageError
from sqlalchemy.orm.exc import StaleDataError

# Everything that a call of the driver itself may raise.
DRIVER_ERRORS = (
    OSError,
    asyncpg.PostgresError,
    asyncpg.InterfaceError,
    asyncpg.InternalClientError,
    BrokenMessageError,
)

# The transient errors, by SQLSTATE or its class (PostgreSQL's appendix A).
TRANSIENT_STATES = {
    "08": "the connection is lost, or could not be opened",
    "25006": "read only: the node is a standby now",
    "25P03": "the server ended a session that was idle in its transaction for too long: this process was frozen",
    "40": "rolled back: a conflict with others, a deadlock",
    "53": "the node has no disk, no memory or no connection left",
    "55006": "the object is in use",
    "55P03": "a lock was not available in time",
    "57P01": "the server or an administrator ended the session",
    "57P02": "the server restarts after a crash",
    "57P03": "the server does not accept connections yet",
    "57P05": "the server ended a session that was idle for too long",
    "58": "the node cannot read or write its files",
    "72": "the snapshot is older than what the server keeps",
    "F0": "the node's configuration is broken",
    "XX001": "the node's data is damaged: another node must become the primary; no event is the cause",
    "XX002": "the node's index is damaged: likewise",
}
LOCK_NOT_AVAILABLE = "55P03"
DEFERRED = "40002"  # a deferred constraint is violated: the only permanent error of class 40

# The causes of systemic errors, by SQLSTATE or its class. An error that is also transient is retried first.
SYSTEMIC = {
    "25006": "read_only",
    "28": "login",  # a wrong password, or a role that may not log in
    "3D000": "login",  # no such database
    "3F000": "schema",  # no such schema
    "42501": "rights",
    "42703": "schema",  # no such column
    "42704": "schema",  # no such type or setting
    "42883": "schema",  # no such function
    "42P01": "schema",  # no such table
    "53": "resources",  # no disk or no memory left
    "53300": "connections",
}
# The Postgres function that rejects a row under row-level security. It reports a missing privilege (42501), but the
# error concerns a single row, so it is not systemic.
ROW_POLICY = "ExecWithCheckOptions"


class ParkError(Exception):
    """Raise it in a handler if no retry can help. The event is parked (dead-lettered) for an operator.

    The handler's changes are rolled back. Later events of the same aggregate wait behind the parked event.
    """


class NeedsOwnTransactionError(Exception):
    """A command or handler cannot share its transaction, and is rerun alone. If `lasting`, it never shares again."""

    def __init__(self, *, lasting: bool = False) -> None:
        super().__init__("this needs a transaction of its own: take a `Transaction` instead of `Changes`")
        self.lasting = lasting


class ClosedError(RuntimeError):
    """A transaction was used after its end, for example by a background task or a stream."""

    def __init__(self) -> None:
        super().__init__("this transaction has ended: use it before its handler returns, or open another one")


class DomainError(Exception):
    """A business rule rejects a command. The transaction is rolled back, and the response is a problem document.

    `detail` tells the caller why, and `members` are added to the document. A subclass may set `status` and `headers`.
    """

    status: int = 409
    headers: Mapping[str, str] | None = None

    def __init__(self, detail: str, **members: Any) -> None:
        super().__init__(detail)
        self.members = members


class ContentionError(Exception):
    """Concurrent work holds something that this transaction needs, such as an advisory lock that it must not wait for.

    Raise it in a handler or a command, or return it from a rule of `Changes.check`. The handler or command is rolled
    back and retried, as after a serialization failure. If the retries run out, a request gets 503.
    """


class RowLockedError(DomainError):
    """Another transaction holds a row that this work needs (`HotRows`). The work is retried unless `lasting` is set."""

    status = 503
    # `X-Unavailable` tells the edge proxy that this 503 does not mean overload.
    headers = MappingProxyType({"Retry-After": "2", "X-Unavailable": "row"})

    def __init__(self, detail: str, *, lasting: bool) -> None:
        super().__init__(detail)
        self.lasting = lasting


def lock_timed_out(error: BaseException) -> bool:
    """Whether a lock was not available in time."""
    state = getattr(getattr(error, "orig", error), "sqlstate", None)
    return isinstance(error, RowLockedError) or state == LOCK_NOT_AVAILABLE


def is_conflict(error: BaseException) -> bool:
    """Whether optimistic locking, or the isolation level, has found a concurrent change."""
    return isinstance(error, StaleDataError | ContentionError) or is_serialization_failure(error)


def is_serialization_failure(error: BaseException) -> bool:
    """Whether Postgres has rolled the transaction back, because it cannot be ordered with a concurrent one."""
    return getattr(getattr(error, "orig", error), "sqlstate", None) == "40001"


def rolled_back(error: BaseException) -> bool:
    """Whether this error of a COMMIT proves that nothing was committed. A lost connection, for example, does not."""
    cause = getattr(error, "orig", error)
    if state := getattr(cause, "sqlstate", None):
        return state in ("40001", "40P01", LOCK_NOT_AVAILABLE) or not retryable(cause)
    return is_conflict(error)


def retryable(error: BaseException | None) -> bool:
    """Whether this error of the server or the driver is transient."""
    if isinstance(error, InvalidCachedStatementError) or isinstance(
        getattr(error, "__cause__", None), InvalidCachedStatementError
    ):
        return True  # the plan is older than an ALTER TABLE; the next attempt makes a new plan
    state: str = getattr(error, "sqlstate", None) or ""
    return state in TRANSIENT_STATES or (state[:2] in TRANSIENT_STATES and state != DEFERRED)


def systemic_cause(error: BaseException) -> str | None:
    """Return the kind of systemic fault, or `None` if the error may come from the data of one statement."""
    if not isinstance(error, asyncpg.PostgresError) or getattr(error, "server_source_function", None) == ROW_POLICY:
        return None
    state: str = getattr(error, "sqlstate", None) or ""
    return SYSTEMIC.get(state) or SYSTEMIC.get(state[:2])
