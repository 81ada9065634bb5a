"""quicksand new-migration SERVICE "what": write a service's next migration from its models.

It applies the existing migrations to a scratch database, and compares that with the models. No stack is touched.
"""

import asyncio
import importlib
import os
import pkgutil
import re
import shlex
import subprocess
import sys
from collections.abc import Collection
from contextlib import ExitStack, nullcontext
from functools import partial
from pathlib import Path
from typing import Any, Literal

import pytest
import sqlalchemy as sa
from alembic.autogenerate import render, render_python_code
from alembic.migration import MigrationContext
from alembic.operations import ops

from chassis import engines
from chassis.data.orm import other_bases
from chassis.data.orm.registries import registry_of
from chassis.schema import branches, chassis_migrations, migrations, namespace, sidecar, tables
from chassis.testing import databases
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from quicksand.base.parser import Parser
from quicksand.base.services import SERVICES
from quicksand.dev.scaffold import enums
from quicksand.dev.scaffold.column_types import stored_as
from quicksand.dev.scaffold.constraints import MANUAL
from quicksand.dev.scaffold.differences import DIALECT, Differences
from quicksand.dev.scaffold.renames import Intent
from quicksand.runtimes.native.temporary import temporary_postgres

NOT_IMPORTED = ("app", "__main__", "migrations")  # these modules have side effects on import, or define no model
CHASSIS_SQL = "".join([tables.TABLES, *sidecar.STATEMENTS, *(each.sql for each in chassis_migrations.known())])
CHASSIS_TABLES = {
    *re.findall(r"CREATE TABLE (?:IF NOT EXISTS )?(\w+)", CHASSIS_SQL),
    *("alembic_version", "applied_migrations", "chassis_migrations"),
}
# Tables that need no model: partitions, and the tables of extensions.
WITHOUT_MODEL = sa.text("""
    SELECT relname FROM pg_class WHERE relispartition OR oid IN (SELECT objid FROM pg_depend WHERE deptype = 'e')
""")
ONE_REGISTRY = "which its base does not know: give that base `registry=Base.registry`, with the chassis' `Base`"
MAX_DESCRIPTION = 110  # characters; the description must fit on the first line of the migration's file
CONTRACTING = "# No `compatible_from`: older instances are stopped before it is applied."
TEMPLATE = '''"""{description}"""

import sqlalchemy as sa
from alembic import op
from sqlalchemy.dialects import postgresql
{imports}
revision = "{revision}"
down_revision = {previous!r}
{compatibility}


def upgrade() -> None:
{operations}
'''
FIRST = '''"""{description}"""

import sqlalchemy as sa
from alembic import op
from sqlalchemy.dialects import postgresql
{imports}
from chassis.schema import create_chassis_tables, create_sidecar_tables

revision = "0001"
down_revision = None


def upgrade() -> None:
    {chassis_tables}
{operations}
'''


def models_of(service: str) -> sa.MetaData:
    """Import the service's modules, and return their tables from all declarative bases. Raises `StackError`."""
    engines.modules(service, "models")
    for module in pkgutil.walk_packages(importlib.import_module(service).__path__, f"{service}."):
        if module.name.split(".")[1] not in NOT_IMPORTED:
            importlib.import_module(module.name)
    own = registry_of(importlib.import_module(service).__path__[0]).metadata
    is_sidecar = namespace.is_sidecar(service)
    if not (others := other_bases.tables(service)) and not is_sidecar:
        return own
    merged = sa.MetaData()
    for table in {**others, **own.tables}.values():
        if is_sidecar and table.schema:  # a table of the host application, which a sidecar does not migrate
            continue
        for key in table.foreign_keys:
            try:
                # Resolve the key before the merge, which would hide an error that fails the service's first flush.
                _ = key.column
            except sa.exc.NoReferenceError:
                raise StackError(f"{key.parent} refers to {key.target_fullname}, {ONE_REGISTRY}") from None
        merged.naming_convention = table.metadata.naming_convention
        table.to_metadata(merged)
    return merged


def write(
    service: str, what: str, models: sa.MetaData, address: str, **intent: Collection[str]
) -> tuple[Path | None, list[str]]:
    """Write the migration. Returns its file, or `None` if the tables fit the models, and notes for its author.

    A service without any migration gets a first one, which also creates the chassis' tables. The migration is applied
    once as a test. `address` is a Postgres server on which the database `test_<service>` is
    recreated. On `StackError`, nothing is written. The keyword arguments are the fields of `Intent`.
    """
    what = " ".join(what.split())
    if not (slug := "_".join(re.findall(r"[a-z0-9]+", what.lower()))[:40].strip("_")) or len(what) > MAX_DESCRIPTION:
        raise StackError(f'say what changes in up to {MAX_DESCRIPTION} characters, such as "express shipments"')
    folder = Path(importlib.import_module(service).__path__[0], "migrations")
    description = (what[0].upper() + what[1:].rstrip(".") + ".").replace("\\", "\\\\").replace('"', '\\"')
    with ExitStack() as on_failure:

        def save(template: str, revision: str, operations: list[ops.MigrateOperation], **fields: object) -> Path:
            code, modules = _rendered(operations) if operations else ("", set())
            imports, file = "".join(f"import {module}\n" for module in modules), folder / f"{revision}_{slug}.py"
            source = template.format(
                description=description, imports=imports, revision=revision, operations=code, **fields
            )
            folder.mkdir(exist_ok=True)  # a service with an engine begins without one
            importlib.invalidate_caches()
            file.write_text(_tidied(source, file), encoding="utf-8")
            on_failure.callback(file.unlink, missing_ok=True)
            return file

        call = f'create_sidecar_tables("{service}")' if namespace.is_sidecar(service) else "create_chassis_tables()"
        if is_first := not (engines.engine_of(service) or any(folder.glob("[!._]*.py"))):
            save(FIRST, "0001", [], chassis_tables=call)  # the scratch database needs a migration
        found = asyncio.run(_compare(service, what, models, address, Intent(**intent)))
        if is_first:
            file = save(FIRST, "0001", found.operations, chassis_tables=call)
        elif found.operations:
            revision, previous, oldest = following(service)
            compatibility = CONTRACTING if found.contracts else f'compatible_from = "{oldest}"'
            file = save(TEMPLATE, revision, found.operations, previous=previous, compatibility=compatibility)
        else:
            return None, found.notes
        if asyncio.run(_compare(service, what, models, address, Intent())).operations:
            raise StackError("the generated migration does not bring the tables to the models: write it by hand")
        on_failure.pop_all()
    return file, found.notes


def following(service: str) -> tuple[str, str | tuple[str, ...], str]:
    """Return the next migration's `revision`, `down_revision`, and the `compatible_from` of one that only adds.

    It follows the last migration of the service, and that of its engine. An engine's new revisions are no bare numbers.
    """
    revisions, heads = migrations.revisions(service), branches.heads(migrations.scripts_of(service))
    number = max([len(revisions), *map(int, filter(str.isdecimal, revisions))]) + 1
    return f"{number:04}", tuple(heads) if heads[1:] else heads[0], revisions[heads[-1]]


async def _compare(service: str, what: str, models: sa.MetaData, address: str, intent: Intent) -> Differences:
    def compare(connection: sa.Connection) -> Differences:
        ignored = {*CHASSIS_TABLES, *connection.scalars(WITHOUT_MODEL)}
        command = shlex.join(["quicksand", "new-migration", service, what])
        return Differences.find(connection, models, ignored, intent, command)

    try:
        database = databases.as_owner(await databases.create(address, service))
    except pytest.fail.Exception as error:
        raise StackError(str(error)) from None
    except sa.exc.DBAPIError as error:
        raise StackError(f"a migration of {service} fails, so none was written: {error.orig}") from None
    try:
        async with database.engines["primary"].connect() as connection:
            found: Differences = await connection.run_sync(compare)
            return found
    except sa.exc.NoReferenceError as error:
        raise StackError(f"{error}: give that table a model") from None
    finally:
        await database.close()


def _rendered(operations: list[ops.MigrateOperation]) -> tuple[str, set[str]]:
    """Render the operations as Python code. Also return the third-party modules to import, such as pgvector."""
    modules: set[str] = set()
    render_item = partial(_render_type, modules)
    context = MigrationContext.configure(dialect=DIALECT)
    code = render_python_code(ops.UpgradeOps(operations), render_item=render_item, migration_context=context)
    return "\n".join(line for line in code.splitlines() if not line.strip().startswith("# ###")), modules


def _render_type(modules: set[str], kind: str, item: Any, context: Any) -> str | Literal[False]:
    """Render a column type for Alembic. Custom types are unwrapped, because migrations import no service code."""
    if kind != "type":
        return False
    if (stored := stored_as(item)) is not item:
        return render._repr_type(stored, context)  # noqa: SLF001  no public way
    if (enum := enums.native(item)) is not None:  # an earlier statement creates the enum type, so the column must not
        existing = f"postgresql.ENUM(name={enum.name!r}, create_type=False)"
        return existing if enum is item else f"sa.ARRAY({existing})"
    if not (module := type(item).__module__).startswith("sqlalchemy."):
        modules.add(module)
    return "sa.Text()" if type(item) is sa.String and item.length is None else False


def _tidied(source: str, file: Path) -> str:
    """Format the source with ruff, and remove its unused imports."""
    for step in (("check", "--fix-only", "--select=F401,I"), ("format",)):
        command = [sys.executable, "-m", "ruff", *step, "--quiet", f"--stdin-filename={file}"]
        source = subprocess.run(command, input=source, capture_output=True, encoding="utf-8", check=True).stdout  # noqa: S603  our own command
    return source


def main() -> None:
    parser = Parser(prog="quicksand new-migration", description="Write a service's next migration.")
    parser.add_argument("service")
    parser.add_argument("what", help='what changes, such as "express shipments"')
    parser.add_argument("--drop", action="append", default=[], metavar="NAME", help="a TABLE or TABLE.COLUMN to drop")
    parser.add_argument(
        "--rename", action="append", default=[], metavar="OLD=NEW", help="rename a TABLE or TABLE.COLUMN, with downtime"
    )
    parser.add_argument(
        "--new", action="append", default=[], metavar="NAME", help="a TABLE or TABLE.COLUMN that is not a renamed one"
    )
    arguments = parser.parse_args()
    intent = {"drop": arguments.drop, "rename": arguments.rename, "new": arguments.new}
    if arguments.service not in SERVICES:
        sys.exit(f"there is no service '{arguments.service}': choose one of {', '.join(SERVICES)}")
    given = os.environ.get("TEST_DATABASE_URL")
    try:
        models = models_of(arguments.service)
        with nullcontext(given) if given else temporary_postgres() as address:
            file, notes = write(arguments.service, arguments.what, models, address, **intent)
    except StackError as error:
        sys.exit(str(error))
    if file:
        print(f"wrote {os.path.relpath(file, CHECKOUT)}: read it, then quicksand up")
    elif any(note.startswith(MANUAL) for note in notes):
        print("no migration was written, but the tables differ from the models")
    else:
        print("no migration is needed")
    for note in notes:
        print(note if note.startswith(MANUAL) else f"note: {note}")


if __name__ == "__main__":
    main()
