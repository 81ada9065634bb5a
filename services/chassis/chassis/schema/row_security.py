"""A connection on which erasures and rebuilds reach the rows of all tenants."""

from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager

from sqlalchemy.ext.asyncio import AsyncConnection

from chassis.data import Transaction
from chassis.data.row_security import CONDITION, HIDDEN, SET, SETTING, HiddenRowsError, require_visible

__all__ = ["CONDITION", "HIDDEN", "SETTING", "HiddenRowsError", "all_rows"]


@asynccontextmanager
async def all_rows(transaction: Transaction, tables: Sequence[str], *commands: str) -> AsyncIterator[AsyncConnection]:
    """Yield the transaction's connection, on which these SQL commands reach every row of the (quoted) tables.

    The session's loader criteria do not apply to it. Raises `HiddenRowsError`. After another error, roll back.
    """
    await transaction.session.flush()
    connection = await transaction.session.connection()
    await require_visible(transaction.access, tables, *commands)
    await connection.execute(SET, {"value": "on"})
    yield connection
    await connection.execute(SET, {"value": "on" if transaction.covers_all_tenants else ""})
