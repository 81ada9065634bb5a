"""Checks whether the replica can be used, by comparing the heartbeat row on the primary and on the replica.

While the replica has not replayed all WAL, one of the instances updates the row once a second. The lag is the
difference between the two timestamps, which both come from the primary's clock. No heartbeat is written while the
replica is up to date, so that an idle database writes no WAL.
"""

import asyncio
import math
import time
from collections.abc import Coroutine
from typing import Any

from sqlalchemy import Row, text

from chassis.data import Database
from chassis.data.cluster import TIMELINE
from chassis.data.database import unavailable
from chassis.data.metrics import QUERIES_TOTAL
from chassis.data.reading import Reads
from chassis.reads import metrics
from chassis.runtime import Loop, Looping, Shared
from chassis.telemetry import get_logger
from chassis.telemetry.metrics import preset

BEAT_SECONDS = 1.0
TIMEOUT_SECONDS = 1.0
MAX_LAG_SECONDS = 5.0  # above this lag the replica is not used, even for requests that need no read-your-writes

# The heartbeat, and the position that the node has written (primary) or replayed (replica).
HEARTBEAT_AND_POSITION = """
    SELECT at, pg_wal_lsn_diff(CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn()
                                    ELSE pg_current_wal_lsn() END, '0/0') AS position
    FROM heartbeat
"""
REPLAYED = text(f"{HEARTBEAT_AND_POSITION} WHERE pg_is_in_recovery()")
# One of the instances updates the row. The other instances skip the locked row, and the commit does not wait for the
# standby. After a promotion the row is always updated, so that its column `timeline` shows whether a standby follows
# the new primary. Returns the row as it was before the update.
BEAT = text(f"""
    WITH due AS (
        SELECT id FROM heartbeat, set_config('synchronous_commit', 'off', true)
        WHERE at < clock_timestamp() - make_interval(secs => :seconds)
          AND (timeline <> {TIMELINE} OR pg_wal_lsn_diff(pg_current_wal_lsn(), '0/0') IS DISTINCT FROM :replayed)
        FOR UPDATE OF heartbeat SKIP LOCKED
    ), beaten AS (
        UPDATE heartbeat SET at = clock_timestamp(), timeline = {TIMELINE} FROM due WHERE heartbeat.id = due.id
    ) {HEARTBEAT_AND_POSITION}
""")  # noqa: S608  constants of the code

NOT_FROM_REPLICA = ("token", "behind", "lagging", "away", "failed")


class ReplicaReads(Looping):
    """Lets the replica serve endpoints' `CurrentQuery`. Without this component, the primary serves every query.

    A query falls back to the primary if the replica is down, lags by more than 5 s, or has not reached the WAL position
    in the request's consistency token. The replica's health is checked once a second.
    """

    def __init__(self) -> None:
        self._suspected = 0.0
        self._caught_up = -math.inf
        self._lagging = False  # the result of the last check to which both nodes responded
        self.avoid: str | None = None
        self.loops = [Loop("replica watch", self._watch, BEAT_SECONDS)]

    def join(self, shared: Shared) -> None:
        self._database = shared.get(Database).upkeep
        shared.get(Reads).replica = self
        preset(QUERIES_TOTAL, ["replica"], ["replica"], [""])
        preset(QUERIES_TOTAL, ["primary"], ["replica"], NOT_FROM_REPLICA)

    def suspect(self) -> None:
        """Report a failed query. The replica is not used until a later check succeeds."""
        self._suspected = time.monotonic()
        self._set_avoid("failed")

    async def _watch(self) -> None:
        began = time.monotonic()
        replica = await _result_or_none(self._read_replica())
        primary = await _result_or_none(self._update_heartbeat(replica))
        if replica is None:
            metrics.REPLICA_LAG.set(0)
            metrics.REPLICA_LAG_BYTES.set(0)
        elif primary is not None:
            if primary.position == replica.position:
                self._caught_up = began
            # Cap the lag at the time since the replica was last up to date. No heartbeats are written while the
            # database is idle, so afterwards the two timestamps are far apart without any real lag.
            lag = max(0.0, min((primary.at - replica.at).total_seconds(), began - self._caught_up))
            metrics.REPLICA_LAG.set(lag)
            metrics.REPLICA_LAG_BYTES.set(max(0, primary.position - replica.position))
            self._lagging = lag > MAX_LAG_SECONDS
        avoid = "away" if replica is None else "lagging" if self._lagging else None
        if avoid is not None or self._suspected < began:
            self._set_avoid(avoid)

    def _set_avoid(self, avoid: str | None) -> None:
        if avoid != self.avoid:
            get_logger().info("the replica is used" if avoid is None else "the replica is not used", reason=avoid)
        self.avoid = avoid
        metrics.REPLICA_USABLE.set(avoid is None if len(self._database.nodes) > 1 else math.nan)

    async def _update_heartbeat(self, replica: Row[Any] | None) -> Row[Any] | None:
        """Update the heartbeat unless the replica has all WAL. Returns the old heartbeat and the primary's position."""
        values = {"seconds": 0.9 * BEAT_SECONDS, "replayed": None if replica is None else replica.position}
        return next(iter(await self._database.fetch(BEAT, values, reset=False)), None)

    async def _read_replica(self) -> Row[Any] | None:
        """Read the heartbeat on the replica. Returns `None` if the pool found no replica."""
        return next(iter(await self._database.fetch(REPLAYED, pool="replica", reset=False)), None)


async def _result_or_none[T](query: Coroutine[Any, Any, T]) -> T | None:
    """Await a query, and return `None` if its node is unavailable or does not respond in time."""
    try:
        async with asyncio.timeout(TIMEOUT_SECONDS):
            return await query
    except Exception as error:
        if isinstance(error, TimeoutError) or unavailable(error):
            return None
        raise
