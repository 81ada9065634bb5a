"""Applies the migrations in `chassis.schema.versions`, which change what `create_chassis_tables` has created.

These migrations are not part of a service's Alembic history, so a new chassis needs no new file in the service. The
table `chassis_migrations` records them.
"""

import importlib
import pkgutil
from collections.abc import Mapping
from dataclasses import dataclass

from sqlalchemy import Connection, text

from chassis.schema import versions
from chassis.schema.namespace import PUBLIC, relocated

APPLIED_TABLE = """
    CREATE TABLE IF NOT EXISTS chassis_migrations (
        name text PRIMARY KEY,
        compatible_from text,
        applied_at timestamptz NOT NULL DEFAULT now()
    )
"""
APPLIED = text("SELECT name, compatible_from FROM public.chassis_migrations ORDER BY name")
RECORD = text("INSERT INTO chassis_migrations (name, compatible_from) VALUES (:name, :compatible_from)")

Applied = Mapping[str, str | None]  # maps an applied migration's name to its `compatible_from`


@dataclass(frozen=True)
class Migration:
    """A migration of the chassis' tables.

    If `compatible_from` is set, the migrated schema works only with code that includes the migration of that name.
    """

    name: str
    statements: tuple[str, ...]
    compatible_from: str | None = None
    sidecars_only: bool = False  # if set, services that are not sidecars record the migration without running it

    @property
    def sql(self) -> str:
        return "".join(f"{statement.strip()};\n" for statement in self.statements)


def known() -> list[Migration]:
    """This code's migrations, sorted by name."""
    names = sorted(module.name for module in pkgutil.iter_modules(versions.__path__))
    modules = {name: importlib.import_module(f"{versions.__name__}.{name}") for name in names}
    return [
        Migration(name, each.STATEMENTS, getattr(each, "COMPATIBLE_FROM", None), getattr(each, "SIDECARS_ONLY", False))
        for name, each in modules.items()
    ]


def pending(applied: Applied) -> list[Migration]:
    """This code's migrations that the database lacks."""
    return [migration for migration in known() if migration.name not in applied]


def needs_newer_code(applied: Applied) -> str | None:
    """The first applied migration with which this code cannot work."""
    satisfied = {None, *(migration.name for migration in known())}
    return next((name for name, compatible_from in applied.items() if compatible_from not in satisfied), None)


def needs_downtime(applied: Applied) -> str | None:
    """The first pending migration that would break the running code, which has only the applied migrations."""
    return next((each.name for each in pending(applied) if each.compatible_from not in {None, *applied}), None)


def applied_in(connection: Connection, schema: str = PUBLIC) -> Applied:
    """Return the applied migrations. Creates the table `chassis_migrations` if it is missing."""
    connection.execute(text(APPLIED_TABLE))
    return {row.name: row.compatible_from for row in connection.execute(text(relocated(APPLIED.text, schema)))}


def apply(connection: Connection, schema: str = PUBLIC) -> None:
    """Apply the pending migrations in the caller's transaction."""
    for migration in pending(applied_in(connection, schema)):
        for statement in () if migration.sidecars_only and schema == PUBLIC else migration.statements:
            connection.exec_driver_sql(relocated(statement, schema))
        connection.execute(RECORD, {"name": migration.name, "compatible_from": migration.compatible_from})
