"""The replication barrier: waits until the synchronous standby has the events that a transaction has read.

If a commit's wait for the standby is interrupted, for example by a crash, the commit becomes visible on the primary
alone, and a failover would undo it. So before publishing such events, the outbox relay commits a small write and waits
for the standby. WAL is replicated in order, so the standby then has all earlier commits too.
"""

from operator import methodcaller

from sqlalchemy.exc import DBAPIError
from sqlalchemy.ext.asyncio import AsyncConnection

from chassis.data.driver.internals import call_driver
from chassis.messaging.publishing.locks import LOCK_CLASS
from chassis.resilience.timer import FairTimer

BARRIER_SECONDS = 15.0

_LOCK = f"{LOCK_CLASS}, CAST(objid AS int)"
_HELD = f"pg_locks WHERE (locktype, classid, objsubid, pid) = ('advisory', {LOCK_CLASS}, 2, pg_backend_pid())"
# A COMMIT waits only if its transaction has written WAL. Locking a row writes WAL, and blocks no UPDATE.
# The relay's advisory locks would end with the COMMIT, so they are held as session locks until the next transaction has
# begun. The script is sent as one message, so that a frozen process never holds session locks outside a transaction,
# where no timeout would end the session.
BARRIER = f"""
    SELECT pg_advisory_lock({_LOCK}) FROM {_HELD};
    SELECT FROM partitions ORDER BY number LIMIT 1 FOR KEY SHARE;
    SET LOCAL synchronous_commit TO DEFAULT;
    COMMIT AND CHAIN;
    SET LOCAL synchronous_commit TO off;
    SELECT pg_advisory_xact_lock({_LOCK}), pg_advisory_unlock({_LOCK}) FROM {_HELD}
"""  # noqa: S608  constants of this module


class StandbyTimeoutError(TimeoutError):
    """The synchronous standby has not confirmed the barrier in time."""


async def pass_barrier(connection: AsyncConnection, seconds: float = BARRIER_SECONDS) -> None:
    """Commit as durably as the database is configured to, and begin a new transaction, in one round trip.

    The new transaction keeps the relay's advisory locks, and commits without waiting for the standby. Raises
    `StandbyTimeoutError` after `seconds`, or a connection error; the connection is then closed. A backend that waits
    for the standby keeps the locks, so that the relay's further transactions do not pile up behind it.
    """
    inner = connection.sync_connection
    assert inner is not None, "the connection is open"
    driver = inner.connection.driver_connection
    assert driver is not None, "the connection is open"
    expired = False

    def expire() -> None:
        nonlocal expired
        expired = True
        driver.terminate()

    limit = FairTimer(seconds, expire)
    try:
        await call_driver(inner, methodcaller("execute", BARRIER), begin=True)
    except DBAPIError as error:
        await connection.invalidate()  # the connection may still hold session locks
        if not expired:
            raise
        raise StandbyTimeoutError(f"the synchronous standby has not confirmed a commit within {seconds:g} s") from error
    finally:
        limit.cancel()
