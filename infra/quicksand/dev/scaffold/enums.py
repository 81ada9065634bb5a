"""Compares Postgres' enum types with the models, which Alembic's autogenerate does not do."""

from collections.abc import Iterable
from typing import Any

import sqlalchemy as sa
from alembic.operations import ops

from quicksand.base.errors import StackError

STORED = sa.text("""
    SELECT typname, array_agg(CAST(enumlabel AS text)) FROM pg_enum JOIN pg_type ON pg_type.oid = enumtypid
    WHERE pg_type_is_visible(pg_type.oid) GROUP BY typname
""")
NEW_VALUE = (
    "older code cannot read {0} of the enum type {1}: write it only after this deployment, or delete compatible_from"
)
OLD_VALUE = "{0} stays in the enum type {1}, but the new code cannot read it: update the rows that have it"


def native(type_: Any) -> sa.Enum | None:
    """Return the native enum type that a column type needs, if any, also inside an array or a `TypeDecorator`."""
    if isinstance(type_, sa.TypeDecorator):
        return native(type_.impl_instance)
    if isinstance(type_, sa.ARRAY):
        return native(type_.item_type)
    return type_ if isinstance(type_, sa.Enum) and type_.native_enum else None


def changes(connection: sa.Connection, models: sa.MetaData) -> tuple[list[ops.MigrateOperation], list[str]]:
    """Return the operations that create the models' missing enum types and values, and notes for the author.

    Raises `StackError` for an enum without a name, or for two different enums with the same name.
    """
    stored = {row[0]: row[1] for row in connection.execute(STORED)}
    statements, notes = [], []
    for name, values in _declared(models).items():
        quoted = connection.dialect.identifier_preparer.quote(name)
        if name not in stored:
            statements.append(f"CREATE TYPE {quoted} AS ENUM ({literals(values)})")
            continue
        for position, value in enumerate(values):
            if value not in stored[name]:
                later = [each for each in values[position:] if each in stored[name]]
                # Keep the model's order, by which Postgres sorts the values.
                place = f" BEFORE {literals(later[:1])}" if later else ""
                statements.append(f"ALTER TYPE {quoted} ADD VALUE {literals([value])}{place}")
                notes.append(NEW_VALUE.format(value, name))
        notes += [OLD_VALUE.format(value, name) for value in stored[name] if value not in values]
    # Escape colons, which SQLAlchemy takes for bind parameters.
    return [ops.ExecuteSQLOp(each.replace(":", r"\:")) for each in statements], notes


def _declared(models: sa.MetaData) -> dict[str, list[str]]:
    found: dict[str, list[str]] = {}
    for column in (column for table in models.tables.values() for column in table.columns):
        enum = native(column.type)
        if enum is not None and (not enum.name or found.setdefault(enum.name, enum.enums) != enum.enums):
            raise StackError(f'the enum type of {column} needs a unique name: declare it as Enum(.., name="..")')
    return found


def literals(values: Iterable[str]) -> str:
    return ", ".join("'" + value.replace("'", "''") + "'" for value in values)
