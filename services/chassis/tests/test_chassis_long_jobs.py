"""Calls that outlast a lease, a timeout or their process, and calls that block."""

import asyncio
import threading
from contextvars import ContextVar
from functools import wraps
from types import SimpleNamespace

import pytest
from chassis_calls import Ask, Call, ask, start
from chassis_kit import eventually, make
from prometheus_client import REGISTRY
from structlog.testing import capture_logs

from chassis.effects import EffectSettings, RetryableError, request
from chassis.effects.calls import Invocation
from chassis.effects.leases import renew
from chassis.effects.part import sample
from chassis.testing import attempt_at, uuid7

DEFAULTS = SimpleNamespace(effect=EffectSettings())
DONE = "SELECT count(*) = $1 FROM effects WHERE outcome = 'done'"
HOUR = 3600
ACCOUNT = ContextVar("account", default=None)


def job(*answers, **options):
    call = Call(timeout_seconds=0.01, **options)
    call.perform_timeout_seconds, call.answers = HOUR, [*answers]
    return call


async def called(call, count=1):
    await eventually(lambda: asyncio.sleep(0, len(call.performed) >= count))


async def oldest_age(database):
    await sample(database, ["call"])
    return REGISTRY.get_sample_value("effects_oldest_age_seconds", {"kind": "call"})


async def test_a_guard_may_have_a_longer_timeout_than_the_lease(lone, lone_sql):
    async with start(lone, Call(timeout_seconds=150), DEFAULTS):
        await ask(lone)
        await eventually(lambda: lone_sql.fetchval(DONE, 1))


async def test_a_job_renews_its_lease_and_is_neither_stalled_nor_slow(lone, lone_sql):
    async with start(lone, call := job(finish := asyncio.Event()), DEFAULTS):
        await ask(lone, await ask(lone))
        await eventually(lambda: lone_sql.fetchval("SELECT bool_or(due_at > now()) FROM effects"))
        assert await lone_sql.fetchval("SELECT max(leased_until - created_at) > interval '11 s' FROM effects")
        assert await oldest_age(lone) == 0
        finish.set()
        await eventually(lambda: lone_sql.fetchval(DONE, 2))
    assert (len(call.performed), call.guard.breaker._window.slow) == (2, 0)


async def test_waiting_for_a_jobs_slot_is_no_try(lone, lone_sql):
    async with start(lone, call := job(finish := asyncio.Event(), concurrency=1), DEFAULTS) as runner:
        await ask(lone)
        await called(call)
        runner.handed_over._lease_seconds = 0.1
        await ask(lone)
        await eventually(lambda: lone_sql.fetchval("SELECT max(untried) FROM effects"))
        finish.set()
        await eventually(lambda: lone_sql.fetchval(DONE, 2))
    assert [attempt.tries for attempt in call.performed] == [1, 1]


async def test_a_process_does_not_repeat_its_running_job_after_renewals_have_failed(lone, lone_sql):
    async with start(lone, call := job(finish := asyncio.Event()), DEFAULTS) as runner:
        await ask(lone)
        await called(call)
        await runner.renewals.loop.end()
        await lone_sql.execute("UPDATE effects SET leased_until = now(), due_at = now()")
        await runner.polling.step()
        finish.set()
        await eventually(lambda: lone_sql.fetchval(DONE, 1))
    assert await lone_sql.fetchval("SELECT attempt FROM effects") == 1


async def test_a_late_renewal_does_not_undo_a_result(lone, lone_sql):
    paused = "SELECT leased_until IS NULL AND due_at > now() + interval '50 min' FROM effects"
    async with start(lone, call := job(RetryableError("later", pause_seconds=HOUR)), DEFAULTS):
        await ask(lone)
        await eventually(lambda: lone_sql.fetchval(paused))
    async with lone.transaction("effects") as transaction:
        await renew(transaction, call.performed, 10)
    assert await lone_sql.fetchval(paused)


async def test_an_interrupted_job_goes_to_the_next_instance_that_starts(lone, lone_sql):
    async with (
        start(lone, old := job(), DEFAULTS) as older,
        start(lone, first := job(asyncio.Event()), DEFAULTS) as stopped,
    ):
        lone.listeners.remove(older._take)  # the two share a `Database` only here
        await older.polling.step()
        await ask(lone)
        await called(first)
        await stopped.stop(0)
        await older.polling.step()
        assert await oldest_age(lone) == 0
        async with start(lone, new := job(), DEFAULTS):
            await eventually(lambda: lone_sql.fetchval(DONE, 1))
    assert (len(old.performed), len(new.performed)) == (0, 1)


@pytest.mark.parametrize(("give_up", "latest"), [(None, "now() + interval '1 min'"), (50, "give_up_at")])
async def test_an_interrupted_job_becomes_due_if_no_instance_starts(lone, lone_sql, give_up, latest):
    async with start(lone, call := job(asyncio.Event(), give_up_seconds=give_up, concurrency=1), DEFAULTS) as runner:
        await ask(lone, count=2)
        await called(call)
        await runner.stop(0)
    rows = await lone_sql.fetch(f"SELECT attempt - untried, due_at < {latest}, leased_until FROM effects ORDER BY seq")  # noqa: S608
    assert [*map(tuple, rows)] == [(1, True, None), (0, True, None)]


@pytest.mark.parametrize(
    ("own", "setting"), [(None, "QS_EFFECT_TIMEOUT_SECONDS"), (0.02, "raise Call.perform_timeout_seconds")]
)
async def test_the_log_says_that_every_call_times_out_and_names_the_setting(lone, lone_sql, own, setting):
    call = job(*[asyncio.Event()] * 4, TimeoutError("the client's"))
    call.perform_timeout_seconds = own
    with capture_logs() as lines:
        async with start(lone, call, DEFAULTS):
            await ask(lone)
            await eventually(lambda: lone_sql.fetchval(DONE, 1))
    [warning] = [line for line in lines if line["event"] == "every call of an effect times out"]
    assert setting in warning["reason"]
    assert "TimeoutError: the client's" in [line.get("reason") for line in lines]


class Blocking(Call):
    def perform(self, effect, attempt):
        answer = self.answers.pop(0) if self.answers else None
        self.performed.append(attempt)
        if isinstance(answer, Exception):
            raise answer
        if answer:
            answer.wait(HOUR)
        return "ok"


@pytest.mark.parametrize("error", [RetryableError("500"), StopIteration()], ids=repr)
async def test_a_blocking_call_holds_up_no_other(lone, lone_sql, error):
    call = Blocking(timeout_seconds=HOUR)
    call.answers = [finish := threading.Event(), error]
    async with start(lone, call, DEFAULTS):
        await ask(lone, count=5)
        await eventually(lambda: lone_sql.fetchval(DONE, 4))
        finish.set()
        await eventually(lambda: lone_sql.fetchval(DONE, 5))
    assert len(call.performed) == 6


@pytest.mark.parametrize("end", ["ok", "given up"])
async def test_a_thread_that_has_timed_out_keeps_its_slot_and_is_not_started_again(lone, lone_sql, end):
    call = Blocking(timeout_seconds=0.02)
    call.answers = [finish := threading.Event()]
    async with start(lone, call, DEFAULTS) as runner:
        await ask(lone)
        await eventually(lambda: lone_sql.fetchval("SELECT outcome ~ 'Timeout' AND due_at < now() FROM effects"))
        await runner.polling.step()
        assert call.guard.bulkhead.in_use == 1
        if end == "given up":
            await lone_sql.execute("UPDATE effects SET give_up_at = now()")
            await eventually(lambda: lone_sql.fetchval("SELECT done_at FROM effects"))
        async with lone_sql.transaction():
            await lone_sql.execute("SELECT FROM things FOR UPDATE")  # the late outcome has to wait
            finish.set()
            await eventually(lambda: asyncio.sleep(0, not call.guard.bulkhead.in_use))
            await runner.polling.step()
        await runner.stop(HOUR)
    assert (len(call.performed), await lone_sql.fetchval("SELECT array_agg(word) FROM notes")) == (1, [end])


@pytest.mark.parametrize("form", ["async", "plain", "decorated", "returns a coroutine"])
async def test_each_call_starts_in_a_fresh_context(lone, lone_sql, form):
    def plain(*_):
        seen.append((ACCOUNT.get(), threading.current_thread() is threading.main_thread()))
        ACCOUNT.set("of an earlier call")
        return "ok"

    async def awaited(*_):
        return plain()

    call, seen = Call(concurrency=1), []
    decorated = wraps(awaited)(lambda *_: asyncio.create_task(awaited()))
    call.perform = {"async": awaited, "plain": plain, "decorated": decorated}.get(form, lambda *_: awaited())
    ACCOUNT.set("of the request")
    await ask(lone, count=2)
    async with start(lone, call, DEFAULTS):
        await ask(lone, count=2)
        await eventually(lambda: lone_sql.fetchval(DONE, 4))
    assert seen == [(None, form != "plain")] * 4


async def test_jobs_that_take_the_whole_pool_keep_their_leases_and_so_do_waiting_results(lone, lone_sql):
    class Export(Call):
        perform_timeout_seconds = HOUR

        async def perform(self, effect, attempt):
            if len(self.performed) == 2:
                return await super().perform(effect, attempt)
            async with lone.query("primary") as query:
                await query.connect()
                return await super().perform(effect, attempt)

    call, renewed = Export(), "SELECT bool_and(leased_until > created_at + interval '2 s') FROM effects"
    call.answers = [finish := asyncio.Event(), finish]
    async with start(lone, call, SimpleNamespace(effect=EffectSettings(lease_seconds=1))) as runner:
        await ask(lone, count=2)
        await called(call, 2)
        async with lone.command() as transaction:
            request(transaction, make(transaction), Ask())
        await eventually(lambda: lone_sql.fetchval(renewed))
        assert len(runner.results.unwritten) == 1
        finish.set()
        await eventually(lambda: lone_sql.fetchval(DONE, 3))
    assert len(call.performed) == 3


async def test_a_superseded_job_is_cancelled_and_its_successor_does_not_wait_for_that(lone, lone_sql):
    async with start(lone, call := job(asyncio.Event()), DEFAULTS) as runner:
        await runner.renewals.loop.end()
        thing = await ask(lone)
        await called(call)
        await ask(lone, thing, supersedes=Ask)
        await eventually(lambda: lone_sql.fetchval(DONE, 1))
        assert call.running == 1
        runner.renewals.loop.interval_seconds = 0
        await runner.renewals.step()
        await eventually(lambda: asyncio.sleep(0, not call.running and not call.guard.bulkhead.in_use))
    assert (call.guard.breaker._window.failed, await lone_sql.fetchval("SELECT count(*) FROM notes")) == (0, 1)


async def test_a_superseded_thread_keeps_its_slot_and_its_end_is_a_warning(lone, lone_sql):
    call = Blocking(timeout_seconds=HOUR)
    call.answers = [finish := threading.Event()]
    with capture_logs() as lines:
        async with start(lone, call, DEFAULTS) as runner:
            thing = await ask(lone)
            await called(call)
            await ask(lone, thing, supersedes=Ask)
            await eventually(lambda: asyncio.sleep(0, len(call.performed) == 2 and not runner.renewals._renewed))
            await eventually(lambda: asyncio.sleep(0, call.guard.bulkhead.in_use == 1))
            finish.set()
            await eventually(lambda: asyncio.sleep(0, any("superseded" in line["event"] for line in lines)))
    assert [line["log_level"] for line in lines if "superseded" in line["event"]] == ["warning"]


async def test_a_blocking_call_that_needs_the_event_loop_is_made_once_and_told_to_be_async():
    class OnLoop(Call):
        def perform(self, effect, attempt):
            self.performed.append(attempt)
            return asyncio.get_running_loop().create_future()

    with pytest.raises(RuntimeError, match="write `async def`"):
        await Invocation(call := OnLoop(), attempt_at(uuid7()), blocking=True).run(Ask())
    assert len(call.performed) == 1


def test_a_performer_whose_settle_would_be_ignored_is_rejected():
    with pytest.raises(TypeError, match="name it `apply_outcome`"):
        type("Settling", (Call,), {"settle": Call.apply_outcome})
