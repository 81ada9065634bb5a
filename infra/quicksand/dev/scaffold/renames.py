"""Detects and applies renames of tables and columns. Alembic's autogenerate sees only a drop and an empty addition."""

import shlex
from collections.abc import Collection, Iterator
from dataclasses import dataclass
from difflib import SequenceMatcher
from itertools import product

import sqlalchemy as sa
from alembic.operations import ops

from quicksand.base.errors import StackError
from quicksand.dev.scaffold.column_types import same_kind

SIMILAR = 0.7  # the minimum similarity of two names, or of two tables' column lists
# Finds the columns that triggers set. Models often omit these on purpose, so they are in use, and a new column of the
# same type does not suggest a rename.
SET_BY_TRIGGERS = sa.text(r"""
    SELECT relname || '.' || (regexp_matches(prosrc, 'NEW\.(\w+)\s*:=', 'gi'))[1]
    FROM pg_trigger JOIN pg_proc ON pg_proc.oid = tgfoid JOIN pg_class ON pg_class.oid = tgrelid
""")


@dataclass(frozen=True)
class Intent:
    """The user's decisions that the models cannot express: the options `--drop`, `--rename` and `--new`."""

    drop: Collection[str] = ()
    rename: Collection[str] = ()
    new: Collection[str] = ()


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


def questions(
    operations: Collection[ops.MigrateOperation], set_by_triggers: Collection[str], intent: Intent, command: str
) -> Iterator[str]:
    """Yield the choices for all added tables and columns that resemble a removed one, unless the intent lists them.

    Each choice has a command that leaves no question open. `command` is its beginning, without the intent's options.
    """
    ranked = sorted(_likely(operations, set_by_triggers), key=lambda each: -each[0])
    if not (likely := [(old, added) for _, old, added in ranked if added not in intent.new]):
        return

    def answer(renamed: str = "", to: str = "") -> str:
        options = {
            "drop": [each for each in intent.drop if each != renamed],
            "rename": [*intent.rename, *([f"{renamed}={to.rpartition('.')[2]}"] if renamed else [])],
            "new": dict.fromkeys([*intent.new, *(added for old, added in likely if old != renamed and added != to)]),
        }
        return " ".join([command, *(f"--{name} {shlex.quote(each)}" for name in options for each in options[name])])

    yield "nothing was written, because a renamed table or column would start empty. Choose one:"
    for old, added in likely:
        table, _, column = old.partition(".")
        keep = f'mapped_column("{column}")' if column else f'__tablename__ = "{table}"'
        yield f"  {old} is renamed to {added}: keep the name in the database with {keep}, or accept downtime:"
        yield f"    {answer(old, added)}"
    yield "  nothing is renamed (you are asked until a migration has dropped what is old):"
    yield f"    {answer()}"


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
