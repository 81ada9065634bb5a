"""Combines a transaction's last writes in one statement, because a round trip costs more than the writing."""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from itertools import chain
from typing import Any

from pydantic_core import from_json
from sqlalchemy import TextClause, text

from chassis.data.driver.access import Access

Rows = list[dict[str, Any]]


def _ignore(_: Rows) -> None:
    pass


@dataclass(frozen=True)
class Write:
    """An INSERT or UPDATE, as returned by a function passed to `Changes.defer`. All writes are sent as one statement.

    In `sql`, a parameter is written as `:<name>_<parameter>`. Writes with the same `name` are merged by concatenating
    their list parameters. Their SQL and their other parameters must be equal, or the commit raises `ValueError`.

    `returned` is called with all rows of the RETURNING clause, parsed from JSON. If that callback raises, the
    transaction is rolled back.
    """

    name: str
    sql: str
    parameters: Mapping[str, Any]
    returned: Callable[[Rows], None] = _ignore


class RowWrite(Write):
    """A write of new or changed model rows, which the chassis generates."""


async def write_all(access: Access, writes: Sequence[Write]) -> None:
    """Execute all writes as one statement, in which no write sees the changes of another.

    A statement can change a row only once. So if a `RowWrite` and another write change the same table, all `RowWrite`s
    are sent first, in a separate statement.
    """
    rows = [write for write in writes if isinstance(write, RowWrite)]
    others = [write for write in writes if not isinstance(write, RowWrite)]
    tables = {table for write in rows for table in _targets(write.sql)}
    if any(tables.intersection(_targets(write.sql)) for write in others):
        await _execute(access, rows)
        await _execute(access, others)
    else:
        await _execute(access, writes)


@lru_cache(maxsize=500)
def _targets(sql: str) -> list[str]:
    """Return the names of the tables that the SQL writes."""
    return re.findall(r'\b(?:update|into|delete\s+from)\s+(?:\w+\.)?"?(\w+)', sql.lower())


async def _execute(access: Access, writes: Sequence[Write]) -> None:
    if not writes:
        return
    by_name: dict[str, list[Write]] = {}
    for write in writes:
        by_name.setdefault(write.name, []).append(write)
    statements = tuple((name, same[0].sql, same[0].returned is not _ignore) for name, same in by_name.items())
    parameters = {f"{name}_{key}": value for name, same in by_name.items() for key, value in _merged(same).items()}
    (row,) = await access.fetch(_combined(statements), parameters)
    for name, _, returning in statements:
        if returning:
            rows = from_json(getattr(row, name))
            for write in by_name[name]:
                write.returned(rows)


def _merged(writes: Sequence[Write]) -> Mapping[str, Any]:
    """Merge the parameters of writes with the same name."""
    first, *others = (write.parameters for write in writes)
    if not others:
        return first
    constants = {name: value for name, value in first.items() if not isinstance(value, list)}
    differ = any(other[name] != value for other in others for name, value in constants.items())
    if differ or len(constants) == len(first) or any(write.sql != writes[0].sql for write in writes):
        raise ValueError(f"the writes named '{writes[0].name}' cannot be combined: pass their values as lists")
    return {
        name: [*chain(value, *(other[name] for other in others))] if isinstance(value, list) else value
        for name, value in first.items()
    }


@lru_cache(maxsize=500)
def _combined(statements: tuple[tuple[str, str, bool], ...]) -> TextClause:
    """Build the combined statement from each write's name, its SQL, and whether its rows are returned."""
    parts = ", ".join(f"wrote_{name} AS ({sql})" for name, sql, _ in statements)
    returned = [
        f"(SELECT CAST(coalesce(json_agg(wrote_{name}), '[]') AS text) FROM wrote_{name}) AS {name}"  # noqa: S608  names from the code
        for name, _, returning in statements
        if returning
    ]
    return text(f"WITH {parts} SELECT {', '.join(returned) or 'NULL'}")
