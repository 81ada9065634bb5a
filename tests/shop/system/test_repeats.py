"""A request that repeats an earlier one's key with other values, and the tools that report it."""

from dataclasses import fields
from uuid import UUID

import pytest
from prometheus_client import REGISTRY

from chassis.messaging import reject_repeat
from order.events import OrderConfirmed, OrderPlaced
from quicksand.explore import action, report
from quicksand.explore.actions import Workload
from quicksand.explore.player import Player
from quicksand.explore.search import Search
from quicksand.ops.doctor.progress import rejected_repeats
from quicksand.system import ViolationError
from quicksand.verify.messages import check_leftovers
from quicksand.verify.snapshot import Snapshot
from shop.actions import EMAIL, cancel, erase, place, prepare
from shop.fakes import FakeMailer

ADVICE = "give each its own key"


@pytest.fixture
async def order(system):
    await prepare(system)
    order = await place(system, "tok_ok")
    await system.settle()
    return order


async def confirm_again(system, **changed):
    first = next(event for event in system.events if event.type == OrderConfirmed.type)
    system.publish(OrderConfirmed(subject=first.subject, **first.data | changed))
    await system.settle()


async def snapshot(system, **chosen):
    """What `verify` reads of the databases."""
    empty = dict.fromkeys(each.name for each in fields(Snapshot) if each.init)
    known = {"since": UUID(int=0), "parked": {}, "ready": {}, "explained": frozenset()}
    return Snapshot(**empty | known | chosen | {"databases": await system.world.databases()})


async def doctor(system, service="notification"):
    return [each async for each in rejected_repeats(service, (await system.world.databases())[service])]


async def test_a_faithful_repeat_raises_no_alarm(system, order):
    await confirm_again(system)
    await system.verify()
    assert (len(system.fake(FakeMailer).sent), await doctor(system)) == (1, [])


async def test_a_repeat_that_differs_is_counted_and_named_by_doctor_and_verify(system, order):
    before = REGISTRY.get_sample_value("repeats_rejected_total")

    await confirm_again(system, total_cents=1)

    assert REGISTRY.get_sample_value("repeats_rejected_total") == before + 1
    [finding] = await doctor(system)
    [[violator]] = (await check_leftovers(await snapshot(system))).findings.values()
    assert finding.runbook == "RepeatRejected"
    assert all(order in text and ADVICE in text for text in (finding.what, violator))
    assert not (await check_leftovers(await snapshot(system, subjects=[UUID(order)]))).ok
    assert (await check_leftovers(await snapshot(system, explained={order}))).ok


async def test_the_later_emails_of_the_subject_are_sent(system, order):
    await confirm_again(system, total_cents=1)
    await cancel(system, order)
    await system.settle()

    assert len(system.fake(FakeMailer).sent) == 3
    assert {event.sequence for event in system.events if event.source == "notification"} == {1}
    with pytest.raises(ViolationError, match=f"notification rejects a repeat that differs\n.*{ADVICE}"):
        await system.verify()


async def test_explore_fails(system_host):
    @action(retried=False)
    async def confirm_twice(system):
        await place(system, "tok_ok")
        await system.settle()
        await confirm_again(system, total_cents=1)

    search = Search(0, max_histories=1)
    await search.run(Player(system_host, Workload({confirm_twice.name: confirm_twice}, prepare)))
    assert report.text(search).startswith("FAILED: notification rejects a repeat that differs")


async def test_an_erasure_clears_the_digest(system, order):
    digests = "SELECT count(variables_digest) FROM notifications"
    assert await system.fetch("notification", digests) == [(1,)]
    await erase(system, order)
    await system.advance(seconds=40)
    assert await system.fetch("notification", digests) == [(0,)]

    await confirm_again(system, email=EMAIL, total_cents=1)
    await system.verify()


def test_an_event_that_the_tools_would_miss_is_rejected():
    with pytest.raises(ValueError, match=r"give it the type SERVICE\.repeat_rejected\.v1"):
        reject_repeat(None, None, OrderConfirmed.model_construct())


async def test_a_second_charge_with_another_amount_is_named_and_blocks_no_refund(system, order):
    first = next(event for event in system.events if event.type == OrderPlaced.type)
    system.publish(OrderPlaced(subject=first.subject, **first.data))
    await system.verify()

    system.publish(OrderPlaced(subject=first.subject, **first.data | {"total_cents": 1600}))
    await cancel(system, order)
    await system.settle()

    assert await system.fetch("payment", "SELECT status FROM payments") == [("refunded",)]
    [finding] = await doctor(system, "payment")
    assert "16.00 EUR was requested after" in finding.what
    assert not (await check_leftovers(await snapshot(system))).ok
    with pytest.raises(ViolationError, match="payment rejects a repeat that differs"):
        await system.verify()
