"""The figures in docs/concepts/alternatives.md are those of the services' own contracts, state tables and handlers."""

from dataclasses import replace

import pytest

from order.models import TRANSITIONS
from quicksand.base.checkout import CHECKOUT
from quicksand.explore import Deliver, GiveUp
from quicksand.topology.contracts import load
from shop.actions import cancel, place, prepare

PAGE = (CHECKOUT / "docs" / "concepts" / "alternatives.md").read_text()
CALLS = "SELECT causation_id FROM effects WHERE done_at IS NOT NULL"


async def calls(system):
    """The event that caused each call to the outside world."""
    return [row[0] for name in ("payment", "notification") for row in await system.fetch(name, CALLS)]


async def paid(system):
    await place(system, "tok_ok")


async def declined(system):
    await place(system, "tok_declined")


async def unanswered(system):
    await place(system, "tok_ok")
    for step in (Deliver("payment", "order.placed #1"), GiveUp("payment", "charge #1")):
        assert await step.run(system.world)


async def returned(system):
    order = await place(system, "tok_ok")
    await system.settle()
    await cancel(system, order)


ENDINGS = {
    "paid": paid,
    "the card is declined": declined,
    "the provider times out": unanswered,
    "paid, then cancelled": returned,
}


@pytest.mark.parametrize("ending", ENDINGS)
async def test_page_has_the_message_counts_of_each_ending(system, ending):
    await prepare(system)
    await ENDINGS[ending](system)
    await system.settle()

    deliveries, commands = len(system.world.broker.acknowledged), len(await calls(system))
    line = f"| {ending} | {len(system.events)} | {deliveries} | {2 * commands} |"
    assert line in PAGE.splitlines(), f"the line should be:\n{line}"


@pytest.mark.parametrize(("moment", "begin"), [("an order is placed", paid), ("a paid order is cancelled", returned)])
async def test_page_has_the_steps_that_continue_without_the_order_service(system, moment, begin):
    """An orchestrator would have sent only the commands that follow from its own last transaction."""
    await prepare(system)
    await begin(system)
    before = await calls(system)

    with system.paused("order"):
        await system.settle()
    sources = {event.id: event.source for event in system.events}
    made = [cause for cause in await calls(system) if cause not in before]
    commanded = [cause for cause in made if sources[cause] == "order"]
    await system.settle()

    due = len(await calls(system)) - len(before)
    line = f"| {moment} | {len(made)} of {due} | {len(commanded)} of {due} |"
    assert line in PAGE.splitlines(), f"the line should be:\n{line}"


def without_erasure(contract):
    def own(events):
        return tuple(each for each in events if "erasure" not in each.type)

    consumes = {vhost: own(events) for vhost, events in contract.consumes.items()}
    return replace(contract, publishes=own(contract.publishes), consumes=consumes)


def test_page_has_the_coupling_of_the_services() -> None:
    contracts = [without_erasure(each) for each in load()]
    heard = {
        (event.type, contract.service)
        for contract in contracts
        for some in contract.consumes.values()
        for event in some
    }
    without = [(type_, listener) for type_, listener in heard if "order" not in (type_.partition(".")[0], listener)]
    for contract in contracts:
        consumed = sum(map(len, contract.consumes.values()))
        assert f"| {contract.service} | {len(contract.publishes)} | {consumed} |" in PAGE
    assert f"{len(heard)} pairs of an event and a receiver" in PAGE
    assert {("refund" in type_, listener) for type_, listener in without} == {(True, "notification")}
    assert f"only the {len(without)} about refunds" in PAGE
    assert f"{len({state for state, _ in TRANSITIONS})} entries" in PAGE
