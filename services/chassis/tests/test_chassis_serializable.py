"""By default, concurrent transactions give a result that they could give one after the other."""

import asyncio
from contextlib import suppress
from datetime import timedelta
from functools import partial

import pytest
from chassis_kit import Note, Noted, Thing, contract_of, envelope, eventually, make
from chassis_requests import post
from sqlalchemy import text
from sqlalchemy.exc import DBAPIError

from chassis.cron import Cron
from chassis.data import Database, DatabaseSettings, serializable
from chassis.data.ids import uuid7
from chassis.effects import Effect, request
from chassis.effects.requests import HandOver
from chassis.http import CurrentChanges, CurrentTransaction, ProblemError, idempotent
from chassis.messaging import Consumer
from chassis.messaging.consuming.processing import Processor
from chassis.runtime.contexts import in_own_context
from chassis.service.settings import SidecarSettings
from chassis.timers import Timer, schedule
from chassis.timers.table import StoredTimer

DEFAULT = DatabaseSettings.model_fields["serializable"].default
LEVEL = text("SHOW transaction_isolation")
PAID = "SELECT coalesce(sum(cents), 0) FROM payouts"
READS = {"sum": PAID, "join": f"{PAID} JOIN payers USING (payer) WHERE payers.points >= 0"}
LOCKS = {"parent": "SELECT 1 FROM payers FOR UPDATE", "advisory": "SELECT pg_advisory_xact_lock(1)"}
PAY = text("INSERT INTO payouts VALUES ('ann', 80)")
ADD_POINT = text("UPDATE payers SET points = points + 1")
WAITING = "SELECT count(*) FROM pg_locks WHERE NOT granted"


class Ship(Effect, kind="serializable.ship"):
    pass


class Remind(Timer, kind="serializable.remind"):
    aggregate = Thing


@pytest.fixture(autouse=True)
async def tables(lone, lone_sql):
    async with lone.engines["primary"].begin() as connection:
        await connection.run_sync(StoredTimer.__table__.create)
    await lone_sql.execute("""
        CREATE TABLE payers (payer text PRIMARY KEY, points int);
        CREATE TABLE payouts (payer text, cents int);
        INSERT INTO payers VALUES ('ann', 0)
    """)
    yield
    await lone_sql.execute("DROP TABLE payers, payouts, timers")


@pytest.fixture
async def instance(lone_settings):
    """Makes another instance of the service."""
    made = []

    def make_instance(**settings):
        made.append(Database(lone_settings.model_copy(update={"pool_size": 4, "serializable": DEFAULT, **settings})))
        return made[-1]

    yield make_instance
    for database in made:
        await database.close()


@pytest.fixture
def lone(instance):
    return instance()


async def by_route(database, work):
    async def endpoint(transaction: CurrentTransaction) -> None:
        await work(transaction)

    assert await post(database, endpoint, str(uuid7())) == [200]


async def by_handler(database, work):
    consumer = Consumer(contract_of("alone"), Thing)
    consumer.on(Noted)(lambda _, transaction: work(transaction))
    await Processor(consumer, database).process([envelope()])


async def by_block(database, work):
    async for attempt in database.retrying():
        with attempt:
            async with database.transaction("test") as transaction:
                await work(transaction)


async def waits(sql, count):
    return await sql.fetchval(WAITING) == count


@pytest.mark.parametrize("read", READS)
@pytest.mark.parametrize("other", [by_route, by_handler, by_block])
async def test_two_payouts_do_not_pass_a_limit(instance, lone_sql, other, read):
    have_read = [asyncio.Event(), asyncio.Event()]

    async def pay(number, transaction):
        paid = await transaction.scalar(text(READS[read]))
        have_read[number].set()
        await have_read[1 - number].wait()
        if paid + 80 <= 100:
            await transaction.execute(PAY)

    await asyncio.gather(by_route(instance(), partial(pay, 0)), other(instance(), partial(pay, 1)))
    assert (await lone_sql.fetchval(PAID), await lone_sql.fetch("SELECT reason FROM parked")) == (80, [])


@pytest.mark.parametrize("run", [by_route, by_handler])
@pytest.mark.parametrize("reaction", ["translate", "ignore", "commit", "roll back"])
async def test_a_conflict_is_retried_although_the_code_catches_it(lone, lone_sql, run, reaction):
    async def add_point(transaction):
        await transaction.execute(text(PAID))
        await lone_sql.execute("UPDATE payers SET points = 10 WHERE points = 0")
        try:
            await transaction.execute(ADD_POINT)
        except DBAPIError:
            if reaction == "translate":
                raise ProblemError(500, "the database has failed") from None
            if reaction != "ignore":
                await (transaction.session.commit() if reaction == "commit" else transaction.session.rollback())

    await run(lone, add_point)
    assert await lone_sql.fetchval("SELECT points FROM payers") == 11


async def test_a_conflict_in_a_savepoint_is_retried_although_the_route_goes_on_and_commits(lone, lone_sql):
    async def add_point(transaction):
        await transaction.execute(text(PAID))
        await lone_sql.execute("UPDATE payers SET points = 10 WHERE points = 0")
        with suppress(DBAPIError):
            async with transaction.session.begin_nested():
                await transaction.execute(ADD_POINT)
        await transaction.session.commit()

    await by_route(lone, add_point)
    assert await lone_sql.fetchval("SELECT points FROM payers") == 11


async def test_code_that_repeats_its_work_after_a_conflict_may_commit_it(lone, lone_sql):
    async with lone.transaction("test") as transaction:
        await transaction.execute(text(PAID))
        await lone_sql.execute("UPDATE payers SET points = 10")
        with pytest.raises(DBAPIError):
            await transaction.execute(ADD_POINT)
        await transaction.session.rollback()
        transaction.session.add(Note(subject=uuid7(), word="again"))
        await transaction.session.commit()
    assert await lone_sql.fetchval("SELECT word FROM notes") == "again"


async def test_a_conflict_does_not_repeat_a_statement_that_the_route_has_committed_by_fetch(lone, lone_sql):
    async def endpoint(transaction: CurrentTransaction) -> None:
        await transaction.execute(text(PAID))
        await lone.fetch(PAY)
        await lone_sql.execute("UPDATE payers SET points = 10 WHERE points = 0")
        await transaction.execute(ADD_POINT)

    assert (await post(lone, endpoint, str(uuid7())), await lone_sql.fetchval(PAID)) == ([503], 80)


async def test_a_job_that_is_run_by_hand_is_retried_after_a_conflict(lone, lone_sql):
    @(cron := Cron()).job("points", "@daily", missed="all")
    async def add_point(_, transaction):
        await lone_sql.execute("UPDATE payers SET points = 10 WHERE points = 0")
        await transaction.execute(ADD_POINT)

    await in_own_context(cron.firing.jobs["cron:points"].run_now(lone))
    assert await lone_sql.fetchval("SELECT points FROM payers") == 11


async def test_a_single_statement_counts_as_a_writer(lone, instance, lone_sql):
    statement = text(f"INSERT INTO payouts SELECT 'ann', 80 WHERE ({PAID}) + 80 <= 100")

    async def pay(transaction):
        paid = await transaction.scalar(text(PAID))
        await instance().fetch(statement, reset=False)
        if paid + 80 <= 100:
            await transaction.execute(PAY)

    await by_handler(lone, pay)
    assert await lone_sql.fetchval(PAID) == 80


@pytest.mark.parametrize("read", READS)
@pytest.mark.parametrize("lock", LOCKS)
@pytest.mark.parametrize("level", [None, False], ids=["serializable", "read committed"])
async def test_a_lock_protects_a_read_beside_an_instance_at_either_level(instance, lone_sql, level, lock, read):
    other = instance(serializable=level)
    await other.watch.look()

    async def pay(transaction):
        await transaction.execute(text(LOCKS[lock]))
        if await transaction.scalar(text(READS[read])) + 80 <= 100:
            await transaction.execute(PAY)

    async with other.transaction("test") as first:
        await pay(first)
        second = asyncio.create_task(by_route(instance(), pay))
        await eventually(partial(waits, lone_sql, 1))
    await second
    assert await lone_sql.fetchval(PAID) == 80


async def test_after_a_rollout_the_level_rises_once_the_weaker_transactions_have_ended(instance, lone_sql):
    old, new = instance(serializable=False), instance()
    await old.watch.look()
    assert await instance(serializable=True).fetch(LEVEL) == [("serializable",)]

    async def has_to_wait():
        if reads[-1].done():
            reads.append(asyncio.create_task(new.fetch(LEVEL)))
        return await waits(lone_sql, 1)

    async with new.transaction("test") as transaction:
        assert await transaction.scalar(LEVEL) == "read committed"
        await old.close()
        reads = [asyncio.create_task(new.fetch(LEVEL))]
        await eventually(has_to_wait)
    assert await reads[-1] == [("serializable",)]


async def test_a_transaction_stays_serializable_after_its_own_commit_and_rollback(lone):
    async with lone.transaction("test") as transaction:
        for end in (transaction.session.commit, transaction.session.rollback, transaction.session.flush):
            assert await transaction.scalar(LEVEL) == "serializable"
            await end()
    assert await lone.upkeep.fetch(LEVEL) == await lone.fetch(LEVEL, pool="replica") == [("read committed",)]


@pytest.mark.parametrize(("chosen", "level"), [(DEFAULT, "read committed"), (True, "serializable")])
async def test_another_applications_database_keeps_its_level(instance, chosen, level):
    assert await instance(name="postgres", serializable=chosen).fetch(LEVEL) == [(level,)]


@pytest.mark.parametrize(("chosen", "level"), [(DEFAULT, False), (True, True)])
def test_a_sidecar_keeps_the_level_of_its_application(lone_settings, chosen, level):
    database = lone_settings.model_copy(update={"serializable": chosen})
    assert SidecarSettings.follow_application(database).serializable is level


@pytest.mark.parametrize("run", [by_route, by_handler, by_block])
async def test_the_third_attempt_beats_a_writer_that_is_always_faster(lone, instance, lone_sql, run, monkeypatch):
    monkeypatch.setattr(serializable, "TAKE_TURN", serializable.TAKE_TURN.replace("'1s'", "'40s'"))
    other, rivals = instance(), []

    async def is_ahead_or_held_back():
        return rivals[-1].done() or await waits(lone_sql, 1)

    async def add_point(transaction):
        await transaction.execute(text(PAID))
        rivals.append(asyncio.create_task(other.fetch(ADD_POINT)))
        await eventually(is_ahead_or_held_back)
        await transaction.execute(ADD_POINT)

    await run(lone, add_point)
    await asyncio.gather(*rivals)
    assert (len(rivals), await lone_sql.fetchval("SELECT points FROM payers")) == (3, 4)


async def test_a_slow_transaction_loses_its_turn_and_is_told_what_to_do(lone, instance):
    other = instance()
    for _ in range(3):
        with pytest.raises(DBAPIError) as failure:
            async with lone.transaction("test") as transaction:
                await transaction.execute(text(PAID))
                await other.fetch(ADD_POINT)
                await transaction.execute(ADD_POINT)
    assert "database.retrying()" in failure.value.__notes__[0]
    assert await lone.upkeep.fetch(LEVEL, pool="reserve")


async def test_a_turn_does_not_wait_for_a_long_transaction(lone, instance, lone_sql):
    other, attempts = instance(), []

    async def add_point(transaction):
        attempts.append(await transaction.execute(text(PAID)))
        if len(attempts) < 4:
            await other.fetch(ADD_POINT)
        await transaction.execute(ADD_POINT)

    async with other.transaction("test") as long:
        await long.execute(LEVEL)
        await by_route(lone, add_point)
    assert await lone_sql.fetchval("SELECT points FROM payers") == 4


async def test_a_connection_is_usable_after_it_could_not_begin(lone, lone_sql):
    async with lone.transaction("test") as transaction:
        await (await transaction.access.connect()).connection.driver_connection.execute("SET lock_timeout = 1")
        async with lone_sql.transaction():
            await lone_sql.execute(serializable.LOCK.format("EXCLUSIVE"))
            with pytest.raises(DBAPIError, match="lock timeout"):
                await transaction.execute(LEVEL)
        await transaction.rollback()
        assert await transaction.scalar(LEVEL) == "serializable"


@pytest.mark.parametrize("run", ["command", "handler"])
async def test_the_chassis_searches_no_busy_table_of_its_own(instance, lone_sql, run):
    """A search conflicts with every insert on its index page. The quarantine and the new fields are seldom written."""

    async def endpoint(transaction: CurrentTransaction) -> None:
        thing = make(transaction, "made")
        request(transaction, thing, Ship())
        schedule(transaction, thing, Remind(), after=timedelta(hours=1))
        transaction.session.add(Note(subject=thing.id, word="held"))

    async def work(database):
        database.shared[HandOver] = HandOver(room=lambda _: 1)
        if run == "command":
            assert await post(database, idempotent(endpoint), str(uuid7())) == [200]
        else:
            await by_handler(database, endpoint)

    async with lone_sql.transaction():
        await lone_sql.execute("SELECT pg_advisory_xact_lock(7)")  # holds back each COMMIT
        both = asyncio.gather(work(instance()), work(instance()))
        await eventually(partial(waits, lone_sql, 2))
        searched = await lone_sql.fetch("""
            SELECT DISTINCT CAST(CAST(relation AS regclass) AS text) FROM pg_locks
            WHERE mode = 'SIReadLock' AND pid IN (SELECT pid FROM pg_locks WHERE NOT granted)
        """)
    await both
    assert {name for [name] in searched} <= {"things_pkey", "quarantine_pkey", "chassis_new_fields_pkey"}


async def test_commands_share_a_transaction_unless_they_read(lone, lone_sql):
    ids = [uuid7(), uuid7()]
    free = iter(ids * 10)

    @idempotent
    async def create(changes: CurrentChanges) -> None:
        make(changes)

    @idempotent
    async def create_if_first(changes: CurrentChanges) -> None:
        if await changes.find(Thing, ids):
            raise ProblemError(409, "there is one already")
        make(changes, id_=next(free))

    await post(lone, create, *"abcdef")
    assert await lone_sql.fetchval("SELECT count(DISTINCT CAST(xmin AS text)) FROM things") < 6
    assert sorted(await post(lone, create_if_first, *"gh")) == [200, 409]
