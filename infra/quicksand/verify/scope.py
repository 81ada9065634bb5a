"""Limits a query to some subjects (aggregate ids), so that `verify` can use the same SQL with and without `--live`."""

import asyncio
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from uuid import UUID

import asyncpg

from quicksand.clients.database import Connection, Node

# Maps each of the chassis' tables to its subject column.
CHASSIS = {
    **dict.fromkeys(("outbox", "inbox", "effects", "parked", "quarantine", "outbox_blocked"), "subject"),
    "chassis_intake": "subject",
    "timers": "aggregate_id",
}


@dataclass(frozen=True)
class Scoped:
    """A connection whose queries see only the rows of `subjects`, or all rows if `subjects` is `None`.

    The filter applies to the chassis' tables, and to `tables`, which maps further tables to their subject column.
    """

    connection: Connection
    subjects: Sequence[UUID] | None
    tables: Mapping[str, str] = field(default_factory=dict)

    async def fetch(self, query: str, *arguments: object) -> list[asyncpg.Record]:
        """Run a query with its tables shadowed by filtered CTEs. The query must not begin with `WITH`."""
        used = {
            name: column for name, column in (CHASSIS | dict(self.tables)).items() if re.search(rf"\b{name}\b", query)
        }
        if self.subjects is None or not used:
            return await self.connection.fetch(query, *arguments)
        # MATERIALIZED makes Postgres filter first, so that no plan reads other subjects' rows, whatever the statistics
        # say.
        limited = (
            f"{name} AS MATERIALIZED (SELECT * FROM {name} WHERE {column} = ANY(${len(arguments) + 1}::uuid[]))"  # noqa: S608  the caller's constants
            for name, column in used.items()
        )
        return await self.connection.fetch(f"WITH {', '.join(limited)} {query}", *arguments, self.subjects)


async def each_scoped(
    node: Node, subjects: Sequence[UUID] | None, query: str, *arguments: object
) -> dict[str, list[asyncpg.Record]]:
    """Run the query in all databases, limited to these subjects, and return the rows by service."""
    results = await asyncio.gather(*(Scoped(each, subjects).fetch(query, *arguments) for each in node.values()))
    return dict(zip(node, results, strict=True))
