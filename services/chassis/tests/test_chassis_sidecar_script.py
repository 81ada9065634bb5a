"""The script that provisions a sidecar, beside a second environment and the application's own dumps."""

import asyncio
import importlib
import re
import subprocess

import asyncpg
import pytest
from chassis_sidecars import TABLES, count, provisioned

from chassis.check import database as check
from chassis.check.sidecar import plain_text_hosts, script
from chassis.data import Database
from chassis.schema.migrations import upgrade
from chassis.testing.provisioning import connected
from quicksand.runtimes.native import postgres

ROLES = ("depot_owner", "depot_app", "depot_verifier", "depot_emitter")
STAGING = {"name": "staging", "owner": "depot_staging_owner", "user": "depot_staging_app"}


@pytest.fixture(scope="module")
async def server(tmp_path_factory):
    with provisioned(tmp_path_factory.mktemp("depot")) as server:
        await server.migrate()
        assert not server.psql(
            "CREATE ROLE web_staging LOGIN; CREATE DATABASE staging OWNER web_staging;",
            r"\connect staging web_staging",
            TABLES,
        )
        yield server


@pytest.fixture(autouse=True)
def _belongs_to_production(server):
    assert not provide(server, "site", "production", take_over=True)


def provide(server, into, stack, *, role="web", take_over=False, **settings):
    """Pipes the script into a psql that is connected to the database `into`. Returns the errors."""
    login = server.login("depot_app").model_copy(update=settings)
    return server.psql(rf"\connect {into}", *script("depot", login, role, stack=stack, take_over=take_over))


async def passwords(server):
    async with connected(server.login("postgres")) as connection:
        return await connection.fetch("SELECT rolpassword FROM pg_authid WHERE rolname = ANY($1) ORDER BY oid", ROLES)


def dump(server, *options):
    command = [postgres.binaries() / "pg_dump", *options, f"{server.address}/site?user=web"]
    return subprocess.run(command, capture_output=True, text=True, check=False)


async def findings(server):
    return " ".join(each.sentence for each in await check.check_sidecar("depot", server.login("depot_app"), "web"))


@pytest.mark.parametrize(
    ("into", "stack", "settings", "message"),
    [
        ("staging", "production", {}, "this script is for the database site, and psql is in another"),
        ("site", "staging", {}, "belongs to another database or stack"),
        ("postgres", "production-2", {}, "connect psql to that one"),
        ("site", "production-2", {}, "belongs to another database or stack"),
        ("staging", "production", {"name": "staging"}, "belongs to another database or stack"),
        ("staging", "", STAGING | {"owner": "other"}, "the role depot_verifier belongs to another"),
        ("site", "staging", STAGING | {"name": "site", "owner": "depot_x_owner", "user": "x"}, "the schema depot_"),
    ],
)
async def test_the_script_rejects_what_belongs_to_another_environment(server, into, stack, settings, message):
    before = await passwords(server)
    assert message in provide(server, into, stack, **settings)
    assert await passwords(server) == before


def test_roles_of_the_previous_release_belong_to_the_database_that_they_use(server):
    assert not server.psql(*(f"COMMENT ON ROLE {role} IS 'of the Quicksand sidecar depot';" for role in ROLES))

    assert "belongs to another" in provide(server, "staging", "staging", name="staging")
    assert "connect psql to that one" in provide(server, "postgres", "staging")
    assert not provide(server, "site", "production")
    assert not provide(server, "postgres", "production")
    assert "belongs to another" in provide(server, "site", "staging")


def test_a_script_without_a_stack_keeps_the_mark_and_another_stack_can_take_over(server):
    assert not provide(server, "postgres", "")
    assert "--take-over" in provide(server, "site", "next")
    assert not provide(server, "site", "next", take_over=True)
    assert "belongs to another" in provide(server, "site", "production")


async def test_two_environments_share_a_server_and_cannot_reach_each_other(server):
    before = await passwords(server)
    assert not provide(server, "staging", "staging", role="web_staging", **STAGING)
    staging = server.login("depot_app").model_copy(update=STAGING)
    owner = Database(staging.model_copy(update={"user": STAGING["owner"]}))
    await asyncio.to_thread(upgrade, "depot", owner)

    assert await passwords(server) == before
    assert [each for each in await check.check_sidecar("depot", staging, "web_staging") if not each.ok] == []
    assert await server.lacks() == []
    for role, own, other in (("web", "site", "staging"), ("web_staging", "staging", "site")):
        async with connected(server.login(role), own) as connection:
            assert await count(connection, 1, 1)
        async with connected(server.login(role), other) as connection:
            with pytest.raises(asyncpg.InsufficientPrivilegeError):
                await count(connection, 1, 1)


async def test_the_applications_role_dumps_everything_also_later_tables(server):
    assert not server.psql(r"\connect site depot_owner", "CREATE TABLE later (id serial); INSERT INTO later SELECT 7;")

    done = dump(server)
    assert done.returncode == 0, done.stderr
    assert "COPY depot_sidecar.later (id) FROM stdin;\n7\n" in done.stdout
    assert "warning" not in await findings(server)


async def test_check_warns_until_the_script_lets_the_application_read(server):
    assert not server.psql(r"\connect site", "REVOKE SELECT ON depot_sidecar.outbox FROM web;")

    assert "warning: pg_dump fails for web" in await findings(server)
    assert await server.lacks() == []


async def test_the_script_closes_the_functions_that_a_restore_has_opened(server):
    assert not server.psql(r"\connect site", "GRANT EXECUTE ON ALL FUNCTIONS IN SCHEMA depot_sidecar TO PUBLIC;")
    assert not provide(server, "site", "production")

    async with connected(server.login("depot_verifier")) as connection:
        with pytest.raises(asyncpg.InsufficientPrivilegeError):
            await count(connection, 1, 1)


async def test_the_application_reads_nothing_by_default_and_loses_a_grant_only_by_name(server, monkeypatch):
    migrations = importlib.import_module("depot.migrations")
    monkeypatch.delattr(migrations, "APPLICATION_READS")
    assert "set APPLICATION_READS = False" in provide(server, "site", "production")
    assert dump(server).returncode == 0
    with monkeypatch.context() as chosen:
        chosen.setattr(migrations, "APPLICATION_READS", False, raising=False)
        assert not provide(server, "site", "production")
    assert not provide(server, "site", "production")

    assert "permission denied" in dump(server).stderr
    assert dump(server, "--exclude-schema=depot_sidecar").returncode == 0
    assert "warning" not in await findings(server)
    async with connected(server.login("web")) as connection:
        assert await count(connection, 1, 1)


async def test_check_warns_of_plain_text_to_another_host(server, monkeypatch):
    settings = server.login("depot_app")
    several = settings.model_copy(update={"hosts": "127.0.0.1:1,localhost:1,host.docker.internal:1,db.example:1"})
    assert plain_text_hosts(several) == ["db.example"]
    assert plain_text_hosts(several.model_copy(update={"tls": True})) == []

    monkeypatch.setattr("chassis.check.sidecar.THIS_HOST", re.compile("none"))
    assert "is in plain text: set QS_DATABASE_TLS=true" in await findings(server)


async def test_a_server_on_another_host_gets_no_public_password(server):
    def provide_at(host):  # psql sets HOST when it connects; this server has only a socket
        return server.psql(r"\connect site", rf"\set HOST {host}", *script("depot", server.login("depot_app"), "web"))

    file = server.folder / "postgres/depot_owner"
    own, before = file.read_text(), await passwords(server)
    file.write_text("dev-only-postgres-depot-owner\n")
    try:
        assert "is a public password, and this server is on another host" in provide_at("db.example")
        assert await passwords(server) == before
        assert not provide_at("localhost")
    finally:
        file.write_text(own)
    assert not provide_at("db.example")


def test_no_grant_is_to_current_user(server):
    """That restarts some hosted servers."""
    settings = server.login("depot_app")
    assert "TO CURRENT_USER" not in "".join([*script("depot", settings, "web"), check.repair("depot", settings)])
