"""Checks what a service needs from Postgres, and writes the SQL that creates it without a superuser."""

import asyncio
import os
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import replace
from typing import Any

import asyncpg

from chassis.check import psql, sidecar, standbys
from chassis.check.findings import TIMEOUT_SECONDS, Finding, tls_label, unreachable
from chassis.check.psql import TIME_LIMITS
from chassis.data import DatabaseSettings
from chassis.data.cluster import STATE, Cluster
from chassis.data.connect import DENIALS, Connector, Node, role_of
from chassis.data.consistency import written
from chassis.data.database import POOLS, RESERVE_CONNECTIONS
from chassis.data.driver.pool import PLANNER
from chassis.data.errors import DRIVER_ERRORS
from chassis.schema import branches, chassis_migrations, drift, migrations, namespace

type Session = asyncpg.Connection[Any]

# Returns a message for each missing privilege of the service's two roles: the current user, which the service runs as,
# and the owner ($1), which runs the migrations. $2 is the schema.
PROBLEMS = """
    WITH owner AS (SELECT oid, rolcanlogin FROM pg_roles WHERE rolname = $1),
    home AS (SELECT oid FROM pg_namespace WHERE nspname = $2),
    needed (kind, what, rights) AS (VALUES
        ('r', 'tables', '{SELECT,INSERT,UPDATE,DELETE}'::text[]), ('S', 'sequences', '{USAGE}'))
    SELECT format('the role %s, which migrates, does not exist or cannot log in', $1)
    WHERE NOT EXISTS (SELECT FROM owner WHERE rolcanlogin)
    UNION ALL
    SELECT format('%s may not connect, or not create tables in schema %s', $1, $2) FROM owner, home
    WHERE NOT (has_database_privilege(owner.oid, current_database(), 'CONNECT')
               AND has_schema_privilege(owner.oid, home.oid, 'CREATE'))
    UNION ALL
    SELECT format('every role may connect to %s', datname) FROM pg_database, owner
    WHERE datname = current_database() AND datdba = owner.oid AND has_database_privilege('public', datname, 'CONNECT')
    UNION ALL
    SELECT format('%s may not use schema %s', current_user, $2)
    WHERE NOT EXISTS (SELECT FROM home WHERE has_schema_privilege(oid, 'USAGE'))
    UNION ALL
    SELECT format('%s gets no rights on the %s that migrations will make', current_user, what) FROM needed, owner
    WHERE NOT pg_has_role(owner.oid, 'USAGE') AND NOT rights <@ ARRAY(
        SELECT privilege_type FROM pg_default_acl, aclexplode(defaclacl)
        WHERE defaclrole = owner.oid AND defaclobjtype::text = kind AND (grantee = 0 OR pg_has_role(grantee, 'USAGE')))
    UNION ALL
    SELECT format('%s lacks %s on %s', current_user, string_agg(DISTINCT one, ', '), min(relname::text))
           || CASE WHEN count(DISTINCT relname) > 1 THEN ' and others' ELSE '' END
    FROM pg_class, home, needed, unnest(rights) one
    WHERE relnamespace = home.oid AND NOT relispartition AND replace(relkind::text, 'p', 'r') = kind
      AND NOT EXISTS (SELECT FROM pg_depend WHERE objid = pg_class.oid AND deptype IN ('e', 'i') AND refobjid <> objid)
      AND NOT CASE WHEN relkind = 'S' THEN has_sequence_privilege(pg_class.oid, 'USAGE')
                   ELSE has_table_privilege(pg_class.oid, replace(one, 'USAGE', 'SELECT')) END
    HAVING count(*) > 0
    UNION ALL
    SELECT format('%s may not call %s', current_user, string_agg(proname, ', ')) FROM pg_proc, home, owner
    WHERE pronamespace = home.oid AND proowner = owner.oid AND NOT has_function_privilege(pg_proc.oid, 'EXECUTE')
    HAVING count(*) > 0
"""
# Returns a message for each privilege that a read-only role lacks. $1 is the role that owns the tables.
READER_PROBLEMS = """
    SELECT format('%s may not use schema public', current_user) WHERE NOT has_schema_privilege('public', 'USAGE')
    UNION ALL
    SELECT format('%s does not find the stand-ins for the WAL functions', current_user)
    WHERE to_regnamespace('no_wal_positions') IS NOT NULL AND NOT 'no_wal_positions' = ANY (current_schemas(false))
    UNION ALL
    SELECT format('%s may not read the tables that migrations will make', current_user)
    WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = 'pg_read_all_data' AND pg_has_role(oid, 'USAGE'))
      AND NOT EXISTS (
        SELECT FROM pg_default_acl JOIN pg_roles ON pg_roles.oid = defaclrole, aclexplode(defaclacl)
        WHERE rolname = $1 AND defaclobjtype = 'r' AND privilege_type = 'SELECT'
          AND (grantee = 0 OR pg_has_role(grantee, 'USAGE')))
    UNION ALL
    SELECT format('%s lacks SELECT on %s', current_user, min(relname::text))
           || CASE WHEN count(*) > 1 THEN ' and others' ELSE '' END
    FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
    WHERE nspname = 'public' AND relkind IN ('r', 'p') AND NOT relispartition
      AND NOT has_table_privilege(pg_class.oid, 'SELECT')
    HAVING count(*) > 0
"""
DATABASE_OWNER = "(SELECT pg_get_userbyid(datdba) FROM pg_database WHERE datname = current_database())"
CONNECTION_LIMIT = """
    SELECT least((SELECT nullif(rolconnlimit, -1) FROM pg_roles WHERE rolname = current_user),
                 (SELECT nullif(datconnlimit, -1) FROM pg_database WHERE datname = current_database()),
                 CAST(current_setting('max_connections') AS integer))
"""
REPLAYED = "SELECT pg_last_wal_replay_lsn() - '0/0'"  # the replica's WAL position; works before any migration has run
WITHOUT_POSITIONS = "reads after a write go to the primary"
# Amazon Aurora rejects the WAL functions, so stubs replace them. The stubs give timeline 1 and position 0, which turns
# off consistency tokens. They shadow the real functions through the search path, because migrations call those too.
NO_WAL = "no_wal_positions"
WAL_STUBS = {
    "pg_current_wal_lsn() RETURNS pg_lsn": "CAST('0/0' AS pg_lsn)",
    "pg_last_wal_replay_lsn() RETURNS pg_lsn": "CAST('0/0' AS pg_lsn)",
    "pg_walfile_name(pg_lsn) RETURNS text": "'000000010000000000000000'",
}
SEARCH_PATH = f"SET search_path = public, {NO_WAL}, pg_catalog"
# The errors that a pooler causes in prepared statements or transactions if it shares sessions among clients.
POOLER_ERRORS = (
    asyncpg.DuplicatePreparedStatementError,
    asyncpg.InvalidSQLStatementNameError,
    asyncpg.ProtocolViolationError,
)


async def check(service: str, settings: DatabaseSettings) -> list[Finding]:
    """Check that the service can use every node, and that one node is the primary."""
    connector = _connector(settings)
    return await _run([_Check(service, settings, connector, node) for node in settings.nodes])


async def check_sidecar(service: str, settings: DatabaseSettings, application_role: str) -> list[Finding]:
    """Like `check`, for a sidecar in an application's database."""
    connector = _connector(settings)
    checks: list[_Check] = [
        _SidecarCheck(service, settings, connector, node, application_role) for node in settings.nodes
    ]
    warning = "warning: the connection to {} is in plain text: set QS_DATABASE_TLS=true"
    warnings = [Finding(ok=True, sentence=warning.format(host)) for host in sidecar.plain_text_hosts(settings)]
    return [*await _run(checks), *warnings]


async def check_reader(service: str, settings: DatabaseSettings, password_file: str) -> list[Finding]:
    """Like `check`, for a role that only reads the service's tables. `password_file` is relative to `SECRETS`."""
    connector = _connector(settings)
    return await _run([_ReaderCheck(service, settings, connector, node, password_file) for node in settings.nodes])


def _connector(settings: DatabaseSettings) -> Connector:
    connector = Connector(settings, "primary", Cluster())
    connector.connect_seconds = TIMEOUT_SECONDS / 2
    return connector


async def _run(checks: list[_Check]) -> list[Finding]:
    findings = [finding for found in await asyncio.gather(*(one.run() for one in checks)) for finding in found]
    if all(finding.ok for finding in findings) and not any(one.primary for one in checks):
        findings.append(Finding(ok=False, sentence="no database node is the primary: add it to QS_DATABASE_HOSTS"))
    return findings


async def _applied(session: Session, statement: str) -> list[tuple[str, Any]]:
    """Fetch pairs from a table of the migration history. Return [] if the table does not exist yet."""
    try:
        return [(row[0], row[1]) for row in await session.fetch(statement)]
    except asyncpg.UndefinedTableError:
        return []


class _Check:
    """Checks one Postgres node. After `run`, `primary` says whether the node is the primary."""

    def __init__(self, service: str, settings: DatabaseSettings, connector: Connector, node: Node) -> None:
        self._service = service
        self._settings = settings
        self._connector = connector
        self._node = node
        self._server = f"database {node[0]}:{node[1]}"
        self.primary = False

    async def run(self) -> list[Finding]:
        try:
            async with asyncio.timeout(TIMEOUT_SECONDS), self._session() as session:
                return [finding async for finding in self._findings(session)]
        except DENIALS as error:
            sentence = f"{self._server} does not let {self._settings.user} into {self._settings.name} ({error})"
            if "pg_hba.conf" in str(error):
                return [Finding(ok=False, sentence=f"{sentence}: allow it there, or set QS_DATABASE_TLS=true")]
            return [self._repairable(sentence)]
        except asyncpg.InsufficientPrivilegeError as error:
            return [self._repairable(f"{self._server} refuses {self._settings.user} ({error})")]
        except DRIVER_ERRORS as error:
            return [unreachable(self._server, self._settings, error)]

    @asynccontextmanager
    async def _session(self) -> AsyncIterator[Session]:
        session = await self._connector.open(self._node)
        try:
            yield session
        finally:
            session.terminate()

    async def _findings(self, session: Session) -> AsyncIterator[Finding]:
        role = role_of(session)
        self.primary = role == "primary"
        if await self._shares_sessions(session):
            advice = "set its pool_mode to session, or connect past it"
            yield Finding(ok=False, sentence=f"{self._server} is a pooler that shares sessions among clients: {advice}")
            return
        yield Finding(
            ok=True, sentence=f"{self._server}, a {role}, lets {self._settings.user} in {tls_label(self._settings)}"
        )
        if finding := await self._check_wal_positions(session):
            yield finding
        if not self.primary:
            return
        needed = len(POOLS) * self._settings.pool_size + RESERVE_CONNECTIONS + 1
        if (limit := await session.fetchval(CONNECTION_LIMIT)) < needed:
            advice = "raise the limit, or lower QS_DATABASE_POOL_SIZE"
            sentence = f"{self._server} allows {limit} connections, and an instance opens up to {needed}: {advice}"
            yield Finding(ok=False, sentence=sentence)
        for each in [] if self._settings.asynchronous_standbys else await standbys.check(session, self._server):
            yield each
        problems = await self._missing(session)
        for problem in problems:
            yield self._repairable(problem)
        installed = [row[0] for row in await session.fetch(migrations.EXTENSIONS.text)]
        if missing := migrations.missing_extensions(self._settings, installed):
            yield self._repairable(f"{self._settings.name} lacks the extension {' and '.join(missing)}")
        elif not problems:
            yield await self._check_schema(session)

    async def _missing(self, session: Session) -> list[str]:
        rows = await session.fetch(PROBLEMS, self._settings.owner_of(self._service), namespace.schema_of(self._service))
        return [*(row[0] for row in rows), *await self._wrong_settings(session)]

    async def _check_wal_positions(self, session: Session) -> Finding | None:
        """Check that the node reports its timeline and WAL position, which the service reads after each write."""
        try:
            await session.fetchrow(STATE)
            lsn = (await written(session)).lsn if self.primary else await session.fetchval(REPLAYED)
        except asyncpg.InsufficientPrivilegeError as error:
            advice = "have its operator allow that function, with which a replaced primary is found"
            return Finding(ok=False, sentence=f"{self._server} does not report its timeline ({error}): {advice}")
        except (asyncpg.ObjectNotInPrerequisiteStateError, asyncpg.FeatureNotSupportedError) as error:
            advice = f"run the SQL below, and {WITHOUT_POSITIONS}"
            sentence = f"{self._server} does not report WAL positions ({error.message}): {advice}"
            return Finding(ok=False, sentence=sentence, repair=_without_positions(self._service, self._settings))
        if lsn == 0:
            return Finding(ok=True, sentence=f"{self._server} is used without WAL positions: {WITHOUT_POSITIONS}")
        return None

    async def _shares_sessions(self, session: Session) -> bool:
        """Detect a pooler that shares sessions: two clients get the same backend, or one client gets two."""
        try:
            async with session.transaction():
                first = await session.fetchval("SELECT pg_backend_pid() AS first")
            async with self._session() as other, other.transaction():
                if await other.fetchval("SELECT pg_backend_pid()") == first:
                    return True
                async with session.transaction():
                    return bool(await session.fetchval("SELECT pg_backend_pid() AS again") != first)
        except POOLER_ERRORS:
            return True
        except (asyncpg.InterfaceError, asyncpg.ConnectionDoesNotExistError) as error:
            if "pooling mode" in str(error):  # the pooler has rejected the transaction and closed the connection
                return True
            raise

    async def _wrong_settings(self, session: Session) -> list[str]:
        """Return a message if a timeout is 0, or if a pooler has ignored the planner's settings."""
        now = {name: await session.fetchval("SELECT current_setting($1)", name) for name in TIME_LIMITS | PLANNER}
        wrong = [name for name in TIME_LIMITS if now[name] == "0"]
        wrong += [name for name, value in PLANNER.items() if now[name] != value]
        return [f"{self._settings.user} has {', '.join(f'{name} = {now[name]}' for name in wrong)}"] if wrong else []

    async def _check_schema(self, session: Session) -> Finding:
        applied = await _applied(session, namespace.of_service(migrations.APPLIED, self._service).text)
        of_chassis = dict(await _applied(session, namespace.of_service(chassis_migrations.APPLIED, self._service).text))
        files = dict(await _applied(session, namespace.of_service(branches.FILES, self._service).text))
        catalog = dict(await _applied(session, drift.CATALOG.text))
        try:
            migrations.check_branch(self._service, dict(applied), files)
            waiting = migrations.waits_for(self._service, applied, of_chassis)
        except migrations.NotMigratedError as error:
            return Finding(ok=False, sentence=str(error))
        if not waiting and (problem := migrations.find_drift(self._service, dict(applied), catalog)):
            return Finding(ok=False, sentence=problem)
        state = f"the migration job will bring it to {waiting}" if waiting else "it is migrated"
        return Finding(ok=True, sentence=f"both roles have their privileges in {self._settings.name}, and {state}")

    def _repairable(self, problem: str) -> Finding:
        """Return a failed finding, together with the SQL that fixes the problem."""
        return Finding(ok=False, sentence=f"{problem}: run the SQL below", repair=self._repair())

    def _repair(self) -> str:
        return repair(self._service, self._settings)


class _SidecarCheck(_Check):
    def __init__(self, service: str, settings: DatabaseSettings, connector: Connector, node: Node, role: str) -> None:
        super().__init__(service, settings, connector, node)
        self._application_role = role

    async def _check_schema(self, session: Session) -> Finding:
        if obstacles := await sidecar.obstacles(session, self._service, self._settings.user):
            return Finding(ok=False, sentence="; ".join(obstacles))
        finding = await super()._check_schema(session)
        if await sidecar.breaks_dumps(session, self._service, self._application_role):
            advice = f"run the output of quicksand sidecar-sql {self._service} again"
            warning = f"pg_dump fails for {self._application_role}, which cannot read the schema: {advice}"
            return replace(finding, sentence=f"{finding.sentence}; warning: {warning}")
        return finding

    async def _missing(self, session: Session) -> list[str]:
        return [*await sidecar.lacks(session, self._service, self._application_role), *await super()._missing(session)]

    async def _check_wal_positions(self, session: Session) -> Finding | None:
        finding = await super()._check_wal_positions(session)
        # Offer no WAL stubs to a sidecar, because they would put `public` first in its search path.
        if finding and finding.repair:
            return Finding(ok=False, sentence=f"{self._server} does not report WAL positions: set wal_level = logical")
        return finding

    def _repair(self) -> str:
        role, stack = self._application_role, os.getenv("STACK", "")
        script = sidecar.script(self._service, self._settings, role, stack=stack, from_any_database=True)
        return psql.command(self._service, [], script)


class _ReaderCheck(_Check):
    def __init__(self, service: str, settings: DatabaseSettings, connector: Connector, node: Node, file: str) -> None:
        super().__init__(service, settings, connector, node)
        self._file = file

    async def _findings(self, session: Session) -> AsyncIterator[Finding]:
        settings, role = self._settings, role_of(session)
        self.primary = role == "primary"
        problems = await session.fetch(READER_PROBLEMS, settings.owner_of(self._service)) if self.primary else []
        for problem in problems:
            yield self._repairable(f"in {settings.name}, {problem[0]}")
        if not problems:
            sentence = f"{self._server}, a {role}, lets {settings.user} read {settings.name} {tls_label(settings)}"
            yield Finding(ok=True, sentence=sentence)

    def _repair(self) -> str:
        """Return the command that creates the read-only role. It must run after `repair` has created the owner."""
        settings = self._settings
        owner, reader, database = map(psql.name, (settings.owner_of(self._service), settings.user, settings.name))
        statements = [
            *psql.login(settings.user, self._file),
            psql.member_of(settings.owner_of(self._service)),
            f"\\connect {database}",
            f"GRANT CONNECT ON DATABASE {database} TO {reader};",
            f"GRANT USAGE ON SCHEMA public TO {reader};",
            f"ALTER DEFAULT PRIVILEGES FOR ROLE {owner} IN SCHEMA public GRANT SELECT ON TABLES TO {reader};",
            f"GRANT SELECT ON ALL TABLES IN SCHEMA public TO {reader};",
            psql.unless(
                f"to_regnamespace('{NO_WAL}') IS NULL",
                f"ALTER ROLE {reader} IN DATABASE {database} {SEARCH_PATH}",
            ),
        ]
        return psql.command(self._service, [self._file], statements)


def repair(service: str, settings: DatabaseSettings) -> str:
    """Return a psql command that creates the missing roles, database, privileges and extensions."""
    roles = {"owner": settings.owner_of(service), "app": settings.user}
    files = {kind: f"postgres/{service}_{kind}" for kind in roles}
    owner, app, database = map(psql.name, (roles["owner"], roles["app"], settings.name))
    statements = []
    for kind, role in roles.items():
        statements += [
            *psql.login(role, files[kind]),
            *(f"ALTER ROLE {psql.name(role)} SET {name} = '{value}';" for name, value in TIME_LIMITS.items()),
        ]
    statements += [
        *(f"ALTER ROLE {app} SET {name} = '{value}';" for name, value in PLANNER.items()),
        psql.member_of(roles["owner"]),
        psql.unless(
            f"EXISTS (SELECT FROM pg_database WHERE datname = {psql.text(settings.name)})",
            f"CREATE DATABASE {database} OWNER {owner}",
        ),
        f"\\connect {database}",
        f"GRANT CONNECT ON DATABASE {database} TO {owner}, {app};",
        # Revoke public access only if our role owns the database, because a shared database may have other users.
        psql.unless(
            f"{DATABASE_OWNER} <> {psql.text(roles['owner'])}",
            f"REVOKE ALL ON DATABASE {database} FROM PUBLIC",
        ),
        f"GRANT USAGE, CREATE ON SCHEMA public TO {owner};",
        f"GRANT USAGE ON SCHEMA public TO {app};",
    ]
    for objects, privileges in {
        "TABLES": "SELECT, INSERT, UPDATE, DELETE",
        "SEQUENCES": "USAGE",
        "FUNCTIONS": "EXECUTE",
    }.items():
        statements += [
            f"ALTER DEFAULT PRIVILEGES FOR ROLE {owner} IN SCHEMA public GRANT {privileges} ON {objects} TO {app};",
            f"GRANT {privileges} ON ALL {objects} IN SCHEMA public TO {app};",
        ]
    statements.append(f"ALTER DEFAULT PRIVILEGES FOR ROLE {owner} REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC;")
    for extension in migrations.missing_extensions(settings, installed=()):
        statements.append(f"CREATE EXTENSION IF NOT EXISTS {psql.name(extension)} CASCADE;  -- may need a superuser")
    return psql.command(service, files.values(), statements)


def _without_positions(service: str, settings: DatabaseSettings) -> str:
    """Return a psql command that gives both roles the stubs of the WAL functions."""
    database, roles = psql.name(settings.name), (settings.owner_of(service), settings.user)
    statements = [
        f"\\connect {database}",
        f"SELECT 'CREATE SCHEMA {NO_WAL}' WHERE to_regnamespace('{NO_WAL}') IS NULL \\gexec",
        *(
            f"CREATE OR REPLACE FUNCTION {NO_WAL}.{signature} LANGUAGE sql RETURN {value};"
            for signature, value in WAL_STUBS.items()
        ),
        f"GRANT USAGE ON SCHEMA {NO_WAL} TO PUBLIC;",
        f"GRANT EXECUTE ON ALL FUNCTIONS IN SCHEMA {NO_WAL} TO PUBLIC;",
        *(f"ALTER ROLE {psql.name(role)} IN DATABASE {database} {SEARCH_PATH};" for role in roles),
    ]
    return psql.command(service, [], statements)
