"""Finds the operations that migrate a service's tables to its models: Alembic's autogenerate, plus expand/contract.

Indexes, constraints and exact types may be declared in migrations alone, so one that no model has is never removed.
"Older code" means the service's previous version, which keeps running during a rolling deployment. A migration's
`compatible_from` declares that older code still works after the migration.
"""

import json
import re
import warnings
from collections.abc import Collection, Iterator
from dataclasses import dataclass, field
from enum import Enum
from typing import Any

import sqlalchemy as sa
from alembic.autogenerate import produce_migrations
from alembic.migration import MigrationContext
from alembic.operations import ops
from sqlalchemy.dialects import postgresql

from quicksand.base.errors import StackError
from quicksand.dev.scaffold import column_types, constraints, enums, renames
from quicksand.dev.scaffold.constraints import MANUAL
from quicksand.dev.scaffold.renames import Intent

DIALECT: Any = postgresql.dialect(paramstyle="named")  # type: ignore[no-untyped-call]  # SQLAlchemy's own
REPLACED = MANUAL + "a foreign key of {0} differs from the model's: drop it in a migration, and add the new one"
UNUSED = "{0} is in no model, and stays. If nothing uses it any more: --drop {0}"


@dataclass
class Differences:
    """A migration's `operations`, and `notes` on omitted or manual steps.

    `contracts` is true if the migration contracts the schema, and so breaks older code.
    """

    operations: list[ops.MigrateOperation] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    contracts: bool = False

    @classmethod
    def find(
        cls, connection: sa.Connection, models: sa.MetaData, ignored: Collection[str], intent: Intent, command: str
    ) -> Differences:
        """Compare the database with the models, except `ignored` tables. The caller must roll the transaction back.

        Raises one `StackError` for all new columns that existing rows or older code cannot fill, likely renames, and
        wrong names in the intent. `command` begins the commands in that message.
        """
        renamed = renames.apply(connection, models, ignored, intent.rename)
        options = {
            "include_name": lambda name, kind, _: kind != "table" or name not in ignored,
            "include_object": lambda _, name, kind, *__: kind != "table" or name not in ignored,
            "compare_type": lambda *args: not column_types.holds(*args[-2:]),
        }
        with warnings.catch_warnings():  # SQLAlchemy warns when it reflects a CHECK that is NOT VALID
            warnings.filterwarnings("ignore", "Can't validate argument 'dialect_options'")
            found = produce_migrations(MigrationContext.configure(connection, opts=options), models).upgrade_ops
        assert found is not None
        proposed = [each for group in found.ops for each in getattr(group, "ops", [group])]
        # Drop tables last, after the columns that refer to them.
        proposed.sort(key=lambda each: isinstance(each, ops.DropTableOp))
        by_triggers = {*connection.scalars(renames.SET_BY_TRIGGERS)}
        problems = []
        new = {each.table_name for each in proposed if isinstance(each, ops.CreateTableOp)}
        differences = cls(renamed, contracts=bool(renamed))
        for operations, notes in (enums.changes(connection, models), constraints.changes(connection, models, ignored)):
            differences.operations += operations
            differences.notes += notes
        differences.operations += [*_new_sequences(connection, models), *_new_defaults(connection, models, ignored)]
        for operation in proposed:
            if isinstance(operation, ops.AlterColumnOp) and operation.modify_type is not None:
                differences._retype(connection, operation)
            if isinstance(operation, ops.CreateForeignKeyOp) and _replaces_key(operation, proposed):
                differences.notes.append(REPLACED.format(operation.source_table))
                continue
            try:
                differences._add(operation, new, drop=intent.drop)
            except StackError as error:
                problems.append(str(error))
        differences.operations.sort(key=lambda each: isinstance(each, constraints.NewCheck))  # after their columns
        differences.notes = [each for each in differences.notes if each not in map(UNUSED.format, by_triggers)]
        for name in intent.drop:
            if name not in map(_dropped, differences.operations):
                problems.append(f"--drop {name}: name a TABLE or TABLE.COLUMN that exists, and is in no model")
            elif name in by_triggers:
                problems.append(f"--drop {name}: a trigger sets it; first change or drop that trigger in a migration")
        problems += [*_changed_indexes(proposed), *renames.questions(proposed, by_triggers, intent, command)]
        if problems:
            raise StackError("\n".join(problems))
        return differences

    def _add(self, operation: ops.MigrateOperation, new_tables: Collection[str], *, drop: Collection[str]) -> None:
        """Keep one of Alembic's operations, or replace it with a safe variant or a note."""
        match operation:
            case ops.CreateTableOp():
                self._create(operation, new_tables)
            case ops.CreateIndexOp():
                self._index(operation, is_new=operation.table_name in new_tables)
            case ops.AddColumnOp():
                self.operations.append(ops.AddColumnOp(operation.table_name, _column_to_add(operation)))
            case ops.AlterColumnOp():
                self._alter(operation)
            case ops.DropTableOp() | ops.DropColumnOp() if _dropped(operation) in drop:
                self.operations.append(operation)
                self.contracts = True
            case ops.DropTableOp():
                self.notes.append(UNUSED.format(operation.table_name))
            case ops.DropColumnOp():
                self._keep_unused_column(operation.table_name, operation.to_column())
            case ops.CreateForeignKeyOp():
                operation.kw["postgresql_not_valid"] = True
                self.operations.append(operation)
                self.notes.append(constraints.NEW_ROWS.format("foreign key", operation.source_table))
            case ops.CreateUniqueConstraintOp():
                self.operations.append(operation)
                self.contracts = True
                self.notes.append(f"if {operation.table_name} is large, declare a unique Index, and not a constraint")

    def _create(self, operation: ops.CreateTableOp, new_tables: Collection[str]) -> None:
        self.operations.append(operation)
        for each in operation.columns:
            if isinstance(each, sa.ForeignKeyConstraint) and each.referred_table.name not in new_tables:
                self.notes.append(
                    f"{operation.table_name} refers to {each.referred_table.name}: if older code deletes rows there,"
                    " give the key an `ondelete`, or delete compatible_from"
                )

    def _index(self, operation: ops.CreateIndexOp, *, is_new: bool) -> None:
        operation.if_not_exists = True
        self.operations.append(operation)
        if is_new:
            return
        self.contracts |= operation.unique  # older code does not expect the new index's unique violations
        table, sql = operation.table_name, str(sa.schema.CreateIndex(operation.to_index()).compile(dialect=DIALECT))
        added = [each for each in self.operations if isinstance(each, ops.AddColumnOp) and each.table_name == table]
        if any(re.search(rf"\b{re.escape(each.column.name)}\b", sql.partition("(")[2]) for each in added):
            advice = "add the column in one deployment, and run this before the next one adds the index"
        else:
            advice = "run this before the migration"
        self.notes.append(f"if {table} is large, {advice}: {sql.replace(' INDEX ', ' INDEX CONCURRENTLY ', 1)}")

    def _retype(self, connection: sa.Connection, operation: ops.AlterColumnOp) -> None:
        """Widen a column's type if that needs no table rewrite. Otherwise add a note."""
        table, column = operation.table_name, operation.column_name
        types: tuple[Any, Any] = operation.existing_type, operation.modify_type
        if statement := column_types.widening(connection, table, column, *types):
            self.operations.append(ops.ExecuteSQLOp(statement))
            return
        old, new = (each.compile(dialect=DIALECT) for each in types)
        self.notes.append(
            f"{MANUAL}the type of {table}.{column} is not changed from {old} to {new}, because that locks the table."
            " If it is small, write a migration with op.alter_column. Else add a new column, and copy the values"
        )

    def _alter(self, operation: ops.AlterColumnOp) -> None:
        name = f"{operation.table_name}.{operation.column_name}"
        if operation.modify_nullable:
            self._allow_null(operation.table_name, operation.column_name)
        elif operation.modify_nullable is not None:
            self.notes.append(
                f"{MANUAL}{name} stays nullable, because checking it locks the table: add a CHECK as NOT VALID, and"
                " validate it in a later migration"
            )

    def _keep_unused_column(self, table: str, column: sa.Column[Any]) -> None:
        """Keep a column that no model has, for older code. Make it nullable if inserts would need a value."""
        if not column.nullable and column.server_default is None:
            self._allow_null(table, column.name)
        self.notes.append(UNUSED.format(f"{table}.{column.name}"))

    def _allow_null(self, table: str, column: str) -> None:
        self.operations.append(ops.AlterColumnOp(table, column, modify_nullable=True))
        self.notes.append(f"older code can now read NULL from {table}.{column}: if it cannot, delete compatible_from")


def _replaces_key(new: ops.CreateForeignKeyOp, operations: Collection[ops.MigrateOperation]) -> bool:
    """Whether the database has another foreign key on these columns, which a migration may have chosen on purpose."""
    old = (each.reverse() for each in operations if isinstance(each, ops.DropConstraintOp))
    return any(
        isinstance(key, ops.CreateForeignKeyOp)
        and (key.source_table, key.local_cols) == (new.source_table, new.local_cols)
        for key in old
    )


def _changed_indexes(operations: Collection[ops.MigrateOperation]) -> Iterator[str]:
    """Yield an error for each index that changed under its name: Alembic would recreate it, locking the table."""
    dropped = {each.index_name for each in operations if isinstance(each, ops.DropIndexOp)}
    for each in operations:
        if isinstance(each, ops.CreateIndexOp) and each.index_name in dropped:
            yield f"the index {each.index_name} has changed: give it a new name, and drop the old one later"


def _dropped(operation: ops.MigrateOperation) -> str | None:
    if isinstance(operation, ops.DropColumnOp):
        return f"{operation.table_name}.{operation.column_name}"
    return operation.table_name if isinstance(operation, ops.DropTableOp) else None


def _column_to_add(operation: ops.AddColumnOp) -> sa.Column[Any]:
    """Return the column with its constant default as a server default, for existing rows and older code's inserts."""
    column, name = operation.column, f"{operation.table_name}.{operation.column.name}"
    default = getattr(column.server_default, "arg", None)
    if default is None and column.default is not None and column.default.is_scalar:
        default = _constant(name, column)
    # Postgres evaluates `now()` once for all existing rows, because it is not volatile.
    is_call = isinstance(default, sa.ClauseElement) and "(" in str(default) and str(default).lower() != "now()"
    # The second case is an identity or a generated column.
    if is_call or (column.server_default is not None and default is None):
        raise StackError(f"{name} has a computed default, which may rewrite the table: give it a constant one, or none")
    if default is None and not column.nullable:
        raise StackError(f"{name} has no value for existing rows: give it a constant default, or allow None")
    return sa.Column(column.name, column.type, nullable=column.nullable, server_default=default)


def _constant(name: str, column: sa.Column[Any]) -> str:
    """Return a column's default as the content of an SQL string literal, which Postgres casts to the column's type."""
    value = getattr(column.default, "arg", None)
    if isinstance(column.type, sa.JSON):
        return json.dumps(value)
    if isinstance(value, Enum) and isinstance(column.type, sa.Enum) and column.type.values_callable is None:
        return value.name
    if isinstance(value, list | tuple | bytes | Enum):
        raise StackError(f"the default of {name} cannot be written as SQL here: give the column a server_default")
    return str(value)


def _new_sequences(connection: sa.Connection, models: sa.MetaData) -> Iterator[ops.MigrateOperation]:
    """Create the missing sequences that columns declare with `Sequence(..)`. Alembic ignores them."""
    defaults = (column.default for table in models.tables.values() for column in table.columns)
    for name, sequence in {each.name: each for each in defaults if isinstance(each, sa.Sequence)}.items():
        if not sequence.optional and not sa.inspect(connection).has_sequence(name, sequence.schema):
            yield ops.ExecuteSQLOp(str(sa.schema.CreateSequence(sequence).compile(dialect=DIALECT)))


def _new_defaults(
    connection: sa.Connection, models: sa.MetaData, ignored: Collection[str]
) -> Iterator[ops.MigrateOperation]:
    """Yield an operation for each `server_default` that the model has and the column lacks.

    Existing defaults are not compared, because Postgres rewrites their text. Alembic's own comparison is not used,
    because it fails on a table with an identity or a generated column.
    """
    for (_, table), columns in sorted(sa.inspect(connection).get_multi_columns().items()):
        for stored in columns if table in models.tables and table not in ignored else ():
            declared = {column.name: column.server_default for column in models.tables[table].columns}
            default = declared.get(stored["name"])
            if isinstance(default, sa.DefaultClause) and not any(map(stored.get, ("default", "identity", "computed"))):
                yield ops.AlterColumnOp(table, stored["name"], modify_server_default=default)
