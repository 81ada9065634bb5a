"""Measures how long one snapshot has kept Postgres from removing dead row versions.

A role without `pg_read_all_stats` cannot see when another role's transaction began, but it sees every `xmin`. So this
module measures for how long the oldest `xmin` stays the same.
"""

import time
from collections.abc import Callable

MIN_TRANSACTIONS = 100  # younger xmins are ignored, because on an idle database an xmin stays the same harmlessly
# Selects the oldest xmin that holds back cleanup in this database. Writers in other databases, and prepared
# transactions, are covered because they hold back this statement's own xmin. A standby's xmin is in its replication
# slot, or else in its WAL sender, whose `datname` is NULL. VACUUM sessions are skipped, as Postgres ignores their xmin.
OLDEST_XMIN = f"""
    SELECT CAST(held AS text) FROM (
        SELECT backend_xmin AS held FROM pg_stat_activity
        WHERE (datname = current_database() OR datname IS NULL)
          AND pid NOT IN (SELECT pid FROM pg_stat_progress_vacuum)
        UNION ALL SELECT xmin FROM pg_replication_slots
    ) AS holders WHERE age(held) >= {MIN_TRANSACTIONS} ORDER BY age(held) DESC LIMIT 1
"""  # noqa: S608  a constant of this module


class SnapshotAge:
    """Tracks how long the result of `OLDEST_XMIN` has stayed the same."""

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self._xmin: str | None = None
        self._since = 0.0

    def seconds(self, xmin: str | None) -> float:
        """Return the seconds since this `xmin` was first seen; 0 for `None`."""
        now = self._clock()
        if xmin is None or xmin != self._xmin:
            self._xmin, self._since = xmin, now
        return now - self._since
