"""Migrations: a job for each service, run as the schema's owner before a new release starts, while the old one runs.

Each migration declares the oldest code that works with it, by that code's last migration: `compatible_from = "0003"`. A
migration that only adds something (*expand*) names an earlier migration. Then releases can be rolled out instance by
instance, and rolled back. A migration that removes something (*contract*) declares nothing: the resulting schema works
only with code that includes this migration. The table `applied_migrations` holds these declarations for older code,
which lacks the migration's file. The same job applies the chassis' own migrations
(`chassis.schema.chassis_migrations`).
"""

import asyncio
import importlib
import io
import sys
from collections.abc import Callable, Collection, Iterable
from contextlib import redirect_stdout
from functools import partial
from pathlib import Path
from types import ModuleType
from typing import Any

from alembic.migration import MigrationContext, MigrationStep
from alembic.operations import Operations
from alembic.script import Script
from alembic.script.revision import RevisionMap
from alembic.util import load_python_file
from sqlalchemy import Table, TextClause, text
from sqlalchemy.exc import DBAPIError, ProgrammingError
from tenacity import Retrying, retry_if_exception_type, stop_after_delay, wait_fixed

from chassis import engines
from chassis.contracts.snapshot import Snapshot
from chassis.data import Database
from chassis.data.connect import AccessDeniedError, NoNodeError
from chassis.data.database import transient
from chassis.data.settings import DatabaseSettings, MigrationSettings
from chassis.runtime import NotYetError
from chassis.schema import branches, chassis_migrations, checks, contracts, drift, first_format, sidecar, subscriptions
from chassis.schema.namespace import is_sidecar, of_service, schema_of

LOCK_NOT_AVAILABLE = "55P03"
UNDEFINED_TABLE = "42P01"
CHECK_SECONDS = 15.0  # the timeout of a schema check; a frozen server keeps connections open, and never responds
LOCK_TIMEOUT = "1s"  # short, because other transactions wait behind a migration's lock request; a timeout is retried
SIDECAR_ADVICE = "If it belongs to another application, use quicksand new-sidecar"
APPLIED_TABLE = """
    CREATE TABLE IF NOT EXISTS applied_migrations (
        position integer GENERATED ALWAYS AS IDENTITY,
        revision text PRIMARY KEY,
        compatible_from text NOT NULL,
        applied_at timestamptz NOT NULL DEFAULT now()
    )
"""
# The table name is qualified, because the search path silently skips a schema that the user may not use.
APPLIED = text("SELECT revision, compatible_from FROM public.applied_migrations ORDER BY position")
RECORD = text("""
    INSERT INTO applied_migrations (revision, compatible_from) VALUES (:revision, :compatible_from)
    ON CONFLICT (revision) DO NOTHING
""")

CURRENT_SCHEMA = text("SELECT current_user, current_schema()")
# `quicksand restore` sets this while the databases and the queues may be of different times. It says what to do.
RESTORE = text("SELECT 'advice', current_setting('quicksand.unfinished_restore', true)")
EXTENSIONS = text("SELECT extname FROM pg_extension")
TABLES = text("""
    SELECT relname FROM pg_class
    WHERE relnamespace = CAST('public' AS regnamespace) AND relkind IN ('r', 'p')
      AND relname NOT IN ('applied_migrations', 'alembic_version', 'chassis_migrations')
      AND NOT EXISTS (SELECT FROM pg_depend WHERE objid = pg_class.oid AND deptype = 'e')  -- an extension's own
    ORDER BY relname
""")
# Detects a truncated dump. A dump creates all keys after all data, and grants privileges last. So check the key and
# privileges of `suspects`, which is dumped last of the tables that every service has.
IS_TRUNCATED = text("""
    SELECT NOT EXISTS (SELECT FROM pg_index WHERE indrelid = pg_class.oid AND indisprimary)
        OR (relacl IS NULL AND EXISTS (SELECT FROM pg_default_acl WHERE defaclobjtype = 'r'))
    FROM pg_class WHERE oid = to_regclass('suspects')
""")


class NotMigratedError(SystemExit):
    """The code does not work with this schema. The process prints one line, and exits with status 1."""


class MigrationPendingError(NotMigratedError, NotYetError):
    """The database lacks a migration that the code needs."""

    dependency = "schema"


class BusyError(SystemExit):
    """The server cannot apply a migration now: a lock is held, or the disk is full. The process exits with 1."""


class NoDatabaseError(NotYetError):
    """The database cannot be used. A wrong password counts, too: Postgres reports a missing role in the same way."""

    dependency = "database"

    def __init__(self, error: Exception, secret: str, advice: str = "") -> None:
        check = f"Check QS_DATABASE_HOSTS and the password in '{secret}'"
        if "permission denied for database" in str(error):  # Postgres checks that after the password
            check = "The password is right, but the role lacks CONNECT on this database. Check who owns the database"
        super().__init__(f"{error}. {check}{advice}")


class NoExtensionError(NotYetError):
    """The database lacks an extension that the service's manifest names."""

    dependency = "database"


class UnreadableError(NotYetError):
    """The service's user cannot read which migrations the database has. Usually a privilege is missing."""

    dependency = "database"


def scripts_of(service: str) -> list[Script]:
    """Return the migrations of the service and of its engine, in the order in which they are applied.

    Each of the two has one line of migrations. The service's own come as early as their `down_revision` allows, which
    is where they were when they were written. Raises `NotMigratedError` if the files do not fit together.
    """
    lines = [_files(package) for package in engines.modules(service, "migrations")]
    if not any(lines):
        anew = f"if it was never deployed, run quicksand new-migration {service} first"
        raise NotMigratedError(f"{service}/migrations has no migration: restore that folder, or {anew}")
    files = [script for line in reversed(lines) for script in line]
    if problem := branches.duplicate(files) or next(filter(None, map(branches.fork, lines)), None):
        raise NotMigratedError(problem)
    ordered: dict[str, Script] = {}
    while waiting := [each for each in files if each.revision not in ordered]:
        ready = next((each for each in waiting if ordered.keys() >= branches.parents(each)), None)
        if ready is None:
            raise NotMigratedError(f"{waiting[0].path} follows a migration that is missing: correct `down_revision`")
        ordered[ready.revision] = ready
    return [*ordered.values()]


def _files(package: ModuleType) -> list[Script]:
    return [_load(file) for file in sorted(Path(package.__path__[0]).glob("[!.]*.py")) if file.stem != "__init__"]


def _load(file: Path) -> Script:
    module = load_python_file(file.parent, file.name)
    if not hasattr(module, "revision"):
        raise NotMigratedError(f"{file} has no `revision`: add one, or move the file out of the migrations")
    return Script(module, module.revision, file)


def _missing(scripts: list[Script], applied: Collection[str], heads: tuple[str, ...]) -> list[MigrationStep]:
    graph = RevisionMap(lambda: scripts)
    done = {*applied, *(each.revision for each in graph.iterate_revisions(heads, "base"))}
    return [MigrationStep.upgrade_from_script(graph, each) for each in scripts if each.revision not in done]


def as_sql(scripts: Iterable[Script]) -> str:
    """Render these migrations as SQL, without a database. Raises whatever a migration raises."""
    sql = io.StringIO()
    context = MigrationContext.configure(
        dialect_name="postgresql",
        dialect_opts={"paramstyle": "named"},  # the default would double every %
        opts={"as_sql": True, "output_buffer": sql},
    )
    with Operations.context(context), redirect_stdout(sys.stderr):  # stdout is reserved for the job's result
        for script in scripts:
            script.module.upgrade()
    return sql.getvalue()


def migrate(
    service: str,
    code: Snapshot | None = None,
    *,
    while_serving: bool = False,
    contracts_only: bool = False,
    wait_seconds: float = 0,
) -> None:
    """Apply the service's missing migrations. Raises `NotMigratedError` if the schema is too new for this code.

    `while_serving` says that the old release is still running. If a migration would break that release, nothing is
    applied, and the migration's name is printed. `NoDatabaseError` and `NoExtensionError` are retried for
    `wait_seconds`, because a database that is being created has no roles or extensions at first.

    `code` has the service's contracts. If they break the deployed ones, raises `BreakingChangeError` and changes
    nothing. `contracts_only` stops after that check, and after telling the running instances of new fields.
    """
    for attempt in Retrying(
        retry=retry_if_exception_type((NoDatabaseError, NoExtensionError)),
        stop=stop_after_delay(wait_seconds),
        wait=wait_fixed(1),
        reraise=True,
    ):
        with attempt:
            owner = MigrationSettings.load().database(service, database_of(service))
            if contracts_only:
                if code:
                    announce = partial(contracts.announce, service=service, code=code, beside_old=while_serving)
                    _run(service, Database(owner), announce)
                return
            if owner.extensions:
                _run(service, Database(owner), partial(_require_extensions, owner))
            if incompatible := upgrade(
                service, Database(owner), while_serving=while_serving, check_models=True, code=code
            ):
                print(incompatible)


def missing_extensions(settings: DatabaseSettings, installed: Collection[str]) -> list[str]:
    return [name for name in settings.extensions.replace(",", " ").split() if name not in installed]


def _require_extensions(settings: DatabaseSettings, connection: Any) -> None:
    if missing := missing_extensions(settings, connection.scalars(EXTENSIONS).all()):
        raise NoExtensionError(
            f"database {settings.name} lacks the extension {' and '.join(missing)}: deploy this version's Postgres"
            " image, or run CREATE EXTENSION there as an administrator"
        )


def database_of(service: str) -> str:
    """The name of a service's database, from the default in its settings."""
    name: str = importlib.import_module(f"{service}.settings").Settings.model_fields["database"].default.name
    return name


def upgrade(
    service: str,
    database: Database,
    *,
    while_serving: bool = False,
    check_models: bool = False,
    code: Snapshot | None = None,
) -> str | None:
    """Apply the service's migrations, and close the database.

    With `while_serving`, if a migration would break the running release, applies nothing and returns that migration.
    With `check_models`, raises `NotMigratedError` and changes nothing if drift (models that need a missing table or
    column) would keep the service from starting. The contracts in `code` are then checked and recorded, too.
    """
    if check_models:
        drift.import_models(service)
    work = partial(_migrate_checked, code=code) if check_models else _migrate_in
    return _run(service, database, partial(work, service=service, while_serving=while_serving))


def _run(service: str, database: Database, work: Callable[[Any], str | None]) -> str | None:
    try:
        return asyncio.run(_upgrade(database, work))
    except DBAPIError as error:
        if not transient(error):
            raise
        blocked = getattr(error.orig, "sqlstate", None) == LOCK_NOT_AVAILABLE
        advice = "End the session that blocks it" if blocked else "Correct that"
        raise BusyError(
            f"the migration of '{service}' could not be applied, and has changed nothing: {error.orig}."
            f" {advice}, and repeat it"
        ) from None
    except (NoNodeError, AccessDeniedError) as error:
        advice = f", or {_sql_advice(service)}" if is_sidecar(service) else ""
        raise NoDatabaseError(error, "owner_password", advice) from None


async def _upgrade(database: Database, work: Callable[[Any], str | None]) -> str | None:
    try:
        async for attempt in database.retrying():
            with attempt:
                async with database.engines["primary"].begin() as connection:
                    incompatible: str | None = await connection.run_sync(work)
    finally:
        await database.close()
    return incompatible


def _migrate_checked(connection: Any, service: str, code: Snapshot | None, *, while_serving: bool) -> str | None:
    """Like `_migrate_in`, but raise `NotMigratedError` if the models do not match the migrated schema."""

    def compare() -> str | None:
        applied, catalog = (
            dict(connection.execute(each).all()) for each in (of_service(APPLIED, service), drift.CATALOG)
        )
        return find_drift(service, applied, catalog, checks.missing(connection, drift.checked_tables(service, catalog)))

    if code:
        contracts.announce(connection, service, code)
    incompatible = _migrate_in(connection, service, while_serving=while_serving)
    # Try the postponed migrations and roll back, so that the old release is not stopped for new code that cannot start.
    if (problem := compare()) and incompatible:
        with connection.begin_nested() as savepoint:
            _migrate_in(connection, service, while_serving=False)
            problem = compare()
            savepoint.rollback()
    if problem:
        raise NotMigratedError(problem)
    if not incompatible:
        subscriptions.record(connection, service)
        if code:
            contracts.record(connection, service, code)
    return incompatible


def _migrate_in(connection: Any, service: str, *, while_serving: bool) -> str | None:
    if not is_sidecar(service):
        return _apply_missing(connection, service, while_serving=while_serving)
    _require_own_schema(service, *connection.execute(CURRENT_SCHEMA).one())
    if not (incompatible := _apply_missing(connection, service, while_serving=while_serving)):
        sidecar.declare_types(connection, service)
    return incompatible


def _require_own_schema(service: str, role: str, current: str | None) -> None:
    """Raise unless the sidecar's schema is first in the search path, ahead of the application's tables."""
    if current != schema_of(service):
        raise UnreadableError(
            f"schema {schema_of(service)} is missing, or not first in the search_path of {role}: {_sql_advice(service)}"
        )


def _sql_advice(service: str) -> str:
    return f"run the output of quicksand sidecar-sql {service} on the application's server"


def _apply_missing(connection: Any, service: str, *, while_serving: bool) -> str | None:
    schema = schema_of(service)
    # If two migration jobs run at once, the second waits here, and then finds nothing to do.
    connection.execute(text("SELECT pg_advisory_xact_lock(hashtext('migrations'))"))
    connection.execute(text(f"SET LOCAL lock_timeout = '{LOCK_TIMEOUT}'"))
    _reject_unfinished_restore(service, connection.execute(RESTORE).one()[1])
    _reject_truncated(service, connection)
    connection.execute(text(APPLIED_TABLE))
    scripts = scripts_of(service)
    code = _revisions(scripts)
    applied = [(row.revision, row.compatible_from) for row in connection.execute(of_service(APPLIED, service))]
    of_chassis = chassis_migrations.applied_in(connection, schema)
    _reject_newer_chassis(service, of_chassis)
    files = dict(connection.execute(of_service(branches.FILES, service)).all())
    check_branch(service, dict(applied), files)
    if while_serving and applied and (incompatible := chassis_migrations.needs_downtime(of_chassis)):
        return f"chassis/{incompatible}"
    if dict(applied).keys() >= {*branches.heads(scripts)}:
        _require_compatible(service, scripts, applied)
        chassis_migrations.apply(connection, schema)
        branches.record(connection, scripts)
        return None
    missing = partial(_missing, scripts, dict(applied))
    migrations = MigrationContext.configure(connection, opts={"fn": lambda heads, _: missing(heads)})
    found = migrations.get_current_heads()
    if while_serving and found and (incompatible := _incompatible(code, {*dict(applied)})):
        return incompatible
    if found and not applied and found == first_format.last_migration(service):
        first_format.convert(connection, next(iter(code)))
    else:
        _reject_unknown(service, connection, found, {*code} & {*dict(applied)})
    with Operations.context(migrations):
        migrations.run_migrations()
    for revision, compatible_from in code.items():
        connection.execute(RECORD, {"revision": revision, "compatible_from": compatible_from})
    chassis_migrations.apply(connection, schema)
    branches.record(connection, scripts)
    return None


def _incompatible(code: dict[str, str], applied: set[str]) -> str | None:
    """The first missing migration that would break the running code, which has only the applied migrations."""
    return next((each for each, oldest in code.items() if each not in applied and oldest not in applied), None)


def revisions(service: str) -> dict[str, str]:
    """Map each of the code's revisions, in order, to its `compatible_from`."""
    return _revisions(scripts_of(service))


def _revisions(scripts: list[Script]) -> dict[str, str]:
    return {each.revision: getattr(each.module, "compatible_from", each.revision) for each in scripts}


def own_scripts(service: str) -> list[Script]:
    """Return the service's migrations, in order, without those of its engine."""
    own = importlib.import_module(service).__path__
    return [each for each in scripts_of(service) if any(map(Path(each.path).is_relative_to, own))]


def check_branch(service: str, applied: Collection[str], files: branches.Files) -> None:
    """Raise `NotMigratedError` if one of the service's own migrations, or an edit of one, would be skipped.

    An engine's files are not compared: a database may have got them from a renamed copy of the engine.
    """
    if problem := branches.conflict(service, reversed(own_scripts(service)), applied, files):
        raise NotMigratedError(problem)


def find_drift(service: str, applied: Collection[str], catalog: drift.Catalog, more: drift.Missing = ()) -> str | None:
    """Return an error message if the imported models need what the database lacks. `more` adds other findings."""
    if not (problem := drift.find(service, catalog, more)):
        return None
    code = {each.revision: each for each in scripts_of(service)}
    if all(each in code for each in applied):
        return problem
    # The database is newer than this code, and a newer migration may have dropped something on purpose. So ignore the
    # names that this code's own migrations mention: for those, `compatible_from` decides whether the code can run.
    try:
        own_sql = as_sql(code.values())
    except Exception:  # noqa: BLE001  a migration cannot be rendered without a database
        return None
    return drift.find(service, catalog, more, own_sql)


def _reject_unfinished_restore(service: str, advice: str | None) -> None:
    if advice:
        raise NotMigratedError(f"a restore is unfinished, so '{service}' must not start: {advice}")


def _reject_truncated(service: str, connection: Any) -> None:
    """Raise `NotMigratedError` if the database was restored from a truncated dump."""
    if connection.scalar(IS_TRUNCATED):
        raise NotMigratedError(
            f"the database of '{service}' is a part of one, as a dump leaves it that was cut off:"
            " nothing was changed; restore a whole dump into an empty database"
        )


def _reject_unknown(service: str, connection: Any, found: tuple[str, ...], known: set[str]) -> None:
    """Raise `NotMigratedError` unless the database is empty, or one of our migrations has made it."""
    if not known.issuperset(found):
        raise NotMigratedError(
            f"the database of '{service}' is at migration {', '.join(found)}, which this code does not know:"
            f" nothing was changed; start the version of the {service} service that made it. {SIDECAR_ADVICE}"
        )
    if not found and (tables := connection.scalars(of_service(TABLES, service)).all()):
        raise NotMigratedError(
            f"the database of '{service}' has tables that no migration has made, such as {tables[0]}:"
            f" nothing was changed; give the service an empty database. {SIDECAR_ADVICE}"
        )


def _require_compatible(service: str, scripts: list[Script], applied: list[tuple[str, str]]) -> None:
    """Raise `NotMigratedError` if a migration after those of the code needs newer code."""
    names = [revision for revision, _ in applied]
    ends = {Path(each.path).parent: each.revision for each in scripts}  # of the engine's line, and of the service's
    last = min(map(names.index, ends.values()))
    known = {*names[: last + 1], *(each.revision for each in scripts)}
    for revision, compatible_from in applied[last + 1 :]:
        if compatible_from not in known:
            raise NotMigratedError(
                f"the database of '{service}' has migration {revision}, which code before {compatible_from}"
                f" cannot work with, and this is {names[last]}: start a newer version of the {service} service"
            )


def _reject_newer_chassis(service: str, applied: chassis_migrations.Applied) -> None:
    if name := chassis_migrations.needs_newer_code(applied):
        raise NotMigratedError(
            f"the database of '{service}' has migration chassis/{name}, which this chassis cannot work with:"
            f" start a newer version of the {service} service"
        )


async def check_migrated(database: Database, service: str) -> None:
    """Raise `NotMigratedError` unless the database has the code's schema, or a newer compatible one.

    The error is a `MigrationPendingError` if a migration would help. If the schema cannot be read at the first try,
    raises `NoDatabaseError` or `UnreadableError`.
    """
    try:
        async with asyncio.timeout(CHECK_SECONDS):
            if is_sidecar(service):
                [(role, current)] = await _applied(database, service, CURRENT_SCHEMA)
                _require_own_schema(service, role, current)
            [(_, advice)] = await _applied(database, service, RESTORE)
            _reject_unfinished_restore(service, advice)
            applied = await _applied(database, service, APPLIED)
            of_chassis = dict(await _applied(database, service, chassis_migrations.APPLIED))
            files = dict(await _applied(database, service, branches.FILES))
            catalog = dict(await _applied(database, service, drift.CATALOG))
            unchecked = await _missing_checks(database, drift.checked_tables(service, catalog))
    except (NoNodeError, AccessDeniedError) as error:
        raise NoDatabaseError(error, "database_password") from None
    except TimeoutError:
        timeout = TimeoutError(f"the database of '{service}' has not responded within {CHECK_SECONDS:.0f} s")
        raise NoDatabaseError(timeout, "database_password") from None
    check_branch(service, dict(applied), files)
    if wanted := waits_for(service, applied, of_chassis):
        state = f"is at migration {applied[-1][0]}" if applied else "is not migrated"
        advice = f"run python -m chassis migrate {service}"
        raise MigrationPendingError(f"the database of '{service}' {state}, this service needs {wanted}: {advice}")
    if problem := find_drift(service, dict(applied), catalog, unchecked):
        raise NotMigratedError(problem)


def waits_for(service: str, applied: list[tuple[str, str]], of_chassis: chassis_migrations.Applied) -> str | None:
    """Return the last pending migration of the service, or else of the chassis, or `None`.

    Raises `NotMigratedError` if an applied migration needs newer code.
    """
    _reject_newer_chassis(service, of_chassis)
    scripts = scripts_of(service)
    if wanted := [head for head in branches.heads(scripts) if head not in dict(applied)]:
        return wanted[-1]
    _require_compatible(service, scripts, applied)
    pending = chassis_migrations.pending(of_chassis)
    return f"chassis/{pending[-1].name}" if pending else None


async def _missing_checks(database: Database, tables: list[Table]) -> drift.Missing:
    """Compare the checks of these tables. While a migration locks one of them, that is retried."""
    missing: drift.Missing = ()
    if tables:
        async for attempt in database.retrying(idempotent=True):
            with attempt:
                async with database.engines["primary"].connect() as connection:
                    missing = await connection.run_sync(checks.missing, tables)
    return missing


async def _applied(database: Database, service: str, statement: TextClause) -> list[tuple[str, Any]]:
    """Return the rows of a two-column query, or no rows if the queried table does not exist."""
    async with database.query("primary") as session:
        try:
            return [(row[0], row[1]) for row in await session.execute(of_service(statement, service))]
        except ProgrammingError as error:
            if getattr(error.orig, "sqlstate", None) == UNDEFINED_TABLE:
                return []
            reason, advice = error.orig.__cause__ if error.orig else error, f"run python -m chassis check {service}"
            raise UnreadableError(f"the database of '{service}' cannot be read ({reason}): {advice}") from None
