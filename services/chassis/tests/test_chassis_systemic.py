"""A broken environment parks nothing for a person, and hides no poisonous event."""

import socket
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import partial

import pytest
from chassis_broker import Broker
from chassis_calls import Call, ask, start
from chassis_kit import REFUSED, SettingsOf, Sql, contract_of, eventually
from chassis_listening import Listening, noted, parked, said
from chassis_queues import working
from chassis_relays import emitting, pending
from chassis_shop import ALONE, Shop
from prometheus_client import REGISTRY
from pydantic import SecretStr
from sqlalchemy import text
from sqlalchemy.exc import DBAPIError

from chassis.data import Database, SystemicError, Transaction
from chassis.data.ids import uuid7
from chassis.data.systemic import Activity, cause_of
from chassis.messaging.broker import Publisher
from chassis.messaging.link import BROKER_ERRORS, BrokerSettings, Link
from chassis.messaging.publishing.relay import Relay

ROW_POLICY = """
    CREATE TEMPORARY TABLE secured (n int); ALTER TABLE secured ENABLE ROW LEVEL SECURITY;
    GRANT INSERT ON secured TO pg_monitor; SET LOCAL ROLE pg_monitor; INSERT INTO secured VALUES (1)
"""


@pytest.fixture
def listening(broker: Broker) -> Listening:
    return Listening(broker.name)


@asynccontextmanager
async def missing(sql: Sql, table: str) -> AsyncIterator[None]:
    """Inside, this table is not there."""
    await sql.execute(f"ALTER TABLE {table} RENAME TO gone")
    try:
        yield
    finally:
        await sql.execute(f"ALTER TABLE gone RENAME TO {table}")


async def has(database: Database, activity: Activity, cause: str | None) -> bool:
    return database.faults[activity].cause == cause


async def is_noted(sql: Sql, words: list[str]) -> bool:
    return sorted(await noted(sql)) == sorted(words)


async def was_called(listening: Listening, word: str, times: int) -> bool:
    return listening.calls[word] >= times


def shown(activity: str, cause: str) -> float | None:
    return REGISTRY.get_sample_value("systemic_fault", {"activity": activity, "cause": cause})


@pytest.mark.parametrize(
    ("statements", "cause"),
    [
        ("SET LOCAL ROLE pg_monitor; UPDATE notes SET word = ''", "rights"),
        ("SELECT FROM nowhere", "schema"),
        ("SELECT nothing FROM notes", "schema"),
        ("SELECT current_setting('no.such')", "schema"),
        ("SET TRANSACTION READ ONLY; DELETE FROM notes", "read_only"),
        ("DO $$ BEGIN RAISE EXCEPTION USING ERRCODE = '53100';END $$", "resources"),
        (f"INSERT INTO notes (subject, word) VALUES (gen_random_uuid(), '{REFUSED}')", None),  # noqa: S608  a constant
        ("SELECT 1 / 0", None),
        (ROW_POLICY.replace(";\n", "; "), None),
    ],
)
async def test_an_error_is_systemic_only_if_no_row_can_cause_it(
    database: Database, statements: str, cause: str | None
) -> None:
    with pytest.raises(DBAPIError) as caught:
        async with database.transaction("test") as transaction:
            for statement in statements.split("; "):
                await transaction.execute(text(statement))
    assert cause_of(caught.value) == cause


async def test_a_consumer_that_cannot_write_its_inbox_pauses_and_says_so_once(
    database: Database,
    settings: SettingsOf,
    broker: Broker,
    partition: str,
    sql: Sql,
    listening: Listening,
    capsys: pytest.CaptureFixture[str],
) -> None:
    subject = uuid7()
    events = [*said("a", "b", subject=subject), *said("park"), *said("c", subject=subject)]
    async with working(listening.consumer, database, settings(), partition):
        async with missing(sql, "inbox"):
            await broker.put(partition, *events)
            await eventually(partial(has, database, "consumer", "schema"))
            await eventually(partial(broker.holds, partition, len(events)))
            assert database.faults["consumer"].describe() == 'schema: relation "inbox" does not exist'
            assert shown("consumer", "schema") == 1
            assert not listening.calls
        await eventually(partial(is_noted, sql, ["a", "b", "c"]))
        await broker.put(partition, *said("last"))
        await eventually(partial(is_noted, sql, ["a", "b", "c", "last"]))
        assert shown("consumer", "schema") == 0
    assert await noted(sql) == ["a", "b", "c", "last"]
    assert await parked(sql) == [(events[2].id, "ParkError: impossible")]
    assert await sql.fetchval("SELECT count(*) FROM suspects") == 0, "the broker has counted the tries"
    assert capsys.readouterr().out.count(": a systemic fault") == 1


async def test_a_consumer_that_can_write_its_inbox_goes_on_and_needs_no_person_after_the_repair(
    database: Database, settings: SettingsOf, broker: Broker, partition: str, sql: Sql, listening: Listening
) -> None:
    events = [*said("a", "b", subject=uuid7()), *said("c")]
    async with working(listening.consumer, database, settings(), partition):
        async with missing(sql, "notes"):
            await broker.put(partition, *events)
            await eventually(partial(was_called, listening, "c", 4))
            assert await sql.fetchval("SELECT count(*) FROM inbox") == len(events)
            assert await has(database, "consumer", None)
        await eventually(partial(is_noted, sql, ["a", "b", "c"]))
    assert await parked(sql) == []


async def test_an_outcome_waits_for_the_repair_and_no_call_is_made_twice_or_begun_past_a_limit(
    database: Database, settings: SettingsOf, sql: Sql
) -> None:
    call = Call()

    async with start(database, call, settings()) as runner:
        runner.results.max_held = 1
        async with missing(sql, "notes"):
            await ask(database)
            await eventually(partial(has, database, "effects", "schema"))
            until = await sql.fetchval("SELECT leased_until FROM effects")
            await eventually(lambda: sql.fetchval("SELECT leased_until > $1 FROM effects", until))
            await ask(database)
            await runner.polling.step()
            assert await sql.fetchval("SELECT sum(attempt) FROM effects") == 1
        await eventually(partial(is_noted, sql, ["ok", "ok"]))
        await eventually(partial(has, database, "effects", None))
    assert len(call.performed) == 2
    assert await parked(sql) == []


async def test_the_relay_names_its_fault_and_publishes_after_the_repair(
    database: Database, sql: Sql, broker: Broker, publisher: Publisher, queue: str
) -> None:
    relay = Relay(contract_of(broker.name), database, publisher)
    relay.handover.seconds = 0
    await emitting(database, 1)
    async with missing(sql, "outbox_blocked"):
        with pytest.raises(DBAPIError):
            await relay._step()
        assert shown("relay", "schema") == 1
    await relay._step()
    assert (shown("relay", "schema"), await pending(sql), len(await broker.take(queue))) == (0, 0, 1)


async def test_a_request_is_told_to_try_again_and_succeeds_after_the_repair(
    shop: Shop, database: Database, sql: Sql
) -> None:
    async with missing(sql, "things"):
        for answer in (await shop.make(), await shop.ask("GET", "/things")):
            assert (answer.status, answer.headers["retry-after"]) == (503, "2")
            assert "things" not in answer.body["detail"]
        assert await has(database, "http", None)
        for _ in range(4):
            await shop.ask("GET", "/things")
        assert await has(database, "http", "schema")
    assert (await shop.make()).status == 201
    database.faults["http"].end()


async def test_a_request_does_not_wait_for_a_read_only_server_as_long_as_for_a_failover(
    shop: Shop, database: Database
) -> None:
    async def read_only(transaction: Transaction) -> None:
        await transaction.execute(text("SET TRANSACTION READ ONLY"))

    database.systemic_seconds = 0
    shop.plan(database, *[read_only] * 5)
    assert [(await shop.make(key, path=ALONE)).status for key in "abcde"] == [503] * 5
    assert await has(database, "http", "read_only")
    database.faults["http"].report(SystemicError("again"), seconds=0)
    await eventually(partial(has, database, "http", None))


async def test_a_request_does_not_wait_for_a_locked_table_as_long_as_for_a_failover(
    shop: Shop, database: Database, sql: Sql
) -> None:
    async def impatient(transaction: Transaction) -> None:
        await transaction.access.fetch(text("SET LOCAL lock_timeout = 1"), {})  # without an autoflush

    database.systemic_seconds = 0
    shop.plan(database, impatient, impatient)
    async with sql.transaction():
        await sql.execute("LOCK TABLE things")
        answer = await shop.make(path=ALONE)
    assert (answer.status, answer.body["detail"]) == (503, "a row or table is locked by another transaction; try again")
    assert shop.plans.acts == [impatient]


async def test_a_broker_that_is_away_is_raised_and_not_logged_by_the_library(caplog: pytest.LogCaptureFixture) -> None:
    with socket.socket() as deaf:
        deaf.bind(("127.0.0.1", 0))
        settings = BrokerSettings(host="127.0.0.1", port=deaf.getsockname()[1], user="u", password=SecretStr("p"))
        with pytest.raises(BROKER_ERRORS):
            await Link.opened(settings, "away", "consume")
    assert caplog.messages == []
