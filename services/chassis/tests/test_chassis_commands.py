"""Commands that arrive together share a transaction, and nothing else: each has its own outcome."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import UTC, datetime
from functools import partial
from uuid import UUID

import pytest
from chassis_kit import PATIENCE_SECONDS, REFUSED, SettingsOf, Sql, Thing, eventually, make, round_trips
from chassis_shop import Act, Answer, Shop, crash, nothing, open_shop, refuse
from chassis_wire import Wire
from sqlalchemy import text
from starlette.responses import Response

from chassis.data import Changes, consistency
from chassis.data.database import Cause, Database, Transaction
from chassis.data.group import Group
from chassis.data.ids import uuid7
from chassis.data.writes import Write
from chassis.http.commands import BATCH, Command, Commands
from chassis.http.idempotency import Key
from chassis.messaging.publishing.outbox import emitted
from quicksand.clients.tokens import Tokens

IN_USE = "SELECT pg_advisory_xact_lock(hashtextextended($1, hashtextextended($2, 0)))"
TRANSACTIONS = "SELECT count(DISTINCT CAST(xmin AS text)) FROM things"


@pytest.fixture(scope="module")
async def open_once(settings: SettingsOf, tokens: Tokens) -> AsyncIterator[Shop]:
    database = Database(settings().database)
    async with open_shop(settings(rate_burst=10_000), database, tokens) as shop:
        yield shop
    await database.close()


@pytest.fixture
def shop(open_once: Shop, database: Database) -> Shop:
    open_once.plan(database)
    return open_once


def noting(word: str) -> Act:
    """An attempt that also writes this note: `held` lets the COMMIT wait for the test."""

    async def note(_: Transaction) -> Write:
        return Write(f"note_{word}", f"INSERT INTO notes (subject, word) VALUES (gen_random_uuid(), '{word}')", {})  # noqa: S608  a word of the test

    async def act(transaction: Transaction) -> None:
        transaction.defer(note)

    return act


@asynccontextmanager
async def while_another_commits(shop: Shop, sql: Sql) -> AsyncIterator[None]:
    """What is sent in this block arrives while a transaction is under way. The first plan must be `noting("held")`."""
    await sql.execute("SELECT pg_advisory_lock(7)")
    first = asyncio.create_task(shop.make("first"))
    try:
        await eventually(lambda: _commit_waits(sql))
        yield
    finally:
        await sql.execute("SELECT pg_advisory_unlock(7)")
    assert (await first).status == 201


async def _commit_waits(sql: Sql) -> bool:
    return bool(await sql.fetchval("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND NOT granted"))


async def together(shop: Shop, sql: Sql, *keys: str, path: str = "/things") -> list[Answer]:
    """Send a command for each key so that they share one transaction. Returns their answers."""
    async with while_another_commits(shop, sql):
        asked = []
        for key in keys:
            asked.append(asyncio.create_task(shop.make(key, path=path)))
            await eventually(partial(_wait, shop, len(asked)))
    return await asyncio.gather(*asked)


async def _wait(shop: Shop, count: int) -> bool:
    return len(shop.shared.get(Commands)._waiting) == count


async def test_commands_that_arrive_during_a_transaction_share_the_next_one(
    shop: Shop, database: Database, sql: Sql
) -> None:
    shop.plan(database, noting("held"))
    answers = await together(shop, sql, *map(str, range(10)))
    assert {answer.status for answer in answers} == {201}
    assert len({answer.body["id"] for answer in answers}) == 10
    assert await sql.fetchval("SELECT count(*) FROM things") == 11
    assert await sql.fetchval(TRANSACTIONS) == 2


async def test_a_transaction_has_a_limited_number_of_commands(shop: Shop, database: Database, sql: Sql) -> None:
    shop.plan(database, noting("held"))
    answers = await together(shop, sql, *map(str, range(BATCH + 1)))
    assert {answer.status for answer in answers} == {201}
    assert await sql.fetchval(TRANSACTIONS) == 3


async def test_under_load_the_next_transaction_waits_for_more_commands(
    shop: Shop, database: Database, sql: Sql, monkeypatch: pytest.MonkeyPatch
) -> None:
    pacing = shop.shared.get(Commands).pacing
    monkeypatch.setattr("chassis.runtime.pacing.MAX_DELAY_SECONDS", 3.0)
    shop.plan(database, noting("held"))
    async with while_another_commits(shop, sql):
        monkeypatch.setattr(pacing, "_delay_seconds", lambda: 3.0)
        second = asyncio.create_task(shop.make("second"))
        await eventually(partial(_wait, shop, 1))
    assert {answer.status for answer in (await shop.make("third"), await second)} == {201}
    assert await sql.fetchval(TRANSACTIONS) == 2


async def test_a_lone_command_starts_at_once(shop: Shop, database: Database) -> None:
    async def respond(_: Changes) -> Response:
        return Response()

    command = Command(Key("somebody", "POST /", "key", uuid7(), b""), Cause.new(), respond)
    asking = asyncio.create_task(shop.shared.get(Commands).answer(command))
    for _ in range(3):  # turns of the event loop, in which no time passes
        await asyncio.sleep(0)
    assert database.engines["api"].pool.checkedout() == 1
    assert (await asking).status_code == 200


FAILED: dict[str, tuple[int, list[Act]]] = {
    "refused": (409, [refuse]),
    "a bug": (500, [crash]),
    # All three fail with it, and each is tried again alone.
    "refused by the database": (500, [noting(REFUSED), nothing, nothing, noting(REFUSED)]),
}


@pytest.mark.parametrize("name", FAILED)
async def test_a_command_that_fails_leaves_nothing_and_its_neighbours_are_committed(
    shop: Shop, database: Database, sql: Sql, name: str
) -> None:
    status, acts = FAILED[name]
    shop.plan(database, noting("held"), nothing, *acts)
    answers = await together(shop, sql, "a", "b", "c")
    assert [answer.status for answer in answers] == [201, status, 201]
    made = {UUID(answer.body["id"]) for answer in answers if answer.status == 201}
    assert made < {row["id"] for row in await sql.fetch("SELECT id FROM things")}
    assert await sql.fetchval("SELECT count(*) FROM things") == 3
    assert await sql.fetchval("SELECT count(*) FROM outbox") == 3
    assert await sql.fetchval("SELECT array_agg(key ORDER BY key) FROM idempotency") == ["a", "c", "first"]


async def test_when_all_are_refused_nothing_is_committed(shop: Shop, database: Database, sql: Sql) -> None:
    shop.plan(database, noting("held"), refuse, refuse)
    assert [answer.status for answer in await together(shop, sql, "a", "b")] == [409, 409]
    assert await sql.fetchval("SELECT count(*) FROM idempotency") == 1


async def test_duplicates_share_no_transaction_and_the_second_gets_the_answer_of_the_first(
    shop: Shop, sql: Sql, database: Database
) -> None:
    shop.plan(database, noting("held"))
    answers = await together(shop, sql, "a", "a", "b", "a")
    assert [answer.headers.get("idempotent-replayed") for answer in answers] == [None, "true", None, "true"]
    assert answers[0].raw == answers[1].raw == answers[3].raw
    assert await sql.fetchval("SELECT count(*) FROM things") == 3
    assert await sql.fetchval("SELECT seen FROM idempotency WHERE key = 'a'") == 3


async def test_only_its_duplicate_waits_for_a_command_of_another_instance(
    shop: Shop, settings: SettingsOf, tokens: Tokens, sql: Sql, database: Database
) -> None:
    shop.plan(database, noting("held"))
    async with open_shop(settings(rate_burst=10_000), database, tokens) as other:
        async with while_another_commits(shop, sql):
            duplicate = asyncio.create_task(other.make("first"))
            assert {(await other.make(key)).status for key in "abcde"} == {201}
            assert not duplicate.done()
        answer = await duplicate
    assert (answer.status, answer.headers.get("idempotent-replayed")) == (201, "true")
    assert await sql.fetchval("SELECT count(*) FROM things") == 6


async def test_a_duplicate_does_not_wait_for_ever(
    shop: Shop, sql: Sql, database: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("chassis.http.commands.MAX_BUSY_SECONDS", 0.2)
    shop.plan(database)
    async with sql.transaction():
        await sql.execute(IN_USE, "first", "somebody POST /things")
        answer = await shop.make("first")
    assert (answer.status, answer.headers["retry-after"]) == (503, "2")
    assert "still being processed" in answer.body["detail"]


async def test_the_duplicate_of_a_command_in_its_own_transaction_holds_up_no_other(
    shop: Shop, sql: Sql, database: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("chassis.http.commands.MAX_BUSY_SECONDS", 0.2)
    alone, ended = asyncio.Event(), asyncio.Event()

    async def lock(changes: Changes) -> None:
        await changes.locked(Thing, uuid7())
        alone.set()
        await ended.wait()

    shop.plan(database, lock, lock)
    first = asyncio.create_task(shop.make("locks"))
    try:
        await asyncio.wait_for(alone.wait(), PATIENCE_SECONDS)
        duplicate, other = await asyncio.wait_for(
            asyncio.gather(shop.make("locks"), shop.make("other")), PATIENCE_SECONDS
        )
    finally:
        ended.set()
    assert "still being processed" in duplicate.body["detail"]
    assert (other.status, (await first).status) == (201, 201)


async def test_a_commit_whose_answer_was_lost_counts_for_each_command(
    shop: Shop, wired: Database, wire: Wire, sql: Sql
) -> None:
    shop.plan(wired, noting("held"))
    async with while_another_commits(shop, sql):
        asked = [asyncio.create_task(shop.make(key)) for key in "abc"]
        await eventually(lambda: _wait(shop, 3))
        wire.lose_answer_to(b"COMMIT")
    answers = await asyncio.gather(*asked)
    assert wire.lost == 1
    assert [(answer.status, answer.headers.get("idempotent-replayed")) for answer in answers] == [(201, None)] * 3
    made = {UUID(answer.body["id"]) for answer in answers}
    assert made < {row["id"] for row in await sql.fetch("SELECT id FROM things")}
    assert await sql.fetchval("SELECT count(*) FROM things") == 4
    assert await sql.fetchval("SELECT array_agg(DISTINCT seen) FROM idempotency WHERE key <> 'first'") == [2]


async def test_a_request_that_is_cancelled_takes_nobody_along(shop: Shop, database: Database, sql: Sql) -> None:
    reached, go_on = asyncio.Event(), asyncio.Event()

    async def wait(_: Changes) -> None:
        reached.set()
        await go_on.wait()

    async def made(changes: Changes) -> Response:
        await wait(changes)
        return Response()

    commands = shop.shared.get(Commands)
    keys = [Key("somebody", "POST /", key, uuid7(), b"") for key in "abc"]
    asking = [asyncio.create_task(commands.answer(Command(key, Cause.new(), made))) for key in keys]
    await reached.wait()
    asking[1].cancel()
    go_on.set()
    first, second, third = await asyncio.gather(*asking, return_exceptions=True)
    assert isinstance(first, Response)
    assert isinstance(second, asyncio.CancelledError)
    assert isinstance(third, Response)
    assert await sql.fetchval("SELECT count(*) FROM idempotency WHERE status = 200") == 3


async def test_each_command_keeps_its_correlation_id_and_gets_the_token_of_the_commit(
    shop: Shop, database: Database, sql: Sql
) -> None:
    shop.plan(database, noting("held"))
    ids = [uuid7() for _ in range(3)]
    async with while_another_commits(shop, sql):
        asked = [asyncio.create_task(shop.make(str(id_), **{"X-Correlation-Id": str(id_)})) for id_ in ids]
        await eventually(lambda: _wait(shop, 3))
    answers = await asyncio.gather(*asked)
    (token,) = {answer.headers["x-consistency-token"] for answer in answers}
    assert consistency.TOKEN.fullmatch(token)
    told = {row["subject"]: row["correlation_id"] for row in await sql.fetch("SELECT * FROM outbox")}
    assert [told[UUID(answer.body["id"])] for answer in answers] == ids


async def test_listeners_hear_of_each_command_that_was_committed(shop: Shop, database: Database, sql: Sql) -> None:
    heard: list[UUID] = []
    database.listeners.append(lambda session: heard.extend(emission.subject for emission in emitted(session)))
    shop.plan(database, noting("held"), nothing, refuse, nothing)
    await together(shop, sql, "a", "b", "c")
    assert sorted(heard) == [row["id"] for row in await sql.fetch("SELECT id FROM things ORDER BY id")]
    assert len(heard) == 3


async def test_reads_that_are_asked_for_together_are_one_query(database: Database, sql: Sql) -> None:
    async with database.command() as transaction:
        ids = [make(transaction).id for _ in range(3)]
    with round_trips() as statements:
        async with database.command() as transaction:
            transaction.now = datetime.now(UTC)
            group = Group(transaction)
            members = [group.join(Cause.new()) for _ in ids]
            found = await asyncio.gather(
                *(member.find(Thing, [id_, uuid7()]) for member, id_ in zip(members, ids, strict=True))
            )
    assert [list(rows) for rows in found] == [[id_] for id_ in ids]
    assert len(statements) == 1


async def test_a_command_that_locks_a_row_gets_a_transaction_of_its_own(
    shop: Shop, database: Database, sql: Sql
) -> None:
    known = UUID((await shop.make("known")).body["id"])

    async def relabel(changes: Changes) -> None:
        thing = await changes.locked(Thing, known)
        thing.label += "!"

    shop.plan(database, noting("held"), nothing, relabel, nothing, relabel)
    answers = await together(shop, sql, "a", "locks", "b")
    assert [answer.status for answer in answers] == [201] * 3
    assert (await shop.make("locks")).headers["idempotent-replayed"] == "true"
    assert await sql.fetchval("SELECT label FROM things WHERE id = $1", known) == "!"
    assert await sql.fetchval("SELECT count(*) FROM things") == 5


async def test_a_command_that_runs_statements_of_its_own_is_told_to_do_so_alone(shop: Shop, database: Database) -> None:
    async def read(changes: Changes) -> None:
        with pytest.raises(AttributeError, match="take a `Transaction`, and use"):
            await changes.execute(text("SELECT 1"))  # type: ignore[attr-defined]

    shop.plan(database, read)
    assert (await shop.make()).status == 201
