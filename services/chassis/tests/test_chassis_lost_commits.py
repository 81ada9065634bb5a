"""What may have been committed is never run again, unless it is declared idempotent."""

from contextlib import nullcontext, suppress
from pathlib import Path

import pytest
from chassis_kit import Note
from chassis_site import site
from chassis_wire import wire_to_port, wire_to_postgres
from fastapi import APIRouter
from sqlalchemy import text
from sqlalchemy.exc import DBAPIError
from structlog.testing import capture_logs

from chassis.data import Database
from chassis.data.ids import uuid7
from chassis.http import CurrentQuery, CurrentTransaction, Http, ServiceRoute, provided

COUNT, AFTERWARDS = "SELECT count(*) FROM notes", text("SELECT 1 AS afterwards")


@pytest.fixture
async def wire(lone_settings, tmp_path):
    [(host, port)] = lone_settings.nodes
    is_socket = host.startswith("/")
    async with wire_to_postgres(tmp_path, Path(host), port) if is_socket else wire_to_port(port) as wire:
        wire.hosts = f"{tmp_path}:{port}" if is_socket else f"127.0.0.1:{wire.port}"
        yield wire


@pytest.fixture
async def wired(lone_settings, lone_sql, wire):
    database = Database(lone_settings.model_copy(update={"hosts": wire.hosts}))
    yield database
    await database.close()


async def write(transaction: CurrentTransaction) -> None:
    transaction.session.add(Note(subject=uuid7(), word="once"))


async def commits_its_session(transaction: CurrentTransaction) -> None:
    await write(transaction)
    await transaction.session.commit()
    await transaction.execute(AFTERWARDS)


async def commits_its_connection(transaction: CurrentTransaction) -> None:
    await write(transaction)
    await transaction.session.flush()
    await (await transaction.session.connection()).commit()
    raise ConnectionError


async def opens_a_transaction(query: CurrentQuery, database: Database = provided(Database)) -> None:  # noqa: B008  FastAPI's way
    async with database.transaction("own") as transaction:
        await write(transaction)
    await query.scalar(AFTERWARDS)


async def writes_by_fetch(database: Database = provided(Database)) -> None:  # noqa: B008  likewise
    await database.fetch(text("INSERT INTO notes (subject, word) VALUES (gen_random_uuid(), 'once')"))
    await database.fetch(AFTERWARDS)


async def fails_after_its_commit(transaction: CurrentTransaction) -> None:
    await commits_its_session(transaction)
    raise ZeroDivisionError


def serving(database, endpoint):
    router = APIRouter(route_class=ServiceRoute)
    router.post("/")(endpoint)
    return site(database, Http(router))


@pytest.mark.parametrize(
    ("endpoint", "lost", "status"),
    [
        (write, b"COMMIT;", 503),
        (commits_its_session, b"afterwards", 503),
        (commits_its_connection, b"", 503),
        (opens_a_transaction, b"afterwards", 503),
        (writes_by_fetch, b"afterwards", 503),
        (fails_after_its_commit, b"", 500),
    ],
)
async def test_a_request_that_may_have_committed_runs_once_and_says_so(wired, wire, lone_sql, endpoint, lost, status):
    async with serving(wired, endpoint) as client:
        wire.lose_answer_to(lost)
        response = await client.post("/")
        assert (response.status, await lone_sql.fetchval(COUNT)) == (status, 1)
        assert "may have taken effect" in await response.text()
        assert "Retry-After" not in response.headers


async def test_the_clients_retry_with_its_key_learns_the_outcome(wired, wire, lone_sql):
    async with serving(wired, write) as client:
        wire.lose_answer_to(b"COMMIT;")
        statuses = [(await client.post("/", headers={"Idempotency-Key": "key"})).status for _ in range(2)]
    assert (statuses, await lone_sql.fetchval(COUNT)) == ([503, 200], 1)


async def test_a_commit_that_the_server_has_rolled_back_is_retried(lone, lone_sql):
    await lone_sql.execute("""
        CREATE SEQUENCE commits;
        CREATE FUNCTION conflict() RETURNS trigger LANGUAGE plpgsql AS
            'BEGIN IF nextval(''commits'') = 1 THEN RAISE serialization_failure; END IF; RETURN NULL; END';
        CREATE CONSTRAINT TRIGGER conflict AFTER INSERT ON notes INITIALLY DEFERRED
            FOR EACH ROW EXECUTE FUNCTION conflict()
    """)
    try:
        async with serving(lone, write) as client:
            assert (await client.post("/")).status == 200
        assert [await lone_sql.fetchval(each) for each in (COUNT, "SELECT last_value FROM commits")] == [1, 2]
    finally:
        await lone_sql.execute("DROP FUNCTION conflict CASCADE; DROP SEQUENCE commits")


async def test_a_route_that_swallows_a_failed_statement_reports_no_success(lone):
    async def swallows(transaction: CurrentTransaction) -> None:
        await write(transaction)
        with suppress(DBAPIError):
            await transaction.execute(text("SELECT 1 / 0"))

    async with serving(lone, swallows) as client:
        with capture_logs() as lines:
            assert (await client.post("/")).status == 500
    assert ["begin_nested" in str(line["exc_info"]) for line in lines if "exc_info" in line] == [True]


@pytest.mark.parametrize("idempotent", [False, True])
async def test_retrying_repeats_a_lost_commit_only_for_an_idempotent_block(wired, wire, lone_sql, idempotent):
    wire.lose_answer_to(b"COMMIT;")
    with nullcontext() if idempotent else pytest.raises(DBAPIError, match="pass `idempotent=True`"):
        async for attempt in wired.retrying(idempotent=idempotent):
            with attempt:
                async with wired.transaction("test") as transaction:
                    await write(transaction)
    assert await lone_sql.fetchval(COUNT) == 1 + idempotent
