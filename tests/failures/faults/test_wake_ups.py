"""A commit wakes its relay: an order does not wait for the poll, which is only there for events of dead processes."""

import pytest

from faults.system import SKUS
from outside.shop import fresh

pytestmark = pytest.mark.slow

ORDERS = 3  # the first one may still be found by the pass with which a relay starts


async def test_orders_are_confirmed_although_no_relay_polls(system):
    async with (
        system.by_hand(system.replicas("order")[0], mutant="relay_without_poll", alone=True),
        system.by_hand(system.replicas("payment")[0], mutant="relay_without_poll", alone=True),
    ):
        for _ in range(ORDERS):
            customer = fresh("customer")
            answer = await system.shop.insist(customer, {SKUS[0]: 1})
            order = await system.shop.ended(customer, answer.json()["id"])
            assert order["status"] == "confirmed"
    await system.verified()
