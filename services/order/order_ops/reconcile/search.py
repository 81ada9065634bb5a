"""Compares the databases with the provider's and the mail server's records, one slice (batch) of orders at a time.

This is safe under load. Only the orders that differ stay in memory.
"""

import asyncio
import time
from collections.abc import Awaitable, Callable, Iterable
from contextlib import suppress
from dataclasses import replace
from uuid import UUID

from order_ops.reconcile.cases import OrderCase, compare
from order_ops.reconcile.witnesses import Observed, read_stored
from quicksand.base.errors import StackError
from quicksand.clients.database import Node
from quicksand.verify.progress import progress
from quicksand.verify.quiescence import say

POLL_SECONDS = 0.5

IsKept = Callable[[UUID], Awaitable[bool]]


async def search(
    node: Node, slices: Iterable[dict[UUID, Observed]], is_kept: IsKept, wait_seconds: float
) -> tuple[list[OrderCase], int]:
    """Return the disagreements, oldest order first, and the number of orders compared. Raises `StackError`.

    Waits up to `wait_seconds` for pending orders that have a charge, because their outcome decides whether to refund.
    `is_kept` asks the provider whether it holds an order's money now.
    """
    cases: list[OrderCase] = []
    pending: dict[UUID, Observed] = {}
    compared = 0

    async def examine(observed: dict[UUID, Observed]) -> list[OrderCase]:
        stored = await read_stored(node, list(observed))
        for id_, order in stored.items():
            # The payment service may have refunded the order since the ledger was read.
            if order.status == "cancelled" and observed[id_].kept_cents:
                with suppress(StackError):
                    if not await is_kept(id_):
                        observed[id_] = replace(observed[id_], kept_cents=0, refunded=True, voided=True)
        found = compare(observed, stored)
        cases.extend(case for case in found if case.remedy != "wait")
        return [case for case in found if case.remedy == "wait"]

    undecided: list[OrderCase] = []
    with progress("orders ") as advance:
        for observed in slices:
            found = await examine(observed)
            undecided += found
            pending |= _of(found, observed)
            compared += len(observed)
            advance(len(observed))
    deadline = time.monotonic() + wait_seconds
    if undecided and wait_seconds:
        say(f"waiting for the end of {len(undecided):,} pending orders, for at most {wait_seconds:g} s")
    while undecided and time.monotonic() < deadline:
        await asyncio.sleep(POLL_SECONDS)
        undecided = await examine(_of(undecided, pending))
    return sorted([*cases, *undecided], key=lambda case: case.subject), compared


def _of(cases: Iterable[OrderCase], observed: dict[UUID, Observed]) -> dict[UUID, Observed]:
    return {id_: observed[id_] for id_ in (UUID(case.subject) for case in cases)}
