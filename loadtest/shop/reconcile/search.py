"""Compares all orders slice by slice, also under load. Only the orders that differ stay in memory."""

import asyncio
import time
from collections.abc import Awaitable, Callable, Iterable
from contextlib import suppress
from dataclasses import replace
from uuid import UUID

from quicksand.base.errors import StackError
from quicksand.clients.database import Node
from quicksand.verify.progress import progress
from quicksand.verify.quiescence import say
from shop.reconcile.cases import Case, compare
from shop.reconcile.witnesses import Heard, inside

POLL_SECONDS = 0.5

IsKept = Callable[[UUID], Awaitable[bool]]


async def search(
    node: Node, slices: Iterable[dict[UUID, Heard]], is_kept: IsKept, wait_seconds: float
) -> tuple[list[Case], int]:
    """Return the cases, oldest order first, and the number of orders compared. Raises `StackError`.

    A pending order with a charge is waited for, up to `wait_seconds`, because its outcome decides about the refund.
    `is_kept` asks the provider whether it holds an order's money now.
    """
    cases: list[Case] = []
    pending: dict[UUID, Heard] = {}
    compared = 0

    async def examine(heard: dict[UUID, Heard]) -> list[Case]:
        stored = await inside(node, list(heard))
        for id_, order in stored.items():
            # The payment service may have refunded the order since the ledger was read.
            if order.status == "cancelled" and heard[id_].kept_cents:
                with suppress(StackError):
                    if not await is_kept(id_):
                        heard[id_] = replace(heard[id_], kept_cents=0, refunded=True, called_off=True)
        found = compare(heard, stored)
        cases.extend(case for case in found if case.remedy != "wait")
        return [case for case in found if case.remedy == "wait"]

    undecided: list[Case] = []
    with progress("orders ") as advance:
        for heard in slices:
            found = await examine(heard)
            undecided += found
            pending |= {case.order_id: heard[case.order_id] for case in found}
            compared += len(heard)
            advance(len(heard))
    deadline = time.monotonic() + wait_seconds
    if undecided and wait_seconds:
        say(f"waiting for the end of {len(undecided):,} pending orders, for at most {wait_seconds:g} s")
    while undecided and time.monotonic() < deadline:
        await asyncio.sleep(POLL_SECONDS)
        undecided = await examine({case.order_id: pending[case.order_id] for case in undecided})
    return sorted([*cases, *undecided], key=lambda case: case.order_id), compared
