"""A search fails if sagas cannot succeed, although they end cleanly."""

import pytest

from chassis.effects import RetryableError
from quicksand.explore import Act, Call, Deliver, action, report
from quicksand.explore.actions import Workload
from quicksand.explore.player import Player
from quicksand.explore.search import Search
from quicksand_payment.fakes import FakeProvider
from shop.actions import place, prepare

CONFIRMED = ["order.confirmed"]
BUY = Act("buy", "#1")
BUG = "The performer of charge in payment raises an unexpected exception"


@action()
async def buy(system):
    return await place(system, "tok_ok")


@action()
async def be_declined(system):
    return await place(system, "tok_declined")


def player(host, only, **options):
    return Player(host, Workload({only.name: only}, prepare, **options))


def charges_raise(monkeypatch, error):
    async def charge(*_):
        raise error

    monkeypatch.setattr(FakeProvider, "charge", charge)


async def test_a_bug_in_a_performer_fails_although_the_saga_compensates(system_host, monkeypatch):
    charges_raise(monkeypatch, TypeError("a typo"))
    failed = await player(system_host, buy).replay([BUY])
    assert failed.violation.invariant == BUG
    assert failed.violation.details[0].startswith("TypeError: a typo (tests/shop/system/test_success.py:")


async def test_a_typo_is_a_bug_although_the_client_asks_for_a_retry(system_host, monkeypatch):
    wrapped = RetryableError("failed")
    wrapped.__cause__ = TypeError("a typo")
    charges_raise(monkeypatch, wrapped)
    failed = await player(system_host, buy, successful_ends=CONFIRMED).replay([BUY])
    assert failed.violation.details[0] == "TypeError: a typo"


@pytest.mark.parametrize("error", [RetryableError("busy"), ConnectionResetError()])
async def test_an_outage_is_no_bug(system_host, monkeypatch, error):
    charges_raise(monkeypatch, error)
    history = await player(system_host, buy, successful_ends=CONFIRMED).replay([BUY])
    assert history.violation is None
    assert "order.cancelled.v1" in history.emitted


async def test_an_injected_fault_is_no_bug(system_host):
    steps = [BUY, Deliver("payment", "order.placed #1"), Call("payment", "charge #1", "request lost")]
    history = await player(system_host, buy, successful_ends=CONFIRMED).replay(steps)
    assert (history.violation, history.skipped) == (None, [])


async def test_a_path_must_reach_the_successful_end_before_any_fault_is_tried(system_host):
    search = Search(0, max_further=0)
    await search.run(player(system_host, be_declined, successful_ends=CONFIRMED))
    assert not search.ok
    assert report.text(search).startswith("FAILED: No path reaches order.confirmed\n")
    assert [*search.tried] == ["paths"]


async def test_without_a_successful_end_every_end_must_be_reached(system_host):
    @action()
    async def browse(system):
        await system.user("ann").get("/products/ticket")

    search = Search(0, max_further=0)
    await search.run(player(system_host, browse, ends=CONFIRMED))
    assert report.text(search).startswith("FAILED: No history reaches order.confirmed\n")
