"""The `Query` that a command gets, so that one FastAPI dependency can read the database in commands and queries."""

import asyncio
from collections.abc import Awaitable, Callable
from operator import attrgetter
from typing import TYPE_CHECKING, Any

from chassis.data import Query, Transaction


def _of_transaction(name: str) -> Callable[..., Awaitable[Any]]:
    """Return a method that forwards to this attribute path of the command's transaction."""

    async def method(self: CommandQuery, *args: Any, **options: Any) -> Any:
        async with self._busy:  # serialize reads, because a `Query` allows concurrent ones and a transaction does not
            return await attrgetter(name)(self._transaction)(*args, **options)

    return method


class CommandQuery(Query):
    """Reads in the command's transaction, so it sees the command's changes, and loads rows into the same session."""

    def __init__(self, transaction: Transaction) -> None:
        self._transaction = transaction
        self._busy = asyncio.Lock()

    async def driver(self) -> Any:
        """The transaction's asyncpg connection."""
        connection = await self._transaction.session.connection()
        return (await connection.get_raw_connection()).driver_connection

    if not TYPE_CHECKING:
        execute, scalar, scalars, find = map(_of_transaction, ("execute", "scalar", "scalars", "find"))
        get, get_one = map(_of_transaction, ("session.get", "session.get_one"))
