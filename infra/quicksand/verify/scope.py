"""Limits a query to some subjects, so that one statement serves both a complete run and a live one."""

import asyncio
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from uuid import UUID

import asyncpg

from quicksand.clients.database import Connection, Node

CHASSIS = {
    **dict.fromkeys(("outbox", "inbox", "effects", "parked", "quarantine", "outbox_blocked"), "subject"),
    "chassis_intake": "subject",
    "timers": "aggregate_id",
}


@dataclass(frozen=True)
class Scoped:
    """A database in which the chassis' tables and `tables` have only the rows of `subjects`; all rows for `None`.

    `tables` has the column with the subject, by table.
    """

    connection: Connection
    subjects: Sequence[UUID] | None
    tables: Mapping[str, str] = field(default_factory=dict)

    async def fetch(self, query: str, *arguments: object) -> list[asyncpg.Record]:
        """Run a query that does not begin with `WITH`. Common table expressions take the place of its tables."""
        used = {
            name: column for name, column in (CHASSIS | dict(self.tables)).items() if re.search(rf"\b{name}\b", query)
        }
        if self.subjects is None or not used:
            return await self.connection.fetch(query, *arguments)
        # MATERIALIZED: whatever the statistics say, no plan reads the rows of another subject.
        limited = (
            f"{name} AS MATERIALIZED (SELECT * FROM {name} WHERE {column} = ANY(${len(arguments) + 1}::uuid[]))"  # noqa: S608  the caller's constants
            for name, column in used.items()
        )
        return await self.connection.fetch(f"WITH {', '.join(limited)} {query}", *arguments, self.subjects)


async def each_scoped(
    node: Node, subjects: Sequence[UUID] | None, query: str, *arguments: object
) -> dict[str, list[asyncpg.Record]]:
    """The same query to each of a node's databases, limited to these subjects."""
    answers = await asyncio.gather(*(Scoped(each, subjects).fetch(query, *arguments) for each in node.values()))
    return dict(zip(node, answers, strict=True))
