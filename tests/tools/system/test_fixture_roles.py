"""A service's tests get the privileges and extensions that it has in production, on a server that checks passwords."""

import sys
from contextlib import AsyncExitStack
from dataclasses import replace

import asyncpg
import pytest
from fastapi import APIRouter
from sqlalchemy import text

from chassis.fixtures import _rolled_back
from chassis.http import CurrentQuery, ServiceRoute
from chassis.testing import call
from chassis.testing.databases import as_owner, create, settings_at
from chassis.testing.provisioning import Logins, connected
from outside.managed import open_directory, own_postgres, paste
from quicksand.base.ports import HOST
from quicksand.base.services import SERVICES
from quicksand.dev.generate.services import _database_sql
from quicksand.runtimes.native.postgres import CONFIGURATION
from quicksand.system import storage

MIGRATION = """
from alembic import op
from chassis.schema import create_chassis_tables
revision, down_revision = "0001", None
def upgrade():
    create_chassis_tables()
    op.execute("CREATE TABLE notes (id serial PRIMARY KEY, tenant text, at timestamptz DEFAULT now())")
    op.execute("INSERT INTO notes (tenant) VALUES ('a'), ('b')")
    op.execute("ALTER TABLE notes ENABLE ROW LEVEL SECURITY")
    op.execute({last!r})
"""
POLICY = "CREATE POLICY own ON notes TO diary_app USING (tenant = 'a')"
ROLES = "test_with_roles = true\n"
USERS = {"super": "SUPERUSER", "admin": "CREATEDB CREATEROLE", "plain": "CREATEDB", "verifier": ""}
COUNT = text("SELECT count(*) FROM notes")
GRANTS = """
    SELECT what, pg_get_userbyid(grantor), pg_get_userbyid(grantee), privilege_type FROM (
        SELECT 'database', datacl FROM pg_database WHERE datname = current_database()
        UNION ALL SELECT 'schema', nspacl FROM pg_namespace WHERE nspname = 'public'
        UNION ALL SELECT concat(defaclobjtype, defaclnamespace), defaclacl FROM pg_default_acl
    ) AS acls (what, acl), aclexplode(acl) WHERE grantee <> to_regrole('verifier') ORDER BY 1, 2, 3, 4
"""


@pytest.fixture(scope="module")
def server():
    with open_directory() as place, own_postgres(place, "host all all samenet scram-sha-256", {}) as server:
        for user, options in USERS.items():
            server.sql(f"CREATE ROLE {user} LOGIN {options} PASSWORD 'secret'")
        # From Postgres 16 on, CREATEROLE grants only the roles that it has created.
        server.sql("SET ROLE admin; CREATE ROLE diary_owner; CREATE ROLE diary_app")
        yield server


def address(server, user="super"):
    return f"postgresql://{user}:secret@{HOST}:{server.port}"


@pytest.fixture
async def diary(server, tmp_path, monkeypatch):
    """Creates the test database of a service with this manifest, whose migration ends with this statement."""
    folder = tmp_path / "diary" / "migrations"
    folder.mkdir(parents=True)
    for package in (folder, folder.parent):
        (package / "__init__.py").touch()
    monkeypatch.syspath_prepend(tmp_path)

    async def diary(manifest, user="super", last=POLICY, encoding="utf-8"):
        (tmp_path / "service.toml").write_text(manifest, encoding)
        (folder / "0001_first.py").write_text(MIGRATION.format(last=last))
        database = await create(address(server, user), "diary")
        opened.push_async_callback(database.close)
        return database

    async with AsyncExitStack() as opened:
        yield diary
    server.sql("DROP DATABASE test_diary WITH (FORCE)")
    server.sql("DROP ROLE IF EXISTS owner_of_test_diary, app_of_test_diary")
    for name in ("diary", "diary.migrations"):
        sys.modules.pop(name, None)


async def notes(database):
    return (await database.fetch(COUNT))[0][0]


@pytest.mark.parametrize(("user", "encoding"), [("super", "utf-8-sig"), ("admin", "utf-8")])
async def test_row_level_security_applies_to_the_service_and_not_to_the_owner(diary, user, encoding):
    assert await notes(await diary(ROLES, user, encoding=encoding)) == 1
    database, router = await diary(ROLES, user), APIRouter(route_class=ServiceRoute)  # while the first is open

    @router.get("/notes")
    async def count(query: CurrentQuery) -> int:
        return await query.scalar(COUNT)

    async with database.transaction("test") as transaction:
        assert (await call(transaction, router, "GET", "/notes", caller="ann")).json == 1
    owner = as_owner(database)
    assert await notes(owner) == 2
    await owner.close()


@pytest.mark.parametrize(("manifest", "left"), [(ROLES, 0), ("", 1)])
async def test_the_switch_also_rolls_back_what_a_factory_commits(diary, manifest, left):
    database = await diary(manifest)
    before = await notes(database)
    async with _rolled_back(database) as transaction:
        await transaction.execute(text("INSERT INTO notes (tenant) VALUES ('a')"))
        await transaction.session.commit()
        assert await transaction.scalar(COUNT) == before + 1
    assert await notes(database) == before + left


async def test_resetting_a_session_gains_no_privilege(diary):
    async with connected((await diary(ROLES)).shared[Logins].app) as connection:
        for reset in ("RESET ROLE", "RESET SESSION AUTHORIZATION; RESET ALL", "SET ROLE NONE"):
            await connection.execute(reset)
            assert await connection.fetchval(COUNT.text) == 1
            for statement in ("TRUNCATE notes", "CREATE TEMP TABLE other ()", "SET ROLE diary_owner"):
                with pytest.raises(asyncpg.InsufficientPrivilegeError):
                    await connection.execute(statement)


async def test_a_user_who_may_only_create_databases_gets_no_tests_with_roles(diary):
    assert await notes(await diary("", "plain")) == 2
    with pytest.raises(pytest.fail.Exception, match="plain may not create or grant the roles of diary"):
        await diary(ROLES, "plain")


async def test_only_the_manifest_gets_an_extension_that_needs_a_superuser(diary):
    last = "CREATE EXTENSION IF NOT EXISTS earthdistance CASCADE"
    with pytest.raises(Exception, match="permission denied to create extension"):
        await diary(ROLES, last=last)
    database = await diary(f'{ROLES}extensions = ["earthdistance"]', last=last)
    assert await database.fetch(text("SELECT earth()"))


@pytest.mark.parametrize(("name", "advice"), [("nothing", "install it"), ("pageinspect", "name a superuser")])
async def test_an_extension_that_cannot_be_created_is_named(diary, name, advice):
    with pytest.raises(pytest.fail.Exception, match=f"diary needs the extension {name} .*: {advice}"):
        await diary(f'extensions = ["{name}"]', "plain")


async def test_production_has_the_same_privileges_and_extensions_and_keeps_its_passwords(diary, server, tmp_path):
    service = replace(SERVICES["order"], name="diary", database="diaries", extensions=["earthdistance", "uuid-ossp"])
    script = "".join(map(_database_sql, (service, service, replace(service, database="next", extensions=[]))))
    for role in ("diary_owner", "diary_app"):
        (tmp_path / role).write_text("secret\n")
    psql = f'cd "$SQL" && psql -Xq -v ON_ERROR_STOP=1 {address(server)}/postgres <<"END"\n{script}END'
    paste(psql, SECRETS=str(tmp_path), SQL=str(CONFIGURATION))
    await diary(f"{ROLES}extensions = {service.extensions}")

    async def read(database, query):
        async with connected(settings_at(address(server, "diary_app"), database)) as connection:
            return await connection.fetch(query)

    extensions = "SELECT extname FROM pg_extension ORDER BY 1"
    for query in (GRANTS, extensions):
        assert await read("test_diary", query) == await read("diaries", query) != []
    assert await read("next", extensions) == [("plpgsql",)]


@pytest.mark.parametrize("user", ["super", "admin"])
async def test_the_system_runs_a_service_as_its_role_and_leaves_no_login(diary, server, monkeypatch, user):
    await diary("")
    monkeypatch.setattr(
        storage, "SERVICES", {"diary": replace(SERVICES["order"], extensions=["pg_trgm"], test_with_roles=True)}
    )
    async with storage.created(address(server, user), "diary") as database, connected(database.settings) as app:
        await database.migrate("diary")
        await database.keep_baseline()
        await app.execute("INSERT INTO notes (tenant) VALUES ('a')")
        await database.reset()
        rows = await app.fetch("SELECT current_user, now(), similarity(tenant, 'a') FROM notes")
        assert rows == [("diary_app", storage.EPOCH, 1)]
        assert await database.connection.fetchval(COUNT.text) == 2
    async with connected(settings_at(address(server), "postgres")) as connection:
        assert not await connection.fetch("SELECT FROM pg_roles WHERE rolname ~ '_of_system_'")
