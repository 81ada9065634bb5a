"""Pauses a service's consumers during a backfill (a run of the handlers on past events).

The backfill joins the service's instances as a member, and takes the leases of all partitions. That membership never
expires, so the pause outlasts a crash, and live events cannot overtake the remaining past events. Taking the leases
fences off the instances, and also any earlier backfill that still runs.
"""

from dataclasses import dataclass
from datetime import datetime

from sqlalchemy import text

from chassis.data import Database, Transaction
from chassis.messaging.partitions.ownership import Held, LostPartitionError
from chassis.runtime import Part, Shared, Stage
from chassis.telemetry import get_logger

BACKFILL = "backfill"  # the lease holder's name; a backfill that rebuilds tables appends its options to the name

LOCK_LEASES = text("""
    SELECT number, holder, generation, since FROM partitions LEFT JOIN members ON name = holder
    ORDER BY number FOR NO KEY UPDATE OF partitions
""")
TAKE_ALL = text("""
    WITH joined AS (
        INSERT INTO members (name, available, since, expires_at) VALUES (:name, false, clock_timestamp(), '9999-01-01')
        ON CONFLICT (name) DO UPDATE SET available = false RETURNING since
    )
    UPDATE partitions SET holder = :name, generation = generation + 1 FROM joined RETURNING number, generation, since
""")
RELEASE = text("""
    WITH gone AS (DELETE FROM members WHERE name = :name) UPDATE partitions SET holder = NULL WHERE holder = :name
""")


@dataclass(frozen=True)
class Pause:
    """The leases of a backfill, and when the backfill first took them. Resuming a backfill keeps `since`."""

    held: Held
    since: datetime


def is_backfill(holder: str | None) -> bool:
    return holder is not None and holder.partition(" ")[0] == BACKFILL


async def current(transaction: Transaction) -> Pause | None:
    """Lock the leases, and return the current pause, if any."""
    rows = [row for row in await transaction.access.fetch(LOCK_LEASES, {}) if row.since and is_backfill(row.holder)]
    if not rows:
        return None
    held = Held(rows[0].holder)
    held.update((row.number, row.generation) for row in rows)
    return Pause(held, rows[0].since)


async def take(transaction: Transaction, name: str) -> Pause:
    """Take all leases. A consumer's transaction that has already checked its leases may still commit."""
    rows = await transaction.access.fetch(TAKE_ALL, {"name": name})
    held = Held(name)
    held.update((row.number, row.generation) for row in rows)
    return Pause(held, rows[0].since)


async def require(transaction: Transaction, pause: Pause) -> None:
    """Lock the leases. Raises `LostPartitionError` if this pause was taken over or ended."""
    if await current(transaction) != pause:
        raise LostPartitionError("another command has taken the backfill over, or has cancelled it")


async def release(transaction: Transaction, pause: Pause) -> None:
    """Let the instances consume again. Raises as `require` does."""
    await require(transaction, pause)
    await transaction.access.fetch(RELEASE, {"name": pause.held.holder})


class AwaitBackfill(Part):
    """At startup, pauses a service that has never consumed, until its first backfill has run."""

    stage = Stage.TRAFFIC

    def join(self, shared: Shared) -> None:
        self._database = shared.get(Database)

    async def open(self) -> None:
        async with self._database.transaction("partitions", serializable=False) as transaction:
            if not any(row.generation for row in await transaction.access.fetch(LOCK_LEASES, {})):
                await take(transaction, BACKFILL)
                get_logger().warning("consuming nothing until quicksand backfill has run")
