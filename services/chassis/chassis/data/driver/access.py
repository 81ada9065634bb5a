"""How statements reach the database: through the driver, or through a session of SQLAlchemy.

A session costs more CPU than the few statements of a small transaction. So the chassis runs its own statements on the
driver. A session can join the same connection and transaction, and both raise the same errors.
"""

import asyncio
from collections.abc import Mapping, Sequence
from operator import methodcaller
from typing import Any
from weakref import WeakSet

from sqlalchemy import Connection, Engine, Row, text
from sqlalchemy.exc import InvalidRequestError
from sqlalchemy.ext.asyncio import AsyncEngine, AsyncSession
from sqlalchemy.orm import Session, SessionEvents
from sqlalchemy.util import greenlet_spawn
from sqlalchemy.util.concurrency import in_greenlet

from chassis.data.driver.compiled import Statement, compiled, rows_of
from chassis.data.driver.internals import call_driver
from chassis.data.errors import ClosedError

SESSION_OPTIONS: Mapping[str, Any] = {"expire_on_commit": False, "autoflush": False}  # of sessions that write no rows
# Each is true while a listener of that event is registered for all sessions.
SESSION_LISTENERS = [
    getattr(Session().dispatch, name) for name in vars(SessionEvents) if not name.startswith(("_", "dispatch"))
]
# A trigger without statements and without calls, other than of the clock, can only change its own row.
OPAQUE_TABLES = r"""
    SELECT ARRAY(SELECT CAST(relname AS text) FROM pg_class WHERE oid = ANY(ARRAY(
        SELECT ev_class FROM pg_rewrite WHERE oid >= 16384
        UNION SELECT tgrelid FROM pg_trigger WHERE oid >= 16384 AND NOT tgisinternal AND NOT EXISTS (
            SELECT FROM pg_proc WHERE oid = tgfoid AND prosrc ~* 'return new'
              AND regexp_replace(prosrc, '\m(now|clock_timestamp)\(\)', '', 'gi')
                  !~* '\(|\m(select|insert|update|delete|merge|truncate|execute|perform|from)\M'))))
"""
PROBE = text("SELECT 1")

failed_connections: WeakSet[Connection] = WeakSet()  # the engines add each on which a statement has failed


class SessionAccess:
    """The connection and the transaction of a session."""

    def __init__(self, session: AsyncSession) -> None:
        self._session = session
        self.engine = session.bind
        self.driver: Any = None
        self.opaque_tables: frozenset[str] = frozenset()

    def bind(self) -> Connection | Engine:
        session = self._session.sync_session
        return session.connection() if in_greenlet() else session.get_bind()

    async def connect(self) -> None:
        await self._session.connection()

    async def fetch(self, statement: Statement, parameters: Mapping[str, Any]) -> Sequence[Row[Any]]:
        return _all(await self._session.execute(statement, parameters))

    async def raise_if_aborted(self) -> None:
        await self.fetch(PROBE, {})

    async def commit(self) -> None:
        await self._session.commit()

    async def rollback(self) -> None:
        await self._session.rollback()

    async def close(self) -> None:
        await self._session.__aexit__(None, None, None)


class DriverAccess:
    """One connection of the engine's pool, taken at the first statement and kept until `close`.

    With `autocommit`, each `fetch` is a transaction of its own, and takes only statements that can be `compiled`.

    `opaque_tables` is set by `connect`: views, and tables whose triggers or rules may use other rows.
    """

    def __init__(self, engine: AsyncEngine, *, autocommit: bool = False) -> None:
        self.engine = engine
        self.opaque_tables: frozenset[str] = frozenset()
        self._autocommit = autocommit
        self._connection: Connection | None = None
        self._connecting = self._closed = False

    def bind(self) -> Connection | Engine:
        """The connection, for a session. Only inside SQLAlchemy's greenlet can it wait for the pool."""
        if self._connection is None and not self._closed and in_greenlet():
            if self._connecting:
                raise InvalidRequestError("a transaction runs one statement at a time: await each before the next")
            self._connecting = True
            try:
                self._connection = self.engine.sync_engine.connect()
            finally:
                self._connecting = False
            if self._closed:  # a task has outlived its transaction while it waited for the pool
                self._connection.close()  # type: ignore[unreachable]  # `connect` has let other tasks run
        if self._closed:
            raise ClosedError
        return self._connection or self.engine.sync_engine

    @property
    def driver(self) -> Any:
        """The driver's connection, which is kept after the commit; `None` if there is none."""
        connection = self._connection
        return None if connection is None or connection.invalidated else connection.connection.driver_connection

    async def connect(self) -> Connection:
        """Take a connection, unless there is one. Raises if it was lost within this transaction."""
        if self._connection is None:
            await greenlet_spawn(self.bind)
        connection = self._connection
        assert connection is not None
        if connection.invalidated:
            await greenlet_spawn(lambda: connection.connection)
        if not self._autocommit:
            info = connection.info  # lasts as long as the socket
            if "opaque_tables" not in info:
                names = await call_driver(connection, methodcaller("fetchval", OPAQUE_TABLES), begin=False)
                info["opaque_tables"] = frozenset(names)
            self.opaque_tables = info["opaque_tables"]
        return connection

    async def fetch(self, statement: Statement, parameters: Mapping[str, Any]) -> Sequence[Row[Any]]:
        """Run a statement of columns, not of objects, and return its rows. It does not see unwritten changes."""
        connection = await self.connect()
        if (query := compiled(statement)) is None:
            assert not self._autocommit, "SQLAlchemy would begin a transaction"
            return _all(await greenlet_spawn(connection.execute, statement, parameters))
        if not self._autocommit and not connection.in_transaction():
            connection.begin()  # only bookkeeping; `call_driver` sends BEGIN
        fetch = methodcaller("fetch", query.sql, *query.arguments(parameters))
        return rows_of(await call_driver(connection, fetch, begin=not self._autocommit))

    async def raise_if_aborted(self) -> None:
        """Raise the server's error if a failed statement has aborted the transaction. COMMIT would not report that."""
        if self._connection is not None and self._connection in failed_connections:
            await self.fetch(PROBE, {})
            failed_connections.discard(self._connection)

    async def commit(self) -> None:
        if self._connection is not None:
            await greenlet_spawn(self._connection.commit)

    async def rollback(self) -> None:
        if self._connection is not None:
            await greenlet_spawn(self._connection.rollback)

    async def close(self) -> None:
        """Roll back what is not committed, and return the connection. A cancellation does not interrupt that."""
        connection, self._connection, self._closed = self._connection, None, True
        if connection is None:
            return
        if connection.in_transaction():
            await asyncio.shield(asyncio.create_task(greenlet_spawn(connection.close)))
        else:
            await greenlet_spawn(connection.close)  # it sends nothing, so it cannot be interrupted


Access = DriverAccess | SessionAccess


def _all(result: Any) -> Sequence[Row[Any]]:
    return result.all() if getattr(result, "returns_rows", True) else ()
