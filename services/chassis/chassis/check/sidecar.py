"""Checks a sidecar's roles, schema and privileges in its application's database, and writes their setup script."""

import re
from collections.abc import Iterator
from typing import Any

import asyncpg

from chassis.check import psql
from chassis.data import DatabaseSettings
from chassis.data.driver.pool import PLANNER
from chassis.schema import migrations, sidecar_grants
from chassis.schema.namespace import application_reads, application_tables, sidecar_role, sidecar_schema

# Settings for the sidecar's roles. They are set explicitly, because the application's database may have other defaults.
SESSION = psql.TIME_LIMITS | {"default_transaction_isolation": "read committed", "timezone": "UTC"}
SESSION |= {"synchronous_commit": "on"}
# Returns a message for each problem. $1 is the sidecar's schema, and $2 the application's role.
PROBLEMS = """
    SELECT format('the schema %s is missing, or not first in the search_path of %s', $1::text, current_user)
    WHERE current_schema() IS DISTINCT FROM $1
    UNION ALL
    SELECT format('the application''s role %s (QS_APPLICATION_ROLE) does not exist', $2::text)
    WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = $2)
    UNION ALL
    SELECT format('synchronous_commit is off for %s, so a crash may lose what it has acknowledged', current_user)
    WHERE current_setting('synchronous_commit') = 'off'
    UNION ALL
    SELECT format('%s may not call %s.emit_event', rolname, nspname) FROM pg_roles AS role, pg_namespace AS schema
    WHERE rolname = $2 AND nspname = $1 AND (NOT has_schema_privilege(role.oid, schema.oid, 'USAGE') OR EXISTS (
        SELECT FROM pg_proc WHERE pronamespace = schema.oid AND proname = 'emit_event'
                              AND NOT has_function_privilege(role.oid, pg_proc.oid, 'EXECUTE')))
"""
HAS_PRIVILEGE = "SELECT has_table_privilege(to_regclass($1), $2)"
HIDES_ROWS = """
    SELECT row_security_active(to_regclass($1)) AND NOT EXISTS (
        SELECT FROM pg_policy, unnest(polroles) AS role
        WHERE polrelid = to_regclass($1) AND polpermissive AND role <> 0 AND pg_has_role(role, 'USAGE'))
"""
# Finds logical replication of all tables, which would include the sidecar's. The receiving database lacks those tables,
# so replication would stop, and the replication slot would fill the disk.
PUBLISHES_ALL = "SELECT pubname FROM pg_publication WHERE puballtables"
ALL_TABLES_ADVICE = (
    "a publication FOR ALL TABLES would replicate the sidecar's tables: recreate it FOR TABLES IN SCHEMA public"
)
THIS_HOST = re.compile(r"localhost|127(\.\d+){3}|\[?::1\]?|host\.docker\.internal|/.*")  # `/.*` is a Unix socket
UNREADABLE = """
    SELECT true FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
    WHERE nspname = $1 AND relkind IN ('r', 'p', 'S') AND NOT has_table_privilege($2::name, pg_class.oid, 'SELECT')
"""
# Finds a grant that the application's dumps may rely on, so that the script revokes it only if the sidecar says so.
READS = """SELECT FROM pg_default_acl, aclexplode(defaclacl)
    WHERE defaclnamespace = to_regnamespace('{}') AND grantee = to_regrole({})"""
UNDECIDED = (
    "the application reads this sidecar's schema, with other services' dead letters: in {}/migrations/__init__.py, set"
    " APPLICATION_READS = False and run pg_dump as the administrator, or keep that with APPLICATION_READS = True"
)
NOT_OUR_ROLE = "the role {} exists, and does not belong to this sidecar: choose another name"
NOT_OUR_SCHEMA = (
    "the schema {} exists, and does not belong to this sidecar: in a copy of another environment, drop it; after a"
    " restore, restore it with its owner {}; else choose another name"
)
OTHER_ENVIRONMENT = (
    "the role {0} belongs to another database or stack, which its comment names: give this environment its own roles,"
    " with {2}_QS_DATABASE_OWNER={1}_staging_owner and {2}_QS_DATABASE_USER={1}_staging_app, or replace the other one"
    " with quicksand sidecar-sql {1} --take-over"
)
# Whether a role may connect only to other databases. Needed for roles of version 1.3, whose comment names no database.
CONNECTS_ONLY_ELSEWHERE = """(SELECT NOT bool_or(datname = current_database())
    FROM pg_database, aclexplode(datacl) WHERE grantee = pg_roles.oid)"""
FOREIGN_SCHEMA = "SELECT FROM pg_namespace WHERE nspname = '{}' AND pg_get_userbyid(nspowner) <> {}"
# Revokes public access to the SECURITY DEFINER functions, which a restore without privileges opens to every role.
REVOKE_EXECUTE = """SELECT format('REVOKE ALL ON ROUTINE %s FROM PUBLIC', CAST(oid AS regprocedure)) FROM pg_proc
WHERE pronamespace = CAST('{schema}' AS regnamespace) AND prosecdef AND proowner = CAST({owner} AS regrole)
  AND has_function_privilege('public', oid, 'EXECUTE') \\gexec"""
RESTORE_EXECUTE = """SELECT format('GRANT EXECUTE ON FUNCTION %s TO {emitter}', CAST(oid AS regprocedure)) FROM pg_proc
WHERE pronamespace = CAST('{schema}' AS regnamespace) AND proname IN ('emit_event', 'subject_of') \\gexec"""


async def lacks(session: asyncpg.Connection[Any], service: str, application_role: str) -> list[str]:
    """Return the missing roles, tables and privileges. Unlike `obstacles`, running `script` is the remedy for these."""
    found = [row[0] for row in await session.fetch(PROBLEMS, sidecar_schema(service), application_role)]
    for table, privilege in sidecar_grants.needed(service):
        if (granted := await session.fetchval(HAS_PRIVILEGE, table, privilege)) is None:
            found.append(f"the table {table} does not exist; after the application's migrations")
        elif not granted:
            found.append(f"the handlers lack {privilege} on {table}")
    return list(dict.fromkeys(found))


async def obstacles(session: asyncpg.Connection[Any], service: str, role: str) -> list[str]:
    """Return the problems that `script` does not repair, because only the application's owners may change that."""
    found = [ALL_TABLES_ADVICE] if await session.fetchval(PUBLISHES_ALL) else []
    for table in application_tables(service):
        if await session.fetchval(HIDES_ROWS, table):
            policy = f"CREATE POLICY sidecar ON {table} TO {role} USING (true)"
            found.append(f"row-level security may hide the rows of {table} from the handlers: {policy}")
    return found


async def breaks_dumps(session: asyncpg.Connection[Any], service: str, application_role: str) -> bool:
    """Whether pg_dump would fail for the application's role, which should be able to read the schema but cannot."""
    return bool(application_reads(service)) and bool(
        await session.fetchval(UNREADABLE, sidecar_schema(service), application_role)
    )


def plain_text_hosts(settings: DatabaseSettings) -> list[str]:
    """Return the remote hosts to which the sidecar connects without TLS."""
    return [] if settings.tls else [host for host, _ in settings.nodes if not THIS_HOST.fullmatch(host)]


def script(
    service: str,
    settings: DatabaseSettings,
    application_role: str,
    *,
    stack: str = "",
    take_over: bool = False,
    from_any_database: bool = False,
) -> list[str]:
    """Return psql lines for one idempotent transaction that creates the sidecar's roles, schema and privileges.

    The transaction fails, and changes nothing, if a role or the schema does not belong to this sidecar. `take_over`
    also accepts roles that this sidecar created for another database or stack. Without `from_any_database`, psql must
    be in the database of `settings`, or in a maintenance database such as `postgres`.
    """
    schema, database, owner_name = sidecar_schema(service), psql.name(settings.name), settings.owner_of(service)
    logins = {
        owner_name: f"postgres/{service}_owner",
        settings.user: f"postgres/{service}_app",
        sidecar_role(service, owner_name, "verifier"): "postgres/verifier",
    }
    roles = [*logins, sidecar_role(service, owner_name, "emitter")]
    owner, app, reader, emitter = map(psql.name, roles)
    application, reads = psql.name(application_role), application_reads(service)
    # Only the runtime role gets `public`, which the application's triggers and extensions expect. Migrations and checks
    # must not find the application's tables.
    paths = {owner: schema, app: f"{schema}, public", reader: schema}
    return [
        *map(psql.needs_file, logins.values()),
        *_switch_database(service, settings, stack, from_any=from_any_database),
        "BEGIN;",
        "SET LOCAL client_min_messages = warning;",
        _reject(PUBLISHES_ALL, ALL_TABLES_ADVICE),
        *(line for role in roles for line in claim(role, service, settings.name, stack, take_over=take_over)),
        *(line for role, file in logins.items() for line in psql.password(role, file)),
        *(f"ALTER ROLE {role} SET search_path = {path};" for role, path in paths.items()),
        *(f"ALTER ROLE {role} SET {name} = '{value}';" for role in (owner, app) for name, value in SESSION.items()),
        *(f"ALTER ROLE {app} SET {name} = '{value}';" for name, value in PLANNER.items()),
        psql.member_of(owner_name),
        f"GRANT CONNECT ON DATABASE {database} TO {owner}, {app}, {reader};",
        _reject(FOREIGN_SCHEMA.format(schema, psql.text(owner_name)), NOT_OUR_SCHEMA.format(schema, owner_name)),
        *sidecar_grants.statements(service, owner, app, emitter),
        *sidecar_grants.reading(service, owner, reader),
        *([_reject(READS.format(schema, psql.text(application)), UNDECIDED.format(service))] if reads is None else []),
        *sidecar_grants.reading(service, owner, application, allowed=bool(reads)),
        REVOKE_EXECUTE.format(schema=schema, owner=psql.text(owner)),
        RESTORE_EXECUTE.format(schema=schema, emitter=emitter),
        f"GRANT {emitter} TO {application};",
        *(
            f"CREATE EXTENSION IF NOT EXISTS {psql.name(extension)} SCHEMA {schema} CASCADE;"
            for extension in migrations.missing_extensions(settings, installed=())
        ),
        "COMMIT;",
    ]


def _switch_database(service: str, settings: DatabaseSettings, stack: str, *, from_any: bool) -> list[str]:
    """Return psql lines that switch from a maintenance database to the application's database.

    The lines fail in any other database, which probably belongs to another environment. Being in a maintenance database
    does not show which environment was meant, so the comment on an existing owner role must already name this stack.
    """
    database, owner = psql.text(settings.name), settings.owner_of(service)
    may_leave = "true" if from_any else "current_database() IN ('postgres', 'template1', 'defaultdb')"
    unconfirmed = f"{_existing(owner)} AND comment <> {psql.text(_comment(service, settings.name, stack))}"
    advice = f"connect psql to that one, or set {service.upper()}_QS_DATABASE_NAME"
    message = f"this script is for the database {settings.name}, and psql is in another: {advice}"
    return [
        f"SELECT {may_leave} AND current_database() <> {database} AS leave \\gset",
        r"\if :leave",
        *([_reject(unconfirmed, message)] if stack else []),
        rf"\connect {psql.name(settings.name)}",
        r"\endif",
        _reject(f"SELECT WHERE current_database() <> {database}", message),
    ]


def claim(role: str, service: str, database: str, stack: str = "", *, take_over: bool = False) -> Iterator[str]:
    """Yield SQL that creates the role if it is missing, and fails if the role exists but is not this sidecar's.

    The role's SQL comment names the sidecar, the database and the stack, so that the script never replaces the password
    of a foreign role. The database and the stack are compared only if both the comment and the caller give them.
    """
    ours, comment, existing = _comment(service), _comment(service, database, stack), _existing(role)
    yield _reject(f"{existing} AND NOT starts_with(comment, {psql.text(ours)})", NOT_OUR_ROLE.format(role))
    is_known = f"starts_with(comment, {psql.text(comment)})"
    if not take_over:
        is_other = f"NOT ({is_known} OR starts_with({psql.text(comment)}, comment))"
        is_other += f" OR comment = {psql.text(ours)} AND {CONNECTS_ONLY_ELSEWHERE}"
        yield _reject(f"{existing} AND ({is_other})", OTHER_ENVIRONMENT.format(role, service, service.upper()))
    yield psql.create_role(role)
    marking = f"COMMENT ON ROLE {psql.name(role)} IS {psql.text(comment.removesuffix(';'))}"
    yield psql.unless(f"EXISTS ({existing} AND {is_known})", marking)


def _comment(service: str, database: str = "", stack: str = "") -> str:
    """Return the SQL comment that marks a role as this sidecar's."""
    parts = {"of the Quicksand sidecar": service, "database": database, "stack": stack}
    return " ".join(f"{label} {value};" for label, value in parts.items() if value)


def _existing(role: str) -> str:
    """Return a query for the role, with its `comment` in the format of `_comment`."""
    comment = "concat(shobj_description(oid, 'pg_authid'), ';') AS comment"
    return f"SELECT FROM pg_roles, {comment} WHERE rolname = {psql.text(role)}"


def _reject(query: str, message: str) -> str:
    return f"DO $$ BEGIN IF EXISTS ({query}) THEN RAISE USING MESSAGE = {psql.text(message)}; END IF; END $$;"
