"""Leases on partitions: the table `partitions` records which instance of a service consumes each one.

An instance is a *member* until `LEASE_SECONDS` after its last heartbeat, by the database's clock. Its leases last as
long as its membership, so that a heartbeat writes one row.

Each new holder of a partition increments the lease's *generation*. This is the fencing token (Kleppmann, *How to do
distributed locking*, 2016): a consumer's transaction checks the generation in the statement that writes the inbox. So a
process that was frozen, and replaced meanwhile, commits nothing when it resumes. The check needs no lock: if a lease
moves just after the check, the new holder's transaction waits for the inbox rows that the old holder has written.
"""

from dataclasses import dataclass

from sqlalchemy import text

from chassis.data import Database

HEARTBEAT_SECONDS = 1.0
# A lease must outlast the delay of a heartbeat on a busy host. It must also be shorter than the two to three AMQP
# heartbeats after which the broker takes a queue from a frozen consumer.
LEASE_SECONDS = 8.0
# A new or returning member waits this long before taking over an expired lease, so that the holder can renew it first
# (a failed heartbeat is retried within 5 s). Leases of healthy holders expire while the database is down, and while an
# instance is alone, because a lone instance sends no heartbeats.
GRACE_SECONDS = 6.0

# No statement waits for the standby, so that a frozen standby blocks nothing. A failover may therefore undo a change of
# a lease, so the fencing check compares both the holder and the generation.
HEARTBEAT = text("""
    INSERT INTO members (name, available, expires_at)
    SELECT :name, :available, now() + make_interval(secs => :seconds) FROM set_config('synchronous_commit', 'off', true)
    ON CONFLICT (name) DO UPDATE SET available = excluded.available, expires_at = excluded.expires_at,
        since = CASE WHEN members.expires_at < now() OR members.since > now() THEN now() ELSE members.since END
""")
# A membership that ends later than any heartbeat could make it is from before the clock was set back, and counts as
# expired. A backfill's membership has no end, but is not `available`.
READ = text("""
    SELECT name, available, steady, number, active, holder, generation
    FROM (SELECT name, available, since < now() - make_interval(secs => :grace) AS steady
          FROM members WHERE expires_at > now()
              AND NOT (available AND expires_at > now() + 2 * make_interval(secs => :seconds))) AS member
    FULL JOIN partitions ON holder = name
""")
# A compare-and-set on the generation, so that only one of several competing instances takes the lease.
TAKE = text("""
    UPDATE partitions SET holder = :name, generation = generation + 1 FROM set_config('synchronous_commit', 'off', true)
    WHERE number = :number AND generation = :generation RETURNING generation
""")
GIVE = text("""
    UPDATE partitions SET holder = :heir FROM set_config('synchronous_commit', 'off', true)
    WHERE number = :number AND generation = :generation
""")
LEAVE = text("""
    WITH gone AS (DELETE FROM members USING set_config('synchronous_commit', 'off', true) WHERE name = :name)
    UPDATE partitions SET holder = NULL FROM set_config('synchronous_commit', 'off', true) WHERE holder = :name
""")


class Held(dict[int, int]):
    """Maps each partition that this process holds to its lease's generation, which consumers' transactions check."""

    def __init__(self, holder: str = "") -> None:
        super().__init__()
        self.holder = holder
        self.is_alone = False  # whether the service has no other instance


class LostPartitionError(Exception):
    """Another instance holds a partition that this process has relied on. Nothing of the transaction is committed."""


@dataclass(frozen=True)
class Lease:
    """A partition's lease. `holder` is `None` if it was released."""

    holder: str | None = None
    generation: int = 0


@dataclass(frozen=True)
class View:
    """The live members, and the leases keyed by partition number. Only the first `active` partitions get new work.

    `available` members want partitions. `steady` members have been members for long enough to take over expired leases.
    """

    live: set[str]
    available: set[str]
    steady: set[str]
    leases: dict[int, Lease]
    active: int


async def beat(database: Database, name: str, *, available: bool) -> None:
    """Renew the membership for another `LEASE_SECONDS`."""
    await database.fetch(HEARTBEAT, {"name": name, "available": available, "seconds": LEASE_SECONDS}, reset=False)


async def read(database: Database) -> View:
    values = {"grace": GRACE_SECONDS, "seconds": LEASE_SECONDS}
    rows = await database.poll(READ, values, ages=lambda found: any(row.name for row in found))
    members = [row for row in rows if row.name is not None]
    return View(
        live={row.name for row in members},
        available={row.name for row in members if row.available},
        steady={row.name for row in members if row.steady},
        leases={row.number: Lease(row.holder, row.generation) for row in rows if row.number is not None},
        active=sum(row.active is True for row in rows),
    )


async def take(database: Database, name: str, partition: int, lease: Lease) -> int | None:
    """Take a partition if its lease is unchanged. Returns the new generation, or `None` if another member won."""
    async with database.transaction("partitions", serializable=False) as transaction:
        values = {"name": name, "number": partition, "generation": lease.generation}
        generation: int | None = await transaction.scalar(TAKE, values)
        return generation


async def give(database: Database, heir: str, partition: int, lease: Lease) -> None:
    """Give a partition to another member. Does nothing if the lease has changed since it was read."""
    async with database.transaction("partitions", serializable=False) as transaction:
        await transaction.execute(GIVE, {"number": partition, "generation": lease.generation, "heir": heir})


async def leave(database: Database, name: str) -> None:
    """End the membership, and release all its leases."""
    async with database.transaction("partitions", serializable=False) as transaction:
        await transaction.execute(LEAVE, {"name": name})
