"""The replication barrier: waits until the synchronous standby has the events that a transaction has read.

A commit becomes visible on the primary alone if its wait for the standby is interrupted, for example by a crash. A
failover would then undo it. WAL is replicated in order, so a later commit that is acknowledged covers it.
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
# A COMMIT waits only if its transaction has written WAL. The row lock does that, and blocks no UPDATE.
# Session locks carry the relay's locks into the next transaction. The script is one message, so that a frozen process
# is never left with them outside of a transaction, where no timeout would end its session.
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

    The new transaction keeps the relay's advisory locks, and its own commit does not wait. Raises `StandbyTimeoutError`
    after `seconds`, or a connection error; the connection is then closed. A backend that waits for the standby keeps
    the locks, so that the relay's further transactions do not pile up behind it.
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
        await connection.invalidate()  # it may have session locks
        if not expired:
            raise
        raise StandbyTimeoutError(f"the synchronous standby has not confirmed a commit within {seconds:g} s") from error
    finally:
        limit.cancel()
