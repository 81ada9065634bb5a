"""A broker that blocks, closes, freezes and restarts, in each order: events flow again by themselves, none is lost.

The orders run side by side, each on a partition of its own, within one alarm of the broker.
"""

import asyncio
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack
from itertools import permutations
from uuid import UUID

import pytest
from chassis_broker import Broker
from chassis_kit import SettingsOf, eventually
from chassis_sequences import Pair, pair

from chassis.data.database import Database
from outside.outages import no_memory
from quicksand.runtimes.native import NativeStack

BLOCKED = "blocked"
ORDERS = list(permutations((BLOCKED, "closed", "frozen", "restarted")))


@pytest.fixture(scope="module")
async def lost(
    stack: NativeStack, settings: SettingsOf, broker: Broker, connection: object
) -> AsyncIterator[dict[tuple[str, ...], set[UUID]]]:
    """What had not arrived at the end, by order of the outages."""
    database = Database(settings(database_pool_size=12).database)
    with pytest.MonkeyPatch.context() as shorter:
        for module in ("link", "broker", "consuming.subscription"):
            shorter.setattr(f"chassis.messaging.{module}.ANSWER_SECONDS", 2.0)
        async with AsyncExitStack() as entered:
            pairs = [
                await entered.enter_async_context(pair(number, stack, settings, broker, database))
                for number in range(len(ORDERS))
            ]
            await gone_through(stack, dict(zip(ORDERS, pairs, strict=True)))
            yield {order: pair.lost for order, pair in zip(ORDERS, pairs, strict=True)}
    await database.close()


async def gone_through(stack: NativeStack, pairs: dict[tuple[str, ...], Pair]) -> None:
    """Every order from its first outage to its last, with an event before, in the middle and after."""
    await emit(pairs)
    await asyncio.gather(*(suffer(pair, order[: order.index(BLOCKED)]) for order, pair in pairs.items()))
    async with no_memory(stack):
        await emit(pairs)
        await asyncio.gather(*(eventually(pair.is_blocked) for pair in pairs.values()))
        await asyncio.gather(*(suffer(pair, order[order.index(BLOCKED) + 1 :]) for order, pair in pairs.items()))
    await emit(pairs)
    await asyncio.gather(*(eventually(pair.has_all) for pair in pairs.values()), return_exceptions=True)


async def emit(pairs: dict[tuple[str, ...], Pair]) -> None:
    for made in pairs.values():
        await made.emit()


async def suffer(pair: Pair, outages: tuple[str, ...]) -> None:
    for outage in outages:
        await pair.suffer(outage)


@pytest.mark.long
@pytest.mark.parametrize("order", ORDERS, ids="-".join)
def test_events_flow_again_whatever_the_broker_did_and_in_which_order(
    order: tuple[str, ...], lost: dict[tuple[str, ...], set[UUID]]
) -> None:
    assert not lost[order]
