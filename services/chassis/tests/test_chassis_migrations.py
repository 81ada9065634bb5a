"""Migrations: whole or not at all, once however many jobs there are, and nothing starts without them."""

import asyncio
import os
import shutil
import signal
import subprocess
import sys
from collections.abc import AsyncIterator, Iterator
from pathlib import Path

import asyncpg
import pytest
from chassis_kit import SettingsOf, Sql, eventually

from chassis.data.database import Database
from chassis.schema.migrations import APPLIED_TABLE, NoDatabaseError, NotMigratedError, UnreadableError, check_migrated
from outside.privileges import require_root
from quicksand.runtimes.native import NativeStack, postgres

pytestmark = pytest.mark.slow

NAME = f"alone_chassis_{os.getpid()}_empty"
JOB = """
import sys
from chassis.data import Database, DatabaseSettings
from chassis.schema.migrations import upgrade

host, port, name, seconds = sys.argv[1:]
database = Database(DatabaseSettings(hosts=f"{host}:{port}", name=name, user="postgres", password=""))
database.retry_seconds = float(seconds)
upgrade("maker", database)
"""
RELATIONS = "SELECT relname FROM pg_class WHERE relnamespace = 'public'::regnamespace ORDER BY 1"
# A PostgreSQL whose disk is small. Nobody else sees that disk, and it is gone with the server.
SMALL_SERVER = """
mount -t tmpfs -o size=64m,mode=755 none /mnt || exit
install -d -o postgres -g postgres -m 700 /mnt/data
PATH=$1:$PATH
as_postgres="setpriv --reuid=postgres --regid=postgres --clear-groups"
cd /mnt && $as_postgres initdb -D data -U postgres --auth=trust --no-sync >&2
exec $as_postgres postgres -D data -k /mnt/data -c listen_addresses= -c shared_buffers=16MB
"""
LEFT_BYTES = 200_000  # a third of what the tables take when they are empty


@pytest.fixture
async def empty(stack: NativeStack, settings: SettingsOf) -> AsyncIterator[Sql]:
    """A database with nothing in it."""
    await asyncio.to_thread(stack.sql, f'CREATE DATABASE "{NAME}"')
    ((host, port),) = settings().database.nodes
    connection: Sql = await asyncpg.connect(host=host, port=port, user="postgres", database=NAME)
    yield connection
    await connection.close()
    await asyncio.to_thread(stack.sql, f'DROP DATABASE "{NAME}" WITH (FORCE)')


@pytest.fixture
def small_server() -> Iterator[Path]:
    """Its disk, where its socket is, too."""
    require_root("mounts a small disk", "unshare", "--mount", "true")
    command: list[str | Path] = ["unshare", "--mount", "sh", "-c", SMALL_SERVER, "sh", postgres.binaries()]
    with subprocess.Popen(command, stderr=subprocess.PIPE) as process:
        assert process.stderr is not None
        assert any(b"ready to accept connections" in line for line in process.stderr), "Postgres did not start"
        yield Path(f"/proc/{process.pid}/root/mnt/data")
        process.send_signal(signal.SIGQUIT)


async def started(
    settings: SettingsOf, retry_seconds: float = 30, *, socket: Path | None = None
) -> asyncio.subprocess.Process:
    """A migration job on it, or on the server with this socket."""
    ((host, port),) = settings().database.nodes if socket is None else [(str(socket), 5432)]
    arguments = (sys.executable, "-c", JOB, host, str(port), NAME, str(retry_seconds))
    return await asyncio.create_subprocess_exec(*arguments, stderr=asyncio.subprocess.PIPE)


async def job(settings: SettingsOf, retry_seconds: float = 30, *, socket: Path | None = None) -> tuple[int | None, str]:
    """The same: its exit status and what it complained of."""
    process = await started(settings, retry_seconds, socket=socket)
    _, complaint = await process.communicate()
    return process.returncode, complaint.decode()


async def version(sql: Sql) -> str | None:
    if await sql.fetchval("SELECT to_regclass('alembic_version')") is None:
        return None
    found: str = await sql.fetchval("SELECT version_num FROM alembic_version")
    return found


async def check(settings: SettingsOf) -> None:
    """What a service does first."""
    database = Database(settings(database_name=NAME).database)
    try:
        await check_migrated(database, "maker")
    finally:
        await database.close()


@pytest.mark.parametrize("denied", ["table applied_migrations", "schema public"])
async def test_a_missing_privilege_is_no_missing_migration(empty: Sql, settings: SettingsOf, denied: str) -> None:
    await empty.execute(f"{APPLIED_TABLE}; REVOKE ALL ON {denied} FROM PUBLIC")
    await empty.execute(f'ALTER DATABASE "{NAME}" SET role = pg_signal_backend')  # a role that owns nothing
    with pytest.raises(UnreadableError, match=rf"\(permission denied for {denied}\): .* check maker"):
        await check(settings)


async def test_two_jobs_at_once_migrate_once_and_both_succeed(empty: Sql, settings: SettingsOf) -> None:
    with pytest.raises(NotMigratedError, match=r"is not migrated, this service needs 0002: run python"):
        await check(settings)
    await empty.execute("SELECT pg_advisory_lock(hashtext('migrations'))")
    jobs = [asyncio.create_task(job(settings)) for _ in range(2)]
    await eventually(lambda: _waiting(empty, 2))
    assert await version(empty) is None
    await empty.execute("SELECT pg_advisory_unlock(hashtext('migrations'))")
    assert await asyncio.gather(*jobs) == [(0, ""), (0, "")]
    assert await version(empty) == "0002"
    assert await empty.fetchval("SELECT count(*) FROM outbox") == 0
    await check(settings)


async def _waiting(sql: Sql, count: int) -> bool:
    waiting = "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND NOT granted"
    return bool(await sql.fetchval(waiting) == count)


async def test_a_migration_that_fails_leaves_nothing_of_itself(empty: Sql, settings: SettingsOf) -> None:
    await empty.execute("CREATE TYPE broken AS ENUM ()")  # a table cannot have its name
    status, complaint = await job(settings)
    assert status != 0
    assert "broken" in complaint
    assert await version(empty) is None
    assert await empty.fetchval("SELECT to_regclass('things')") is None


async def test_a_migration_that_is_killed_half_way_is_made_whole_by_the_next_job(
    empty: Sql, settings: SettingsOf
) -> None:
    await empty.execute("CREATE TABLE alembic_version (version_num text PRIMARY KEY)")
    async with empty.transaction():
        await empty.execute("LOCK TABLE alembic_version IN SHARE MODE")  # a job writes to it after its first migration
        process = await started(settings)
        await eventually(lambda: _waits_for(empty, "alembic_version"))
        process.kill()
        await process.communicate()
    assert await empty.fetchval("SELECT to_regclass('things')") is None
    assert await job(settings) == (0, "")
    assert await version(empty) == "0002"


@pytest.mark.slow
async def test_a_full_disk_changes_nothing_and_is_named(small_server: Path, settings: SettingsOf) -> None:
    connection: Sql = await asyncpg.connect(host=str(small_server), user="postgres")
    await connection.execute(f'CREATE DATABASE "{NAME}"')
    ballast = small_server.parent / "ballast"
    ballast.write_bytes(bytes(shutil.disk_usage(small_server).free - LEFT_BYTES))

    status, complaint = await job(settings, retry_seconds=0.1, socket=small_server)

    assert (status, complaint.count("\n")) == (1, 1), complaint
    assert "has changed nothing" in complaint
    assert "No space left on device. Correct that, and repeat it" in complaint
    ballast.unlink()
    assert await job(settings, socket=small_server) == (0, "")
    await connection.close()


@pytest.mark.parametrize(
    ("made", "said"),
    [
        (
            "CREATE TABLE alembic_version AS SELECT '0009' AS version_num; CREATE TABLE things ()",
            "is at migration 0009, which this code does not know: nothing was changed; start the version",
        ),
        ("CREATE TABLE guests ()", "has tables that no migration has made, such as guests: nothing was changed"),
    ],
)
async def test_a_database_from_nowhere_is_left_as_it_is(empty: Sql, settings: SettingsOf, made: str, said: str) -> None:
    await empty.execute(made)
    before = await empty.fetch(RELATIONS)
    status, complaint = await job(settings)
    assert (status, complaint.count("\n")) == (1, 1)
    assert said in complaint
    assert await empty.fetch(RELATIONS) == before


async def test_a_service_does_not_start_on_an_older_database(empty: Sql, settings: SettingsOf) -> None:
    await empty.execute(APPLIED_TABLE)
    await apply(empty, "0001", "0001")
    with pytest.raises(NotMigratedError, match=r"is at migration 0001, this service needs 0002"):
        await check(settings)


async def apply(sql: Sql, revision: str, compatible_from: str) -> None:
    """As newer code does it."""
    statement = "INSERT INTO applied_migrations (revision, compatible_from) VALUES ($1, $2)"
    await sql.execute(statement, revision, compatible_from)


async def test_a_service_starts_on_a_newer_database_that_it_can_live_with_and_on_no_other(
    empty: Sql, settings: SettingsOf
) -> None:
    assert await job(settings) == (0, "")
    await apply(empty, "0003", "0002")
    await apply(empty, "0004", "0001")
    await empty.execute("UPDATE alembic_version SET version_num = '0004'")
    await check(settings)
    assert await job(settings) == (0, ""), "who rolls back runs the old job"
    await apply(empty, "0005", "0003")
    with pytest.raises(
        NotMigratedError, match=r"has migration 0005, which code before 0003 cannot .* this is 0002: start"
    ):
        await check(settings)
    status, complaint = await job(settings)
    assert (status, complaint.count("\n")) == (1, 1)
    assert "start a newer version of the maker service" in complaint


async def test_a_migration_does_not_let_others_wait_behind_it(empty: Sql, settings: SettingsOf) -> None:
    """It waits for its lock for a moment, lets those pass who have come since, and is tried again."""
    assert await job(settings) == (0, "")
    await empty.execute(
        "ALTER TABLE things DROP colour; DROP TABLE broken; UPDATE alembic_version SET version_num = '0001'"
    )
    await empty.execute("DELETE FROM applied_migrations WHERE revision = '0002'")
    other: Sql = await asyncpg.connect(
        host=settings().database.nodes[0][0], port=settings().database.nodes[0][1], user="postgres", database=NAME
    )
    async with empty.transaction():
        await empty.execute("SELECT * FROM things")
        migrating = asyncio.create_task(job(settings))
        await eventually(lambda: _waits_for(other, "things"))
        assert await other.fetchval("SELECT count(*) FROM things") == 0  # though `empty` still has its lock
        assert not migrating.done()
    assert await migrating == (0, "")
    await other.close()


async def _waits_for(sql: Sql, table: str) -> bool:
    return bool(
        await sql.fetchval("SELECT count(*) FROM pg_locks WHERE relation = $1::regclass AND NOT granted", table)
    )


async def test_a_database_that_does_not_come_is_named_with_what_to_check(settings: SettingsOf) -> None:
    database = Database(settings(database_hosts="/nowhere:1").database)
    with pytest.raises(NoDatabaseError, match=r"/nowhere:1 .*Check QS_DATABASE_HOSTS and the password"):
        await check_migrated(database, "maker")
    await database.close()


def test_a_missing_privilege_is_not_blamed_on_the_password() -> None:
    error = NoDatabaseError(OSError('permission denied for database "makers"'), "owner_password")
    assert "the role lacks CONNECT" in str(error)
    assert "owner_password" not in str(error)
