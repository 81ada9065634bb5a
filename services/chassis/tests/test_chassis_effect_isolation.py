"""Effects that keep failing, are parked or meet a rate limit, beside healthy ones."""

import asyncio
from collections import Counter
from contextlib import asynccontextmanager, suppress
from dataclasses import replace

import pytest
from chassis_kit import Thing, eventually, make
from sqlalchemy import text

from chassis.data.database import retrying
from chassis.data.ids import uuid7
from chassis.effects import (
    Attempt,
    Effect,
    EffectSettings,
    Performer,
    RateLimitedError,
    RetryableError,
    effect_guard,
    request,
)
from chassis.effects.dependency import Dependency
from chassis.effects.leases import Lane, Selection, finish, lease
from chassis.effects.runner import Runner
from chassis.messaging.parked.parking import Parked, park
from chassis.messaging.parked.replaying import drop, replay
from chassis.resilience import Guard, State


class Book(Effect, kind="book"):
    word: str = "ok"


class Unbook(Book, kind="unbook"):
    pass


class Carrier(Performer):
    """An effect's word says how its call goes."""

    def __init__(self, effect, guard, calls):
        super().__init__(guard)
        self.effect, self.calls = effect, calls

    async def perform(self, effect, attempt):
        self.calls.append(effect.word)
        await asyncio.sleep(3600 if effect.word == "hangs" else 0)
        if effect.word == "fails" or (effect.word == "fails once" and attempt.tries == 1):
            raise RetryableError("500")
        if effect.word == "limited":
            raise RateLimitedError("429", 3600)
        return effect.word

    async def apply_outcome(self, attempt, outcome, changes):
        if outcome == "parks" and attempt.number == 1:
            raise LookupError("a bug")


@asynccontextmanager
async def running(database, **options):
    """Gives the words of the calls that were made, and the runner."""
    settings, calls = EffectSettings(timeout_seconds=0.2, **options), []
    guard = effect_guard("carrier", settings)
    guard.breaker.policy = replace(guard.breaker.policy, open_seconds=0.05)
    runner = Runner(database, [Carrier(each, guard, calls) for each in (Book, Unbook)], Thing, settings)
    runner.polling.loop.interval_seconds = 0.02
    loops = asyncio.gather(*(loop.run() for loop in runner.loops))
    try:
        yield calls, runner
    finally:
        await runner.stop(0)
        await loops


async def ask(database, effect, count=1, thing=None, **options):
    async with database.transaction("consumer") as transaction:
        for _ in range(count):
            request(transaction, target := thing or make(transaction), effect, **options)
    return target


async def ended(sql, count, outcome="done"):
    await eventually(lambda: sql.fetchval("SELECT count(*) = $1 FROM effects WHERE outcome = $2", count, outcome))


@pytest.mark.parametrize("word", ["fails", "hangs"])
@pytest.mark.parametrize("bad", ["kind", "tenant", "retries"])
async def test_healthy_effects_and_their_retries_pass_between_bad_ones(lone, lone_sql, bad, word):
    async def bad_ones():
        await ask(lone, (Unbook if bad == "kind" else Book)(word=word), 500, tenant="bob" if bad == "tenant" else None)

    await bad_ones()
    await ask(lone, Book(), 40, tenant="ann")
    await ask(lone, Book(word="fails once"), 2, tenant="ann")
    await bad_ones()
    if bad == "retries":
        await lone_sql.execute(
            "UPDATE effects SET attempt = 9, due_at = '2020-01-01' WHERE payload ->> 'word' = $1", word
        )
    async with running(lone) as (calls, runner):
        runner.results.retry_base_seconds = 0.001
        await ended(lone_sql, 42)
        assert Counter(calls)[word] < 500


def attempt(kind="book", **fields):
    return Attempt(uuid7(), kind, uuid7(), uuid7(), "{}", 0, uuid7(), None, **fields)


async def call(dependency, attempt, error=None, *, waits=True):
    async def action():
        if waits:
            await asyncio.sleep(0)
        if error:
            raise error

    with suppress(RetryableError), dependency.admitting(attempt):
        await dependency.guard.once(action, isolated=lambda: dependency.failing.is_isolated(attempt))


@pytest.fixture
def dependency():
    return Dependency(effect_guard("carrier", EffectSettings()), ["book", "unbook"])


@pytest.mark.parametrize("bad", [{"kind": "unbook"}, {"tenant": "bob"}, {"number": 2, "age_seconds": 3600}], ids=str)
async def test_the_breaker_stays_closed_while_healthy_work_succeeds_and_opens_when_it_fails(dependency, bad):
    for failures in (7, 100, 100):
        for _ in range(failures):
            await call(dependency, attempt(**bad), RetryableError("500"))
        await call(dependency, attempt(tenant="ann"))
    assert dependency.is_closed
    for _ in range(dependency.guard.policy.breaker.consecutive_failures):
        await call(dependency, attempt(tenant="ann"), RetryableError("500"))
    assert not dependency.is_closed


async def test_in_an_outage_retries_count_so_that_little_traffic_opens_the_breaker(dependency):
    await call(dependency, attempt())
    only = attempt()
    for number in range(dependency.guard.policy.breaker.consecutive_failures):
        await call(dependency, replace(only, number=number + 1), RetryableError("500"))
    assert not dependency.is_closed


async def test_bad_probes_reopen_the_breaker_only_until_a_healthy_one_succeeds(dependency):
    now = [0]
    dependency = Dependency(Guard("carrier", dependency.guard.policy, clock=lambda: now[0]), ["book"])
    bad, breaker = attempt(number=9, age_seconds=3600), dependency.guard.breaker
    await call(dependency, attempt())
    while dependency.is_closed:
        await call(dependency, attempt(), RetryableError("500"))
    now[0] += 2
    await call(dependency, bad, RetryableError("500"))
    assert breaker.state is State.OPEN
    now[0] += 2
    for _ in range(breaker.policy.probes):
        await call(dependency, attempt())
        await call(dependency, bad, RetryableError("500"))
    assert breaker.state is State.CLOSED


async def test_one_effect_that_is_always_rate_limited_does_not_slow_the_others(dependency):
    await call(dependency, attempt(number=2), RateLimitedError("429", 60))
    assert dependency.room(99) == 99
    await call(dependency, attempt(), RateLimitedError("429", 60))
    assert (dependency.room(99), dependency.is_closed) == (0, True)


async def test_an_outcome_without_a_call_does_not_hide_an_outage(dependency):
    while dependency.is_closed:
        await call(dependency, attempt(), RetryableError("500"))
    dependency.guard.breaker._change(State.CLOSED)
    await call(dependency, attempt("unbook"), waits=False)
    assert not dependency.failing.is_isolated(attempt())
    await call(dependency, attempt("unbook"))
    assert dependency.failing.is_isolated(attempt())
    dependency.failing._success_began -= 61
    assert not dependency.failing.is_isolated(attempt(number=9, age_seconds=3600))


async def test_a_repaired_effect_has_its_turn_between_others_that_are_always_due(lone, lone_sql):
    for word, count in (("fails", 12), ("ok", 1), ("fails", 12)):
        await ask(lone, Book(word=word), count)
    await lone_sql.execute("UPDATE effects SET attempt = 99")
    async with running(lone) as (_, runner):
        runner.results.retry_base_seconds = 0
        await ended(lone_sql, 1)


async def test_an_effect_waits_for_its_retry_after(lone, lone_sql):
    async with running(lone):
        await ask(lone, Book(word="limited"))
        await eventually(lambda: lone_sql.fetchval("SELECT due_at > now() + interval '50 minutes' FROM effects"))


async def test_under_a_rate_limit_nothing_overtakes_and_background_effects_yield(lone, lone_sql):
    await ask(lone, Unbook(word="poll"), 5, background=True)
    await ask(lone, Book(word="early"), 30)
    async with running(lone, rate_per_second=20) as (calls, _):
        await eventually(lambda: lone_sql.fetchval("SELECT count(done_at) FROM effects"))
        await ask(lone, Book(word="late"), 5)
        await ended(lone_sql, 40)
    assert calls[:30] == ["early"] * 30


@pytest.mark.parametrize(("end", "expected"), [("replay", ["parks", "parks", "ok"]), ("drop", ["parks", "ok"])])
async def test_later_effects_wait_behind_a_parked_one(lone, lone_sql, end, expected):
    async with running(lone) as (calls, runner):
        thing = await ask(lone, Book(word="parks"))
        await ended(lone_sql, 1, "parked")
        await ask(lone, Unbook(), thing=thing)
        await runner.polling.step()
        assert await lone_sql.fetchval("SELECT attempt FROM effects WHERE kind = 'unbook'") == 0
        await (replay(lone, None) if end == "replay" else drop(lone, thing.id))
        await ended(lone_sql, len(expected) - 1)
    assert calls == expected


@pytest.mark.parametrize("others", [0, 1])
async def test_a_superseded_effect_leaves_no_dead_letter(lone, lone_sql, others):
    async with running(lone):
        thing = await ask(lone, Book(word="parks"))
        await ended(lone_sql, 1, "parked")
        async with lone.transaction("parking") as transaction:
            for _ in range(others):
                await park(transaction, Parked(uuid7(), "maker", "thing.made.v1", thing.id, b""), "impossible")
        await ask(lone, Unbook(), thing=thing, supersedes=Book)
        await ended(lone_sql, 1)
    assert await lone_sql.fetchval("SELECT array_agg(outcome ORDER BY seq) FROM effects") == ["superseded", "done"]
    assert await lone_sql.fetchval("SELECT ARRAY(SELECT source FROM parked)") == ["maker"] * others
    assert await lone_sql.fetchval("SELECT count(*) FROM quarantine") == others


async def test_an_effect_that_is_superseded_while_it_is_being_parked_leaves_no_dead_letter(lone, lone_sql):
    thing = await ask(lone, Book())
    async with lone.query("primary") as query:
        [leased] = await lease(query, ["book"], 1, 10)
    async with lone.transaction("parking") as transaction:
        await finish(transaction, [(leased, "parked")])
        await park(transaction, Parked(leased.id, "effect", "book", thing.id, b""), "a bug")
        superseding = asyncio.create_task(retrying()(ask, lone, Unbook(), thing=thing, supersedes=Book))
        await eventually(lambda: lone_sql.fetchval("SELECT EXISTS (SELECT FROM pg_locks WHERE NOT granted)"))
    await superseding
    assert await lone_sql.fetch("SELECT subject FROM parked UNION SELECT subject FROM quarantine") == []


@pytest.mark.parametrize("analyzed", ["before", "after"])
async def test_a_lease_reads_few_rows_of_a_backlog(lone, lone_sql, analyzed):
    fill = """
        INSERT INTO effects (id, kind, subject, aggregate_id, payload, partition, correlation_id, attempt, background,
                             tenant)
        SELECT id, 'book', id, id, '{}', 0, id, n % 2, n % 3 = 0, n % 5
        FROM (SELECT gen_random_uuid() AS id, n FROM generate_series(1, $1) AS n) AS row
    """
    await lone_sql.execute(fill, 2000)
    await lone_sql.execute("UPDATE effects SET done_at = now(); ANALYZE effects")
    await lone_sql.execute(fill, 10_000)
    if analyzed == "after":
        await lone_sql.execute("ANALYZE effects")
    read = text("SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables WHERE relname = 'effects'")
    for lane in set(Lane) - {Lane.EXPIRED, Lane.INTERRUPTED}:
        for newest_first in (True, False):
            async with lone.transaction("lease") as transaction:
                before = await transaction.scalar(read)
                selection = Selection(lane, newest_first, tenant="0", without_tenants=["1"], without_ids=[uuid7()])
                assert len(await lease(transaction, ["book"], 8, 10, selection)) == 8
                assert 0 < await transaction.scalar(read) - before < 1000, lane
