"""What a sidecar and its application need of the application's database, and the script that provides it."""

from collections.abc import Iterator
from typing import Any

import asyncpg

from chassis.check import psql
from chassis.data import DatabaseSettings
from chassis.data.driver.pool import PLANNER
from chassis.schema import migrations, sidecar_grants
from chassis.schema.namespace import application_tables, sidecar_schema

# The application's database may have other defaults.
SESSION = psql.TIME_LIMITS | {"default_transaction_isolation": "read committed", "timezone": "UTC"}
# $1 is the schema, and $2 the application's role.
LACKS = """
    SELECT format('the schema %s is missing, or not first in the search_path of %s', $1::text, current_user)
    WHERE current_schema() IS DISTINCT FROM $1
    UNION ALL
    SELECT format('the application''s role %s (QS_APPLICATION_ROLE) does not exist', $2::text)
    WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = $2)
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
# Its subscriber would stop at the first row of a table that it lacks, and its slot would fill the disk.
PUBLISHES_ALL = "SELECT pubname FROM pg_publication WHERE puballtables"
NARROW_IT = "a publication FOR ALL TABLES would replicate the sidecar's tables: recreate it FOR TABLES IN SCHEMA public"
FOREIGN = "the {} exists, and does not belong to this sidecar: {}"
FOREIGN_ROLE = "SELECT FROM pg_roles WHERE rolname = {} AND shobj_description(oid, 'pg_authid') IS DISTINCT FROM {}"
FOREIGN_SCHEMA = "SELECT FROM pg_namespace WHERE nspname = '{}' AND pg_get_userbyid(nspowner) <> {}"
RESTORE_EXECUTE = """SELECT format('GRANT EXECUTE ON FUNCTION %s TO {emitter}', CAST(oid AS regprocedure)) FROM pg_proc
WHERE pronamespace = CAST('{schema}' AS regnamespace) AND proname IN ('emit_event', 'subject_of') \\gexec"""


async def lacks(session: "asyncpg.Connection[Any]", service: str, application_role: str) -> list[str]:
    found = [row[0] for row in await session.fetch(LACKS, sidecar_schema(service), application_role)]
    for table, privilege in sidecar_grants.needed(service):
        if (granted := await session.fetchval(HAS_PRIVILEGE, table, privilege)) is None:
            found.append(f"the table {table} does not exist; after the application's migrations")
        elif not granted:
            found.append(f"the handlers lack {privilege} on {table}")
    return list(dict.fromkeys(found))


async def obstacles(session: "asyncpg.Connection[Any]", service: str, role: str) -> list[str]:
    """What only the application's owners may change. The script does not repair it."""
    found = [NARROW_IT] if await session.fetchval(PUBLISHES_ALL) else []
    for table in application_tables(service):
        if await session.fetchval(HIDES_ROWS, table):
            policy = f"CREATE POLICY sidecar ON {table} TO {role} USING (true)"
            found.append(f"row-level security may hide the rows of {table} from the handlers: {policy}")
    return found


def script(service: str, settings: DatabaseSettings, application_role: str) -> list[str]:
    """Lines for psql: one idempotent transaction. It fails if a role or the schema belongs to something else."""
    schema, database = sidecar_schema(service), psql.name(settings.name)
    logins = {
        settings.owner_of(service): f"postgres/{service}_owner",
        settings.user: f"postgres/{service}_app",
        f"{service}_verifier": "postgres/verifier",
    }
    owner, app, reader, emitter = map(psql.name, (*logins, f"{service}_emitter"))
    # The application's triggers and extensions expect `public`. Migrations and checks must not find its tables.
    paths = {owner: schema, app: f"{schema}, public", reader: schema}
    return [
        *map(psql.needs_file, logins.values()),
        f"\\connect {database}",
        "BEGIN;",
        "SET LOCAL client_min_messages = warning;",
        _reject(PUBLISHES_ALL, NARROW_IT),
        *(line for role in (*logins, f"{service}_emitter") for line in _role(role, service)),
        *(line for role, file in logins.items() for line in psql.password(role, file)),
        *(f"ALTER ROLE {role} SET search_path = {path};" for role, path in paths.items()),
        *(f"ALTER ROLE {role} SET {name} = '{value}';" for role in (owner, app) for name, value in SESSION.items()),
        *(f"ALTER ROLE {app} SET {name} = '{value}';" for name, value in PLANNER.items()),
        psql.member_of(settings.owner_of(service)),
        f"GRANT CONNECT ON DATABASE {database} TO {owner}, {app}, {reader};",
        _reject(
            FOREIGN_SCHEMA.format(schema, psql.text(settings.owner_of(service))),
            FOREIGN.format(f"schema {schema}", "choose another name, or restore its dump with the owners"),
        ),
        *sidecar_grants.statements(service, owner, app),
        f"GRANT USAGE ON SCHEMA {schema} TO {reader};",
        f"ALTER DEFAULT PRIVILEGES FOR ROLE {owner} IN SCHEMA {schema} GRANT SELECT ON TABLES TO {reader};",
        f"GRANT SELECT ON ALL TABLES IN SCHEMA {schema} TO {reader};",
        RESTORE_EXECUTE.format(schema=schema, emitter=emitter),
        f"GRANT {emitter} TO {psql.name(application_role)};",
        *(
            f"CREATE EXTENSION IF NOT EXISTS {psql.name(extension)} SCHEMA {schema} CASCADE;"
            for extension in migrations.missing_extensions(settings, installed=())
        ),
        "COMMIT;",
    ]


def _role(role: str, service: str) -> Iterator[str]:
    """The comment marks the role as ours, so that no password of the application is ever replaced."""
    comment = psql.text(f"of the Quicksand sidecar {service}")
    yield _reject(FOREIGN_ROLE.format(psql.text(role), comment), FOREIGN.format(f"role {role}", "choose another name"))
    yield psql.create_role(role)
    yield f"COMMENT ON ROLE {psql.name(role)} IS {comment};"


def _reject(query: str, message: str) -> str:
    return f"DO $$ BEGIN IF EXISTS ({query}) THEN RAISE USING MESSAGE = {psql.text(message)}; END IF; END $$;"
