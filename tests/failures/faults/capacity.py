"""What this machine carries now, beside whatever else it does: the load of the tests is a third of it."""

import asyncio
import time
from collections.abc import Iterator
from uuid import UUID

from outside.books import Books, open_books
from outside.shop import Shop, fresh
from outside.waiting import eventually
from quicksand.stack import Stack

ORDERS = 200
CLIENTS = 32
SHARE = 1 / 3
# Large batches inflate the closed-loop throughput. On a cluster, a fault's backlog never drains at a third of it: the
# host also runs the clients' retries and every node, and load shedding would hide what the next fault does.
CLUSTER_SHARE = 1 / 8
LEAST_PER_SECOND, MOST_PER_SECOND = 8.0, 60.0
MAILED = "SELECT count(DISTINCT order_id) FROM notifications WHERE order_id = ANY($1) AND status = 'sent'"


async def per_second(shop: Shop, books: Books, *, share: float = SHARE, least: float = LEAST_PER_SECOND) -> float:
    """`share` of the closed-loop throughput, in orders/s from request to email; at least `least`."""
    await shop.opened()
    sku = await shop.stock_up(10 * ORDERS)
    await _sagas_per_second(shop, books, sku, ORDERS // 4)  # to warm up
    capacity = await _sagas_per_second(shop, books, sku, ORDERS)
    return min(max(capacity * share, least), MOST_PER_SECOND)


async def of_cluster(stack: Stack, shop: Shop) -> float:
    """The orders/s to offer a cluster whose nodes share this host."""
    async with open_books(stack) as books:
        return await per_second(shop, books, share=CLUSTER_SHARE, least=1.0)


async def _sagas_per_second(shop: Shop, books: Books, sku: str, orders: int) -> float:
    started = time.monotonic()
    todo: Iterator[int] = iter(range(orders))
    placed = await asyncio.gather(*(_client(shop, sku, todo) for _ in range(CLIENTS)))
    ids = [id_ for some in placed for id_ in some]

    async def mailed() -> int:
        count: int = await books.value("notifications", MAILED, ids)
        return count

    await eventually(mailed, lambda count: count == orders, seconds=90, poll_seconds=0.2)
    return orders / (time.monotonic() - started)


async def _client(shop: Shop, sku: str, todo: Iterator[int]) -> list[UUID]:
    """Asks again while the shop is too busy: on a slow machine that is a low capacity, and no failure."""
    return [UUID((await shop.insist(fresh("customer"), {sku: 1})).json()["id"]) for _ in todo]
