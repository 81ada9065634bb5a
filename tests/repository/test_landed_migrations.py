"""Migrations that have landed are never edited, because databases have them; and none keeps a table locked for long."""

import hashlib
import re
from collections.abc import Callable
from io import StringIO
from pathlib import Path

import pytest
from alembic.migration import MigrationContext
from alembic.operations import Operations

from chassis.schema import chassis_migrations, create_sidecar_tables
from chassis.schema.migrations import scripts_of
from quicksand.base.services import SERVICES

LANDED = Path(__file__).parents[1] / "upgrades/released/migrations.sha256"
MIGRATIONS = {f"{service} {script.revision}": script for service in SERVICES for script in scripts_of(service)}
OF_CHASSIS = {f"chassis {migration.name}": migration.sql for migration in chassis_migrations.known()}
# What reads or writes a whole table while it is locked.
SLOW = {
    r"CREATE (UNIQUE )?INDEX (?!IF NOT EXISTS)": "make it CONCURRENTLY before the job, and write IF NOT EXISTS here",
    r"ALTER TABLE .*\bTYPE\b(?!.*/\* no rewrite \*/)": "add a column of the new type instead",
    r"ALTER TABLE .*\bSET NOT NULL": "add a CHECK that is NOT VALID, and validate it in a later migration",
    r"ALTER TABLE .*\bADD (CONSTRAINT|CHECK|FOREIGN KEY|UNIQUE|PRIMARY KEY)(?!.*(NOT VALID|USING INDEX))": (
        "make it NOT VALID"
    ),
    r"ALTER TABLE .*\bADD COLUMN .*(GENERATED|SERIAL|DEFAULT \w+\()": "fill the column in the application",
    r"(VACUUM FULL|CLUSTER|LOCK TABLE)\b": "leave it out",
}


def sql(upgrade: Callable[[], None]) -> str:
    """What a migration executes, with the chassis' part."""
    written = StringIO()
    context = MigrationContext.configure(dialect_name="postgresql", opts={"as_sql": True, "output_buffer": written})
    with Operations.context(context):
        upgrade()
    return written.getvalue()


def slow(statements: str) -> list[str]:
    """The statements that keep a table locked for long, each with what to do instead."""
    each = [" ".join(statement.split()) for statement in statements.split(";\n")]
    return [f"{one}: {advice}" for one in each for words, advice in SLOW.items() if re.match(words, one, re.IGNORECASE)]


def test_landed_migrations_are_as_they_were() -> None:
    landed = {name: digest for digest, name in (line.split("  ") for line in LANDED.read_text().splitlines())}
    statements = {name: sql(script.module.upgrade) for name, script in MIGRATIONS.items()} | OF_CHASSIS
    statements["chassis sidecar"] = sql(lambda: create_sidecar_tables("depot"))
    found = {name: hashlib.sha256(each.encode()).hexdigest() for name, each in statements.items()}
    changed = [name for name, digest in landed.items() if found.get(name) != digest]
    assert not changed, "a database may have it: undo the edit, and write a new migration"
    released = {name.split()[0] for name in landed}  # the shop's services, and not yours
    new = [f"{digest}  {name}" for name, digest in found.items() if name not in landed and name.split()[0] in released]
    assert not new, f"add to {LANDED}, in the commit that brings the migration"


@pytest.mark.parametrize("name", [name for name, script in MIGRATIONS.items() if script.down_revision])
def test_a_migration_locks_no_table_for_long(name: str) -> None:
    assert slow(sql(MIGRATIONS[name].module.upgrade)) == []


def test_the_chassis_migrations_lock_no_table_for_long() -> None:
    assert slow("".join(OF_CHASSIS.values())) == []


@pytest.mark.parametrize(
    "statement",
    [
        "CREATE INDEX orders_email ON orders (email)",
        "ALTER TABLE orders ALTER COLUMN version TYPE bigint",
        "ALTER TABLE orders ALTER reason SET NOT NULL",
        "ALTER TABLE orders ADD CONSTRAINT short CHECK (length(email) < 9)",
        "ALTER TABLE orders ADD COLUMN token uuid DEFAULT gen_random_uuid()",
        "LOCK TABLE orders",
    ],
)
def test_a_statement_that_locks_a_table_for_long_is_named(statement: str) -> None:
    assert len(slow(statement)) == 1


@pytest.mark.parametrize(
    "statement",
    [
        "CREATE INDEX IF NOT EXISTS orders_email ON orders (email)",
        "ALTER TABLE orders ADD COLUMN note text NOT NULL DEFAULT ''",
        "ALTER TABLE orders ADD CONSTRAINT short CHECK (length(email) < 9) NOT VALID",
    ],
)
def test_a_quick_statement_is_not(statement: str) -> None:
    assert slow(statement) == []
