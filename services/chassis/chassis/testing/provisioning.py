"""Gives a scratch database the roles, privileges and extensions that a service has in production.

The roles have production's names, because migrations name them in grants and policies. The server may already have such
roles, so they are never altered. Instead, each database gets two login roles, which switch to the production roles when
they connect.
"""

import importlib
import secrets
from collections.abc import AsyncIterator, Iterable
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any, NamedTuple

import asyncpg
from pydantic import SecretStr

from chassis.data import DatabaseSettings
from chassis.schema import sidecar_grants
from chassis.schema.namespace import is_sidecar, sidecar_schema
from chassis.testing import application_sql

KINDS = ("owner", "app")
# Constant within a process, so that an open pool can still connect after its database was recreated.
PASSWORD = secrets.token_hex()
# Like infra/postgres/service.sql, but without the roles' timeouts, which would abort a test paused in a debugger.
PRIVILEGES = """
    ALTER DATABASE "{database}" OWNER TO "{service}_owner";
    REVOKE ALL ON DATABASE "{database}" FROM PUBLIC;
    GRANT CONNECT ON DATABASE "{database}" TO "{service}_app";
    ALTER SCHEMA public OWNER TO "{service}_owner";
    REVOKE ALL ON SCHEMA public FROM PUBLIC;
    GRANT USAGE ON SCHEMA public TO "{service}_app";
    ALTER DEFAULT PRIVILEGES FOR ROLE "{service}_owner" IN SCHEMA public
        GRANT SELECT, INSERT, UPDATE, DELETE ON TABLES TO "{service}_app";
    ALTER DEFAULT PRIVILEGES FOR ROLE "{service}_owner" IN SCHEMA public GRANT USAGE ON SEQUENCES TO "{service}_app";
    ALTER DEFAULT PRIVILEGES FOR ROLE "{service}_owner" REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC;
    ALTER DEFAULT PRIVILEGES FOR ROLE "{service}_owner" IN SCHEMA public GRANT EXECUTE ON FUNCTIONS TO "{service}_app";
"""
SCHEMAS = "SELECT DISTINCT quote_ident(schemaname) FROM pg_stat_user_tables"
# Test-only privileges, with which the fixture `owner_database` fills the tables of a sidecar's application.
FOR_SETUP = """
    GRANT USAGE ON SCHEMA {schema} TO "{service}_owner";
    GRANT SELECT, INSERT, UPDATE, DELETE, TRUNCATE ON ALL TABLES IN SCHEMA {schema} TO "{service}_owner";
    GRANT USAGE ON ALL SEQUENCES IN SCHEMA {schema} TO "{service}_owner";
"""
WITH_POLICIES = "SELECT CAST(CAST(oid AS regclass) AS text) FROM pg_class WHERE relrowsecurity"


class ProvisioningError(Exception):
    """The server cannot provide what the service's manifest asks for. The message says what to do."""


class Logins(NamedTuple):
    """The connection settings for the migrations, and those for the service."""

    owner: DatabaseSettings
    app: DatabaseSettings


@asynccontextmanager
async def connected(settings: DatabaseSettings, database: str = "") -> AsyncIterator[asyncpg.Connection[Any]]:
    [(host, port)], password = settings.nodes, settings.password.get_secret_value()
    name = database or settings.name
    connection = await asyncpg.connect(host=host, port=port, user=settings.user, password=password, database=name)
    try:
        yield connection
    finally:
        connection.terminate()


async def provision(admin: DatabaseSettings, service: str, extensions: Iterable[str], *, roles: bool) -> Logins:
    """Prepare the empty database that `admin` has created. Raises `ProvisioningError`.

    Both logins are `admin` if `roles` is false.
    """
    if is_sidecar(service):
        return await _provision_sidecar(admin, service, extensions)
    for extension in extensions:
        await _create_extension(admin, service, extension)
    if not roles:
        return Logins(admin, admin)
    try:
        logins = await _create_roles(admin, service)
    except asyncpg.InsufficientPrivilegeError:
        raise ProvisioningError(
            f"user {admin.user} may not create or grant the roles of {service}: name a user with CREATEROLE in"
            " TEST_DATABASE_URL, or set test_with_roles = false in its service.toml to test without row-level security"
        ) from None
    try:
        async with connected(admin) as connection:
            await connection.execute(PRIVILEGES.format(database=admin.name, service=service))
        async with connected(logins.app):  # test the login, because pg_hba.conf may admit only `admin`
            return logins
    except asyncpg.PostgresError as error:
        raise ProvisioningError(
            f"the tests of {service} cannot use their roles ({error.message}): allow that on the server of"
            " TEST_DATABASE_URL, or set test_with_roles = false in its service.toml"
        ) from None


async def create_application_tables(admin: DatabaseSettings, service: str) -> None:
    """Run a sidecar's `application.sql`. Raises `ProvisioningError`."""
    file = Path(importlib.import_module(service).__path__[0]).with_name("application.sql")
    try:
        async with connected(admin) as connection:
            await application_sql.load(connection, file, service)
    except application_sql.UnusableError as error:
        raise ProvisioningError(str(error)) from None


async def _provision_sidecar(admin: DatabaseSettings, service: str, extensions: Iterable[str]) -> Logins:
    """Provision a sidecar. Roles are mandatory here, because their search paths separate it from the application."""
    schema, roles = sidecar_schema(service), (f'"{service}_{kind}"' for kind in (*KINDS, "emitter"))
    try:
        logins = await _create_roles(admin, service, f"{service}_emitter")
        # This comes after the roles, which the application's policies may name.
        await create_application_tables(admin, service)
        async with connected(admin) as connection:
            usual = (await connection.fetchval("SHOW search_path")).split(", ")
            others = [each for each in usual if each not in ("public", '"$user"')]
            await connection.execute(f"""
                {"".join(sidecar_grants.statements(service, *roles))}
                ALTER DATABASE "{admin.name}" SET search_path = {", ".join([schema, "public", *others])};
                ALTER ROLE "{logins.owner.user}" SET search_path = {", ".join([schema, *others])};
            """)
            for [theirs] in await connection.fetch(SCHEMAS):
                await connection.execute(FOR_SETUP.format(schema=theirs, service=service))
            for [table] in await connection.fetch(WITH_POLICIES):
                await connection.execute(f'CREATE POLICY test_setup ON {table} TO "{service}_owner" USING (true)')
    except asyncpg.InsufficientPrivilegeError:
        raise ProvisioningError(
            f"{service} needs its roles: name a user with CREATEROLE in TEST_DATABASE_URL"
        ) from None
    except (asyncpg.UndefinedTableError, asyncpg.InvalidSchemaNameError) as error:
        raise ProvisioningError(f"{error.message}: add it to services/{service}/application.sql") from None
    for extension in extensions:
        await _create_extension(admin, service, extension)
    return logins


async def drop(admin: DatabaseSettings) -> None:
    """Drop the database and its login roles."""
    async with connected(admin, "postgres") as server:
        await server.execute(f'DROP DATABASE "{admin.name}" WITH (FORCE)')
        for login in _login_names(admin):
            if await _exists(server, login):  # DROP ROLE IF EXISTS would need CREATEROLE even for a missing role
                await server.execute(f'DROP ROLE "{login}"')


async def _create_extension(admin: DatabaseSettings, service: str, extension: str) -> None:
    async with connected(admin) as connection:
        try:
            await connection.execute(f'CREATE EXTENSION IF NOT EXISTS "{extension}" CASCADE')
        except asyncpg.PostgresError as error:
            advice = "install it on the tests' Postgres server, or name a server that has it in TEST_DATABASE_URL"
            if isinstance(error, asyncpg.InsufficientPrivilegeError):
                advice = "name a superuser in TEST_DATABASE_URL, or have one create it in the database template1"
            raise ProvisioningError(f"{service} needs the extension {extension} ({error.message}): {advice}") from None


async def _create_roles(admin: DatabaseSettings, service: str, *others: str) -> Logins:
    roles, logins = [f"{service}_{kind}" for kind in KINDS], _login_names(admin)
    async with connected(admin, "postgres") as server, server.transaction():
        await server.execute("SELECT pg_advisory_xact_lock(hashtext('test roles'))")  # parallel runs share the roles
        for role in (*roles, *logins, *others, "verifier"):
            if not await _exists(server, role):
                await server.execute(f'CREATE ROLE "{role}"')
        # Look the name up, because `GRANT .. TO CURRENT_USER` crashes some versions of Supabase.
        administrator = await server.fetchval("SELECT quote_ident(current_user)")
        for role, login in zip(roles, logins, strict=True):
            await server.execute(f"""
                GRANT "{role}" TO "{login}";
                GRANT "{login}" TO {administrator};
                ALTER ROLE "{login}" LOGIN PASSWORD '{PASSWORD}';
                ALTER ROLE "{login}" SET role = '{role}';
            """)
    return Logins(*(admin.model_copy(update={"user": login, "password": SecretStr(PASSWORD)}) for login in logins))


def _login_names(admin: DatabaseSettings) -> list[str]:
    return [f"{kind}_of_{admin.name}" for kind in KINDS]


async def _exists(server: asyncpg.Connection[Any], role: str) -> bool:
    return bool(await server.fetchval("SELECT to_regrole(quote_ident($1)) IS NOT NULL", role))
