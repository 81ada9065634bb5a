"""Compares primary keys and CHECK constraints with the models, which Alembic's autogenerate does not do."""

import re
from collections.abc import Collection, Iterator
from typing import Any

import sqlalchemy as sa
from alembic.operations import ops

from chassis.data import StateMachine
from chassis.schema import checks
from quicksand.dev.scaffold import enums
from quicksand.dev.scaffold.column_types import stored_as

MANUAL = "manual step: "
NEW_ROWS = "the new {} of {} applies to every write, also of older code. For the existing rows, validate it later"
CHECKS = sa.text("""
    SELECT conname AS name, pg_get_expr(conbin, conrelid, true) AS condition
    FROM pg_constraint WHERE contype = 'c' AND conrelid = to_regclass(quote_ident(:table)) ORDER BY conname
""")
# Casts to ignore, because they change when Postgres parses a condition again.
CASTS = re.compile(r"::(?:text|character varying)(?:\[\])?")
CHECKS_OF_COLUMNS = sa.text("""
    SELECT conname, attname FROM pg_constraint JOIN pg_attribute ON attrelid = conrelid AND attnum = ANY (conkey)
    WHERE contype = 'c' AND conrelid = to_regclass(quote_ident(:table))
""")
LITERAL = r"'(?:[^']|'')*'"
PROBE = "chassis_probe"  # the name of a temporary constraint, added to see how Postgres prints a condition


class NewCheck(ops.ExecuteSQLOp):
    """Adds a CHECK constraint, which may use a column of the same migration."""


def changes(
    connection: sa.Connection, models: sa.MetaData, ignored: Collection[str]
) -> tuple[list[ops.MigrateOperation], list[str]]:
    """Return operations that add CHECK constraints or widen them for new members, and notes for the author."""
    operations: list[ops.MigrateOperation] = []
    notes: list[str] = []
    for (_, name), key in sorted(sa.inspect(connection).get_multi_pk_constraint().items()):
        if name not in models.tables or name in ignored:
            continue
        table = _Table(connection, models.tables[name])
        notes += [*table.changed_key(key["constrained_columns"]), *table.rejected_members()]
        for statement, replaced in table.new_checks():
            operations.append(NewCheck(statement.replace(":", r"\:")))
            notes += [NEW_ROWS.format("check", name), *replaced]
        for column, members, statement in table.new_members():
            if any(_states(column)) or stored_as(column.type).create_constraint:
                # Escape colons, which SQLAlchemy takes for bind parameters.
                operations.append(ops.ExecuteSQLOp(statement.replace(":", r"\:")))
                notes.append(f"older code cannot read {members} from {column}: write it only after this deployment")
            else:  # a hand-written constraint may be narrow on purpose, so only suggest the change
                notes.append(f"{MANUAL}a check of {column} rejects {members}. Put into a migration: {statement}")
    return operations, notes


def _states(column: sa.Column[Any], base: type[StateMachine] = StateMachine) -> Iterator[str]:
    """Yield the states that the imported state machines write into this column."""
    for model in base.__subclasses__() if column.name == "status" else ():
        if str(getattr(model, "__table__", "")) == str(column.table):
            yield from (each for each in getattr(model, "transitions", {}).values() if isinstance(each, str))
        yield from _states(column, model)


def _members(column: sa.Column[Any]) -> list[str]:
    """Return the values that the models write into a text column, if they have a list of them."""
    if isinstance(enum := stored_as(column.type), sa.Enum):
        return [] if enum.native_enum else enum.enums
    return [*dict.fromkeys(_states(column))]


def _is_list(column: sa.Column[Any], condition: str) -> bool:
    values = rf"{LITERAL}|ANY \(ARRAY\[{LITERAL}(?:, {LITERAL})*\]\)"
    return bool(re.fullmatch(rf'"?{re.escape(column.name)}"? = (?:{values})', condition))


class _Table:
    """Compares one existing table's constraints with its model."""

    def __init__(self, connection: sa.Connection, model: sa.Table) -> None:
        self._connection = connection
        self._model = model
        self._preparer = connection.dialect.identifier_preparer
        self._stored = self._checks()

    def changed_key(self, stored: list[str]) -> Iterator[str]:
        """Yield a note if the model's primary key differs from the database's."""
        declared = [column.name for column in self._model.primary_key]
        if stored and declared and {*stored} != {*declared}:
            yield (
                f"{MANUAL}the primary key of {self._model} is ({', '.join(stored)}), not ({', '.join(declared)})."
                " Create a unique index CONCURRENTLY. Then, in a migration without compatible_from, drop the old key,"
                " and ADD PRIMARY KEY USING INDEX"
            )

    def new_checks(self) -> Iterator[tuple[str, list[str]]]:
        """Yield a statement and its notes for each CHECK constraint that the model has and the database lacks."""
        conditions = checks.conditions(self._connection, self._model)  # `new_members` compares an enum type's
        normalized = {check: self._normalized(condition) for check, condition in conditions.items()}
        undeclared = {name for name, each in self._stored.items() if each not in normalized.values()}
        for check, condition in conditions.items():
            if normalized[check] not in self._stored.values():
                name = check.name if isinstance(check.name, str) else None
                replaced = [] if name in self._stored else [*self._maybe_replaced(condition, undeclared)]
                yield self._statement(name, condition), replaced

    def _maybe_replaced(self, condition: str, undeclared: set[str]) -> Iterator[str]:
        """Yield a note for each check that is only in the database (`undeclared`) and uses a column of `condition`."""
        rows = self._connection.execute(CHECKS_OF_COLUMNS, {"table": self._model.name})
        related = {name for name, column in rows if re.search(rf"\b{re.escape(column)}\b", condition)}
        for name in sorted(related & undeclared):
            yield (
                f"{MANUAL}CHECK ({self._stored[name]}) is in no model, and stays. If the new check replaces it:"
                f" ALTER TABLE {self._preparer.format_table(self._model)} DROP CONSTRAINT {self._preparer.quote(name)}"
            )

    def new_members(self) -> Iterator[tuple[sa.Column[Any], str, str]]:
        """Yield (column, missing values, ALTER statement) for each `CHECK (column IN (..))` that lacks members."""
        for column in self._model.columns:
            for name, condition in self._stored.items():
                allowed = [each[1:-1].replace("''", "'") for each in re.findall(LITERAL, condition)]
                if _is_list(column, condition) and (new := [each for each in _members(column) if each not in allowed]):
                    wider = f"{self._preparer.quote(column.name)} IN ({enums.literals([*allowed, *new])})"
                    yield column, enums.literals(new), self._statement(name, wider)

    def rejected_members(self) -> Iterator[str]:
        """Yield a note for each other check of a single column that rejects members of that column."""
        rows = self._connection.execute(CHECKS_OF_COLUMNS, {"table": self._model.name}).all()
        for column in filter(_members, self._model.columns):
            for name, condition in self._stored.items():
                if [used for check, used in rows if check == name] != [column.name] or _is_list(column, condition):
                    continue
                value = self._preparer.quote(column.name)
                query = f"SELECT {value} FROM unnest(ARRAY[{enums.literals(_members(column))}]) AS {value}"  # noqa: S608  quoted
                if new := self._connection.exec_driver_sql(f"{query} WHERE NOT ({condition})").scalars().all():
                    yield f"{MANUAL}the check {name} rejects {enums.literals(new)} in {column}: replace that check"

    def _checks(self) -> dict[str, str]:
        rows = self._connection.execute(CHECKS, {"table": self._model.name})
        return {row.name: CASTS.sub("", row.condition) for row in rows}

    def _normalized(self, condition: str) -> str | None:
        """Return the condition as Postgres prints it, or `None` if it is not valid yet, as with a new column."""
        savepoint = self._connection.begin_nested()
        try:
            self._connection.exec_driver_sql(self._statement(PROBE, condition))
            return self._checks()[PROBE]
        except sa.exc.DBAPIError:
            return None
        finally:
            savepoint.rollback()

    def _statement(self, name: str | None, condition: str) -> str:
        constraint = f" CONSTRAINT {self._preparer.quote(name)}" if name else ""
        drop = f" DROP{constraint}," if name in self._stored else ""
        table = self._preparer.format_table(self._model)
        return f"ALTER TABLE {table}{drop} ADD{constraint} CHECK ({condition}) NOT VALID"
