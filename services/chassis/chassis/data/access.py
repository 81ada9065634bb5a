"""How a transaction reaches the database: through SQLAlchemy's session, or through the driver until it needs one.

A session costs more CPU than the few statements of a small transaction. So the chassis runs its own statements on the
driver's connection, and opens a session only for code that asks for it. Both use the same connection and the same
transaction, and raise the same errors.
"""

import asyncio
from collections.abc import Mapping, Sequence
from typing import Any, NoReturn

from sqlalchemy import Connection, Engine, Row
from sqlalchemy.exc import InvalidRequestError
from sqlalchemy.ext.asyncio import AsyncEngine, AsyncSession
from sqlalchemy.orm import Session, SessionEvents
from sqlalchemy.util import greenlet_spawn
from sqlalchemy.util.concurrency import in_greenlet

from chassis.data.compiled import Statement, compiled, rows_of

SESSION_OPTIONS: Mapping[str, Any] = {"expire_on_commit": False, "autoflush": False}
# Each is true while a listener of that event is registered for all sessions.
SESSION_LISTENERS = [
    getattr(Session().dispatch, name) for name in vars(SessionEvents) if not name.startswith(("_", "dispatch"))
]


class SessionAccess:
    """Everything goes through this session."""

    def __init__(self, session: AsyncSession) -> None:
        self._session = session

    @property
    def has_session(self) -> bool:
        return True

    @property
    def session(self) -> AsyncSession:
        return self._session

    @property
    def driver(self) -> Any:
        """The driver's connection, if one is kept after the commit; else `None`."""
        return None

    async def connect(self) -> None:
        """Take a connection now, unless there is one."""
        await self.session.connection()

    async def fetch(self, statement: Statement, parameters: Mapping[str, Any]) -> Sequence[Row[Any]]:
        """Run a statement of columns, not of objects. Returns its rows."""
        result: Any = await self.session.execute(statement, parameters)
        return result.all() if getattr(result, "returns_rows", True) else ()

    async def commit(self) -> None:
        await self.session.commit()

    async def rollback(self) -> None:
        await self.session.rollback()

    async def close(self) -> None:
        """Roll back what is not committed, and return the connection. A cancellation does not interrupt that."""
        await self.session.__aexit__(None, None, None)


class DriverAccess(SessionAccess):
    """One connection of the engine's pool, taken at the first statement and kept until `close`.

    With `autocommit`, each `fetch` is a transaction of its own, and `session` must not be used.
    """

    def __init__(self, engine: AsyncEngine, *, autocommit: bool = False) -> None:
        self._engine = engine
        self._autocommit = autocommit
        self._connection: Connection | None = None
        self._connecting = False
        self._opened: AsyncSession | None = None
        if not autocommit and any(SESSION_LISTENERS):
            _ = self.session  # they expect to hear of every transaction

    @property
    def has_session(self) -> bool:
        return self._opened is not None

    @property
    def session(self) -> AsyncSession:
        """The session, created at the first call. It takes over the transaction that has begun."""
        if self._opened is None:
            self._opened = AsyncSession(
                self._engine,
                sync_session_class=_BoundSession,
                join_transaction_mode="control_fully",
                access=self,
                **SESSION_OPTIONS,
            )
            if self._in_transaction:
                self._opened.sync_session.connection()  # needs no round trip
        return self._opened

    @property
    def _in_transaction(self) -> bool:
        return self._connection is not None and self._connection.in_transaction()

    def bind(self) -> Connection | Engine:
        """The connection. Only inside SQLAlchemy's greenlet can it wait for the pool."""
        if self._connection is None and in_greenlet():
            if self._connecting:
                raise InvalidRequestError("a transaction runs one statement at a time: await each before the next")
            self._connecting = True
            try:
                self._connection = self._engine.sync_engine.connect()
            finally:
                self._connecting = False
        return self._connection or self._engine.sync_engine

    @property
    def driver(self) -> Any:
        connection = self._connection
        return None if connection is None or connection.invalidated else connection.connection.driver_connection

    async def connect(self) -> None:
        await self._adapter()

    async def _adapter(self) -> Any:
        """SQLAlchemy's adapter of the driver. Raises if the connection was lost within this transaction."""
        if self._connection is None:
            await greenlet_spawn(self.bind)
        connection = self._connection
        assert connection is not None
        if connection.invalidated:
            await greenlet_spawn(lambda: connection.connection)
        return connection.connection.dbapi_connection

    async def fetch(self, statement: Statement, parameters: Mapping[str, Any]) -> Sequence[Row[Any]]:
        if self.has_session or (query := compiled(statement)) is None:
            assert not self._autocommit, "the session would begin a transaction"
            return await super().fetch(statement, parameters)
        arguments, adapter = query.arguments(parameters), await self._adapter()
        assert self._connection is not None
        if not self._autocommit and not self._in_transaction:
            self._connection.begin()  # only bookkeeping; the adapter sends BEGIN
        try:
            async with adapter._execute_mutex:  # noqa: SLF001  as SQLAlchemy's own cursor does
                if not self._autocommit and adapter._transaction is None:  # noqa: SLF001  likewise
                    await adapter._start_transaction()  # noqa: SLF001  likewise
                return rows_of(await adapter.driver_connection.fetch(query.sql, *arguments))
        except (Exception, asyncio.CancelledError) as error:
            await greenlet_spawn(_raise_translated, self._connection, adapter, error)
            raise

    async def commit(self) -> None:
        if self.has_session:
            await super().commit()
        elif self._connection is not None:
            await greenlet_spawn(self._connection.commit)

    async def rollback(self) -> None:
        if self.has_session:
            await super().rollback()
        elif self._connection is not None:
            await greenlet_spawn(self._connection.rollback)

    async def close(self) -> None:
        if self._in_transaction or self.has_session:
            await asyncio.shield(asyncio.create_task(greenlet_spawn(self._close)))
        elif self._connection is not None:
            await greenlet_spawn(self._close)  # it sends nothing, so it cannot be interrupted

    def _close(self) -> None:
        try:
            if self._opened is not None:
                self._opened.sync_session.close()
        finally:
            connection, self._connection = self._connection, None
            if connection is not None:
                connection.close()


class _BoundSession(Session):
    def __init__(self, *, access: DriverAccess, **options: Any) -> None:
        super().__init__(**options)
        self._access = access

    def get_bind(self, *_: Any, **__: Any) -> Connection | Engine:
        return self._access.bind()


def _raise_translated(connection: Connection, adapter: Any, error: BaseException) -> NoReturn:
    """Raise the error as a statement of SQLAlchemy would, and discard a connection that is lost or interrupted."""
    try:
        adapter._handle_exception(error)  # noqa: SLF001  no public way
    except BaseException as translated:  # noqa: BLE001  raised again by the next line
        connection._handle_dbapi_exception(translated, None, None, None, None)  # noqa: SLF001  no public way
    raise error
