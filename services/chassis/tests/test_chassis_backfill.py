"""A backfill handles each past event once and in sequence, wherever it is interrupted. A rebuild repeats no effect."""

import asyncio
import re
import time
from contextlib import AsyncExitStack
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from itertools import count
from pathlib import Path
from uuid import UUID

import pytest
from chassis_kit import EMPTY, Lost, Noted, Thing, Whispered, connected, envelope, eventually, make_days
from sqlalchemy import select
from sqlalchemy.orm import Mapped

from chassis.backfill import routes, survey
from chassis.backfill.job import Backfill
from chassis.backfill.options import BackfillError, Options, parse_time
from chassis.data import Aggregate, Database, ParkError, Transaction
from chassis.data.ids import first_id, uuid7
from chassis.effects import Effect, request
from chassis.messaging import Consumer, Contract, emit
from chassis.messaging.consuming.processing import Processor
from chassis.messaging.parked.replaying import drop, replay
from chassis.messaging.partitions.ownership import Held, LostPartitionError
from chassis.messaging.partitions.pause import AwaitBackfill
from chassis.runtime import Shared
from chassis.runtime.health import Health
from chassis.schema.maintenance import Maintenance
from chassis.timers import Timer, schedule
from quicksand.base.checkout import CHECKOUT

CONTRACT = Contract("reader", "own", (Whispered,), {"a": (Noted,), "b": (Lost,)}, owners={"a": "maker", "b": "loser"})
RESUME = {"rebuild": True, "empty": "things,notes", "yes": False}
REBUILD = RESUME | {"yes": True, "force": True}
LONG_AGO = datetime(2020, 1, 1, tzinfo=UTC)
PUBLISH = """
    INSERT INTO outbox (id, shard, type, subject, sequence, data, correlation_id, published_at)
    VALUES ($1, 0, $2, $3, $4, jsonb_build_object('word', $5::text), $1, now())
"""


class Ring(Effect, kind="backfill-ring"):
    pass


class Wake(Timer, kind="backfill-wake"):
    pass


class Reader:
    """A subscriber that appends each event's word to a label. Its database is also that of both publishers."""

    def __init__(self, settings, sql):
        self.settings, self.sql = settings, sql
        self.said, self.failing, self.hook = [], "", None
        self.consumer = Consumer(CONTRACT, Thing)
        self.consumer.on(Noted, Lost)(self._handle)

    async def _handle(self, event, changes):
        word = getattr(event, "word", "-")
        if word == self.failing:
            raise ParkError("not this one")
        thing = await changes.locked(Thing, event.subject)
        thing = thing or changes.create(Thing(id=event.subject, partition=0, label=""))
        thing.label += word
        if word == "!":
            emit(changes, thing, Whispered(subject=thing.id))
            request(changes, thing, Ring())
        if self.hook:
            await self.hook(changes, thing)

    async def published(self, words, **fields):
        subject = uuid7()
        events = [
            envelope(subject, word, sequence=n, **({"type": Lost.type, "source": "loser"} if word == "-" else fields))
            for n, word in enumerate(words, 1)
        ]
        await self.sql.executemany(PUBLISH, [(e.id, e.type, subject, e.sequence, e.data["word"]) for e in events])
        return events

    async def live(self, *events, held=None):
        database = Database(self.settings)
        database.shared[Held] = held or Held()
        try:
            await Processor(self.consumer, database).process(events)
        finally:
            await database.close()

    async def backfill(self, action=Backfill.run, writing=(), **options):
        async with AsyncExitStack() as stack:
            own, maker, loser = databases = [Database(self.settings) for _ in range(3)]
            for database in databases:
                stack.push_async_callback(database.close)
            publishers = {"maker": maker, "loser": loser}
            job = Backfill(
                own, self.consumer, publishers, Options(**{"yes": True} | options), self.said.append, routes=writing
            )
            return await action(job)

    async def operate(self, action, *arguments):
        database = Database(self.settings)
        try:
            await action(database, *arguments)
        finally:
            await database.close()

    async def labels(self):
        return await self.sql.fetchval("SELECT ARRAY(SELECT label FROM things ORDER BY id)")

    async def outputs(self):
        both = "SELECT count(*), (SELECT count(*) FROM effects) FROM outbox WHERE type = $1"
        return tuple(await self.sql.fetchrow(both, Whispered.type))

    async def is_paused(self):
        return await self.sql.fetchval("SELECT EXISTS (SELECT FROM partitions WHERE holder ^@ 'backfill')")

    async def backwards(self):
        return await self.sql.fetchval("""
            SELECT count(*) FROM inbox AS a JOIN inbox AS b USING (source, subject)
            WHERE a.position < b.position AND a.sequence > b.sequence""")


@pytest.fixture(scope="module")
async def own_settings(database_address, create_database):
    settings = await create_database(database_address, "test_backfill")
    async with connected(settings) as sql:
        await sql.execute("CREATE TABLE applied_migrations AS SELECT now() AS applied_at")
    return settings


@pytest.fixture
async def reader(own_settings):
    async with connected(own_settings) as sql:
        await sql.execute(EMPTY)
        await sql.execute("UPDATE applied_migrations SET applied_at = now()")
        yield Reader(own_settings, sql)


async def test_events_of_two_publishers_are_handled_once_and_in_sequence(reader):
    events = await reader.published("ab-!" * 70)
    await reader.live(events[0])
    await reader.backfill(dry_run=True)
    assert reader.said[-1] == "280 past events: 279 missing, 1 handled, 0 parked, 0 overtaken"
    assert (await reader.labels(), await reader.is_paused()) == (["a"], False)
    await reader.backfill()
    assert "279 events backfilled; they caused: 70 events, 70 effects, 0 timers" in reader.said
    await reader.backfill()
    assert "use --rebuild" in reader.said[-2]
    await reader.live(*events[-5:])
    assert (await reader.labels(), await reader.outputs(), await reader.is_paused()) == (["ab-!" * 70], (70, 70), False)


async def test_a_backfill_counts_and_asks_first(reader):
    await reader.published("!!")
    with pytest.raises(BackfillError, match=r"effects and timers are real.*confirm with --yes"):
        await reader.backfill(yes=False)
    assert reader.said == ["2 past events: 2 missing, 0 handled, 0 parked, 0 overtaken"]
    assert (await reader.outputs(), await reader.is_paused()) == ((0, 0), False)


async def test_a_rebuild_keeps_the_tables_that_are_not_named(reader):
    await reader.live(*await reader.published("ab"))
    await reader.sql.execute("INSERT INTO notes (subject, word) VALUES (gen_random_uuid(), 'seeded')")
    await reader.backfill(**REBUILD | {"empty": "things"})
    assert (await reader.labels(), await reader.sql.fetchval("SELECT word FROM notes")) == (["ab"], "seeded")


async def test_a_rebuild_writes_no_row_twice_into_a_table_that_is_kept(reader):
    await reader.live(*await reader.published("ab"))
    with pytest.raises(BackfillError, match=r"^a rebuild would also change things: add that to --empty"):
        await reader.backfill(**REBUILD | {"empty": "notes"})
    assert await reader.labels() == ["ab"]
    await reader.backfill(**REBUILD)
    assert (await reader.labels(), await reader.is_paused()) == (["ab"], False)


async def test_a_rebuild_deletes_no_kept_row_through_a_foreign_key(reader):
    await reader.live(*await reader.published("a"))
    await reader.sql.execute("""
        CREATE TABLE ratings (thing uuid REFERENCES things ON DELETE CASCADE);
        INSERT INTO ratings SELECT id FROM things""")
    try:
        with pytest.raises(BackfillError, match="would also change ratings"):
            await reader.backfill(**REBUILD)
        assert (len(await reader.sql.fetch("TABLE ratings")), await reader.is_paused()) == (1, False)
    finally:
        await reader.sql.execute("DROP TABLE ratings")


async def test_since_goes_by_the_time_of_an_event_and_not_by_that_of_its_cause(reader):
    await reader.published("a", id=first_id(LONG_AGO))
    await reader.backfill(since=datetime.now(UTC) - timedelta(hours=1))
    assert await reader.labels() == ["a"]


async def test_two_publishers_are_merged_by_the_time_of_their_events_and_not_by_that_of_the_causes(reader):
    await reader.published("a-")
    await reader.sql.execute("UPDATE outbox SET id = $1, created_at = now() WHERE sequence = 2", first_id(LONG_AGO))
    await reader.backfill()
    assert await reader.labels() == ["a-"]


async def test_a_publishers_clock_does_not_decide_the_sequence(reader):
    first, _ = await reader.published("ab")
    await reader.sql.execute("UPDATE outbox SET id = $1 WHERE id = $2", uuid7(), first.id)
    await reader.backfill()
    assert await reader.labels() == ["ab"]


@pytest.mark.parametrize(("options", "label"), [({"late": True}, "cab"), (REBUILD, "abc")])
async def test_an_overtaken_event_needs_a_decision(reader, options, label):
    await reader.published("x")
    await reader.live((await reader.published("abc"))[-1])
    with pytest.raises(BackfillError, match="has handled a later event"):
        await reader.backfill()
    assert (await reader.labels(), await reader.is_paused()) == (["c"], False)
    await reader.backfill(**options)
    assert (await reader.labels(), await reader.backwards()) == (["x", label], 0)


@pytest.mark.parametrize("options", [{}, REBUILD])
async def test_events_that_were_parked_for_coming_first_follow_the_earlier_ones(reader, options):
    reader.failing = "b"
    await reader.live(*(await reader.published("ab!"))[1:])
    reader.failing = ""
    assert await reader.backfill(**options) == 0
    assert (await reader.labels(), await reader.outputs(), await reader.backwards()) == (["ab!"], (1, 1), 0)
    assert not await reader.sql.fetch("SELECT subject FROM quarantine UNION ALL SELECT id FROM parked")


@pytest.mark.parametrize("ending", [Backfill.cancel, Backfill.run])
async def test_parked_events_outlast_an_interruption_and_the_outbox(reader, monkeypatch, ending):
    async def interrupt(*_):
        raise asyncio.CancelledError

    reader.failing = "b"
    await reader.live(*(await reader.published("abc"))[1:])
    with monkeypatch.context() as patch:
        patch.setattr(Processor, "process", interrupt)
        with pytest.raises(asyncio.CancelledError):
            await reader.backfill()
    await reader.sql.execute("DELETE FROM outbox")
    assert await reader.backfill(ending) == (2 if ending is Backfill.run else None)
    assert await reader.sql.fetch("TABLE quarantine")
    reader.failing = ""
    await reader.operate(replay, reader.consumer)
    assert (await reader.labels(), await reader.is_paused()) == (["bc"], False)


async def test_since_may_not_overtake_what_waits_in_the_queues(reader):
    await reader.backfill(Backfill.pause)
    with pytest.raises(BackfillError, match="would overtake"):
        await reader.backfill(since=datetime.now(UTC))


async def test_events_in_sequence_are_handled_without_reading_their_subjects_inbox_rows(reader, monkeypatch):
    fetch, lookups = Database.fetch, []

    async def counting(self, statement, parameters=None):
        if statement is survey.LATEST or (statement is survey.MARK_LATE and parameters["ids"]):
            lookups.append(statement)
        return await fetch(self, statement, parameters)

    monkeypatch.setattr(Database, "fetch", counting)
    await reader.live((await reader.published("abc"))[0])
    await reader.backfill(late=True)
    assert len(lookups) == 1  # that of the survey


async def test_a_bad_event_holds_up_its_subject_only(reader):
    reader.failing = "b"
    await reader.published("abc")
    [deep] = await reader.published("d")
    await reader.sql.execute("UPDATE outbox SET data = $1 WHERE id = $2", '{"a":' * 300 + "1" + "}" * 300, deep.id)
    await reader.published("xy")
    assert await reader.backfill() == 3
    assert (await reader.labels(), await reader.is_paused()) == (["a", "xy"], False)


async def test_a_rebuild_repeats_no_event_effect_or_timer(reader):
    async def set_timer(changes, thing):
        schedule(changes, thing, Wake(), after=timedelta(1))  # there is no table to write it to

    await reader.live(*(events := await reader.published("a!b")))
    with pytest.raises(BackfillError, match="is pending"):
        await reader.backfill(**REBUILD)
    await reader.sql.execute("UPDATE effects SET done_at = now(); DELETE FROM things")
    reader.hook = set_timer
    await reader.backfill(**REBUILD)
    await reader.live(*events)
    assert "3 events replayed; suppressed: 1 events, 1 effects, 1 timers" in reader.said
    assert (await reader.labels(), await reader.outputs()) == (["a!b"], (1, 1))
    assert await reader.sql.fetchval("SELECT version FROM things") == 1


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"force": False}, "not only a read model.*effects"),
        ({"yes": False}, "--yes"),
        ({"empty": ""}, r"has the tables notes \(0 rows\), things \(1 rows\): name those"),
        ({"empty": "things,inbox"}, "name those"),
        ({"since": LONG_AGO}, "sequences go backwards"),
    ],
)
async def test_a_rebuild_deletes_nothing_unasked(reader, options, message):
    await reader.live(*await reader.published("!"))
    with pytest.raises(BackfillError, match=message):
        await reader.backfill(**REBUILD | options)
    assert (await reader.labels(), await reader.is_paused()) == (["!"], False)


async def test_a_rebuild_loses_older_rows_only_by_force(reader):
    reader.consumer.contract = replace(CONTRACT, publishes=())
    with pytest.raises(BackfillError, match="lost for good: accept that with --force"):
        await reader.backfill(rebuild=True, yes=True, since=LONG_AGO)


@pytest.mark.parametrize("options", [RESUME, REBUILD | {"since": LONG_AGO}])
async def test_a_rebuild_stops_at_a_bad_event_and_resumes_or_starts_over(reader, options):
    await reader.live(*await reader.published("abc"))
    reader.failing = "b"
    with pytest.raises(BackfillError, match="not this one"):
        await reader.backfill(**REBUILD)
    with pytest.raises(BackfillError, match="--rebuild --empty notes,things is unfinished"):
        await reader.backfill()
    reader.failing = ""
    await reader.backfill(**options)
    assert (await reader.labels(), await reader.is_paused()) == (["abc"], False)


async def test_a_rebuild_resumes_after_ctrl_c_in_a_handler(reader):
    async def interrupt(*_):
        reader.hook = None
        command.cancel()

    await reader.live(*await reader.published("abc"))
    reader.hook = interrupt
    command = asyncio.create_task(reader.backfill(**REBUILD))
    with pytest.raises(asyncio.CancelledError):
        await command
    await reader.backfill(**RESUME)
    assert await reader.labels() == ["abc"]


async def test_a_rebuild_leaves_out_a_dropped_event(reader):
    reader.failing = "b"
    await reader.live(*(events := await reader.published("ab")))
    await reader.operate(drop, events[1].id)
    await reader.backfill(**REBUILD)
    assert await reader.labels() == ["a"]


async def test_a_rebuild_waits_for_parked_effects_and_timers_and_keeps_the_chassis_tables(reader):
    await reader.sql.execute("""
        CREATE TABLE timers AS SELECT unnest(ARRAY['cron:nightly', 'wake']) AS kind;
        INSERT INTO parked (id, source, type, body, reason) VALUES (gen_random_uuid(), 'effect', 'ring', '', '')""")
    try:
        for message, rows in (("effect ring.*--pause", "parked"), ("timer wake", "timers WHERE kind = 'wake'")):
            with pytest.raises(BackfillError, match=message):
                await reader.backfill(**REBUILD)
            await reader.sql.execute(f"DELETE FROM {rows}")  # noqa: S608  constants
        await reader.backfill(**REBUILD)
        assert "a rebuild deletes all rows of: notes (0 rows), things (0 rows)" in reader.said
        assert await reader.sql.fetchval("TABLE timers") == "cron:nightly"
    finally:
        await reader.sql.execute("DROP TABLE timers")


async def test_the_inbox_may_have_dropped_the_day_before_its_first_migration(reader):
    await reader.sql.execute("UPDATE applied_migrations SET applied_at = now() - interval '30 days'")
    await make_days(reader.sql, datetime.now(UTC).date() - timedelta(30), 30)
    with pytest.raises(BackfillError, match="no longer knows"):
        await reader.backfill()


@pytest.mark.parametrize(("options", "label"), [({"late": True}, "!ab!c"), (REBUILD, "a!b!c")])
async def test_it_resumes_after_a_crash_that_follows_any_commit(reader, monkeypatch, options, label):
    commit, left = Transaction.commit, 0

    async def crashing(self):
        nonlocal left
        await commit(self)
        if (left := left - 1) == 0:
            raise asyncio.CancelledError

    monkeypatch.setattr(Transaction, "commit", crashing)
    monkeypatch.setattr("chassis.backfill.history.BATCH", 2)
    for commits in count(3 if "rebuild" in options else 2):  # the earlier ones only read
        await reader.sql.execute(EMPTY)
        await reader.live((await reader.published("a!b!c"))[1])
        await reader.sql.execute("UPDATE effects SET done_at = now()")
        left = commits
        with pytest.raises(asyncio.CancelledError):
            await reader.backfill(**options)
        if unfinished := await reader.is_paused():
            await reader.backfill(**options)
        assert (await reader.labels(), await reader.outputs(), await reader.backwards()) == ([label], (2, 2), 0)
        if not unfinished:
            break


async def test_it_waits_for_an_instances_transaction_and_fences_the_next(reader):
    held, inside, go = Held("one"), asyncio.Event(), asyncio.Event()
    held[0] = 0
    await reader.sql.execute("UPDATE partitions SET holder = 'one'")

    async def stall(*_):
        inside.set()
        await go.wait()

    first, second = await reader.published("ab")
    reader.hook = stall
    async with asyncio.TaskGroup() as group:
        group.create_task(reader.live(first, held=held))
        await inside.wait()
        group.create_task(reader.backfill(**REBUILD))
        await eventually(lambda: reader.sql.fetch("SELECT 1 FROM pg_locks WHERE NOT granted"))
        go.set()
        with pytest.raises(LostPartitionError):
            await reader.live(second, held=held)
    assert await reader.labels() == ["ab"]


async def test_cancel_stops_a_running_backfill(reader):
    async def cancel(*_):
        reader.hook = None
        await reader.backfill(Backfill.cancel)

    await reader.published("a" * 150)
    reader.hook = cancel
    with pytest.raises(LostPartitionError):
        await reader.backfill()
    assert (await reader.labels(), await reader.is_paused()) == (["a" * 100], False)


def joined(part, database):
    shared = Shared()
    shared.put(database)
    shared.put(Health("127.0.0.1", 0))
    part.join(shared)
    return part


async def test_a_new_service_awaits_its_first_backfill_only(reader):
    part = joined(AwaitBackfill(), database := Database(reader.settings))
    await part.open()
    assert await reader.is_paused()
    await reader.backfill()
    await part.open()
    assert not await reader.is_paused()
    await database.close()


async def test_history_reaches_as_far_as_the_retention_of_outbox_and_inbox(reader):
    async def earliest(message, **options):
        with pytest.raises(BackfillError, match=message) as error:
            await reader.backfill(**options)
        return parse_time(str(error.value).partition("--since ")[2].partition(",")[0])

    today = datetime.now(UTC).replace(hour=0, minute=0, second=0, microsecond=0)
    await reader.sql.execute("UPDATE applied_migrations SET applied_at = now() - interval '34 days'")
    await make_days(reader.sql, today.date() - timedelta(34), 34)
    database = Database(reader.settings)
    await joined(Maintenance(32), database)._maintain()
    since = await earliest("has deleted its events.*loses the older rows", **REBUILD)
    assert since == today - timedelta(32)
    await reader.backfill(since=since)

    await reader.sql.execute("SELECT drop_day('inbox', $1)", since.date())
    await reader.published("a", id=first_id(since))
    await reader.sql.execute("UPDATE outbox SET created_at = $1", since)
    await reader.published("b", id=UUID(int=first_id(since).int + 1))  # a new event of an old cause
    reader.consumer.contract = replace(CONTRACT, publishes=())
    assert await earliest("no longer knows", since=since) == today - timedelta(31)
    await reader.backfill(**REBUILD, since=since)
    assert await reader.labels() == ["a", "b"]
    assert [line.partition(";")[0] for line in reader.said[-3:-1]] == ["1 events replayed", "1 events backfilled"]
    await joined(Maintenance(), database)._maintain()
    await database.close()


async def test_the_manuals_job_emits_one_snapshot_for_each_row(reader):
    class Snapped(Aggregate):
        __tablename__ = "snapped"

        snapshot_sent: Mapped[bool]

    names = {"Database": Database, "select": select, "emit": emit, "Booking": Snapped, "BookingSnapshot": Whispered}
    page = (CHECKOUT / "docs/how-to/backfill.md").read_text()
    exec(page.partition("```python")[2].partition("```")[0], names)  # noqa: S102  the manual
    await reader.sql.execute("""
        CREATE TABLE snapped AS SELECT gen_random_uuid() AS id, 0 AS partition, 1 AS version, false AS snapshot_sent
        FROM generate_series(1, 150)""")
    database = Database(reader.settings)
    await asyncio.gather(*(names["send_snapshots"](database) for _ in range(3)))
    await database.close()
    await reader.sql.execute("DROP TABLE snapped")
    assert await reader.outputs() == (150, 0)


# Half of the events have a subject each. The others belong to 50 subjects.
MANY = """
    INSERT INTO outbox (id, shard, type, subject, sequence, data, correlation_id, published_at)
    SELECT (left(day_floor(current_date)::text, 24) || lpad(to_hex(n), 12, '0'))::uuid, 0, 'thing.noted.v1',
           md5((CASE n % 2 WHEN 0 THEN n ELSE n % 100 END)::text)::uuid, n, '{"word": "a"}', gen_random_uuid(), now()
    FROM generate_series(0, $1 - 1) AS n
"""
READ = """
    SELECT blks_hit + blks_read + tup_returned FROM pg_stat_database
    WHERE datname = current_database() AND numbackends = 1
"""


def take_peak_bytes():
    """This process' largest resident size since the last call."""
    [kib] = re.findall(r"VmHWM:\s+(\d+)", Path("/proc/self/status").read_text())
    Path("/proc/self/clear_refs").write_text("5")
    return int(kib) * 1024


@pytest.mark.long
async def test_ten_times_the_events_take_the_same_memory_and_ten_times_the_work(reader):
    async def forget_label(_, thing):
        thing.label = ""

    reader.hook = forget_label
    results = {}
    for events in (10_000, 100_000):
        await reader.sql.execute("TRUNCATE outbox, inbox, things")
        await reader.sql.execute(MANY, events)
        await reader.sql.execute("SELECT pg_stat_force_next_flush()")
        for name, options in (("backfill", {}), ("rebuild", REBUILD)):
            read, began = await eventually(lambda: reader.sql.fetchval(READ)), time.process_time()
            take_peak_bytes()
            await reader.backfill(**options)
            peak = take_peak_bytes()
            seconds, read = time.process_time() - began, await eventually(lambda: reader.sql.fetchval(READ)) - read
            print(f"{name} of {events}: {seconds:.1f} s of CPU, peak {peak / 2**20:.1f} MiB, {read} pages and rows")
            results[name, events] = seconds, peak, read
            assert await reader.sql.fetchval("SELECT count(*) FROM inbox") == events
    for name in ("backfill", "rebuild"):
        for few, many, factor in zip(results[name, 10_000], results[name, 100_000], (20, 1.1, 20), strict=True):
            assert many < factor * few, results


@pytest.mark.parametrize("dry_run", [True, False])
async def test_a_rebuild_deletes_nothing_if_it_cannot_read_the_last_event(reader, dry_run):
    *_, erased = await reader.published("a" * 300)
    await reader.backfill()
    await reader.sql.execute("""UPDATE outbox SET data = '{"word": null}' WHERE id = $1""", erased.id)
    with pytest.raises(BackfillError, match=f"{erased.id} cannot be read.* word .*No row was deleted: let Noted"):
        await reader.backfill(**REBUILD, dry_run=dry_run)
    assert (await reader.labels(), await reader.is_paused()) == (["a" * 300], False)


async def test_a_rebuild_needs_force_if_a_route_writes(reader):
    writing = routes.writing("order")
    assert {"POST /orders", "PUT /products/{sku}"} <= {*writing}
    assert routes.writing("notification") == []  # it has only queries
    with pytest.raises(BackfillError, match=f"routes such as {writing[0]} have written. Add --force"):
        await reader.backfill(writing=writing, rebuild=True, yes=True)


def test_routes_of_the_app_and_of_a_factory_are_found_without_running_them(tmp_path, monkeypatch):
    (package := tmp_path / "late_routes").mkdir()
    (package / "app.py").write_text("@router.put('/a')\ndef put(): ...\n@router.get('/a')\ndef get(): ...")
    (package / "api.py").write_text("def add_to(router):\n    @router.post('/b')\n    def post(): ...")
    monkeypatch.syspath_prepend(tmp_path)
    assert routes.writing("late_routes") == ["api.py:2", "app.py:1"]
