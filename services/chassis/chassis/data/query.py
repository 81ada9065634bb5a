"""`Query`: read-only access to the database. A query cannot create rows, emit events or request effects."""

import asyncio
from collections.abc import Awaitable, Callable, Iterable
from contextlib import suppress
from functools import cache, partial
from typing import TYPE_CHECKING, Any

from sqlalchemy import Row, bindparam, inspect, select
from sqlalchemy.exc import NoResultFound
from sqlalchemy.ext.asyncio import AsyncSession
from sqlalchemy.orm import DeclarativeBase, Session
from sqlalchemy.orm.attributes import set_committed_value

from chassis.data.driver.access import SessionAccess, catalog_of
from chassis.data.driver.compiled import Compiled, compiled, converts_input
from chassis.data.driver.internals import attach_loaded
from chassis.data.errors import DRIVER_ERRORS
from chassis.data.orm.plain import is_loadable
from chassis.data.orm.rows import find
from chassis.data.orm.session import announce_begin, as_in_sqlmodel
from chassis.data.row_security import current_job, require_tenant

CLOSED = "this query is closed, because its request or `async with` block has ended: read before that, or open another"
NO_CONNECTION = "after its endpoint has returned, a query has no `driver`: use `execute`, `scalars`, `get` or `find`"
ONLY_READS = (
    "a query has no `{name}`, because it writes nothing and has no session: read with `execute`, `scalars`, `get` or"
    " `find`, or take the transaction of a command, an event or `database.transaction`"
)

type Read[T] = Callable[[Query], Awaitable[T]]


def _of_session(name: str) -> Callable[..., Awaitable[Any]]:
    """Return a `Query` method that forwards to the session's method of this name."""

    async def method(self: Query, *args: Any, **options: Any) -> Any:
        return await self._read(lambda query: getattr(query.expose(), name)(*args, **options))

    return method


class NoConnectionError(RuntimeError):
    """The connection was requested from a query that borrows a connection for each read."""


class Query:
    """Read access to the database. Each statement is a separate transaction, and sees what was committed before it.

    `execute`, `scalar`, `scalars` and `get_one` work like those of SQLAlchemy's `AsyncSession`. Changes to a loaded row
    are never written. After the end of its request or block, every method raises `RuntimeError`.

    A route gets a query as `CurrentQuery` or `FreshQuery`, and other code from `Database.query`.
    """

    def __init__(self, session: AsyncSession, *, has_listeners: bool = True) -> None:
        self._session = session
        self._driver: Any = None
        self.needs_reset = self._has_listeners = has_listeners  # whether the service's code may have left a setting
        self._busy = asyncio.Lock()
        self._reads = 0  # the number of reads in flight or waiting for the lock
        self._released = False
        self._closing: asyncio.Task[None] | None = None
        # After `release`, runs each read on a borrowed connection.
        self.borrow: Callable[[Read[Any]], Awaitable[Any]] | None = None
        if TYPE_CHECKING:
            self.execute, self.scalar, self.scalars = session.execute, session.scalar, session.scalars
            self.get_one = session.get_one

    async def get[RowT](self, model: type[RowT], key: Any, **options: Any) -> RowT | None:
        """Return the row with this primary key, or `None`. `options` are those of SQLAlchemy's `AsyncSession.get`.

        Each call reads the database. A row that is already loaded gets current columns, and keeps its relationships.
        """
        return await self._read(lambda query: query._get(model, key, options))  # noqa: SLF001  this class

    async def exec(self, statement: Any, **options: Any) -> Any:
        """SQLModel's name for `execute`. Returns scalars for SQLModel's `select` of one model or column."""
        return as_in_sqlmodel(statement, await self.execute(statement, **options))

    async def _get_one[RowT](self, entity: type[RowT], ident: Any, **options: Any) -> RowT:
        """Like `get`, but raises `NoResultFound` if there is no such row."""
        if (row := await self.get(entity, ident, **options)) is None:
            raise NoResultFound(f"there is no {entity.__name__} with this primary key")
        return row

    async def find(self, model: type[DeclarativeBase], keys: Iterable[Any]) -> dict[Any, Row[Any]]:
        """Read rows by primary key. Returns read-only rows by key, and omits keys without a row."""
        wanted = list(keys)  # the read may be retried
        return await self._read(lambda query: find(SessionAccess(query._session), model, wanted))  # noqa: SLF001  this class

    async def driver(self) -> Any:
        """Return the underlying asyncpg connection. It is valid until the endpoint returns or the block ends."""
        if self._released:
            raise RuntimeError(CLOSED) if self.borrow is None else NoConnectionError(NO_CONNECTION)
        self.expose()
        return await self.connect()

    async def connect(self) -> Any:
        """Like `driver`, but for the chassis' own statements, after which the connection needs no reset."""
        return await self._run(Query._connect)

    def expose(self) -> AsyncSession:
        """Return the session for the service's own SQL, and mark the connection for a reset by the pool."""
        self.needs_reset = True
        return self._session

    @property
    def is_lost(self) -> bool:
        """Whether the asyncpg connection was used directly and is now closed, which SQLAlchemy does not notice."""
        return self._driver is not None and self._driver.is_closed()

    async def release(self) -> None:
        """Return the connection to the pool, even if cancelled. A read by another task finishes first."""
        self._released = True
        self._closing = asyncio.create_task(self._close())
        if not self._reads:
            await asyncio.shield(self._closing)

    async def _close(self) -> None:
        async with self._busy:
            if self._driver is not None:
                self._driver.needs_reset = self.needs_reset
            self._driver = None
            await self._session.close()

    async def _read[T](self, read: Read[T]) -> T:
        # `after_begin` listeners need a transaction to run in, and so does the check of a job's tenant.
        is_plain = not (self._session.sync_session.dispatch.after_begin or current_job.get())
        return await self._run(read if is_plain else partial(Query._in_transaction, read=read))

    async def _in_transaction[T](self, read: Read[T]) -> T:
        """Run the read in a transaction. In autocommit mode, a tenant that `after_begin` sets would not last."""
        driver, session = await self._connect(), self._session
        needs_tenant = current_job.get() and (await catalog_of(await session.run_sync(Session.connection))).secured
        if not (needs_tenant or session.sync_session.dispatch.after_begin):
            return await read(self)
        await (transaction := driver.transaction()).start()
        try:
            await self._session.run_sync(announce_begin)
            result = await read(self)
            if needs_tenant:
                await require_tenant(SessionAccess(session))
        except Exception:  # after a cancellation, the pool closes the connection
            with suppress(*DRIVER_ERRORS):
                await transaction.rollback()
            raise
        await transaction.commit()
        return result

    async def _run[T](self, read: Read[T]) -> T:
        if not self._released:
            self._reads += 1
            try:
                async with self._busy:
                    return await read(self)
            finally:
                self._reads -= 1
        if self.borrow is None:
            raise RuntimeError(CLOSED)
        result: T = await self.borrow(read)
        return result

    async def _connect(self) -> Any:
        if self._driver is None:
            self._driver = await self._session.run_sync(lambda each: each.connection().connection.driver_connection)
        return self._driver

    async def _get[RowT](self, model: type[RowT], key: Any, options: dict[str, Any]) -> RowT | None:
        mapper: Any = inspect(model)
        session = self._session.sync_session
        is_simple = not options and mapper.is_mapper and is_loadable(mapper.class_) and not self._has_listeners
        is_simple = is_simple and not session.dispatch.loaded_as_persistent
        if not (statement := is_simple and _by_key(mapper.class_, key.__class__)):
            loaded = len(session.identity_map)
            found = await self._session.get(model, key, **options)
            return found if found is None or len(session.identity_map) > loaded else await self._refresh(found)
        if (
            record := await (await self._connect()).fetchrow(statement.sql, *statement.arguments({"key": key}))
        ) is None:
            return None
        values = dict(zip(mapper.local_table.c.keys(), record, strict=True))
        identity = (model, (values[mapper.primary_key[0].key],), None)  # `citext` may have matched another spelling
        if (known := session.identity_map.get(identity)) is not None:
            for name, value in values.items():
                set_committed_value(known, name, value)
            return known
        row: RowT = mapper.class_manager.new_instance()  # as SQLAlchemy loads it: no constructor, no validators
        vars(row).update(values)
        attach_loaded(session, row, identity)
        return row

    async def _refresh[RowT](self, row: RowT) -> RowT | None:
        """Read the loaded columns again. `Session.refresh` would leave a deleted row's attributes unreadable."""
        state: Any = inspect(row)
        mapper, values = state.mapper, vars(row)
        stored = (each for each in mapper.column_attrs if ("query_expression", True) not in each.strategy_key)
        names = [each.key for each in stored if each.key in values]
        key = (column == value for column, value in zip(mapper.primary_key, state.identity, strict=True))
        statement = select(*(getattr(mapper.class_, name) for name in names)).where(*key)
        if (record := (await self._session.execute(statement)).first()) is None:
            return None
        for name, value in zip(names, record, strict=True):
            set_committed_value(row, name, value)
        for composite in mapper.composites:
            values.pop(composite.key, None)  # it is rebuilt from its columns
        return row

    if not TYPE_CHECKING:
        execute, scalar, scalars = map(_of_session, ("execute", "scalar", "scalars"))
        get_one = _get_one

        def __getattr__(self, name: str) -> Any:
            raise AttributeError(ONLY_READS.format(name=name))


@cache
def _by_key(model: Any, key_type: type) -> Compiled | None:
    """Compile the driver's statement for one row, unless SQLAlchemy has to convert its key or a column."""
    key, *more = model.__mapper__.primary_key
    if (
        more
        or converts_input(key.type)
        or key.type.python_type is object
        or not issubclass(key_type, key.type.python_type)
    ):
        return None
    return compiled(select(model.__table__).where(key == bindparam("key")))
