"""Runs statements either directly on the driver, or through a SQLAlchemy session.

A session costs more CPU than the few statements of a small transaction, so the chassis runs its own statements on the
driver (asyncpg). A session can join the same connection and transaction. Both ways raise the same errors.
"""

import asyncio
import time
from collections.abc import Mapping, Sequence
from operator import methodcaller
from typing import Any
from weakref import WeakSet

from sqlalchemy import Connection, Engine, Row, text
from sqlalchemy.exc import InvalidRequestError
from sqlalchemy.ext.asyncio import AsyncEngine, AsyncSession
from sqlalchemy.util.concurrency import in_greenlet

from chassis.data.driver.catalog import CATALOG, CATALOG_SECONDS, Catalog
from chassis.data.driver.compiled import Statement, compiled, rows_of
from chassis.data.driver.greenlets import call_sync
from chassis.data.driver.internals import GuardedConnection, Opening, call_driver
from chassis.data.driver.listeners import has_listeners
from chassis.data.errors import ClosedError

SESSION_OPTIONS: Mapping[str, Any] = {"expire_on_commit": False, "autoflush": False}  # for sessions that write no rows
PROBE = text("SELECT 1")

# The connections on which a statement has failed; `chassis.data.connect` adds them.
failed_connections: WeakSet[Connection] = WeakSet()


class SessionAccess:
    """Runs statements through a session: after its autoflush, inside its savepoints, and with its listeners."""

    def __init__(self, session: AsyncSession) -> None:
        self._session = session

    async def fetch(self, statement: Statement, parameters: Mapping[str, Any]) -> Sequence[Row[Any]]:
        return _all(await self._session.execute(statement, parameters))


class DriverAccess:
    """One connection of the engine's pool, taken at the first statement and kept until `close`.

    With `autocommit`, each `fetch` is a separate transaction, and accepts only statements that `compiled()` supports.
    Without `autocommit`, `connect` also loads `catalog`, the facts about the tables. A caller that runs the service's
    own SQL must set `needs_reset`, so that the pool resets the connection's settings. `opening` replaces BEGIN.
    """

    def __init__(self, engine: AsyncEngine, *, autocommit: bool = False, opening: Opening | None = None) -> None:
        self.engine = engine
        self.catalog = Catalog()
        self.has_listeners = self.needs_reset = has_listeners(engine)
        self._autocommit, self.opening = autocommit, opening
        self._connection: GuardedConnection | None = None
        self._connecting = self._closed = False

    def bind(self) -> Connection | Engine:
        """Return the connection for a session. Outside SQLAlchemy's greenlet none can be opened: return the engine."""
        if self._connection is None and not self._closed and in_greenlet():
            if self._connecting:
                raise InvalidRequestError("a transaction runs one statement at a time: await each before the next")
            self._connecting = True
            try:
                self._connection = GuardedConnection(self.engine.sync_engine)
                self._connection.opening = self.opening
            finally:
                self._connecting = False
            if self._closed:  # a task has outlived its transaction while it waited for the pool
                self._connection.close()  # type: ignore[unreachable]  # `connect` has let other tasks run
        if self._closed:
            raise ClosedError
        return self._connection or self.engine.sync_engine

    @property
    def driver(self) -> Any:
        """The asyncpg connection, or `None` if there is none. It stays available after the commit."""
        connection = self._connection
        return None if connection is None or connection.invalidated else connection.connection.driver_connection

    @property
    def conflict(self) -> Exception | None:
        """The connection's latest serialization failure since a commit, even if the service's code has caught it."""
        return None if self._connection is None else self._connection.conflict

    @property
    def has_restarted(self) -> bool:
        """Whether a new transaction has begun since `conflict`."""
        return self._connection is not None and self._connection.has_restarted

    async def connect(self) -> Connection:
        """Take a connection from the pool, unless already done. Raises if it was lost within this transaction."""
        if self._connection is None:
            await call_sync(self.bind)
        connection = self._connection
        assert connection is not None
        if connection.invalidated:
            await call_sync(lambda: connection.connection)
        if not self._autocommit:
            self.catalog = await catalog_of(connection)
        return connection

    async def fetch(self, statement: Statement, parameters: Mapping[str, Any]) -> Sequence[Row[Any]]:
        """Run a statement that selects columns, not models, and return its rows. It does not see unflushed changes."""
        connection = await self.connect()
        if (query := compiled(statement)) is None:
            assert not self._autocommit, "SQLAlchemy would begin a transaction"
            return _all(await call_sync(lambda: connection.execute(statement, parameters)))
        if not self._autocommit and not connection.in_transaction():
            # `begin` only updates SQLAlchemy's state, and `call_driver` sends BEGIN. A listener may run SQL, though,
            # and then needs the greenlet.
            await call_sync(connection.begin) if self.has_listeners else connection.begin()
        fetch = methodcaller("fetch", query.sql, *query.arguments(parameters))
        return rows_of(await call_driver(connection, fetch, begin=not self._autocommit))

    async def raise_if_aborted(self) -> None:
        """Raise the server's error if a failed statement has aborted the transaction. COMMIT would not report that."""
        if self._connection is not None and self._connection in failed_connections:
            await self.fetch(PROBE, {})
            failed_connections.discard(self._connection)

    async def commit(self) -> None:
        if self._connection is not None and self._connection.get_transaction() is not None:
            await call_sync(self._connection.commit)

    async def rollback(self) -> None:
        if self._connection is not None:
            await call_sync(self._connection.rollback)

    async def close(self) -> None:
        """Roll back what is not committed, and return the connection to the pool, even if the task is cancelled."""
        if not self.needs_reset and (driver := self.driver):
            driver.needs_reset = False
        connection, self._connection, self._closed = self._connection, None, True
        if connection is None:
            return
        if connection.in_transaction():
            await asyncio.shield(asyncio.create_task(call_sync(connection.close)))
        else:
            await call_sync(connection.close)  # without a transaction, closing does no I/O and needs no shield


Access = DriverAccess | SessionAccess


async def catalog_of(connection: Connection) -> Catalog:
    info = connection.info  # this dict lives as long as the physical connection
    if time.monotonic() > info.get("catalog_until", 0):
        names = await call_driver(connection, methodcaller("fetchrow", CATALOG), begin=False)
        info.update(catalog=Catalog(*map(frozenset, names)), catalog_until=time.monotonic() + CATALOG_SECONDS)
    catalog: Catalog = info["catalog"]
    return catalog


def _all(result: Any) -> Sequence[Row[Any]]:
    return result.all() if getattr(result, "returns_rows", True) else ()
