"""Measures the longest gap in which clients waited and none was served. The waits are sorted on disk."""

import sqlite3
from collections.abc import Iterable, Iterator
from contextlib import contextmanager

from quicksand.clients.history import Status, unknown
from quicksand.verify.spool import scratch

SHED = (429, 503)
RETRY_SECONDS = 5.0  # a client whose request is shed retries within this time
BEGINS, ENDS = 0, 1  # at equal times, a beginning sorts before an end

WAITS = "CREATE TABLE waits (what TEXT, begins REAL, ends REAL, good INTEGER)"
MOMENTS = f"""
    SELECT begins, {BEGINS}, 0 FROM waits WHERE what = :what
    UNION ALL SELECT ends, {ENDS}, good FROM waits WHERE what = :what ORDER BY 1, 2, 3
"""  # noqa: S608  constants of this module


def served(status: Status) -> bool:
    """Whether a request was accepted, or rejected as a client error. Shed load does not count as served."""
    return not unknown(status) and status not in SHED


class Waits:
    """The intervals in which clients waited, grouped by `what` they waited for. They may be added in any order."""

    def __init__(self, database: sqlite3.Connection) -> None:
        self._database = database

    def add(self, what: str, waits: Iterable[tuple[float, float, bool]]) -> None:
        """Add intervals: the Unix times of the start and the end, and whether the client was served."""
        self._database.executemany("INSERT INTO waits VALUES (?, ?, ?, ?)", ((what, *wait) for wait in waits))

    def gap(self, what: str, retry_seconds: float = RETRY_SECONDS) -> float:
        """Return the longest gap in seconds.

        After a failed request, a retry within `retry_seconds` continues the gap.
        """
        longest, waiting, since, last, stuck = 0.0, 0, 0.0, 0.0, False
        for at, moment, good in self._database.execute(MOMENTS, {"what": what}):
            if moment == BEGINS:
                if not waiting and not (stuck and at - last <= retry_seconds):
                    since = at
                waiting += 1
                continue
            longest = max(longest, at - since)
            last, stuck, waiting = at, not good, waiting - 1
            if good:
                since = at
        return longest


@contextmanager
def waiting() -> Iterator[Waits]:
    """Yield an empty `Waits`, backed by a temporary database."""
    with scratch(WAITS) as database:
        yield Waits(database)
