"""The search, with the shop's services. `make test-explore` runs it at full length."""

import time
from datetime import timedelta
from itertools import count

import asyncpg
import pytest

from chassis.data import Verdict
from chassis.effects import RetryableError
from chassis.http.failures import CONSECUTIVE
from order.models import Order
from quicksand.base.errors import StackError
from quicksand.explore import Act, Call, Deliver, Redeliver, Wait, action, actions, replay, report
from quicksand.explore.actions import Workload
from quicksand.explore.history import Plan
from quicksand.explore.player import Player
from quicksand.explore.search import Search
from quicksand.explore.shrinking import Shrinker
from quicksand_payment.core.inputs import CancelRequested
from quicksand_payment.fakes import FakeProvider
from quicksand_payment.models import TRANSITIONS
from shop.actions import place, prepare


async def searched(host, only):
    search = Search(0, max_histories=1)
    await search.run(Player(host, Workload({only.name: only}, prepare)))
    return report.text(search)


@pytest.mark.parametrize("histories", [5, pytest.param(30, marks=pytest.mark.slow)])
async def test_any_interleaving_ends_well(system_host, histories):
    plans = [Plan(seed=histories + number) for number in range(histories)]
    assert [each.violation async for each in Player(system_host, actions.load()).play(plans)] == [None] * histories


async def test_a_failure_is_shrunk_to_its_cause(system_host, monkeypatch):
    monkeypatch.setitem(TRANSITIONS, ("pending", CancelRequested), Verdict.PARK)
    player = Player(system_host, actions.load())
    found = await player.replay(
        [
            Act("place", "#1", card="tok_ok"),
            Act("place", "#2", card="tok_3ds"),
            Deliver("payment", "order.placed #1, order.placed #2"),
            Act("cancel", "#2"),
            Redeliver("payment", "order.placed #2"),
        ]
    )
    shrunk = await Shrinker(player, found, lambda _: True).shrink()
    assert [*map(str, shrunk.steps)] == ["Act('place', '#1', card='tok_ok')", "Act('cancel', '#1')"]
    assert next(report.failure(shrunk)) == "FAILED: order.cancelled.v1 is dead-lettered in payment"


async def test_nondeterminism_is_reported_as_such(system_host):
    calls = count()

    @action()
    async def differ(system):
        await place(system, "tok_ok" if next(calls) else "tok_declined")
        await system.settle()

    said = await searched(system_host, differ)
    assert said.startswith("FAILED: order is not deterministic")
    assert "The first difference is in step 1: POST /orders" in said
    assert "outcome: Charge, declined" in said.partition("Then, in one run:")[2]


async def test_a_search_whose_requests_are_all_rejected_does_not_pass(system_host):
    @action()
    async def wrong(system):
        await system.user("ann").post("/orders", {})

    with pytest.raises(StackError, match=r"no action has succeeded \(POST /orders has failed: 422"):
        await searched(system_host, wrong)


@pytest.mark.parametrize(
    ("options", "sentence"),
    [
        ({}, r"must take \(system\)"),
        ({"slot": "ab"}, "`slot` of book must be a list of literals"),
        ({"slot": [object()]}, "`slot` of book must be a list of literals"),
        ({"slot": ["a"], "after": "place"}, "`after` of book must be another function"),
    ],
)
def test_a_wrong_declaration_gets_a_sentence(options, sentence):
    async def book(system, slot): ...

    with pytest.raises(TypeError, match=sentence):
        action(**options)(book)


async def test_a_random_code_in_a_path_is_no_nondeterminism(system_host):
    @action()
    async def look(system):
        await system.user("ann").get(f"/products/ticket?code={time.monotonic_ns()}")

    assert (await searched(system_host, look)).startswith("INCONCLUSIVE: no violation")


async def test_a_missing_column_is_a_violation_each_time(system_host, monkeypatch):
    def fail(*_):
        raise asyncpg.UndefinedColumnError("no such column")

    monkeypatch.setattr(Order, "apply", fail)
    steps = [Act("place", "#1", card="tok_ok"), Act("cancel", "#1")]
    for seconds in range(CONSECUTIVE + 2):  # the time changes the idempotency key
        history = await Player(system_host, actions.load()).replay([Wait(seconds), *steps])
        assert history.violation.invariant == "A route of order responds 503"


async def test_a_saga_that_begins_late_has_time_to_end(system):
    await replay(system, Wait(40 * 86_400), Act("place", "#1", card="tok_3ds"))


async def test_an_effect_may_wait_for_days(system):
    ready_at = system.now + timedelta(days=2)

    class Slow(FakeProvider):
        async def void(self, *arguments):
            if system.now < ready_at:
                raise RetryableError("pending", alive=True)
            return await super().void(*arguments)

    system.use(Slow())
    await replay(system, Act("place", "#1", card="tok_3ds"), Act("cancel", "#1"))
    assert system.now >= ready_at


@pytest.mark.parametrize("cents", [None, 100])
async def test_the_shops_checks_expect_the_emails_of_a_refund_by_hand(system_host, cents):
    steps = [
        Act("place", "#1", card="tok_ok"),
        Deliver("payment", "order.placed #1"),
        Call("payment", "charge #1"),
        Act("refund_in_dashboard", "#1", cents=cents),
    ]
    assert (await Player(system_host, actions.load()).replay(steps)).violation is None
