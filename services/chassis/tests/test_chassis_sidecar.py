"""`emit_event` in an application's transactions, on a database that the real script has provisioned."""

import asyncio
import json
from uuid import uuid8

import asyncpg
import pytest
from chassis_sidecars import EMIT, count, provisioned, running
from sqlalchemy import text

from chassis.backfill import history, rebuild
from chassis.backfill.options import BackfillError
from chassis.data import ContentionError, Database
from chassis.messaging import Contract, Event, emit
from chassis.messaging.publishing.dropping import drop
from chassis.schema import chassis_migrations, metrics
from chassis.schema.days import rotate_days
from chassis.schema.migrations import UnreadableError, check_migrated, upgrade
from chassis.schema.namespace import relocated
from chassis.sidecar import Subject, key_of, subject_for
from chassis.testing.databases import create
from chassis.testing.provisioning import connected


@pytest.fixture(scope="module")
async def server(tmp_path_factory):
    with provisioned(tmp_path_factory.mktemp("depot")) as server:
        await server.migrate()
        yield server


@pytest.fixture
async def app(server):
    async with connected(server.login("web")) as connection:
        await connection.execute("SET lock_timeout = '1s'")
        yield connection


@pytest.fixture
async def other(server):
    async with connected(server.login("web")) as connection:
        await connection.execute("SET lock_timeout = '1s'")
        yield connection


@pytest.fixture
async def owner(server):
    async with connected(server.login("depot_owner")) as connection:
        yield connection


@pytest.fixture
async def sidecar(server, owner):
    for table in ("outbox", "outbox_blocked", "chassis_intake", "chassis_subjects"):
        await owner.execute(f"DELETE FROM {table}")  # noqa: S608  a constant
    async with running(server) as sidecar:
        yield sidecar


async def test_a_handler_cannot_overtake_the_applications_events(sidecar):
    class Counted(Event, type="item.counted.v1"): ...

    async with sidecar.database.transaction("test") as transaction:
        item = await subject_for(transaction, "item", 7)
        with pytest.raises(TypeError, match="publish it with the SQL function emit_event"):
            emit(transaction, item, Counted(subject=item.id))


async def test_only_committed_events_are_published_with_the_contracts_fields(sidecar, app):
    await app.execute("BEGIN")
    await count(app, 1, -1)
    await app.execute("ROLLBACK; BEGIN")
    subject = await count(app, 1, "1", password="undeclared")
    await app.execute("SAVEPOINT a")
    await count(app, 1, -2)
    await app.execute("ROLLBACK TO a")
    await count(app, 1, 2)
    assert await sidecar.published() == []
    await app.execute("COMMIT")

    assert await sidecar.published() == [1, 2]
    assert [(each.subject, each.sequence) for each in sidecar.events] == [(subject, 1), (subject, 2)]
    assert sidecar.events[0].data == {"number": 1, "extra": {}}


async def test_the_subject_follows_from_entity_and_key(sidecar, app):
    keys = ("7", "'7'", "7::smallint", "'7'::varchar", "'ä/7'", "gen_random_uuid()")
    subjects = [await app.fetchval(EMIT.replace("$1::bigint, $2", f"{key}, '{{}}'")) for key in keys]
    await sidecar.intake.move()

    assert {*map(str, subjects[:4])} == {"cb6b1230-6d1c-8369-8a6e-72798638a219"}
    async with sidecar.database.transaction("test") as transaction:
        assert await key_of(transaction, "item", subjects[4]) == "ä/7"
        assert await key_of(transaction, "member", subjects[4]) is None
        assert (await subject_for(transaction, "member", 7)).id != subjects[0]


@pytest.mark.parametrize("is_moved_meanwhile", [False, True])
async def test_a_reply_is_retried_if_its_subject_is_still_in_the_intake(sidecar, app, is_moved_meanwhile):
    """A restore or a failover puts an event back into the intake, although it has been published."""
    subject, lost = await count(app, 1, 1), uuid8()
    async with sidecar.database.transaction("test") as transaction:
        await transaction.rows.lock_ahead(Subject, [subject], 1)
        if is_moved_meanwhile:
            await sidecar.intake.move()
        with pytest.raises(ContentionError):
            await key_of(transaction, "item", subject)
        assert await key_of(transaction, "item", lost) is None

    await sidecar.intake.move()
    async with sidecar.database.transaction("test") as transaction:
        assert await key_of(transaction, "item", subject) == "1"


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ("'item.lost.v1', 1, '{}'", "'item.lost.v1' is not declared"),
        ("NULL, 1, '{}'", "NULL is not declared"),
        ("'item.counted.v1', NULL::int, '{}'", "needs a key"),
        ("'item.counted.v1', '', '{}'", "needs a key"),
        ("'item.counted.v1', 1, NULL", "needs a JSON object"),
        ("'item.counted.v1', 1, '[]'", "needs a JSON object"),
        ("'item.counted.v1', 1, jsonb_build_object('a', repeat('a', 1048576))", "emit a reference"),
    ],
)
async def test_a_wrong_call_fails_in_the_applications_transaction(app, arguments, message):
    with pytest.raises(asyncpg.InvalidParameterValueError, match=message):
        await app.execute(f"SELECT depot_sidecar.emit_event({arguments})")


@pytest.mark.parametrize("isolation", ["read_committed", "repeatable_read", "serializable"])
async def test_writers_never_wait_or_conflict_and_are_published_in_commit_order(sidecar, app, other, isolation):
    async with app.transaction(isolation=isolation):
        async with other.transaction(isolation=isolation):
            await count(app, 1, 13)
            await count(other, 2, 21)
            await count(app, 2, 22)
            await count(other, 1, 11)
        await count(other, 1, 12)

    assert sorted(await sidecar.published(), key=lambda number: number // 10) == [11, 12, 13, 21, 22]


async def test_overlapping_serializable_commits_do_not_conflict_and_the_late_one_is_found(sidecar, app, other, owner):
    await owner.execute("VACUUM ANALYZE chassis_intake")  # the planner now prefers to read all of it
    for connection in (app, other):
        await connection.execute("BEGIN ISOLATION LEVEL SERIALIZABLE; SET CONSTRAINTS ALL IMMEDIATE")
    for number, connection in enumerate([app, other] * 2):
        await count(connection, 1, number)
    await other.execute("COMMIT")
    assert await sidecar.published() == [1, 3]
    await app.execute("COMMIT")
    assert await sidecar.published() == [1, 3, 0, 2]


async def test_concurrent_instances_and_cancellations_keep_a_backlog_in_order(sidecar, app):
    await app.executemany(EMIT, [(1, json.dumps({"number": number})) for number in range(150)])
    sidecar.intake.batch = 3
    for milliseconds in range(20):
        moves = [asyncio.create_task(sidecar.intake.move()) for _ in range(3)]
        await asyncio.sleep(milliseconds / 1000)
        moves[0].cancel()
        await asyncio.wait(moves)
    while len(await sidecar.published()) < 150:  # a cancelled commit may still hold the lock
        pass

    assert await sidecar.published() == [*range(150)]


async def test_a_batch_writes_its_subjects_in_one_statement(sidecar, app, owner):
    for _ in ("new", "known"):
        await app.executemany(EMIT, [(number % 60, '{"number": 1}') for number in range(180)])
        await sidecar.intake.move()
        assert await owner.fetchval("SELECT count(DISTINCT cmin::text) FROM chassis_subjects") == 1


async def test_a_batch_is_bounded_in_bytes_and_the_rest_counts_as_pending(sidecar, app, owner):
    for number in range(4):
        await count(app, number, number, padding="a" * 600_000)
    assert await sidecar.intake.move()
    await sidecar.maintenance._sample()

    assert await owner.fetchval("SELECT count(*) FROM chassis_intake") == 2
    assert metrics.OUTBOX_PENDING._value.get() == 4


@pytest.mark.parametrize("data", ["{}", '{"number": "secret"}', '{"a": ' + "[" * 300 + "]" * 300 + "}"], ids=len)
async def test_an_invalid_payload_blocks_only_its_subject_until_it_is_dropped(sidecar, app, owner, data):
    subject = await count(app, 1, 1)
    await app.execute(EMIT, 1, data)
    await count(app, 1, 3)
    await count(app, 2, 2, extra={"$invalid": "only data"})

    assert sorted(await sidecar.published()) == [1, 2]
    await sidecar.intake.recheck()
    [[reason]] = await owner.fetch("SELECT reason FROM outbox_blocked")
    assert reason.startswith("item.counted.v1 breaks its contract")
    assert "secret" not in reason
    subscriber = Contract("reader", "reader", (), {"depot": sidecar.contract.publishes}, owners={"depot": "depot"})
    async with history.opened(subscriber, {"depot": sidecar.database}, None) as past:
        assert [json.loads(row.data)["number"] async for batch in past.batches() for row in batch] == [1, 2]
    await drop(sidecar.database, id_=subject)
    assert (await sidecar.published())[2:] == [3]


async def test_a_corrected_payload_is_published_in_its_place(sidecar, app, owner):
    await count(app, 1, "one")
    await count(app, 1, 2)
    assert await sidecar.published() == []
    await owner.execute("""UPDATE outbox SET data = data || '{"number": 1}' WHERE sequence = 1""")
    await sidecar.intake.recheck()

    assert await sidecar.published() == [1, 2]


async def test_a_handler_writes_the_applications_table_and_continues_its_sequence(sidecar, app):
    await count(app, 1, 1)
    async with sidecar.database.transaction("test") as transaction:
        await transaction.execute(text("INSERT INTO public.items (number) VALUES (2)"))
        await transaction.execute(text("SELECT emit_event('item.counted.v1', 1, jsonb_build_object('number', 2))"))
    await count(app, 1, 3)

    assert await sidecar.published() == [each.sequence for each in sidecar.events] == [1, 2, 3]


async def test_migrations_and_maintenance_share_no_lock_with_the_application(server, sidecar, app, owner):
    others = """SELECT string_agg(tablename, ', ') FROM pg_tables
        WHERE schemaname = current_schema() AND tablename NOT IN ('chassis_intake', 'chassis_event_types')"""
    async with owner.transaction():
        await owner.execute(f"LOCK {await owner.fetchval(others)}")
        await count(app, 1, 1)
    today = await owner.fetchval("SELECT to_char(current_date, '\"outbox\"_YYYYMMDD')")
    async with app.transaction():
        await count(app, 1, 2)
        await owner.execute(f"DROP TABLE {today}")  # as after weeks without the sidecar
        await count(app, 1, 3)
        await server.migrate()
        await rotate_days(sidecar.database, outbox=7, inbox=30)

    assert await owner.fetchval("SELECT to_regclass($1)", today)
    assert await sidecar.published() == [1, 2, 3]


@pytest.mark.parametrize("name", ["public", "chassis_intake", "chassis_event_types"])
def test_no_migration_of_the_chassis_names_what_the_application_uses(name):
    assert name not in relocated("".join(each.sql for each in chassis_migrations.known()), "depot_sidecar")


async def test_the_callers_search_path_does_not_reach_into_the_function(sidecar, app):
    await app.execute("""
        CREATE FUNCTION public.jsonb_typeof(jsonb) RETURNS text LANGUAGE sql RETURN 'shadowed';
        CREATE TEMPORARY TABLE chassis_intake (); CREATE TEMPORARY TABLE uuid ();
        SET search_path = pg_temp, public, pg_catalog
    """)
    await count(app, 1, 1)
    assert await sidecar.published() == [1]


@pytest.mark.parametrize(
    ("role", "statement"),
    [
        ("web", "DELETE FROM depot_sidecar.chassis_intake"),
        ("web", "SELECT depot_sidecar.drop_day('outbox', current_date)"),
        ("depot_verifier", "SELECT emit_event('item.counted.v1', 1, '{}')"),
        ("depot_verifier", "TABLE public.items"),
        ("depot_app", "DELETE FROM public.items"),
        ("depot_app", "TABLE public.members"),
        ("depot_owner", "ALTER TABLE public.items ADD note text"),
    ],
)
async def test_no_role_has_more_than_it_needs(server, role, statement):
    async with connected(server.login(role)) as connection:
        with pytest.raises(asyncpg.InsufficientPrivilegeError):
            await connection.execute(statement)


@pytest.mark.parametrize(
    ("damage", "message"),
    [
        ("REVOKE depot_emitter FROM web", "web may not call depot_sidecar.emit_event"),
        ("REVOKE ALL ON ALL FUNCTIONS IN SCHEMA depot_sidecar FROM depot_emitter", "web may not call"),
        ("REVOKE INSERT ON items FROM depot_app", "the handlers lack INSERT on public.items"),
        ("ALTER ROLE depot_app RESET search_path", "not first in the search_path"),
    ],
)
async def test_check_names_what_is_missing_and_the_script_repairs_it(server, damage, message):
    assert not server.psql(r"\connect site", damage)
    [lack] = await server.lacks()
    assert message in lack.sentence
    assert "IN SCHEMA public TO" not in lack.repair
    assert not server.provide()
    assert await server.lacks() == []


async def test_check_names_row_level_security_and_a_publication_of_all_tables(server):
    server.psql(
        r"\connect site", "ALTER TABLE items ENABLE ROW LEVEL SECURITY; CREATE PUBLICATION every FOR ALL TABLES"
    )
    [lack] = await server.lacks()
    assert "FOR ALL TABLES" in lack.sentence
    assert "FOR ALL TABLES" in server.provide()
    assert not server.psql(r"\connect site", "DROP PUBLICATION every;", lack.sentence.rpartition(": ")[2])
    assert await server.lacks() == []


async def test_the_application_keeps_committing_after_a_rollback_of_the_sidecar(server, sidecar, app, owner):
    await owner.execute("INSERT INTO chassis_event_types VALUES ('item.newer.v1')")
    await server.migrate()
    await app.execute("SELECT depot_sidecar.emit_event('item.newer.v1', 1, '{}')")

    assert await sidecar.published() == []
    assert "not in CONTRACT.publishes" in await owner.fetchval("SELECT reason FROM outbox_blocked")


def test_the_script_takes_over_no_role(server):
    assert "the role web exists, and does not belong to this sidecar" in server.provide("web")


async def test_a_sidecar_neither_starts_nor_migrates_in_the_applications_schema(server):
    database = Database(server.login("web"))
    with pytest.raises(UnreadableError, match="sidecar-sql depot"):
        await check_migrated(database, "depot")
    await database.close()
    with pytest.raises(UnreadableError, match="sidecar-sql depot"):
        await asyncio.to_thread(upgrade, "depot", Database(server.login("web")))


async def test_a_sidecar_is_never_rebuilt(sidecar):
    with pytest.raises(BackfillError, match="cannot be rebuilt"):
        await rebuild.tables_of(sidecar.database)


async def test_unit_tests_get_the_applications_tables(server):
    database = await create(server.address, "depot")
    try:
        await check_migrated(database, "depot")
        assert await database.fetch(text("SELECT number FROM public.items")) == [(0,)]
    finally:
        await database.close()
