"""Consistency tokens for *read-your-writes*: a client reads its own change even where a replica lags behind.

The response to a command has the header `X-Consistency-Token`: the position of the write-ahead log (WAL) after its
COMMIT. A query with this token is served by a node or a cache entry that has reached the position.

A position is a timeline and a byte count (a `pg_lsn` minus 0/0). Each promotion begins a new timeline. The old primary
may have written further on its own timeline, so positions are compared by timeline first.

A token names its database cluster. A token that is malformed, or from another cluster, makes the query read from the
primary. It never causes an error or a stale response.
"""

import re
from typing import Any, NamedTuple

from chassis.data.cluster import TIMELINE


class Position(NamedTuple):
    """A position in the cluster's WAL. Every position on a later timeline is later."""

    timeline: int
    lsn: int


HEADER = "X-Consistency-Token"
ANYTHING = Position(0, 0)  # reached by every node
PRIMARY_ONLY = Position(2**32, 0)  # reached by no replica, so only the primary may serve the query
UNKNOWN = "primary"  # the token for an unknown position; it is malformed on purpose, so the primary is read

TOKEN = re.compile(r"([0-9a-f]{1,16})-([0-9a-f]{1,8})-([0-9a-f]{1,16})")  # cluster, timeline, byte count

# Reads the write position, not the insert position: an idle server may never write out the WAL up to the latter.
WRITTEN = f"SELECT {TIMELINE} AS timeline, (pg_current_wal_lsn() - '0/0')::bigint AS lsn"
# A standby does not report the timeline that it replays, so this reads the timeline that the primary has stored in the
# `heartbeat` row. After a promotion, standbys therefore count as behind until the next heartbeat, for up to a second.
REPLAYED = f"""
    SELECT CASE WHEN pg_is_in_recovery() THEN coalesce((SELECT timeline FROM heartbeat), 0) ELSE {TIMELINE} END
               AS timeline,
           (CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END - '0/0')::bigint
               AS lsn
"""  # noqa: S608  a constant of the code


def token_of(cluster: int | None, position: Position | None) -> str:
    if cluster is None or position is None or position.lsn == 0:  # a test database without WAL positions reports 0
        return UNKNOWN
    return f"{cluster:x}-{position.timeline:x}-{position.lsn:x}"


def needed(token: str | None, cluster: int | None) -> Position:
    """Return the position that a query with this token must see; `PRIMARY_ONLY` if the token is not this cluster's."""
    if token is None:
        return ANYTHING
    match = TOKEN.fullmatch(token)
    if match is None or int(match[1], 16) != cluster:
        return PRIMARY_ONLY
    return Position(int(match[2], 16), int(match[3], 16))


async def written(driver: Any) -> Position:
    """Query the position up to which the primary has written its WAL. Call it after COMMIT, on the same connection."""
    return Position(*await driver.fetchrow(WRITTEN))


async def replayed(driver: Any) -> Position:
    """Query the position that the node has reached. Call it before a transaction takes its snapshot."""
    return Position(*await driver.fetchrow(REPLAYED))
