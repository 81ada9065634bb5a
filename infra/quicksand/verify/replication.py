"""Invariant 8: the primary and the standby have the same tables, row counts and checksums."""

import asyncio
import time
from collections.abc import Container

from quicksand.clients.database import DATABASES, Connection, Databases, snapshot
from quicksand.clients.polling import polls
from quicksand.verify.report import Result

REPLAY_SECONDS = 10.0
POLL_SECONDS = 0.02
RECHECK_SECONDS = 0.2  # the same as Postgres' wal_writer_delay

TABLES = """
    SELECT relname FROM pg_class
    WHERE relnamespace = CAST(current_schema() AS regnamespace) AND relkind IN ('r', 'p') AND NOT relispartition
      AND relname NOT IN ('heartbeat', 'members')  -- change every second, also at rest
      AND relpersistence = 'p'  -- an unlogged table is not replicated
    ORDER BY relname
"""
POSITION = "SELECT pg_current_wal_lsn() - CAST('0/0' AS pg_lsn)"
# A standby is sent only flushed WAL. The primary flushes asynchronous commits by the wall clock, so after that was set
# back they wait for the next synchronous commit.
IS_UNFLUSHED = """
    SELECT flushed - CAST('0/0' AS pg_lsn) <= $1 AND flushed < pg_current_wal_lsn()
    FROM pg_current_wal_flush_lsn() AS flushed
"""
REPLAYED = "SELECT pg_last_wal_replay_lsn() - CAST('0/0' AS pg_lsn)"

Sums = dict[str, tuple[int, int]]  # maps a table to its row count and the sum of its rows' hashes


async def check_replica(databases: Databases) -> Result:
    if not databases.replica:
        return Result(8, "replica", asked=False, remark="there is none")
    result = Result(8, "replica", {"tables": 0, "rows compared": 0, "behind": 0})
    result.unchecked.update(f"the database of {name}" for name in databases.primary.keys() - databases.replica)
    result.unchecked.update(f"the node {name}" for name in databases.others)
    results = await asyncio.gather(
        *(_compare(databases.primary[service], replica) for service, replica in databases.replica.items())
    )
    for service, (on_primary, on_replica, is_unflushed) in zip(databases.replica, results, strict=True):
        name = DATABASES[service]
        result.counts["tables"] += len(on_primary)
        result.counts["rows compared"] += sum(rows for rows, _ in on_primary.values())
        if is_unflushed:
            result.unchecked.add(f"the database {name}, whose last commits the primary has not flushed")
        elif on_replica is None:
            result.counts["behind"] += 1
            result.blame(f"the replica has not replayed what was written {REPLAY_SECONDS:g} s ago", [name])
        else:
            result.blame("primary and replica differ", differences(name, on_primary, on_replica))
    return result


def differences(database: str, ours: Sums, theirs: Sums) -> list[str]:
    found = []
    for name in sorted(ours.keys() | theirs.keys()):
        left, right = ours.get(name), theirs.get(name)
        if left is None or right is None:
            found.append(f"{database}.{name} is only on the {'replica' if left is None else 'primary'}")
        elif left[0] != right[0]:
            found.append(f"{database}.{name}: {left[0]} rows on the primary, {right[0]} on the replica")
        elif left != right:
            found.append(f"{database}.{name}: {left[0]} rows each, but with different contents")
    return found


async def _compare(primary: Connection, replica: Connection) -> tuple[Sums, Sums | None, bool]:
    """Return the sums of the primary and of the standby, and whether unflushed commits prevent a comparison.

    The standby's sums are `None` if it does not catch up.

    Differences are rechecked for `REPLAY_SECONDS`, because even a quiescent stack writes: it rebalances queue
    partitions, and drops expired table partitions. Those commits are asynchronous, so the primary shows them before its
    WAL position has moved, and before the standby can have them.
    """
    on_primary: Sums = {}
    on_replica: Sums = {}
    deadline = None
    while True:
        caught_up = await _caught_up(replica, position := await primary.fetchval(POSITION))
        is_unflushed = not caught_up and await primary.fetchval(IS_UNFLUSHED, position)
        agreed = {name: sums for name, sums in on_primary.items() if on_replica.get(name) == sums}
        others = await asyncio.gather(_sums(primary, agreed), _sums(replica, agreed))
        on_primary, on_replica = agreed | others[0], agreed | others[1]
        if not (caught_up or is_unflushed):
            return on_primary, None, False
        if is_unflushed:
            return on_primary, on_replica, on_primary != on_replica
        if on_primary == on_replica or (deadline is not None and time.monotonic() > deadline):
            return on_primary, on_replica, False
        deadline = deadline or time.monotonic() + REPLAY_SECONDS
        await asyncio.sleep(RECHECK_SECONDS)


async def _caught_up(replica: Connection, position: int) -> bool:
    async for _ in polls(REPLAY_SECONDS, POLL_SECONDS):
        if await replica.fetchval(REPLAYED) >= position:
            return True
    return False


async def _sums(connection: Connection, without: Container[str]) -> Sums:
    async with snapshot(connection):
        names = [row[0] for row in await connection.fetch(TABLES) if row[0] not in without]
        rows = await connection.fetch(" UNION ALL ".join(map(_query, names))) if names else []
    return {name: (count, checksum) for name, count, checksum in rows}


def _query(table: str) -> str:
    # Hash the row's text, because some types have no hash function, such as `json` and `vector`.
    checksum = "CAST(coalesce(sum(hashtextextended(CAST(row.* AS text), 0)), 0) AS numeric)"
    return f"SELECT '{table}' AS name, count(*) AS rows, {checksum} AS checksum FROM \"{table}\" AS row"  # noqa: S608  a name from the catalogue
