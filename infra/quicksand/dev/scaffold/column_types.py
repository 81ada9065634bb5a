"""Compares a column's type in the database (`stored`) with its type in the SQLAlchemy model (`declared`).

A model's plain `int`, `str` or `Decimal` matches a column of any size, so that migrations can choose the size.
"""

import math
from typing import Any

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import JSONB

from quicksand.dev.scaffold import enums

# Whether a view, trigger, policy or generated column uses a column. If so, Postgres cannot change the column's type.
PINNED = sa.text("""
    SELECT count(*) > 0 FROM pg_depend JOIN pg_attribute ON (attrelid, attnum) = (refobjid, refobjsubid)
    WHERE attrelid = to_regclass(quote_ident(:table)) AND attname = :column
      AND deptype = 'n' AND classid <> CAST('pg_constraint' AS regclass)
""")


def stored_as(declared: Any) -> Any:
    """Unwrap a custom `TypeDecorator` to the type that it stores. Any other type is returned unchanged."""
    is_own = isinstance(declared, sa.TypeDecorator) and not type(declared).__module__.startswith("sqlalchemy.")
    return stored_as(declared.impl_instance) if is_own else declared


def holds(stored: Any, declared: Any) -> bool:
    """Whether a column of the type `stored` can hold the values of the model's type `declared`."""
    declared = stored_as(declared)
    if (enum := enums.native(declared)) is not None:
        return getattr(enums.native(stored), "name", None) == enum.name
    if isinstance(stored, sa.Enum):
        return isinstance(declared, sa.Enum) and {*declared.enums} <= {*stored.enums}
    if isinstance(stored, sa.ARRAY) and isinstance(declared, sa.ARRAY):
        return holds(stored.item_type, declared.item_type)
    for exact in (sa.BigInteger, JSONB):
        if isinstance(declared, exact):
            return isinstance(stored, exact)
    if isinstance(stored, sa.JSON) != isinstance(declared, sa.JSON):
        return False
    return same_kind(stored, declared) and _within_limits(stored, declared)


def same_kind(stored: Any, declared: Any) -> bool:
    """Whether both column types map to the same Python type. An unknown type matches anything."""
    if any(isinstance(stored, each) and isinstance(stored_as(declared), each) for each in (sa.Numeric, sa.Float)):
        return True  # ignore `asdecimal`: it changes the Python type, but not the column
    try:
        kinds = {str if isinstance(each, sa.Enum) else each.python_type for each in (stored, stored_as(declared))}
    except NotImplementedError:
        return True
    return len(kinds - {object}) <= 1


def _within_limits(stored: Any, declared: Any) -> bool:
    if isinstance(declared, sa.Double) and isinstance(stored, sa.REAL):
        return False
    if isinstance(declared, sa.Text):
        return getattr(stored, "length", None) is None
    if isinstance(declared, sa.DateTime) and declared.timezone != getattr(stored, "timezone", declared.timezone):
        return False
    if len({_scale(stored), _scale(declared)} - {None}) > 1:
        return False
    limits = ("length", "precision")
    return all((getattr(declared, each, None) or 0) <= (getattr(stored, each, None) or math.inf) for each in limits)


def _scale(type_: Any) -> int | None:
    return (type_.scale or 0) if isinstance(type_, sa.Numeric) and type_.precision else None


def widening(connection: sa.Connection, table: str, column: str, stored: Any, declared: Any) -> str | None:
    """Return the statement that widens a column's type, or None unless Postgres can do so without a table rewrite."""
    declared, quote = stored_as(declared), connection.dialect.identifier_preparer.quote
    sql = declared.compile(dialect=connection.dialect)
    is_longer = isinstance(stored, sa.VARCHAR) and sql.startswith(("TEXT", "VARCHAR")) and "[" not in sql
    is_wider = _scale(stored) is not None and _scale(stored) == _scale(declared)
    if not (is_longer or is_wider) or getattr(stored, "collation", None) != getattr(declared, "collation", None):
        return None
    if connection.scalar(PINNED, {"table": table, "column": column}):
        return None
    return f"ALTER TABLE {quote(table)} ALTER {quote(column)} TYPE {sql} /* no rewrite */"
