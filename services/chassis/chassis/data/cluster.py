"""The state of the database cluster, as far as this process knows it.

Each promotion of a standby begins a new *timeline*, so the timeline serves as a *generation clock*. A node that claims
to be the primary on an older timeline was replaced while it was frozen or partitioned (*split brain*).
"""

import time
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any

import asyncpg

from chassis.resilience.timer import FairTimer

# SQL for a primary's current timeline, with which the name of a WAL file begins. It does not work on a standby.
TIMELINE = "CAST(CAST('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8) AS bit(32)) AS int)"
STATE = f"""
    SELECT system_identifier AS identifier, CASE WHEN pg_is_in_recovery() THEN 0 ELSE {TIMELINE} END AS timeline,
           date_part('epoch', clock_timestamp()) AS clock
    FROM pg_control_system()
"""  # noqa: S608  a constant of this module


@dataclass(frozen=True)
class State:
    """The state that a node has reported. `timeline` is the timeline that the node writes on, or 0 for a standby."""

    identifier: int
    timeline: int
    # The lower and upper bound on how far the node's clock is ahead of this host's.
    ahead_seconds: tuple[float, float] = field(default=(0, 0), compare=False)

    @property
    def primary(self) -> bool:
        """Whether the node accepts writes."""
        return self.timeline > 0


@dataclass
class Clock:
    """Estimates the primary's time without a query: this host's clock, plus an offset that `Cluster.learn` adjusts."""

    offset_seconds: float = 0.0

    def now(self) -> datetime:
        return datetime.fromtimestamp(time.time() + self.offset_seconds, UTC)


@dataclass
class Cluster:
    """The cluster's identifier, and the newest timeline that a primary has reported to this process."""

    identifier: int | None = None
    timeline: int = 0
    clock: Clock = field(default_factory=Clock, compare=False)

    def learn(self, state: State) -> None:
        if state.identifier != self.identifier:  # timelines of different clusters cannot be compared
            self.timeline = 0
        self.identifier = state.identifier
        self.timeline = max(self.timeline, state.timeline)
        if self.is_current_primary(state):
            least, most = state.ahead_seconds
            self.clock.offset_seconds = min(max(self.clock.offset_seconds, least), most)

    def is_current_primary(self, state: State | None) -> bool:
        """Whether this node is the current primary, as far as is known, and not one that was replaced."""
        if state is None or not state.primary:
            return False
        return state.timeline >= self.timeline or state.identifier != self.identifier


async def query_state(connection: asyncpg.Connection[Any], seconds: float) -> State:
    """Query a node's state. Terminates the connection if the node does not respond in time.

    Raises `asyncpg.PostgresError` or `asyncpg.InterfaceError`. The timeouts of asyncpg and asyncio are not used,
    because they make asyncpg open another connection for a cancel request, and wait for the same hanging node.
    """
    limit, sent_at = FairTimer(seconds, connection.terminate), time.time()
    try:
        row = await connection.fetchrow(STATE)
    except BaseException:
        connection.terminate()  # the caller does not use the connection after an error
        raise
    finally:
        limit.cancel()
    assert row is not None
    return State(row["identifier"], row["timeline"], (row["clock"] - time.time(), row["clock"] - sent_at))
