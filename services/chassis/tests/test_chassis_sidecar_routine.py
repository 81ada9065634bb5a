"""A sidecar beside what teams do with their database: dumps, restores, failovers, reports, migrations and erasures."""

import asyncio
import importlib
import json
from contextlib import asynccontextmanager
from datetime import UTC, datetime, timedelta

import asyncpg
import pytest
from chassis_kit import eventually
from chassis_sidecars import Server, count, provisioned, run, running
from sqlalchemy import text
from sqlalchemy.exc import DBAPIError

from chassis.data import age_of
from chassis.data.ids import first_id
from chassis.data.systemic import systemic
from chassis.messaging.consuming import inbox
from chassis.personal import ErasureRequested, activity
from chassis.runtime import Shared
from chassis.schema.days import rotate_days
from chassis.schema.maintenance import DrainedOutbox
from chassis.sidecar.arrivals import QUIET_POLLS
from chassis.testing.provisioning import connected

HANDLERS = """
from sqlalchemy.orm import Mapped, mapped_column
from chassis.data import Base
from chassis.messaging import Consumer
from chassis.personal import ErasureCoordinator, personal
from chassis.sidecar import Subject
from depot.events import CONTRACT

class Item(Base):
    __tablename__, __table_args__, __entity__ = "items", {"schema": "public"}, "item"
    id: Mapped[int] = mapped_column(primary_key=True)
    number: Mapped[int]
    phone: Mapped[str] = mapped_column(info=personal())

erasures = ErasureCoordinator(Consumer(CONTRACT, Subject), users=[Item.number], also=["extra"])
"""


@pytest.fixture(scope="module")
async def server(tmp_path_factory):
    folder = tmp_path_factory.mktemp("routine") / "depot"  # a service's name gives its models their own registry
    folder.mkdir()
    with provisioned(folder) as server:
        await server.migrate()
        yield server


@pytest.fixture
async def app(server):
    async with connected(server.login("web")) as connection:
        yield connection


@pytest.fixture
async def admin(server):
    async with connected(server.login("postgres")) as connection:
        await connection.execute("SET search_path = depot_sidecar")
        yield connection


@pytest.fixture
async def sidecar(server, admin):
    await admin.execute("TRUNCATE outbox, outbox_blocked, inbox, chassis_intake, chassis_subjects")
    async with running(server) as sidecar:
        yield sidecar


def restore(server):
    """As the manual says."""
    assert not server.psql(r"\connect site", "SET client_min_messages = warning; DROP SCHEMA depot_sidecar CASCADE")
    run(server, "pg_restore", "--clean", "--if-exists", "--single-transaction", "-d", "site", "dump")


@asynccontextmanager
async def in_background(intake):
    task = asyncio.create_task(intake.run())
    try:
        yield
    finally:
        await intake.stop()
        await task


async def test_an_event_keeps_its_id_on_a_promoted_standby_which_is_not_stopped(server, sidecar, app):
    await count(app, 1, 7)
    run(server, "pg_basebackup", "-D", "standby", "-R", "-c", "fast", "-N")
    options = f"-k {server.login('web').nodes[0][0]} -p 5433 --listen_addresses= --fsync=off"
    run(server, "pg_ctl", "-D", "standby", "-l", "standby.log", "-o", options, "start")
    try:
        run(server, "pg_ctl", "-D", "standby", "promote")
        async with running(Server(server.address.replace(":5432", ":5433"), server.folder)) as promoted:
            await promoted.intake.open()
            assert await sidecar.published() == await promoted.published() == [7]
    finally:
        run(server, "pg_ctl", "-D", "standby", "-m", "immediate", "stop")

    assert sidecar.events[0].id == promoted.events[0].id


async def test_the_id_of_a_waiting_event_is_the_same_in_every_version(sidecar, app, admin):
    await count(app, 1, 1)
    await admin.execute("""
        ALTER TABLE chassis_intake ALTER position RESTART 1000;
        UPDATE chassis_intake SET position = DEFAULT, committed_at = '2026-01-31 12:00:00.123456Z'
    """)
    await sidecar.published()

    assert (str(sidecar.events[0].id), sidecar.events[0].id.version) == ("019c13ec-9e7b-71c8-a193-2e4174674c08", 7)


async def test_an_event_that_has_waited_ten_days_is_published_kept_and_awaited_by_erasures(sidecar, app, admin):
    subject = await count(app, 1, 1)
    await admin.execute("UPDATE chassis_intake SET committed_at = now() - interval '10 days'")
    await count(app, 1, 2)

    assert await sidecar.published() == [1, 2]
    assert round(age_of(sidecar.events[0].id) / 86400) == 10
    now = datetime.now(UTC)
    request = ErasureRequested.model_construct(subjects=[subject], since=first_id(now - timedelta(days=6)), before=now)
    for is_new in (True, False):
        async with sidecar.database.transaction("test") as transaction:
            assert bool((await inbox.record(transaction, sidecar.events[:1])).fresh) == is_new
            report = await activity.read(transaction, request)
        await rotate_days(sidecar.database, outbox=7, inbox=30)
        assert sidecar.events[0].id in report.sent.keys() & report.received.keys()
    assert await admin.fetchval("SELECT count(*) FROM outbox") == 2


async def test_a_restored_dump_stops_the_sidecar_but_not_the_application_until_it_is_resumed(
    server, sidecar, app, admin
):
    await count(app, 1, 1)
    await sidecar.published()
    await count(app, 1, 2)
    run(server, "pg_dump", "-Fc", "-f", "dump", "site")
    await count(app, 1, 3)
    assert await sidecar.published() == [1, 2, 3]

    restore(server)
    await count(app, 1, 4)

    with pytest.raises(SystemExit, match="SidecarRestored"):
        await sidecar.intake.open()
    with pytest.raises(DBAPIError, match="SidecarRestored"):
        await sidecar.intake.move()
    with pytest.raises(DBAPIError, match="SidecarRestored") as raised:
        async with sidecar.database.transaction("test") as transaction:
            await inbox.record(transaction, sidecar.events)
    assert systemic(raised.value)
    await server.migrate()
    with pytest.raises(SystemExit):
        await sidecar.intake.open()
    with pytest.raises(asyncpg.InsufficientPrivilegeError):
        await app.execute("SELECT depot_sidecar.chassis_resume()")

    await admin.execute("SELECT depot_sidecar.chassis_resume()")

    await sidecar.intake.open()
    assert await sidecar.published() == [1, 2, 3, 2, 4]
    _, waiting, lost, again, new = sidecar.events
    assert again.id == waiting.id
    assert new.id != lost.id  # it has the same position
    assert new.sequence > lost.sequence
    assert await server.lacks() == []


async def test_the_sidecar_commits_durably_whatever_the_default_of_the_database_is(server, admin):
    await admin.execute("ALTER DATABASE site SET synchronous_commit = off")
    async with running(server) as sidecar:
        assert await sidecar.database.fetch(text("SHOW synchronous_commit")) == [("on",)]
    await admin.execute("ALTER ROLE depot_app RESET synchronous_commit")  # as the script of 1.3.0 has left it
    [lack] = await server.lacks()
    assert "synchronous_commit" in lack.sentence
    assert not server.provide()


async def test_an_idle_sidecar_reads_no_table_and_misses_no_late_commit(server, sidecar, app, admin):
    async def poll():
        for _ in range(2 * QUIET_POLLS):
            await sidecar.intake.poll()
            await sidecar.intake.check_outbox()
        return await admin.fetchval("SELECT count(*) FROM outbox")

    async with connected(server.login("web")) as late:
        await late.execute("BEGIN; SET CONSTRAINTS ALL IMMEDIATE")
        await count(late, 1, 1)
        await count(app, 2, 2)
        assert await poll() == 1
        await late.execute("COMMIT")
    assert await poll() == 2
    assert DrainedOutbox not in sidecar.database.shared
    await sidecar.published()
    await poll()

    async with admin.transaction():
        await admin.execute("LOCK chassis_intake, outbox_default")  # a read would time out
        for step in (sidecar.intake.poll, sidecar.intake.check_outbox, sidecar.intake.recheck, sidecar.relay._poll):
            await step()
        await sidecar.maintenance._sample()
    assert DrainedOutbox in sidecar.database.shared
    await admin.execute("UPDATE outbox SET published_at = NULL")
    await sidecar.intake._outbox.recheck()
    await poll()
    assert DrainedOutbox not in sidecar.database.shared
    await count(app, 1, 3)
    await sidecar.intake.poll()
    assert await admin.fetchval("SELECT count(*) FROM outbox") == 3


@pytest.mark.parametrize("stalls", ["before_executing", "while_reading"])
async def test_a_migration_of_the_application_gets_its_lock_beside_a_frozen_sidecar(server, admin, stalls):
    watching = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'"

    async def is_unwatched():
        return not await admin.fetchval(watching)

    async with running(server, frozen_seconds=0.5) as sidecar, connected(server.login("depot_app")) as handler:
        async with in_background(sidecar.intake):
            await eventually(lambda: admin.fetchval(watching))
            await handler.execute("BEGIN")
            large = "SELECT repeat('a', 5000000) FROM public.items"
            await handler.prepare(large)  # no timeout of Postgres applies until it is executed
            reading = [asyncio.create_task(handler.execute(large))] if stalls == "while_reading" else []
            await asyncio.sleep(0)
            # It blocks the event loop, which freezes the sidecar.
            assert not server.psql(
                r"\connect site web", "SET lock_timeout = '30s'; ALTER TABLE items ALTER id SET NOT NULL"
            )
            await asyncio.gather(*reading, return_exceptions=True)
        await eventually(is_unwatched)


@pytest.fixture
async def erasures(server, sidecar, app, admin):
    """The users 7 and 8 each have an item, with an event that waits for the sidecar."""
    await admin.execute("TRUNCATE chassis_erasures, chassis_deleted")
    await app.execute("""
        ALTER TABLE items ADD IF NOT EXISTS phone text; GRANT UPDATE ON items TO depot_app; DELETE FROM items;
        INSERT INTO items (id, number, phone) VALUES (71, 7, '555'), (81, 8, '666')""")
    for key in (71, 81):
        await count(app, key, key, extra={"note": "personal"})
    (server.folder / "depot/handlers.py").write_text(HANDLERS)
    importlib.invalidate_caches()
    return importlib.import_module("depot.handlers").erasures


async def start(erasures, sidecar):
    (shared := Shared()).put(sidecar.database)
    erasures.join(shared)
    await erasures.open()


async def publish(erasures, sidecar):
    await sidecar.published()
    for loop in erasures.loops[1:] * 2:  # the second step ends the pass through all subjects
        await loop.step()


async def erase(erasures, sidecar, admin, user=None):
    """Request this user's erasure, if any, and run more rounds than it needs. Returns what it waits for."""
    if user:
        async with sidecar.database.transaction("test") as transaction:
            await erasures.start(transaction, user, requested_by="test")
    for _ in range(10):
        await admin.execute("UPDATE chassis_erasures SET due_at = now() WHERE due_at IS NOT NULL")
        await erasures._run_due(sidecar.database)
    [[is_complete, reasons]] = await admin.fetch("SELECT completed_at NOTNULL, waiting_for FROM chassis_erasures")
    assert is_complete == (reasons == "[]")
    return json.loads(reasons)


async def erased_events(admin):
    return await admin.fetchval("SELECT array_agg(data ->> 'extra' = '[erased]' ORDER BY seq) FROM outbox")


async def test_a_sidecar_coordinates_an_erasure_that_covers_waiting_events(erasures, sidecar, app, admin):
    await start(erasures, sidecar)
    assert "is unpublished" in (await erase(erasures, sidecar, admin, "7"))[0]
    await publish(erasures, sidecar)
    assert await erase(erasures, sidecar, admin) == []

    assert await erased_events(admin) == [True, False]
    assert await app.fetchval("SELECT array_agg(phone ORDER BY id) FROM items") == ["[erased]", "666"]


@pytest.mark.parametrize("is_older", [False, True], ids=["published later", "published before the start"])
@pytest.mark.parametrize("change", ["DELETE FROM items", "UPDATE items SET number = NULL"])
async def test_an_erasure_covers_a_row_that_is_deleted_or_loses_its_user(
    erasures, sidecar, app, admin, change, is_older
):
    if is_older:
        await sidecar.published()
    await start(erasures, sidecar)
    await publish(erasures, sidecar)
    await app.execute(change)

    assert await erase(erasures, sidecar, admin, "7") == []

    assert await erased_events(admin) == [True, False]
    assert await app.fetchval("SELECT array_agg(phone ORDER BY id) FROM items") in (None, ["[erased]", "666"])


async def test_an_event_names_the_user_of_a_row_that_the_sidecar_has_never_seen(erasures, sidecar, app, admin):
    await start(erasures, sidecar)
    await publish(erasures, sidecar)
    await count(app, 91, 9, extra={"note": "personal"})
    await publish(erasures, sidecar)

    assert await erase(erasures, sidecar, admin, "9") == []
    assert await erased_events(admin) == [False, False, True]


async def test_an_erasure_waits_for_a_row_that_the_application_has_passed_on(erasures, sidecar, app, admin):
    await start(erasures, sidecar)
    await publish(erasures, sidecar)
    await app.execute("UPDATE items SET number = 8")

    [reason] = await erase(erasures, sidecar, admin, "7")

    assert "has passed to another user" in reason
    await admin.execute(reason.partition("then run ")[2])
    assert await erase(erasures, sidecar, admin) == []


async def test_a_lock_on_the_users_table_delays_the_record_but_no_event(erasures, sidecar, app, admin):
    await start(erasures, sidecar)
    async with app.transaction():
        await app.execute("LOCK items")
        with pytest.raises(DBAPIError, match="lock timeout"):
            await publish(erasures, sidecar)
        assert len(sidecar.events) == 2
    await publish(erasures, sidecar)
    assert await admin.fetchval("SELECT array_agg(link ORDER BY link) FROM chassis_deleted") == ["7", "8"]
