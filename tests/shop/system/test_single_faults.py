"""The systematic search, its verdicts and its built-in checks, with the shop's services."""

import os
import secrets
from dataclasses import replace
from datetime import timedelta
from uuid import uuid4

from chassis.http.optional_keys import OptionalKey
from quicksand.explore import Act, Call, Deliver, Redeliver, Resend, Wait, action, deviations, report
from quicksand.explore.actions import Workload
from quicksand.explore.history import Plan
from quicksand.explore.paths import Paths, distinct
from quicksand.explore.player import Player
from quicksand.explore.search import Search
from quicksand_payment.fakes import FakeProvider
from shop.actions import check_money, place, prepare

BUY, PLACED = Act("buy", "#1"), Deliver("payment", "order.placed #1")


@action()
async def buy(system):
    return await place(system, "tok_ok")


@action(stocked=[5])
async def stock(system, stocked):
    ticket = {"name": f"One of {stocked}", "price_cents": 500, "stocked": stocked}
    await system.user("admin").request("PUT", "/products/ticket", ticket)


def player(host, *own, **options):
    return Player(host, Workload({each.name: each for each in own}, prepare, **options))


async def test_a_call_that_is_repeated_under_a_new_key_is_found_without_luck(system_host, monkeypatch):
    charge = FakeProvider.charge

    async def charge_again(self, key, *arguments):
        return await charge(self, uuid4() if str(key) in self.charges else key, *arguments)

    monkeypatch.setattr(FakeProvider, "charge", charge_again)
    search = Search(0, max_further=0)
    await search.run(player(system_host, buy, checks=[check_money]))
    [failure] = search.failures.values()
    assert failure.shrunk.steps == [BUY, PLACED, Call("payment", "charge #1", "response lost")]
    assert len(failure.shrunk.story) <= len(failure.found.story)


async def test_different_failures_are_listed_in_one_run(system_host):
    async def check_five(system):
        """Five are stocked."""
        return await system.fetch("order", "SELECT sku FROM products WHERE name = 'One of 5'")

    async def check_six(system):
        """Six are stocked."""
        return await system.fetch("order", "SELECT sku FROM products WHERE name = 'One of 6'")

    search = Search(0, max_further=0, max_failures=5)
    await search.run(player(system_host, replace(stock, choices={"stocked": [5, 6]}), checks=[check_five, check_six]))
    said = report.text(search)
    assert [line for line in said.splitlines() if line.startswith("FAILED")] == [
        "FAILED: Five are stocked (check_five)",
        "FAILED: Six are stocked (check_six)",
    ]
    assert said.count("async def test_history_") == 2


async def test_no_work_waits_longer_than_the_longest_outage(system_host):
    async def status(longest, *waits):
        history = await player(system_host, buy, longest_outage=longest).replay([BUY, *map(Wait, waits)])
        return {status for _, table, status in history.ended if table == "orders"}

    day = 86_400
    assert await status(None, day) == await status(timedelta(days=2), day) == {"cancelled"}
    assert await status(timedelta(seconds=5), day) == {"confirmed"}
    assert await status(timedelta(seconds=5), *range(4, 1000, 4)) == {"confirmed"}, "short jumps add up"


async def test_the_verdict_names_the_longest_outage(system_host):
    search = Search(0, max_histories=2)
    await search.run(player(system_host, stock, longest_outage=timedelta(hours=4)))
    assert "No outage was longer than 4:00:00" in report.text(search)


async def test_the_last_call_of_a_saga_gets_every_fault(system_host):
    shop = player(system_host, buy)
    planned = [each.plan.deviation for each in deviations.of(await shop.replay([BUY]), Paths(shop.workload))]
    faults = {step.fault for steps in planned for step in steps if isinstance(step, Call) and step.effect == "mail #1"}
    assert faults == {"request lost", "response lost", "request delayed", "response delayed", "crash before commit"}


async def test_only_faults_that_change_nothing_share_a_history(system_host):
    duplicate, call = Redeliver("payment", "order.placed #1"), Call("payment", "charge #1", "crash before commit")
    plans = [Plan((BUY, PLACED), (step,)) for step in (duplicate, Resend("buy", "#1"), call, duplicate)]
    assert [history.plans async for history in player(system_host, buy).play(plans)] == [3, 1]


async def test_a_pass_says_what_was_tried_and_what_never_ran(system_host):
    search = Search(0, max_further=2)
    await search.run(player(system_host, stock))
    said = report.text(search)
    assert said.startswith("PASSED")
    assert f"All {search.singles} single faults of 1 path were tried, then " in said
    assert search.tried["pairs"] + search.tried["random histories"] == 2
    assert all(name in said.partition("Never ran:")[2] for name in ("order.placed.v1", "charge", "poll"))


async def test_a_search_that_leaves_single_faults_is_inconclusive(system_host):
    search = Search(0, max_histories=2)
    await search.run(player(system_host, buy))
    said = report.text(search)
    assert said.startswith("INCONCLUSIVE")
    assert f"Only 1 of {search.singles} single faults" in said
    assert "confirmed" in said.partition("States at the end:")[2].partition("\n\n")[0]


async def test_a_retried_request_must_change_no_row(system_host, monkeypatch):
    steps = [Act("stock", "#1", stocked=5), Act("stock", "#2", stocked=6), Resend("stock", "#1")]
    assert not (await player(system_host, stock).replay(steps)).violation
    hashing = OptionalKey.hashing
    monkeypatch.setattr(OptionalKey, "hashing", lambda key: hashing(replace(key, key=str(uuid4()))))
    failed = await player(system_host, stock).replay(steps)
    assert failed.violation.invariant == "A retried request of stock takes effect twice"


async def test_a_saga_must_rest_in_a_final_state(system_host):
    ends = {"starts": ["POST /orders"], "ends": ["order.confirmed"]}
    steps = [Act("place", "#1", card="tok_ok"), Act("place", "#2", card="tok_declined")]
    failed = await player(system_host, place, **ends).replay(steps)
    assert [detail.partition(" after ")[0] for detail in failed.violation.details[:-1]] == ["#2 stops"]
    assert not (await player(system_host, place, waits=["notification.sent"], **ends).replay(steps)).violation


async def test_the_last_round_of_a_poll_gets_its_faults(system_host):
    path = await player(system_host, place).replay([Act("place", "#1", card="tok_3ds")])
    all_facts = {fact for point in path.points for fact in point.facts}
    assert {fact for _, point in distinct(path) for fact in point.facts} == all_facts


async def test_a_saga_that_needs_other_actions_first_has_a_path(system_host):
    @action()
    async def add_cap(system):
        await system.user("admin").request("PUT", "/products/cap", {"name": "Cap", "price_cents": 5, "stocked": 1})

    @action()
    async def browse(system):
        for sku in ("cap", "ticket"):
            await system.user("ann").get(f"/products/{sku}")
        await buy(system)

    shop = Player(system_host, Workload({each.name: each for each in (browse, stock, add_cap)}))
    paths = Paths(shop.workload)
    paths.consider(await shop.replay([Act("browse", "#1")]))
    async for history in shop.play(plan for group in paths.candidates(combined=True) for plan in group):
        paths.consider(history)
    assert any(("payment", "effect", "charge") in path.ran for path in paths.found)


async def test_ids_differ_within_a_history_and_repeat_in_the_next(system_host):
    drawn, urandom = [], os.urandom

    @action()
    async def draw(system):
        [ids] = await system.fetch("order", "SELECT gen_random_uuid(), gen_random_uuid()")
        drawn.append([uuid4(), uuid4(), secrets.token_hex(), secrets.randbelow(2**60), *ids])

    for _ in range(2):
        await player(system_host, draw).replay([Act("draw", "#1")])
    assert drawn[0] == drawn[1]
    assert len({*drawn[0]}) == 6
    assert os.urandom is urandom


async def test_the_story_does_not_call_a_dropped_timer_fired(system):
    await prepare(system)
    await place(system, "tok_3ds")
    await system.settle()
    await system.fetch("payment", "DELETE FROM payments")
    await system.advance(minutes=1)
    assert "drops timer poll #1" in system.story
    assert "fires timer" not in system.story
