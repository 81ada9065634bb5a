"""A check that sees no rows finds no violation, so row-level security must admit `verify` to all of them."""

from chassis.schema.row_security import HIDDEN, SETTING, HiddenRowsError
from quicksand.base.errors import StackError
from quicksand.clients.database import Node


async def see_all_rows(databases: Node) -> None:
    """Let these connections read the rows of all tenants. Raises `StackError` if a table's policies do not allow it."""
    for service, connection in databases.items():
        await connection.execute(f"SET {SETTING} = 'on'")
        if hidden := await connection.fetch(HIDDEN, None, ["SELECT"]):
            raise StackError(f"{service} cannot be verified, because {HiddenRowsError(hidden)}")
