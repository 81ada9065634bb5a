"""Upkeep: gauges that tell what the database holds, days made ahead, and nothing kept for longer than promised."""

import asyncio
from datetime import date, timedelta
from uuid import UUID

import pytest
from chassis_calls import ask
from chassis_kit import PATIENCE_SECONDS, Sql, eventually, maintenance_of, make, make_days
from chassis_listening import Listening, said
from chassis_wire import Wire
from prometheus_client import REGISTRY
from sqlalchemy.exc import DBAPIError

from chassis.data.connect import NoNodeError
from chassis.data.database import Database
from chassis.data.ids import uuid7
from chassis.effects.part import sample
from chassis.schema.days import DAYS_AHEAD

GAUGES = (
    "outbox_pending_events",
    "outbox_blocked_subjects",
    "parked_messages",
    "quarantined_subjects",
)


def id_of(hours: int) -> UUID:
    """An id that was made so many hours ago."""
    return UUID(int=uuid7().int - (hours * 3_600_000 << 80))


def shown() -> dict[str, float]:
    return {name: REGISTRY.get_sample_value(name) or 0 for name in GAUGES}


async def test_the_gauges_show_what_the_database_holds(database: Database, sql: Sql) -> None:
    upkeep = maintenance_of(database)
    await upkeep._sample()
    await sample(database, ["ring"])
    assert REGISTRY.get_sample_value("effects_pending", {"kind": "ring"}) == 0
    assert shown() == dict.fromkeys(GAUGES, 0)
    assert REGISTRY.get_sample_value("outbox_oldest_age_seconds") == 0
    async with database.command() as transaction:
        make(transaction, "a", "b")
    await Listening("alone").process(database, said("park"))
    await sql.execute("UPDATE outbox SET created_at = now() - interval '1 minute'")
    await upkeep._sample()
    assert shown() == {
        **dict.fromkeys(GAUGES, 0),
        "outbox_pending_events": 2,
        "parked_messages": 1,
        "quarantined_subjects": 1,
    }
    assert REGISTRY.get_sample_value("outbox_oldest_age_seconds") == pytest.approx(60, abs=5)


async def test_only_a_database_that_stays_away_makes_a_service_unready(wired: Database, wire: Wire) -> None:
    upkeep = maintenance_of(wired)
    seen = [upkeep.reachable]
    await upkeep._sample()
    wire.down()
    with pytest.raises((NoNodeError, DBAPIError)):
        await upkeep._sample()
    seen.append(upkeep.reachable)
    upkeep.unreachable_seconds = 0
    seen.append(upkeep.reachable)
    upkeep.unreachable_seconds = PATIENCE_SECONDS
    async with wire:
        await upkeep._sample()
        seen.append(upkeep.reachable)
        await wired.close()
    assert seen == [False, True, False, True]


async def test_days_are_made_ahead(database: Database, sql: Sql) -> None:
    last = date.today() + timedelta(DAYS_AHEAD - 1)  # noqa: DTZ011  the server's day: it is on this machine
    await sql.execute(f"DROP TABLE outbox_{last:%Y%m%d}, inbox_{last:%Y%m%d}")
    await maintenance_of(database)._maintain()
    for table in ("outbox", "inbox"):
        assert await sql.fetchval("SELECT to_regclass($1)::text", f"{table}_{last:%Y%m%d}")


async def test_old_days_are_dropped_once_nobody_uses_their_table_and_nobody_waits_behind_that(
    database: Database, sql: Sql
) -> None:
    await make_days(sql, date(2001, 1, 1), 1)
    async with sql.transaction():
        await sql.execute("SELECT FROM outbox; SELECT FROM inbox")  # as a transaction that takes long
        keeping = asyncio.create_task(maintenance_of(database)._maintain())
        async with asyncio.timeout(PATIENCE_SECONDS):
            while not keeping.done():
                async with database.command() as transaction:
                    make(transaction, "written meanwhile")
        await keeping
        assert await _days_of(sql, 2001) == ["inbox_20010101", "outbox_20010101"]
    await maintenance_of(database)._maintain()
    assert await _days_of(sql, 2001) == []


async def _days_of(sql: Sql, year: int) -> list[str]:
    names = "SELECT relname FROM pg_class WHERE relkind = 'r' AND relname LIKE '%\\_' || $1 || '____' ORDER BY relname"
    return [row["relname"] for row in await sql.fetch(names, str(year))]


async def test_what_is_slow_to_delete_holds_up_nobody(database: Database, sql: Sql) -> None:
    await make_days(sql, date(2001, 1, 1), 1)
    await sql.execute("INSERT INTO suspects (id, tried_at) VALUES ($1, '2001-01-01')", uuid7())
    async with sql.transaction():
        await sql.execute("SELECT FROM suspects FOR UPDATE")
        keeping = asyncio.create_task(maintenance_of(database)._maintain())
        await eventually(lambda: _waits_for_a_row(sql))
        async with asyncio.timeout(PATIENCE_SECONDS), database.command() as transaction:
            make(transaction, "written meanwhile")
        assert not keeping.done()
        assert await sql.fetchval("SELECT count(*) FROM outbox") == 1
    await keeping
    assert await _days_of(sql, 2001) == []


async def test_what_missed_its_day_is_dropped_too_unless_it_is_not_published(database: Database, sql: Sql) -> None:
    for id_, published in enumerate((True, False), start=1):
        await sql.execute(
            "INSERT INTO outbox (id, shard, type, subject, sequence, data, correlation_id, published_at)"
            " VALUES ($1, 0, 't', $1, 1, '{}', $1, CASE WHEN $2 THEN date '2001-01-02' END)",
            *(UUID(int=id_), published),
        )
    await maintenance_of(database)._maintain()
    assert [row["id"] for row in await sql.fetch("SELECT id FROM outbox")] == [UUID(int=2)]


async def _waits_for_a_row(sql: Sql) -> bool:
    waiting = "SELECT count(*) FROM pg_locks WHERE locktype = 'transactionid' AND NOT granted"
    return bool(await sql.fetchval(waiting))


async def test_a_day_with_an_event_that_is_not_published_is_kept(database: Database, sql: Sql) -> None:
    await make_days(sql, date(2001, 1, 1), 2)
    for day, published in ((1, False), (2, True)):
        await sql.execute(
            "INSERT INTO outbox (id, shard, type, subject, sequence, data, correlation_id, published_at)"
            " SELECT id, 0, 't', id, 1, '{}', id, CASE WHEN $2 THEN date '2001-01-02' END"
            " FROM day_floor(make_date(2001, 1, $1)) AS id",
            *(day, published),
        )
    await maintenance_of(database)._maintain()
    assert await _days_of(sql, 2001) == ["outbox_20010101"]
    await sql.execute("UPDATE outbox SET published_at = '2001-01-02'")
    await maintenance_of(database)._maintain()
    assert await _days_of(sql, 2001) == []


ROWS = {
    "idempotency": (
        7,
        "(caller, route, key, command_id, request_hash, created_at)",
        "'c', 'r', CAST($1 AS uuid)::text, $1, ''",
    ),
    "suspects": (1, "(id, tried_at)", "$1"),
    "effects": (
        30,
        "(id, kind, subject, aggregate_id, payload, partition, correlation_id, done_at)",
        "$1, 'kind', $1, $1, '{}', 0, $1",
    ),
}


@pytest.mark.parametrize("table", ROWS)
async def test_what_is_old_enough_is_forgotten_and_not_earlier(database: Database, sql: Sql, table: str) -> None:
    days, columns, values = ROWS[table]
    ages = {hours: id_of(hours) for hours in (24 * days - 1, 24 * days + 1)}
    for hours, id_ in ages.items():
        statement = f"INSERT INTO {table} {columns} VALUES ({values}, now() - make_interval(hours => $2))"  # noqa: S608
        await sql.execute(statement, id_, hours)
    await maintenance_of(database)._maintain()
    key = "command_id" if table == "idempotency" else "id"
    left = [row["id"] for row in await sql.fetch(f"SELECT {key} AS id FROM {table}")]  # noqa: S608
    assert left == [ages[24 * days - 1]]


@pytest.mark.parametrize("table", ROWS)
async def test_old_rows_are_deleted_in_batches(
    lone: Database, lone_sql: Sql, table: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("chassis.schema.deleting.BATCH", 2)
    _, columns, values = ROWS[table]
    old = f"INSERT INTO {table} {columns} VALUES ({values}, '2001-01-01')"  # noqa: S608
    await lone_sql.executemany(old, [(id_of(10_000 - number),) for number in range(5)])
    count = f"SELECT count(*) FROM {table}"  # noqa: S608
    async with lone_sql.transaction():
        await lone_sql.execute(f"SELECT FROM {table} ORDER BY ctid DESC LIMIT 1 FOR UPDATE")
        keeping = asyncio.create_task(maintenance_of(lone)._maintain())
        await eventually(lambda: _waits_for_a_row(lone_sql))
        assert await lone_sql.fetchval(count) == 1
    await keeping
    assert await lone_sql.fetchval(count) == 0


async def test_an_old_effect_that_was_done_lately_is_kept(lone: Database, lone_sql: Sql) -> None:
    _, columns, values = ROWS["effects"]
    await lone_sql.execute(f"INSERT INTO effects {columns} VALUES ({values}, now())", id_of(10_000))  # noqa: S608
    await maintenance_of(lone)._maintain()
    assert await lone_sql.fetchval("SELECT count(*) FROM effects") == 1


async def test_an_effect_that_is_not_done_is_never_forgotten(database: Database, sql: Sql) -> None:
    await ask(database)
    await sql.execute("UPDATE effects SET id = $1, created_at = now() - interval '1 year'", id_of(24 * 365))
    await maintenance_of(database)._maintain()
    assert await sql.fetchval("SELECT count(*) FROM effects") == 1


async def test_an_effect_that_is_parked_is_kept_for_its_replay(database: Database, sql: Sql) -> None:
    await ask(database, count=2)
    await sql.execute("UPDATE effects SET done_at = now() - interval '1 year', outcome = 'parked'")
    await sql.execute("UPDATE effects SET id = CAST('0000' || substr(CAST(id AS text), 5) AS uuid)")
    waiting = await sql.fetchval("SELECT id FROM effects LIMIT 1")
    await sql.execute(
        "INSERT INTO parked (id, source, type, body, reason) VALUES ($1, 'effect', 'call', '', 'refused')", waiting
    )
    await maintenance_of(database)._maintain()
    assert [row["id"] for row in await sql.fetch("SELECT id FROM effects")] == [waiting]


async def test_a_session_that_froze_in_the_middle_of_a_statement_is_ended(database: Database) -> None:
    maintenance = maintenance_of(database)
    maintenance.frozen_seconds = 0.5
    async with database.engines["primary"].connect() as connection:
        frozen = (await connection.get_raw_connection()).driver_connection
        assert frozen is not None
        await frozen.execute("BEGIN")
        await frozen.prepare("SELECT 1")  # parsed, and never run

        async def ended() -> bool:
            await maintenance._sample()
            return bool(frozen.is_closed())

        await eventually(ended)
        await connection.invalidate()
