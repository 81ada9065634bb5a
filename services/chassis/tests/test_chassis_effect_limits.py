"""Bursts of effects: time limits that begin at the first call, and rate limits of single tenants."""

import asyncio
from collections import Counter
from dataclasses import replace
from types import SimpleNamespace

import pytest
from chassis_calls import Ask, Call, ask, leased, start
from chassis_kit import Thing, eventually, make
from prometheus_client import REGISTRY

from chassis.effects import Effects, EffectSettings, RateLimitedError, RetryableError, effect_guard, request
from chassis.effects.renewals import Renewals
from chassis.effects.results import Result, Results
from chassis.effects.throttle import FORGET_SECONDS, MAX_TENANTS, TenantThrottles

DEFAULTS = SimpleNamespace(effect=EffectSettings())
ENDED = "SELECT count(*) = $1 FROM effects WHERE outcome = $2"
HOUR = 3600


def given_up():
    return REGISTRY.get_sample_value("effects_given_up_total", {"kind": "call"}) or 0


async def test_a_backlog_does_not_use_up_the_time_for_retries(lone, lone_sql):
    call = Call()
    call.retry_for_seconds, call.answers = HOUR, [RetryableError("500")] * 3
    await ask(lone)
    await lone_sql.execute("UPDATE effects SET created_at = now() - interval '1 day'")
    async with start(lone, call, DEFAULTS):
        await eventually(lambda: lone_sql.fetchval(ENDED, 1, "done"))
    assert len(call.performed) == 4


@pytest.mark.parametrize(("retry_for", "give_up", "pause"), [(0.2, None, 0), (0.2, HOUR, HOUR), (HOUR, 0.2, HOUR)])
async def test_retries_end_at_the_earlier_limit_and_that_is_counted(lone, lone_sql, retry_for, give_up, pause):
    call, before = Call(give_up_seconds=give_up), given_up()
    call.retry_for_seconds, call.answers = (
        retry_for,
        [RetryableError("later", alive=True, pause_seconds=pause)] * 10_000,
    )
    async with start(lone, call, DEFAULTS):
        await ask(lone)
        await eventually(lambda: lone_sql.fetchval(ENDED, 1, "given up"))
    assert given_up() == before + 1


async def test_an_effect_from_a_process_without_performers_is_called_and_then_given_up(lone, lone_sql):
    call = Call(give_up_seconds=0.2)
    call.answers = [RetryableError("later", alive=True, pause_seconds=HOUR)] * 10
    await ask(lone)  # as `parked replay` and `backfill` do
    await lone_sql.execute("UPDATE effects SET created_at = now() - interval '1 hour'")
    async with start(lone, call, DEFAULTS):
        await eventually(lambda: lone_sql.fetchval(ENDED, 1, "given up"))
    assert len(call.performed) == 1


async def test_a_call_that_kills_its_process_is_not_retried_for_ever(lone, lone_sql):
    call = Call(timeout_seconds=HOUR)
    call.retry_for_seconds, call.answers = HOUR, [asyncio.Event()]
    await ask(lone)
    await leased(lone, lease_seconds=0)
    async with start(lone, call, DEFAULTS):
        await eventually(lambda: lone_sql.fetchval("SELECT give_up_at > now() + interval '50 min' FROM effects"))


@pytest.mark.parametrize("name", ["retry_for_seconds", "perform_timeout_seconds"])
@pytest.mark.parametrize("seconds", [0, -1, float("nan"), float("inf"), "5"])
def test_a_wrong_limit_is_named(name, seconds):
    setattr(call := Call(), name, seconds)
    with pytest.raises(ValueError, match=f"Call.{name} is"):
        Effects(EffectSettings(), call)


class Webhook(Call):
    """The endpoints of the tenants in `rejections` respond 429 so many times."""

    def __init__(self, retry_after, rejections):
        super().__init__()
        self.retry_after, self.rejections = retry_after, Counter(rejections)

    async def perform(self, effect, attempt):
        outcome = await super().perform(effect, attempt)
        if self.rejections[attempt.tenant]:
            self.rejections[attempt.tenant] -= 1
            raise RateLimitedError.from_header("429", self.retry_after, per_tenant=True)
        return outcome


async def ask_for(database, *tenants):
    async with database.transaction("consumer") as transaction:
        for tenant in tenants:
            request(transaction, make(transaction), Ask(), tenant=tenant)


@pytest.mark.parametrize("retry_after", [None, "1", "3600"])
async def test_a_healthy_tenant_gets_all_its_calls_beside_a_rate_limited_one(lone, lone_sql, retry_after):
    await ask_for(lone, *["bob"] * 500, *["ann", "bob"] * 50)
    async with start(lone, call := Webhook(retry_after, {"bob": 10_000}), DEFAULTS) as runner:
        await eventually(lambda: lone_sql.fetchval(ENDED, 50, "done"))
        for _ in range(10):
            await ask_for(lone, *["bob", "ann"] * 5)
        await eventually(lambda: lone_sql.fetchval(ENDED, 100, "done"))
        assert runner._dependencies["call"].room(1000) == 1000
    calls = Counter(attempt.tenant for attempt in call.performed)
    assert calls["ann"] == 100
    assert calls["bob"] < 100


async def test_limited_tenants_take_turns_and_each_goes_on_with_its_oldest_effect(lone, lone_sql):
    tenants = [str(number) for number in range(20)]
    await ask_for(lone, *tenants)
    async with start(lone, call := Webhook("0.01", tenants), DEFAULTS):
        await eventually(lambda: lone_sql.fetchval("SELECT count(outcome) = 20 FROM effects"))
        await ask_for(lone, *tenants)
        await eventually(lambda: lone_sql.fetchval(ENDED, 40, "done"))
    assert [attempt.tries for attempt in call.performed if attempt.tenant == "19"] == [1, 2, 1]


async def test_a_limited_tenant_gets_a_share_of_a_rate_that_a_backlog_uses_up(lone, lone_sql):
    call = Webhook("0.01", ["bob"])
    call.guard = effect_guard("test", EffectSettings(rate_per_second=10))
    await ask_for(lone, "bob", *["ann"] * 100)
    async with start(lone, call, DEFAULTS):
        await eventually(lambda: lone_sql.fetchval("SELECT done_at FROM effects WHERE tenant = 'bob'"))
    assert len(call.performed) < 100


async def test_a_limited_tenants_effects_keep_their_deadline(lone, lone_sql):
    call = Webhook("3600", {"bob": 10_000})
    call.give_up_seconds = 0.3
    async with start(lone, call, DEFAULTS):
        await ask_for(lone, *["bob"] * 50)
        await eventually(lambda: lone_sql.fetchval(ENDED, 50, "given up"))


def test_a_tenant_goes_on_near_its_accepted_rate_until_its_limit_is_forgotten():
    now = 100.0
    throttles = TenantThrottles(lambda: now)
    for tenant in ["ann", "bob"] * 21:
        throttles.take(tenant, now)
    throttles.rejected("bob", now, 1)
    assert (throttles.room("ann", 99), throttles.room("bob", 99)) == (99, 0)
    now += 1.5
    assert throttles.room("bob", 99) == 9
    now += FORGET_SECONDS
    assert (throttles.limited, throttles.room("bob", 99)) == ([], 99)
    for number in range(MAX_TENANTS + 5):
        throttles.rejected(str(number), now, 1)
    assert len(throttles.limited) == MAX_TENANTS


async def test_outcomes_that_pile_up_keep_their_leases_and_hold_up_new_calls(lone, lone_sql):
    results = Results(lone, {"call": Call()}, Thing)
    results.results_per_transaction, results.max_waiting = 1, 3
    await ask(lone, count=3)
    for attempt in await leased(lone, 3, lease_seconds=0):
        results.add(Result(replace(attempt, leased_at=attempt.leased_at - HOUR), "ok"))
    assert results.blocks("call")
    await results.step()
    await Renewals(lone, 10, results).step()
    assert not results.blocks("call")
    assert await lone_sql.fetchval("SELECT count(*) FROM effects WHERE leased_until > created_at + interval '9 s'") == 2
