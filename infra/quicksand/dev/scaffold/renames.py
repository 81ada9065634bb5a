"""Detects and applies renames of tables and columns. Alembic's autogenerate sees only a drop and an empty addition."""

from collections.abc import Collection, Iterator
from difflib import SequenceMatcher
from itertools import product

import sqlalchemy as sa
from alembic.operations import ops

from quicksand.base.errors import StackError
from quicksand.dev.scaffold.column_types import same_kind

SIMILAR = 0.7  # the minimum similarity of two names, or of two tables' column lists
# Finds the columns that triggers set. Models often omit these on purpose, so a new column of the same type does not
# suggest a rename.
SET_BY_TRIGGERS = sa.text(r"""
    SELECT relname || '.' || (regexp_matches(prosrc, 'NEW\.(\w+)\s*:=', 'gi'))[1]
    FROM pg_trigger JOIN pg_proc ON pg_proc.oid = tgfoid JOIN pg_class ON pg_class.oid = tgrelid
""")


def apply(
    connection: sa.Connection, models: sa.MetaData, ignored: Collection[str], renames: Collection[str]
) -> list[ops.MigrateOperation]:
    """Apply the `--rename` options in the open transaction, and return their operations. Raises `StackError`.

    A later comparison with the models then finds only the other differences.
    """
    quote = connection.dialect.identifier_preparer.quote
    declared = {*models.tables, *(f"{name}.{each.name}" for name, table in models.tables.items() for each in table.c)}
    operations: list[ops.MigrateOperation] = []
    # Tables first: a column's option uses its table's new name.
    for rename in sorted(renames, key=lambda each: "." in each):
        old, _, new = rename.partition("=")
        table, _, column = old.partition(".")
        stored = {*_stored(connection, ignored)}
        if old not in stored - declared or (f"{table}.{new}" if column else new) not in declared - stored:
            raise StackError(
                f"--rename {rename}: write TABLE.OLD=NEW for a column, or OLD=NEW for a table, where only the"
                " migrations have the old name, and only the models have the new one"
            )
        statement = f"ALTER TABLE {quote(table)} RENAME {f'COLUMN {quote(column)} ' if column else ''}TO {quote(new)}"
        connection.exec_driver_sql(statement)
        operations.append(ops.ExecuteSQLOp(statement))
    return operations


def _stored(connection: sa.Connection, ignored: Collection[str]) -> Iterator[str]:
    for (_, table), columns in sa.inspect(connection).get_multi_columns().items():
        if table not in ignored:
            yield from (table, *(f"{table}.{column['name']}" for column in columns))


def reject_likely(
    connection: sa.Connection, operations: Collection[ops.MigrateOperation], new: Collection[str]
) -> None:
    """Raise `StackError` if an added table or column resembles a removed one, unless `new` lists it."""
    if likely := [each for each in _likely(operations, {*connection.scalars(SET_BY_TRIGGERS)}) if each[2] not in new]:
        _, old, added = max(likely)
        table, _, column = old.partition(".")
        keep = f'mapped_column("{column}")' if column else f'__tablename__ = "{table}"'
        raise StackError(
            f"{old} seems to be renamed to {added}, which would start empty, so nothing was written. Choose one:\n"
            f"  keep the data, without downtime: leave the name in the database, with {keep}\n"
            f"  keep the data, and stop older instances first: --rename {old}={added.rpartition('.')[2]}\n"
            f"  it is no rename: --new {added} (you are asked until a migration has dropped {old})"
        )


def _likely(
    operations: Collection[ops.MigrateOperation], set_by_triggers: Collection[str]
) -> Iterator[tuple[float, str, str]]:
    """Yield (similarity, old name, new name) for each probable rename."""
    for old, new in product(operations, repeat=2):
        if isinstance(old, ops.DropColumnOp) and isinstance(new, ops.AddColumnOp) and old.table_name == new.table_name:
            similarity = SequenceMatcher(a=old.column_name, b=new.column.name).ratio()
            is_part = old.column_name in new.column.name.split("_") or new.column.name in old.column_name.split("_")
            name = f"{old.table_name}.{old.column_name}"
            is_alike = name not in set_by_triggers and same_kind(old.to_column().type, new.column.type)
            if similarity >= SIMILAR or is_part or is_alike:
                yield similarity, name, f"{new.table_name}.{new.column.name}"
        elif isinstance(old, ops.DropTableOp) and isinstance(new, ops.CreateTableOp):
            before, after = (sorted(column.name for column in each.to_table().columns) for each in (old, new))
            if (similarity := SequenceMatcher(a=before, b=after).ratio()) >= SIMILAR:
                yield similarity, old.table_name, new.table_name
