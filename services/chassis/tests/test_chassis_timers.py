"""A timer takes effect once, never early, and never after it was cancelled or postponed."""

import asyncio
from collections import Counter
from datetime import timedelta

import pytest
import sqlalchemy as sa
from chassis_kit import Note, Noted, Thing, eventually, in_memory, make

from chassis.data import Cause, Database
from chassis.data.ids import uuid7
from chassis.data.isolation import Progress, run_batch
from chassis.messaging import emit
from chassis.runtime import Shared
from chassis.timers import Timer, Timers, cancel, metrics, schedule
from chassis.timers.firing import BATCH, DUE, MAX_FAILURES, NEXT
from chassis.timers.table import StoredTimer

NOW, HOUR = timedelta(0), timedelta(hours=1)
LOCK_WAITS = "SELECT count(*) FROM pg_locks WHERE NOT granted"


class Ring(Timer, kind="ring"):
    word: str = "ok"


class Other(Timer, kind="other"):
    pass


class Clock:
    """A service with timers. Its handler emits the timer's word, after doing what that says."""

    def __init__(self, database, sql):
        self.database, self.sql = database, sql
        self.calls, self.go_on, self.repaired = Counter(), asyncio.Event(), False
        self.timers = Timers(Thing, timeout_seconds=300)
        self.timers.on(Ring)(self.ring)
        self.timers.on(Other)(lambda _, thing, changes: self.ring(Ring(word="other"), thing, changes))
        shared = Shared()
        shared.put(database)
        self.timers.join(shared)

    async def ring(self, timer, thing, changes):
        self.calls[timer.word] += 1
        emit(changes, thing, Noted(subject=thing.id, word=timer.word))
        match timer.word:
            case "raise" if not self.repaired:
                raise LookupError("no such thing")
            case "unwritable" if not self.repaired:
                thing.label = None
            case "wait" if not self.repaired:
                await self.go_on.wait()
            case "cancelled" if not self.repaired:
                raise asyncio.CancelledError
            case "again":
                schedule(changes, thing, Ring(), after=NOW)
            case "cancel other":
                cancel(changes, thing, Other)

    async def set(self, *timers, after=NOW, cause=None):
        async with self.database.transaction("consumer", cause) as transaction:
            things = [transaction.create(Thing(id=uuid7(), partition=2, label="")) for _ in timers]
            for thing, timer in zip(things, timers, strict=True):
                schedule(transaction, thing, timer, after=after)
        return [thing.id for thing in things]

    async def step(self):
        return await self.timers.firing.step(self.database)

    async def rung(self):
        return [row[0] for row in await self.sql.fetch("SELECT data ->> 'word' FROM outbox ORDER BY seq")]

    async def left(self):
        return await self.sql.fetchval("SELECT count(*) FROM timers")


@pytest.fixture
async def clock(lone, lone_sql):
    async with lone.engines["primary"].begin() as connection:
        await connection.run_sync(StoredTimer.__table__.create)
    yield Clock(lone, lone_sql)
    await lone_sql.execute("DROP TABLE IF EXISTS timers")


async def test_timers_fire_without_a_poll(clock):
    loop = clock.timers.loops[0]
    loop.interval_seconds = HOUR.total_seconds()
    running = asyncio.create_task(loop.run())

    async def has_rung(count):
        return len(await clock.rung()) == count

    await clock.set(Ring(word="never"), after=HOUR)
    await clock.set(Ring(word="first"))
    await eventually(lambda: has_rung(1))
    await clock.set(Ring(word="second"), after=timedelta(seconds=0.2))
    await clock.set(Ring(word="third"), after=timedelta(seconds=0.6))
    await eventually(lambda: has_rung(3))
    loop.stop()
    await running


async def test_a_timer_fires_once_and_only_when_it_is_due(clock):
    cause = Cause.new()
    await clock.set(Ring(word="later"), after=HOUR)
    await clock.set(Ring(word='it\'s "due"'), cause=cause)
    for _ in range(2):
        assert not await clock.step()
    assert (await clock.rung(), await clock.left()) == (['it\'s "due"'], 1)
    assert tuple(await clock.sql.fetchrow("SELECT correlation_id, shard FROM outbox")) == (cause.correlation_id, 2)


async def test_a_backlog_is_fired_in_batches_the_oldest_first(clock):
    await clock.set(*[Ring()] * BATCH)
    await clock.set(Other(), after=-HOUR)
    assert [await clock.step(), await clock.step()] == [True, False]
    assert await clock.rung() == ["other", *["ok"] * BATCH]


@pytest.mark.parametrize(
    ("calls", "rung"),
    [
        *[("a", "a"), ("aa", "a"), ("a-b", "b"), ("a;b", "b"), ("a-", ""), ("-a", "a"), ("-", "")],
        *[("a.-", ""), ("-.a", "a"), ("a!", "first")],
    ],
)
async def test_the_last_call_of_a_committed_transaction_counts(clock, calls, rung):
    [id_] = await clock.set(Ring(word="first"))
    async with clock.database.transaction("consumer") as transaction:
        thing = await transaction.locked(Thing, id_)
        for call in calls:
            match call:
                case "-":
                    cancel(transaction, thing, Ring)
                case ".":
                    await transaction.prepare()
                case ";":
                    await transaction.commit()
                    thing = await transaction.locked(Thing, id_)
                case "!":
                    await transaction.rollback()
                case word:
                    schedule(transaction, thing, Ring(word=word), after=NOW)
    await clock.step()
    assert (await clock.rung(), await clock.left()) == ([rung] if rung else [], 0)


@pytest.mark.parametrize(("second", "after"), [(Ring(word="second"), NOW), (Ring(), HOUR)])
async def test_a_handler_cannot_lose_its_timer_to_a_second_one_of_that_kind(clock, second, after):
    async with clock.database.transaction("consumer") as transaction:
        schedule(transaction, thing := make(transaction), Ring(), after=NOW)
        await transaction.prepare()
        with pytest.raises(ValueError, match="give each timer its own kind"):
            schedule(transaction, thing, second, after=after)
    await clock.step()
    assert await clock.rung() == ["ok"]


async def test_a_later_handler_of_a_batch_replaces_the_timer(clock):
    [id_] = await clock.set(Other(), after=HOUR)
    async with clock.database.transaction("consumer") as transaction:

        async def handle(position):
            schedule(transaction, await transaction.locked(Thing, id_), Ring(word=str(position)), after=NOW)

        await run_batch(transaction, range(2), handle, Progress())
    await clock.step()
    assert await clock.rung() == ["1"]


async def test_a_savepoint_restores_the_timer_that_was_scheduled_before_it(clock):
    async with clock.database.transaction("consumer") as transaction:
        thing = make(transaction)
        schedule(transaction, thing, Ring(), after=NOW)
        savepoint = await transaction.session.begin_nested()
        cancel(transaction, thing, Ring)
        schedule(transaction, make(transaction), Ring(), after=NOW)
        await savepoint.rollback()
    assert await clock.sql.fetchval("SELECT array_agg(aggregate_id) FROM timers") == [thing.id]


@pytest.mark.parametrize("change", ["cancel", "postpone"])
async def test_a_due_timer_does_not_fire_if_the_transaction_that_it_waits_for_changes_it(clock, change, monkeypatch):
    monkeypatch.setattr("chassis.data.orm.rows.timeout_of", lambda _: "0")
    [id_] = await clock.set(Ring())
    async with clock.database.transaction("consumer") as transaction:
        thing = await transaction.locked(Thing, id_)
        firing = asyncio.create_task(clock.step())
        await eventually(lambda: clock.sql.fetchval(LOCK_WAITS))
        if change == "cancel":
            cancel(transaction, thing, Ring)
        else:
            schedule(transaction, thing, Ring(), after=HOUR)
    await firing
    assert (clock.calls, await clock.left()) == ({}, int(change == "postpone"))


async def test_a_handler_may_change_the_timers_of_its_row(clock):
    [id_] = await clock.set(Ring(word="cancel other"))
    async with clock.database.transaction("consumer") as transaction:
        schedule(transaction, await transaction.locked(Thing, id_), Other(), after=NOW)
    await clock.set(Ring(word="again"))
    for _ in range(3):
        await clock.step()
    assert await clock.rung() == ["cancel other", "again", "ok"]


@pytest.mark.parametrize("fault", ["raise", "unwritable", "wait", "cancelled", "locked", "unreadable"])
async def test_one_timer_that_fails_is_retried_later_and_holds_no_other_up(clock, fault):
    clock.timers.firing.min_backoff_seconds = clock.timers.firing.max_backoff_seconds = 300
    clock.timers.firing.timeout_seconds = 0.5 if fault == "wait" else 300
    _, bad, _ = [(await clock.set(Ring(word=word), after=-HOUR))[0] for word in ("a", fault, "b")]
    payload = "UPDATE timers SET payload = $1 WHERE aggregate_id = $2"
    if fault == "unreadable":
        await clock.sql.execute(payload, '{"word": 1}', bad)
    async with clock.sql.transaction():
        if fault == "locked":
            await clock.sql.execute("SELECT FROM things WHERE id = $1 FOR UPDATE", bad)
        await clock.step()
    assert await clock.rung() == ["a", "b"]
    assert await clock.sql.fetchval("SELECT error <> '' AND next_attempt_at > now() FROM timers")
    await clock.timers._sample()
    assert metrics.TIMERS_OVERDUE._value.get() >= HOUR.total_seconds()

    clock.repaired = True
    await clock.sql.execute(payload, f'{{"word": "{fault}"}}', bad)
    await clock.sql.execute("UPDATE timers SET next_attempt_at = now()")
    await clock.step()
    await clock.timers._sample()
    assert (await clock.rung(), metrics.TIMERS_OVERDUE._value.get()) == (["a", "b", fault], 0)


async def test_a_new_timer_and_a_first_retry_come_before_many_timers_that_keep_failing(clock):
    await clock.set(*[Ring(word="raise")] * 1000, after=-HOUR)
    await clock.sql.execute("UPDATE timers SET next_attempt_at = now()")
    await clock.set(Ring(word="retried"))
    await clock.sql.execute("UPDATE timers SET error = 'failed'")
    await clock.set(Ring(word="new"))
    assert await clock.step()
    assert (await clock.rung(), clock.calls["raise"]) == (["new", "retried"], MAX_FAILURES)


async def test_the_timers_of_a_row_keep_their_sequence_when_they_overtake_failing_ones(clock):
    await clock.set(*[Ring(word="raise")] * 20, after=-HOUR)
    [id_] = await clock.set(Ring())
    async with clock.database.transaction("consumer") as transaction:
        schedule(transaction, await transaction.locked(Thing, id_), Other(), after=NOW)
    for _ in range(2):
        await clock.step()
    assert await clock.rung() == ["ok", "other"]


async def test_the_first_retry_comes_soon_however_late_the_timer_is_and_later_ones_back_off(clock):
    await clock.set(Ring(word="raise"), after=-HOUR)
    backoffs = []
    for _ in range(2):
        began = await clock.sql.fetchval("UPDATE timers SET next_attempt_at = now() RETURNING now()")
        await clock.step()
        backoffs.append(
            await clock.sql.fetchrow("SELECT next_attempt_at - now(), next_attempt_at - $1 FROM timers", began)
        )
    assert backoffs[0][0].total_seconds() <= 1
    assert backoffs[1][1].total_seconds() >= 60


async def test_a_second_instance_takes_over_when_the_first_dies_within_a_handler(clock, lone_settings):
    await clock.set(Ring(word="a"), after=-HOUR)
    await clock.set(Ring(word="wait"))
    first = asyncio.create_task(clock.step())

    async def waits():
        return clock.calls["wait"]

    await eventually(waits)
    second = Clock(Database(lone_settings), clock.sql)
    second.repaired = True
    try:
        await second.step()
        assert not second.calls
        assert not await clock.sql.fetchval("SELECT count(error) FROM timers")
        first.cancel()
        await asyncio.gather(first, return_exceptions=True)
        await second.step()
    finally:
        await second.database.close()
    assert (await clock.rung(), await clock.left()) == (["a", "wait"], 0)


async def test_the_timer_of_a_deleted_row_ends_and_one_of_an_unknown_kind_stays(clock):
    class Newer(Timer, kind="newer"):
        pass

    deleted, _ = await clock.set(Ring(), Newer())
    await clock.sql.execute("DELETE FROM things WHERE id = $1", deleted)
    await clock.step()
    assert (clock.calls, await clock.sql.fetchval("SELECT string_agg(kind, '') FROM timers")) == ({}, "newer")


@pytest.mark.parametrize("statement", [NEXT, DUE], ids=["next", "due"])
async def test_a_poll_does_not_read_the_timers_that_are_not_due(clock, statement):
    await clock.set(*[Ring()] * 5000, after=HOUR)
    explain = sa.text(f"EXPLAIN (ANALYZE, BUFFERS, FORMAT JSON) {statement}")
    [[[plan]]] = await clock.database.fetch(explain, {"kinds": ["ring"], "batch": BATCH})
    assert plan["Plan"]["Shared Hit Blocks"] + plan["Plan"]["Shared Read Blocks"] < 20


async def test_mistakes_are_named(clock):
    [id_] = await clock.set(Ring(), after=HOUR)
    with pytest.raises(LookupError, match="get it with `locked`"):
        async with clock.database.transaction("consumer") as transaction:
            cancel(transaction, await transaction.session.get(Thing, id_), Ring)
    with pytest.raises(TypeError, match="Ring is a timer of Thing, not of Note"):
        schedule(in_memory(), Note(), Ring(), after=NOW)
    with pytest.raises(ValueError, match="within 100 years"):
        await clock.set(Ring(), after=timedelta.max)
    with pytest.raises(ValueError, match="'ring' has a handler already"):
        clock.timers.on(Ring)(clock.ring)
    shared = Shared()
    shared.put(clock.database)
    clock.timers.join(shared)
    with pytest.raises(SystemExit, match="'other' is in two `Timers`"):
        Clock(clock.database, clock.sql).timers.join(shared)
    await clock.timers.open()
    await clock.sql.execute("DROP TABLE timers")
    with pytest.raises(SystemExit, match="quicksand new-migration"):
        await clock.timers.open()
