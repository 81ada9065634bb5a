"""A scheduled job takes effect once for each due time, by the database's clock."""

import asyncio
import subprocess
from contextlib import asynccontextmanager
from contextvars import ContextVar
from datetime import UTC, datetime, timedelta

import pytest
from chassis_kit import Noted, Thing, eventually, maintenance_of
from sqlalchemy import text
from structlog.testing import capture_logs

from chassis.cron import Cron
from chassis.cron_times import Schedule
from chassis.data import Database
from chassis.data.ids import uuid7
from chassis.messaging import emit
from chassis.runtime import Shared
from chassis.testing.databases import create, settings_at
from chassis.timers.part import OVERDUE
from chassis.timers.table import StoredTimer
from quicksand.ops.backup import jobs

NIGHTLY = "0 3 * * *"
VIRTUAL_TIME = (
    "CREATE TABLE clock AS SELECT now() AS at, INTERVAL '0' AS stall",
    "CREATE FUNCTION public.clock_timestamp() RETURNS timestamptz LANGUAGE sql AS 'SELECT at FROM clock'",
    "CREATE FUNCTION public.now() RETURNS timestamptz LANGUAGE sql STABLE AS 'SELECT at - stall FROM clock'",
    "ALTER DATABASE test_maker SET search_path = public, pg_catalog",
)


class Site:
    """A database in January 2030. Each run of a job emits its due time, and then calls `then`."""

    def __init__(self, database):
        self.database = database

    def instance(self, schedule=NIGHTLY, then=None, cron=None, name="nightly", missed="latest", **options):
        cron = cron or Cron()

        @cron.job(name, schedule, missed=missed, **options)
        async def work(due, transaction):
            thing = transaction.create(Thing(id=uuid7(), partition=0, label=""))
            emit(transaction, thing, Noted(subject=thing.id, word=f"{due:%d %H:%M}"))
            await transaction.commit()  # it only flushes
            return then and await then()

        shared = Shared()
        shared.put(self.database)
        cron.join(shared)
        return cron

    async def at(self, time, *instances, stall_seconds=0):
        """Set the clock, and let the instances work until they are idle. Returns the runs.

        Each transaction began `stall_seconds` earlier.
        """
        clock = {"at": datetime.fromisoformat(f"2030-01-{time}Z"), "stall": timedelta(seconds=stall_seconds)}
        await self.database.fetch(text("UPDATE clock SET at = :at, stall = :stall"), clock)
        while any(await asyncio.gather(*(each.firing.step(self.database) for each in instances))):
            pass
        rows = await self.database.fetch(text("DELETE FROM outbox RETURNING seq, data ->> 'word'"))
        return [word for _, word in sorted(rows)]

    async def overdue_seconds(self):
        return (await self.database.fetch(OVERDUE))[0][0]


@pytest.fixture(scope="module")
async def virtual(database_address):
    database = await create(database_address, "maker")
    async with database.engines["primary"].begin() as connection:
        await connection.run_sync(StoredTimer.__table__.create)
        for statement in VIRTUAL_TIME:
            await connection.exec_driver_sql(statement)
    await database.close()
    database = Database(settings_at(database_address, "test_maker"))
    yield database
    await database.close()


@pytest.fixture
async def site(virtual):
    await virtual.fetch(text("DELETE FROM timers"))
    return Site(virtual)


async def test_a_job_runs_once_for_each_due_time_across_instances_and_restarts(site):
    for time, runs in {"01 12:00": 0, "02 02:59:59": 0, "02 03:00": 1, "02 03:00:01": 0, "03 03:00": 1}.items():
        assert await site.at(time, *(site.instance() for _ in range(4))) == [time] * runs


async def test_the_schedule_and_the_due_time_are_in_the_time_zone(site):
    cron = site.instance(cron=Cron(timezone="Asia/Tokyo"))
    await site.at("01 17:59")
    await cron.open()
    assert await site.at("01 18:00", cron) == ["02 03:00"]


@pytest.mark.parametrize(("missed", "days"), [("latest", [4]), ("all", [2, 3, 4])])
async def test_missed_runs(site, missed, days):
    await site.at("01 12:00", site.instance())
    with capture_logs() as logs:
        assert await site.at("04 12:00", site.instance(missed=missed)) == [f"0{day} 03:00" for day in days]
    assert any("first_skipped" in line for line in logs) == (missed == "latest")


@pytest.mark.parametrize(
    ("deployed", "until", "days"),
    [(False, "04 12:00", []), (False, "03 02:00", [2, 3, 4]), (True, "04 12:00", [2, 3, 4])],
)
async def test_a_removed_job_returns_as_a_new_one_unless_that_is_within_a_day(
    site, database_address, deployed, until, days
):
    await site.at("01 12:00", site.instance(missed="all"))
    await site.at(until)
    later = Site(Database(settings_at(database_address, "test_maker")))
    if deployed:
        later.instance()
    await maintenance_of(later.database)._maintain()
    await later.database.close()

    assert await site.at("04 12:00", site.instance(missed="all")) == [f"0{day} 03:00" for day in days]
    assert await site.at("05 03:00", site.instance(missed="all")) == ["05 03:00"]


@pytest.mark.parametrize("error", [LookupError, asyncio.CancelledError, None])
async def test_a_job_that_fails_or_hangs_is_rolled_back_and_retried_while_others_run(site, error):
    async def fail():
        if error:
            raise error
        await asyncio.Event().wait()

    cron = site.instance("1 3 * * *", name="other", cron=site.instance(then=fail, timeout_seconds=0.2))
    await site.at("01 12:00", cron)
    assert await site.at("02 03:01", cron) == ["02 03:01"]
    assert await site.at("02 03:02", cron) == []
    assert await site.overdue_seconds() == 60
    assert await site.at("02 03:02:29", site.instance()) == []
    assert await site.at("02 03:02:30", site.instance()) == ["02 03:00"]
    assert await site.overdue_seconds() == 0


@pytest.mark.parametrize(("missed", "days"), [("latest", [3, 6]), ("all", [2, 3, 4, 5, 6])])
async def test_a_run_that_fails_past_the_next_time_is_not_dropped(site, missed, days):
    broken = site.instance(then=lambda: 1 / 0, missed=missed)
    for time in ("01 12:00", "03 12:00", "04 12:00"):
        assert await site.at(time, broken) == []
    assert await site.at("06 12:00", site.instance(missed=missed)) == [f"0{day} 03:00" for day in days]


async def test_a_run_whose_commit_only_seems_to_fail_is_not_repeated(site, monkeypatch):
    cron, transaction = site.instance(missed="all"), site.database.transaction

    @asynccontextmanager
    async def loses_the_reply(*arguments):
        monkeypatch.undo()
        async with transaction(*arguments) as opened:
            yield opened
        raise ConnectionResetError

    await site.at("01 12:00", cron)
    monkeypatch.setattr(site.database, "transaction", loses_the_reply)
    assert await site.at("03 12:00", cron) == ["02 03:00"]
    assert await site.at("03 12:01", cron) == ["03 03:00"]


async def restore(site, address, time):
    """Mark the jobs as a restore does at that time. Returns what it prints."""
    await site.at(time)
    script = jobs.MARK.format(service="maker", database="test_maker")
    command = ["psql", "-XAtq", "-v", "ON_ERROR_STOP=1", "-d", f"{address}/postgres"]
    return await asyncio.to_thread(subprocess.check_output, command, input=script, text=True)


@pytest.mark.parametrize(("lost", "days"), [("run", [2, 3, 4]), ("skip", [4])])
async def test_a_run_that_a_restore_has_forgotten_waits_for_a_decision(site, database_address, lost, days):
    cron = site.instance("@yearly", name="later", cron=site.instance(missed="all"))
    job = cron.firing.jobs["cron:nightly"]
    await site.at("01 12:00", cron)
    [line] = (await restore(site, database_address, "03 12:00")).splitlines()
    assert "waits for: quicksand run-job maker nightly --lost skip" in line
    for time in ("03 12:00", "04 12:00"):
        assert await site.at(time, cron) == []
    assert await site.overdue_seconds() == 86_400
    assert [await job.decide(site.database, lost) for _ in range(2)] == [True, False]
    assert await site.at("04 12:00", cron) == [f"0{day} 03:00" for day in days]
    assert await site.overdue_seconds() == 0


async def test_a_repeatable_job_runs_again_after_a_restore(site, database_address):
    cron = site.instance(repeatable=True)
    await site.at("01 12:00", cron)
    await restore(site, database_address, "02 12:00")
    assert await site.at("02 12:00", cron) == ["02 03:00"]


async def test_a_repeated_run_gives_a_known_row_the_same_ids_and_never_those_of_another(site):
    async def set_time(time):
        await site.database.fetch(text("UPDATE clock SET at = :at"), {"at": datetime.fromisoformat(time)})

    async def run():
        cron, batches = Cron(), [False, True]

        @cron.job("billing", NIGHTLY, missed="all", repeatable=True)
        async def bill(_, transaction):
            known = await transaction.locked(Thing, member) or transaction.create(Thing(id=member, partition=0))
            for word, thing in {"known": known, "random": transaction.create(Thing(id=uuid7(), partition=0))}.items():
                emit(transaction, thing, Noted(subject=thing.id, word=word))
            return batches.pop()

        await site.database.fetch(text("DELETE FROM timers"))
        await set_time("2026-01-01T12:00Z")
        await cron.firing.create(site.database)
        await set_time("2026-01-02T03:00Z")
        while await cron.firing.step(site.database):
            pass
        return {*map(tuple, await site.database.fetch(text("DELETE FROM outbox RETURNING data ->> 'word', id")))}

    member = uuid7()
    first, second = await run(), await run()
    assert (len(first), [word for word, _ in first & second]) == (4, ["known", "known"])


async def test_a_jobs_context_variable_does_not_reach_the_next_job(site):
    tenant, seen = ContextVar("tenant", default=None), []

    async def enter():
        seen.append(tenant.get())
        tenant.set("a")

    cron = site.instance(then=enter, name="other", cron=site.instance(then=enter))
    for time in ("01 12:00", "02 03:00"):
        await site.at(time, cron)
    assert seen == [None, None]


async def test_runs_do_not_overlap_and_an_interrupted_one_is_taken_over(site):
    running = asyncio.Event()

    async def hang():
        running.set()
        await asyncio.Event().wait()

    await site.at("01 12:00", site.instance())
    first = asyncio.create_task(site.at("02 03:00", site.instance(then=hang, timeout_seconds=300)))
    await running.wait()
    assert await site.at("02 04:00", site.instance(), site.instance("* * * * *")) == []
    first.cancel()
    await asyncio.wait([first])
    await eventually(lambda: site.database.fetch(text("SELECT 1 FROM timers FOR UPDATE SKIP LOCKED")))
    assert await site.at("02 04:00", site.instance()) == ["02 03:00"]


async def test_a_run_in_batches_keeps_its_due_time_until_it_has_ended(site):
    cron = site.instance(then=lambda: asyncio.sleep(0, result=True))
    await site.at("01 12:00", cron)
    await site.at("02 03:00")
    assert await cron.firing.step(site.database)
    assert await site.at("04 12:00", site.instance()) == ["02 03:00", "02 03:00", "04 03:00"]


async def test_a_new_schedule_counts_from_its_deployment_and_keeps_a_run_that_is_due(site):
    old, new = site.instance(), site.instance("0 5 * * *")
    for cron in (old, new, old):
        assert await site.at("01 12:00", cron) == []
    assert await site.at("02 04:00", new) == []
    assert await site.at("02 06:00", site.instance("0 7 * * *")) == ["02 05:00"]


async def test_a_due_time_that_two_old_instances_take_back_runs_once(site):
    first, second, new = site.instance(), site.instance(), site.instance("0 0 1 7 *")
    for instance in (first, second, new, new, first, second):
        await site.at("01 12:00", instance)
    await site.at("02 03:00")
    assert await first.firing.step(site.database)  # takes the job back
    assert await site.at("02 03:00", new) == ["02 03:00"]  # and stores July again
    assert await site.at("02 03:00", second) == []
    assert await site.at("03 03:00", second) == ["03 03:00"]


async def test_a_new_schedule_does_not_repeat_a_run_that_ended_during_its_transaction(site):
    old, new = site.instance(), site.instance("0 * * * *")
    await site.at("01 12:00", old)
    assert await site.at("02 03:00", old) == ["02 03:00"]
    await site.at("02 03:00:01", new, stall_seconds=2)
    assert await site.at("02 03:00:02", new) == []
    assert await site.at("02 04:00", new) == ["02 04:00"]


@pytest.mark.parametrize(
    ("nicknames", "due"),
    [
        ("@hourly", "2030-01-02 13:00"),
        ("@daily @midnight", "2030-01-03 00:00"),
        ("@weekly", "2030-01-06 00:00"),
        ("@monthly", "2030-02-01 00:00"),
        ("@yearly @annually", "2031-01-01 00:00"),
    ],
)
def test_crons_nicknames_are_schedules(nicknames, due):
    now = datetime(2030, 1, 2, 12, 30, tzinfo=UTC)
    assert {Schedule(each, "UTC").after(now) for each in nicknames.split()} == {datetime.fromisoformat(f"{due}Z")}


async def test_the_schedule_of_a_version_that_is_gone_does_not_silence_a_job(site):
    survivors = site.instance(), site.instance()
    for instances in (survivors, [site.instance("0 0 1 * *")], survivors):
        assert await site.at("01 12:00", *instances) == []
    for time in ("02 03:00", "03 03:00"):
        assert await site.at(time, *survivors) == [time]


@pytest.mark.parametrize(
    ("limit", "seconds", "expected"), [("10s", 30, "40s"), ("0", 30, "0"), ("10s", float("inf"), "2000000s")]
)
async def test_a_job_may_be_idle_for_its_whole_timeout(site, database_address, limit, seconds, expected):
    setting, cron, seen = "idle_in_transaction_session_timeout", Cron(), []

    @cron.job("idle", NIGHTLY, missed="latest", timeout_seconds=seconds)
    async def work(_due, transaction):
        seen.append((await transaction.execute(text(f"SELECT current_setting('{setting}')"))).scalar())

    await site.database.fetch(text(f"ALTER DATABASE test_maker SET {setting} = '{limit}'"))
    limited = Site(Database(settings_at(database_address, "test_maker")))
    for time in ("01 12:00", "02 03:00"):
        await limited.at(time, cron)
    await limited.database.close()
    await site.database.fetch(text(f"ALTER DATABASE test_maker RESET {setting}"))
    assert seen == [expected]


async def test_a_job_that_has_left_the_code_is_not_overdue(site):
    await site.at("01 12:00", site.instance())
    await site.at("09 12:00")
    assert await site.overdue_seconds() == 0


@pytest.mark.parametrize(
    ("expression", "day", "expected"),
    [
        ("30 2 * * *", "03-31", ["31 03:00+0200", "01 02:30+0200"]),
        ("30 2 * * *", "10-27", ["27 02:30+0200", "28 02:30+0100"]),
        ("30 * * * *", "03-31", ["31 01:30+0100", "31 03:30+0200", "31 04:30+0200"]),
        ("30 * * * *", "10-27", ["27 02:30+0200", "27 02:30+0100", "27 03:30+0100"]),
    ],
)
def test_daylight_saving_time(expression, day, expected):
    schedule, times = Schedule(expression, "Europe/Berlin"), [datetime.fromisoformat(f"2030-{day}T00:00Z")]
    for _ in expected:
        times.append(schedule.after(times[-1]))
    assert [f"{each.astimezone(schedule.zone):%d %H:%M%z}" for each in times[1:]] == expected
    now, long_ago = times[1], schedule.after(datetime(2020, 1, 1, tzinfo=UTC))
    while now < times[-1]:
        assert schedule.latest(long_ago, now) == max(each for each in times if each <= now)
        assert schedule.after(now) == min(each for each in times if each > now)
        now += timedelta(minutes=5)


@pytest.mark.parametrize(
    ("timezone", "schedule", "options", "message"),
    [
        ("UTC", "@reboot", {}, "wrong number of fields"),
        ("UTC", "0 24 * * *", {}, "bad hour"),
        ("UTC", "0 0 */31 * MON#2", {}, "it is never due"),
        ("Europe", NIGHTLY, {}, "'Europe' is not a time zone"),
        ("", NIGHTLY, {}, "'' is not a time zone"),
        ("UTC", NIGHTLY, {"missed": "none"}, "give it missed='all' if"),
        ("UTC", NIGHTLY, {"timeout_seconds": 0}, "a positive number"),
    ],
)
def test_a_mistake_is_named(timezone, schedule, options, message):
    with pytest.raises(ValueError, match=message):
        Cron(timezone=timezone).job("nightly", schedule, **{"missed": "all"} | options)


def test_a_job_must_say_what_runs_after_downtime():
    with pytest.raises(ValueError, match="the job 'nightly' must say what runs after downtime"):
        Cron().job("nightly", NIGHTLY)


def test_a_name_is_used_once(site):
    with pytest.raises(ValueError, match="there is a job 'nightly' already"):
        site.instance(cron=site.instance())


async def test_a_run_on_request_does_all_its_batches_and_leaves_the_schedule(site):
    batches = iter([True, False])

    async def then():
        return next(batches, False)

    cron = site.instance(then=then)
    await site.at("01 12:00")
    await cron.firing.jobs["cron:nightly"].run_now(site.database)
    await cron.firing.jobs["cron:nightly"].run_now(site.database, datetime(2030, 1, 9, tzinfo=UTC))
    assert await site.at("02 03:00", cron) == ["01 12:00", "01 12:00", "09 00:00", "02 03:00"]


async def test_a_failed_run_on_request_is_rolled_back_and_not_retried(site):
    await site.at("01 12:00")
    with pytest.raises(ZeroDivisionError):
        await site.instance(then=lambda: 1 / 0).firing.jobs["cron:nightly"].run_now(site.database)
    assert (await site.at("01 13:00", site.instance()), await site.overdue_seconds()) == ([], 0)


async def test_a_run_on_request_waits_for_a_running_one(site):
    cron = site.instance()
    await site.at("01 12:00", cron)
    with capture_logs() as logs:
        async with site.database.transaction("test") as transaction:
            await transaction.execute(text("SELECT FROM timers FOR UPDATE"))
            waiting = asyncio.create_task(cron.firing.jobs["cron:nightly"].run_now(site.database))
            await eventually(lambda: asyncio.sleep(0, logs))
            assert await site.at("01 12:01") == []
        await waiting
    assert await site.at("01 12:02") == ["01 12:00"]


async def test_a_run_on_request_is_due_at_a_whole_second_like_a_scheduled_one(site):
    await site.at("01 12:00:00.123456")
    due = await site.instance().firing.jobs["cron:nightly"].run_now(site.database)
    assert (due, await site.at("01 12:00:01")) == (datetime(2030, 1, 1, 12, tzinfo=UTC), ["01 12:00"])
