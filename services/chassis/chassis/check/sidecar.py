"""What a sidecar and its application need of the application's database, and the script that provides it."""

from collections.abc import Iterator
from typing import Any

import asyncpg

from chassis.check import psql
from chassis.data import DatabaseSettings
from chassis.data.driver.pool import PLANNER
from chassis.schema import migrations, sidecar_grants
from chassis.schema.namespace import sidecar_schema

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
        *(line for role in (*logins, f"{service}_emitter") for line in _role(role, service)),
        *(line for role, file in logins.items() for line in psql.password(role, file)),
        *(f"ALTER ROLE {role} SET search_path = {path};" for role, path in paths.items()),
        *(f"ALTER ROLE {role} SET {name} = '{value}';" for role in (owner, app) for name, value in SESSION.items()),
        *(f"ALTER ROLE {app} SET {name} = '{value}';" for name, value in PLANNER.items()),
        psql.member_of(settings.owner_of(service)),
        f"GRANT CONNECT ON DATABASE {database} TO {owner}, {app}, {reader};",
        _reject(FOREIGN_SCHEMA.format(schema, psql.text(settings.owner_of(service))), f"schema {schema}"),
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
    yield _reject(FOREIGN_ROLE.format(psql.text(role), comment), f"role {role}")
    yield psql.create_role(role)
    yield f"COMMENT ON ROLE {psql.name(role)} IS {comment};"


def _reject(query: str, what: str) -> str:
    message = psql.text(f"the {what} exists, and does not belong to this sidecar: give the sidecar another name")
    return f"DO $$ BEGIN IF EXISTS ({query}) THEN RAISE USING MESSAGE = {message}; END IF; END $$;"
