"""Compiles a statement once with SQLAlchemy, so that the driver can run it directly."""

import json
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import Any

from pydantic_core import to_json
from sqlalchemy import Row, Select, TextClause, result_tuple
from sqlalchemy.dialects.postgresql.asyncpg import dialect as asyncpg_dialect
from sqlalchemy.types import Float, Numeric, TypeEngine

from chassis.data.driver.internals import has_params


def dump_json(value: object) -> str:
    """Serialize a value for a JSON column. Unlike SQLAlchemy, this accepts UUIDs, times, decimals and models."""
    try:
        return json.dumps(value)
    except TypeError:
        return to_json(value).decode()


DIALECT = asyncpg_dialect(json_serializer=dump_json)  # type: ignore[no-untyped-call]  # SQLAlchemy's own

Statement = TextClause | Select[Any]

WRITING_SQL = re.compile(r"(?is)\s*(--[^\n]*\n\s*)*(call|(with\b.*[()]\s*)?(insert|update|delete|merge))\b")


def writes(statement: Any) -> bool:
    """Whether a statement visibly changes rows. What a function does that it calls is not known."""
    return statement.is_dml or bool(WRITING_SQL.match(getattr(statement, "text", "")))


@dataclass(frozen=True)
class Compiled:
    """SQL for asyncpg, the names of its parameters in order, and the values that are bound in the statement itself."""

    sql: str
    names: Sequence[str]
    constants: Mapping[str, Any]

    def arguments(self, parameters: Mapping[str, Any]) -> list[Any]:
        """Return the parameters' values in positional order. Raises `KeyError` if a value is missing."""
        return [parameters[name] if name in parameters else self.constants[name] for name in self.names]


@lru_cache(maxsize=500)
def compiled(statement: Statement) -> Compiled | None:
    """Compile the statement for the driver. Returns `None` if SQLAlchemy has to convert a parameter or a column."""
    found = statement.compile(dialect=DIALECT)
    binds = {name: found.binds[name] for name in found.positiontup or ()}
    columns = statement.selected_columns if isinstance(statement, Select) else ()
    if any(bind.expanding or bind.callable or converts_input(bind.type) for bind in binds.values()):
        return None
    if has_params(found):
        return None
    if any(_converts_output(column.type) for column in columns):
        return None
    return Compiled(str(found), [*binds], {name: bind.value for name, bind in binds.items() if not bind.required})


def rows_of(records: Sequence[Any]) -> list[Row[Any]]:
    """Convert the driver's records to SQLAlchemy's rows."""
    if not records:
        return []
    return [*map(_row_maker(tuple(records[0].keys())), records)]


@lru_cache(maxsize=500)
def _row_maker(names: tuple[str, ...]) -> Callable[[Any], Row[Any]]:
    return result_tuple(names)


def converts_input(kind: TypeEngine[Any]) -> bool:
    """Whether SQLAlchemy has to convert a parameter of this type."""
    kind = getattr(kind, "item_type", kind)  # an array needs conversion only if its items do
    return kind.dialect_impl(DIALECT).bind_processor(DIALECT) is not None


def _converts_output(kind: TypeEngine[Any]) -> bool:
    impl = kind.dialect_impl(DIALECT)
    item = getattr(impl, "item_type", impl)
    needs_server_type = isinstance(item, Numeric | Float) or hasattr(impl, "impl") or hasattr(item, "impl")
    return needs_server_type or impl.result_processor(DIALECT, None) is not None
