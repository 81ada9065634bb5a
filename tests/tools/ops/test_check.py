"""`check` on a Postgres that has no superuser for us, also behind a pooler.

tests/runtimes/managed has the other servers.
"""

import asyncio
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
from pydantic import SecretStr

from chassis.check import Finding, database, redis
from chassis.check.findings import lines
from chassis.data import Database, DatabaseSettings
from chassis.data.cluster import Cluster
from chassis.data.connect import Connector
from chassis.data.driver.pool import PLANNER
from chassis.runtime.settings import SecretFile
from chassis.schema.migrations import migrate, upgrade
from outside.managed import WRITABLE, Postgres, open_directory, own_postgres, paste, pooler, run
from outside.waiting import eventually
from quicksand.base.checkout import INFRA, PYTHON
from quicksand.base.ports import HOST
from quicksand.runtimes.native import postgres
from quicksand.topology import export
from quicksand.topology.files import read_definitions, vhosts_of

APP, OWNER, NAME = "Bob's app", 'the "owner"', "shop orders"
HBA = "local replication postgres trust\nhost all all samenet scram-sha-256"
PASSWORDS = {"order_app": "it's \\ $right", "order_owner": "the owner's"}


@pytest.fixture(scope="module")
def server() -> Iterator[Postgres]:
    with open_directory() as place, own_postgres(place, HBA, {}) as server:
        server.sql("CREATE ROLE admin LOGIN CREATEROLE CREATEDB PASSWORD 'admin'")
        (place / "postgres").mkdir()
        for name, password in PASSWORDS.items():
            (place / "postgres" / name).write_text(f"{password}\n")
        yield server


def settings(port: int, user: str = APP, password: str = PASSWORDS["order_app"]) -> DatabaseSettings:
    return DatabaseSettings(hosts=f"{HOST}:{port}", name=NAME, user=user, password=SecretStr(password), owner=OWNER)


def administrator(server: Postgres) -> dict[str, str]:
    return {"SECRETS": str(server.place), "POSTGRES_ADMIN": f"postgresql://admin:admin@{HOST}:{server.port}/postgres"}


async def missing(given: DatabaseSettings) -> str:
    return "\n".join(finding.sentence for finding in await database.check("order", given) if not finding.ok)


async def repair(server: Postgres) -> None:
    paste("\n".join(lines("order", await database.check("order", settings(server.port)))), **administrator(server))


@pytest.fixture(scope="module")
async def prepared(server: Postgres) -> Postgres:
    """Made by what `check` prints, and migrated."""
    assert f"does not let {APP} into {NAME}" in await missing(settings(server.port))
    await repair(server)
    assert await missing(settings(server.port)) == ""
    await asyncio.to_thread(upgrade, "order", Database(settings(server.port, OWNER, PASSWORDS["order_owner"])))
    return server


async def test_the_printed_sql_makes_all_that_a_service_needs(prepared: Postgres) -> None:
    findings = await database.check("order", settings(prepared.port))
    assert [finding.ok for finding in findings] == [True, True]
    assert findings[-1].sentence.endswith("it is migrated")


def test_the_printed_sql_gives_no_public_password_to_another_host(prepared: Postgres) -> None:
    # `host` is only a label here, because `hostaddr` leads to the test's server.
    url = f"postgresql://admin:admin@db.example:{prepared.port}/postgres?hostaddr={HOST}"
    variables = {"SECRETS": str(INFRA / "compose/secrets"), "POSTGRES_ADMIN": url}
    before = prepared.sql(stored := "SELECT rolpassword FROM pg_authid ORDER BY oid")
    done = run("sh", "-e", variables=variables, stdin=database.repair("order", settings(prepared.port)))
    assert "is a public password, and this server is on another host" in done.stderr
    assert prepared.sql(stored) == before


async def test_a_standby_that_no_commit_waits_for_fails_the_check_unless_it_is_accepted(prepared: Postgres) -> None:
    async def configure(name: str, value: str) -> None:
        prepared.sql(f"ALTER SYSTEM SET {name} = '{value}'")
        prepared.sql("SELECT pg_reload_conf()")
        await eventually(lambda: asyncio.to_thread(prepared.sql, f"SHOW {name}"), value.__eq__)

    given, archive = settings(prepared.port), prepared.place / "received"
    archive.mkdir()
    standby = f"host={prepared.place} port={prepared.port} user=postgres application_name=standby"
    command = [postgres.binaries() / "pg_receivewal", "--synchronous", "--no-loop", "-D", archive, "-d", standby]
    with subprocess.Popen(command) as process:  # noqa: ASYNC220  it only starts the process
        try:
            await eventually(lambda: missing(given), lambda found: "has only asynchronous standbys" in found)
            assert await missing(given.model_copy(update={"asynchronous_standbys": True})) == ""
            await configure("synchronous_standby_names", "standby")
            assert await missing(given) == ""
            await configure("synchronous_commit", "local")
            assert "QS_DATABASE_ASYNCHRONOUS_STANDBYS=true" in await missing(given)
        finally:
            await configure("synchronous_standby_names", "")
            await configure("synchronous_commit", "on")
            process.kill()
    await eventually(lambda: missing(given), "".__eq__)


@pytest.mark.parametrize(
    ("damage", "sentence"),
    [
        ("REVOKE DELETE ON inbox FROM {app}", "lacks DELETE on inbox"),
        ("REVOKE EXECUTE ON FUNCTION make_day FROM {app}", "may not call make_day"),
        ("ALTER ROLE {owner} NOLOGIN", "which migrates, does not exist or cannot log in"),
        ("ALTER ROLE {app} RESET lock_timeout", "has lock_timeout = 0"),
        ("ALTER ROLE {app} PASSWORD 'other'", "password authentication failed"),
        ('REVOKE CONNECT ON DATABASE "shop orders" FROM PUBLIC, {app}', "permission denied for database"),
        (
            "ALTER DEFAULT PRIVILEGES FOR ROLE {owner} IN SCHEMA public REVOKE INSERT ON TABLES FROM {app}",
            "gets no rights on the tables that migrations will make",
        ),
    ],
)
async def test_what_is_taken_away_is_named_and_given_back(prepared: Postgres, damage: str, sentence: str) -> None:
    prepared.sql(damage.format(app=f'"{APP}"', owner='"the ""owner"""'), NAME)
    assert sentence in await missing(settings(prepared.port))
    await repair(prepared)
    assert await missing(settings(prepared.port)) == ""


async def test_a_missing_extension_stops_the_migration_until_the_printed_sql_has_run(
    prepared: Postgres, monkeypatch: pytest.MonkeyPatch
) -> None:
    given = settings(prepared.port).model_copy(update={"extensions": "plpgsql,uuid-ossp"})
    for name in ("hosts", "name", "owner", "extensions"):
        monkeypatch.setenv(f"QS_DATABASE_{name.upper()}", getattr(given, name))
    monkeypatch.setenv("QS_OWNER_PASSWORD", PASSWORDS["order_owner"])
    with pytest.raises(SystemExit, match="lacks the extension uuid-ossp: "):
        await asyncio.to_thread(migrate, "order")
    assert await missing(given) == f"{NAME} lacks the extension uuid-ossp: run the SQL below"
    paste("\n".join(lines("order", await database.check("order", given))), **administrator(prepared))
    assert await missing(given) == ""
    await asyncio.to_thread(migrate, "order")


async def test_a_reader_is_made_cannot_write_and_gets_back_what_it_lacks(prepared: Postgres) -> None:
    (prepared.place / "postgres" / "reader").write_text("looks\n")

    async def repaired() -> str:
        findings = await database.check_reader("order", settings(prepared.port, "reader", "looks"), "postgres/reader")
        paste("\n".join(lines("observer", findings)), **administrator(prepared))
        return "\n".join(finding.sentence for finding in findings if not finding.ok)

    assert f"does not let reader into {NAME}" in await repaired()
    prepared.sql("REVOKE SELECT ON orders FROM reader", NAME)
    assert "reader lacks SELECT on orders" in await repaired()
    assert await repaired() == ""
    assert prepared.sql(WRITABLE.format("reader"), NAME) == "0"


async def test_too_few_connections_are_named(prepared: Postgres) -> None:
    greedy = settings(prepared.port).model_copy(update={"pool_size": 40})
    assert "allows 100 connections, and an instance opens up to 124" in await missing(greedy)


async def test_without_the_passwords_files_the_sql_changes_nothing(prepared: Postgres, tmp_path: Path) -> None:
    variables = administrator(prepared) | {"SECRETS": str(tmp_path)}
    done = run("sh", variables=variables, stdin=database.repair("order", settings(prepared.port)))
    assert done.returncode != 0
    assert "no password in" in done.stderr
    assert await missing(settings(prepared.port)) == ""


async def test_a_pooler_in_session_mode_is_used_with_the_planners_settings(prepared: Postgres) -> None:
    prepared.sql("CREATE ROLE pooled LOGIN PASSWORD 'old'")
    (prepared.place / "rotated").write_text("new\nold\n")
    with pooler(prepared.place, prepared.port, {"pooled": "old", APP: PASSWORDS["order_app"]}) as port:
        assert await missing(settings(port)) == ""
        rotated = {"user": "pooled", "name": "postgres", "password": SecretFile(prepared.place / "rotated")}
        connection = await Connector(settings(port).model_copy(update=rotated), "primary", Cluster()).connect()
        assert {name: await connection.fetchval(f"SHOW {name}") for name in PLANNER} == PLANNER
        await connection.close()


@pytest.mark.parametrize("mode", ["transaction", "statement"])
async def test_a_pooler_that_shares_sessions_is_named(prepared: Postgres, mode: str) -> None:
    with pooler(prepared.place, prepared.port, {APP: PASSWORDS["order_app"]}, mode=mode) as port:
        assert "set its pool_mode to session" in await missing(settings(port))


def test_what_a_server_says_cannot_become_a_command() -> None:
    script = "\n".join(lines("order", [Finding(ok=False, sentence="it said\necho ran\recho ran")]))
    assert run("sh", variables={}, stdin=script).stdout == ""
    assert "echo ran" in script


def test_another_redis_is_given_the_rights_of_ours() -> None:
    assert (INFRA / "redis" / "rights").read_text().split() == redis.RIGHTS.split()[:-2]


@pytest.mark.parametrize(
    ("vhosts", "sentence"),
    [("oders=a", "ours is one of"), ("orders=", "write ours=theirs"), ("orders=payments", "two vhosts one name")],
)
def test_wrong_names_of_vhosts_are_refused(vhosts: str, sentence: str) -> None:
    with pytest.raises(SystemExit, match=sentence):
        export.names(vhosts, vhosts_of(read_definitions()))


def test_an_unknown_service_is_refused() -> None:
    done = run(PYTHON, "-m", "quicksand.ops.check", "oder", variables={})
    assert (done.returncode, "there is no service 'oder'" in done.stderr) == (2, True)
