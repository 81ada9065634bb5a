"""Runs a service's transactions as savepoints inside a test's transaction, through the same code as in production."""

from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, suppress
from functools import lru_cache
from typing import Any

from pydantic import SecretStr
from sqlalchemy import NullPool, event
from sqlalchemy.exc import InvalidRequestError
from sqlalchemy.ext.asyncio import AsyncEngine, create_async_engine
from sqlalchemy.orm.attributes import instance_state

from chassis.data import Database, DatabaseSettings, Transaction
from chassis.data.driver.access import PROBE, failed_connections
from chassis.data.driver.compiled import dump_json
from chassis.runtime.contexts import in_own_context


class UndoCommits:
    """A flag in `Database.shared` that makes the fixture `transaction` use `without_commits`."""


class Borrowed:
    """Wraps an asyncpg connection that is already in a transaction, so that further transactions become savepoints."""

    def __init__(self, driver: Any) -> None:
        self.original = driver

    def __getattr__(self, name: str) -> Any:
        return getattr(self.original, name)

    def transaction(self, **_: object) -> Any:
        return self.original.transaction()

    async def close(self, **_: object) -> None:
        """Do nothing: the connection's owner closes it."""

    async def set_type_codec(self, *_: object, **__: object) -> None:
        """Do nothing: the connection has SQLAlchemy's codecs already."""


class NestedDatabase(Database):
    """A database whose transactions and queries are savepoints of one connection."""

    def __init__(self, driver: Any) -> None:
        super().__init__(DatabaseSettings(hosts="unused:5432", name="unused", user="unused", password=SecretStr("")))
        engine = _engine(driver.original if isinstance(driver, Borrowed) else driver)
        self.engines = self._queries = dict.fromkeys(self.engines, engine)
        self.spare_engine = None  # open no second connection, because it could not see the test's uncommitted rows

    @classmethod
    async def inside(cls, transaction: Transaction) -> NestedDatabase:
        await transaction.prepare()
        # A dummy query, which sends the deferred BEGIN and any deferred SAVEPOINT.
        await transaction.rows.access.fetch(PROBE, {})
        return cls(transaction.access.driver)


@lru_cache(maxsize=4)  # a new engine would compile all statements again
def _engine(driver: Any) -> AsyncEngine:
    async def borrow() -> Borrowed:
        return Borrowed(driver)

    engine = create_async_engine(
        "postgresql+asyncpg://", async_creator=borrow, poolclass=NullPool, json_serializer=dump_json
    )
    event.listen(engine.sync_engine, "handle_error", _note_failure)
    return engine


def _note_failure(context: Any) -> None:
    if context.connection is not None:
        failed_connections.add(context.connection)


@asynccontextmanager
async def without_commits(database: Database) -> AsyncIterator[Database]:
    """Yield a stand-in for `database` whose commits are all rolled back when the block ends."""
    async with database.transaction("test") as outer:
        nested = await NestedDatabase.inside(outer)
        nested.shared, nested.listeners = database.shared, database.listeners
        yield nested
        await outer.rollback()


async def as_new[T](transaction: Transaction, handler: Callable[[], Awaitable[T]]) -> T:
    """Run a handler inside `transaction`, but as if in a new one: with reloaded rows and its own context variables."""

    async def run() -> T:
        result = await handler()
        await transaction.prepare()
        return result

    await transaction.prepare()
    await transaction.rows.access.fetch(PROBE, {})  # a dummy query, which sends any deferred SAVEPOINT
    had_session = transaction.rows.in_session
    await _read_columns(transaction)
    transaction.rows.begin_again()  # make SQLAlchemy's `after_begin` listeners run again
    transaction.rows.leave_session()  # go back to buffered bulk writes, with which a new transaction starts
    try:
        return await in_own_context(run())
    finally:
        if had_session:
            transaction.rows.session()
        transaction.rows.begin_again()


async def refresh(transaction: Transaction) -> None:
    """Read the test's objects again, because a nested transaction may have changed or deleted their rows."""
    session = transaction.session
    transaction.rows.begin_again()
    for row in list(session):
        with suppress(InvalidRequestError):  # the row was deleted
            await session.refresh(row)
    transaction.rows.begin_again()


async def _read_columns(transaction: Transaction) -> None:
    """Reload the columns of the session's objects, and forget the objects whose rows were deleted."""
    for row in list(transaction.session) if transaction.rows.in_session else ():
        try:
            await transaction.session.refresh(row, instance_state(row).mapper.column_attrs.keys())
        except InvalidRequestError:
            transaction.session.expunge(row)
