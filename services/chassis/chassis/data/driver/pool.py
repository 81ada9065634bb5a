"""A fair connection pool that measures waiting times."""

import asyncio
import time
from typing import Any, NoReturn

from sqlalchemy import event
from sqlalchemy.exc import DisconnectionError
from sqlalchemy.exc import TimeoutError as PoolTimeoutError
from sqlalchemy.pool import ConnectionPoolEntry
from sqlalchemy.util import await_only

from chassis.data import metrics
from chassis.data.driver import initial_state
from chassis.data.driver.internals import Connection, Pool, is_executing
from chassis.data.errors import DRIVER_ERRORS
from chassis.telemetry import get_logger
from chassis.telemetry.metrics import child

# These planner settings favour index scans, because a service's statements are short, and find a few recent rows that
# are in memory. By default the planner scans a small table whole, and a prepared statement keeps that plan while the
# table grows. `chassis.data.driver.reports` allows sequential scans again for queries that read whole tables.
PLANNER = {"jit": "off", "enable_seqscan": "off", "random_page_cost": "1.1"}
# Postgres reports a cancelled wait for the standby only as a warning, which a server's default may suppress.
SESSION = PLANNER | {"client_min_messages": "notice"}
SET_SESSION = "; ".join(f"SET {name} = '{value}'" for name, value in SESSION.items())
# Resets a connection's session. DISCARD ALL is not used, because it would also drop the prepared statements.
RESET = f"RESET ALL; RESET ROLE; CLOSE ALL; DISCARD TEMP; SELECT pg_advisory_unlock_all(); {SET_SESSION}"


class FairPool(Pool):
    """Hands out connections in the order of the requests. It has a timeout, and no overflow.

    SQLAlchemy's own queue lets new requests overtake waiting ones, so that under load some wait until the timeout while
    most are served at once. `pool_logging_name` is the pool's name in metrics.

    The pool never hands out a connection that is in a transaction or has a statement in flight. Such a connection is
    closed, and replaced at its checkout. The checks need no round trip.
    At checkout, the pool also restores the settings that the connection had just after the `connect` listeners ran.
    That is skipped if the last user ran only the chassis' own SQL, and has therefore cleared `needs_reset`.
    """

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self._turns = asyncio.Semaphore(self.size())
        metrics.POOL_LIMIT.labels(self.logging_name).set(self.size())
        metrics.POOL_IN_USE.labels(self.logging_name).set_function(self.checkedout)
        metrics.POOL_TIMEOUTS_TOTAL.labels(self.logging_name)

    @property
    def is_exhausted(self) -> bool:
        """Whether a request for a connection would have to wait."""
        return self._turns.locked()

    def acquire(self) -> ConnectionPoolEntry:
        started = time.perf_counter()
        try:
            await_only(self._turn())
        finally:
            child(metrics.POOL_WAIT, self.logging_name).observe(time.perf_counter() - started)
        try:
            record = super().acquire()
        except BaseException:
            self._turns.release()
            raise
        driver = _open_driver(record)
        if driver is None or driver.is_recording:
            return record
        if driver.has_transaction or driver.has_statement or is_executing(record):
            self._discard(driver)
        elif driver.needs_reset and driver.restore_sql is None:
            driver.terminate()
        elif driver.needs_reset:
            try:
                await_only(driver.execute(f"{RESET}; {driver.restore_sql}"))
            except BaseException as error:
                driver.terminate()
                if not isinstance(error, DRIVER_ERRORS):
                    self.release(record)
                    raise
        return record

    async def _turn(self) -> None:
        """Wait in line for a free connection. Raises `PoolTimeoutError` after the pool's timeout."""
        if not self._turns.locked():  # the usual case, which needs no timer
            await self._turns.acquire()
            return
        try:
            async with asyncio.timeout(self.timeout()):
                await self._turns.acquire()
        except TimeoutError:
            metrics.POOL_TIMEOUTS_TOTAL.labels(self.logging_name).inc()
            raise PoolTimeoutError(f"no connection of pool '{self.logging_name}' became free") from None

    def release(self, record: ConnectionPoolEntry) -> None:
        # End an open transaction now, because it holds locks. A statement that is being cancelled is not checked until
        # the next checkout, because it may have finished by then.
        if (driver := _open_driver(record)) and driver.has_transaction:
            self._discard(driver)
        super().release(record)
        self._turns.release()

    def _discard(self, driver: Connection) -> None:
        """Close the socket. Unlike `close`, this neither waits nor sends a cancel request, which could hit a COMMIT."""
        driver.terminate()
        get_logger().warning("closed a connection that was returned to its pool while in use", pool=self.logging_name)


def replace(record: ConnectionPoolEntry, reason: str) -> NoReturn:
    """In a listener of `checkout`, make the pool open another connection instead of this one."""
    # Invalidate the connection here. SQLAlchemy would close it after the error, but leaks the pool's slot if the task
    # is cancelled during that close. A cancellation inside a listener does not leak the slot.
    record.invalidate()
    raise DisconnectionError(reason)


# This listener is registered on the pool class, so that it runs before any listener that a service has registered for
# all pools. Those may run SQL or set a tenant.
@event.listens_for(FairPool, "checkout", insert=True, asyncio=False)
def _prepare(adapter: Any, record: ConnectionPoolEntry, _: object) -> None:
    if adapter.driver_connection.is_closed():
        replace(record, "the connection is closed")
    if adapter.driver_connection.is_recording:
        initial_state.remember(adapter)


def _open_driver(record: ConnectionPoolEntry) -> Connection | None:
    driver: Connection | None = record.driver_connection
    return None if driver is None or driver.is_closed() else driver
