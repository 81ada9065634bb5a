"""Lets erasures of personal data and table rebuilds reach the rows of all tenants, despite row-level security."""

from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager

from sqlalchemy.ext.asyncio import AsyncConnection

from chassis.data import Transaction
from chassis.data.row_security import CONDITION, HIDDEN, SET, SETTING, HiddenRowsError, require_visible

__all__ = ["CONDITION", "HIDDEN", "SETTING", "HiddenRowsError", "all_rows"]


@asynccontextmanager
async def all_rows(transaction: Transaction, tables: Sequence[str], *commands: str) -> AsyncIterator[AsyncConnection]:
    """Yield the transaction's connection, on which `commands`, such as SELECT, reach every row of the (quoted) tables.

    The ORM session's loader criteria do not apply to the connection. Raises `HiddenRowsError` if a policy still hides
    rows. If the block raises, the caller must roll back, because the setting that lifts the tenant filter stays on.
    """
    await transaction.session.flush()
    connection = await transaction.session.connection()
    await require_visible(transaction.access, tables, *commands)
    await connection.execute(SET, {"value": "on"})
    yield connection
    await connection.execute(SET, {"value": "on" if transaction.covers_all_tenants else "off"})
