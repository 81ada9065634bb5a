"""Latency against throughput: open-loop load at several rates, measured from the POST to the arrival of the email.

Arrivals are a Poisson process, and latency counts from the planned arrival, so there is no coordinated omission.
"""

import asyncio
import re
import time
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from itertools import islice
from math import inf
from statistics import median
from uuid import UUID

from quicksand.base.errors import StackError
from quicksand.clients.http import ask, session
from quicksand.load.arrivals import Phase, arrivals
from shop.bench.shop import Order, Shop
from shop.bench.watch import MailWatch, Watch

RATES = (2.0, 20.0, 50.0, 100.0, 200.0)  # orders/s
ORDERS = 300  # orders per rate and round, adjusted to fit the limits below
MIN_SECONDS, MAX_SECONDS = 4, 20
MAX_ORDERS = 5000  # the emails of all these orders must fit into one page of the mail server's API
MAX_GROWTH = 0.15  # seconds by which the latency may grow per second of load; more means a growing backlog
ORDER_ID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")


@dataclass(frozen=True)
class Sample:
    """The latencies at one rate, in seconds, in order of arrival.

    `post` is the time until the response, and `saga` the time until the email. `rejected` orders are only counted.
    """

    rate: float
    post: list[float]
    saga: list[float]
    rejected: int = 0

    @property
    def sustained(self) -> bool:
        """Whether all orders were accepted, and latency barely grew from the second quarter of them to the last."""
        if self.rejected or not self.saga:
            return False
        if (quarter := len(self.saga) // 4) == 0:
            return True
        growth_seconds = median(self.saga[-quarter:]) - median(self.saga[quarter : 2 * quarter])
        return growth_seconds <= MAX_GROWTH * 2 * quarter / self.rate


def orders_at(rate: float, limit: int) -> int:
    """Return the number of orders that a round places at this rate."""
    wanted = min(max(ORDERS, rate * MIN_SECONDS), rate * MAX_SECONDS)
    return max(1, min(round(wanted), limit, MAX_ORDERS))


async def curve(
    shop: Shop, watch: Watch | MailWatch, rates: Sequence[float], max_orders: int, *, seed: int, saturation: float
) -> tuple[list[Sample], list[Order]]:
    """Measure the rates in ascending order, up to the first that is not sustained. Also returns the placed orders.

    A rate above `saturation`, the closed-loop throughput, is not measured: a short run could hide the backlog.
    The same seed gives the same arrivals. Raises `StackError` if an accepted order gets no email.
    """
    samples: list[Sample] = []
    placed: list[Order] = []
    for rate in sorted(rates):
        if rate > saturation:
            return [*samples, Sample(rate, [], [])], placed
        offsets = islice(arrivals([Phase(rate, inf)], f"{seed}/{rate}"), orders_at(rate, max_orders))
        watch.mark()
        start = time.time()
        due = [start + offset for offset in offsets]
        orders = await _place_at(shop, due)
        accepted = [(at, order, id_) for at, order in zip(due, orders, strict=True) if (id_ := order.id)]
        await watch.wait_until_done(len(accepted))
        emails = await _emails(shop, [id_ for *_, id_ in accepted])
        post, saga = [order.at - at for at, order, _ in accepted], [emails[id_] - at for at, _, id_ in accepted]
        samples.append(Sample(rate, post, saga, len(orders) - len(accepted)))
        placed += orders
        if not samples[-1].sustained:
            break
    return samples, placed


async def cancellations(shop: Shop, watch: Watch, count: int) -> tuple[list[float], list[Order]]:
    """Cancel paid orders one at a time. Returns the seconds from each request to its last email, and the orders."""
    seconds, placed = [], []
    for _ in range(count):
        watch.mark()
        [order] = await shop.place(1, 1)
        placed.append(order)
        if order.id is None:
            raise StackError(f"the idle shop rejected an order ({order.status}): see quicksand logs order")
        await watch.wait_for_outcome(order.id)
        sent = await shop.cancel(order)
        await watch.wait_for_refund_email(order.id)
        await watch.wait_until_done(1)
        async with session() as client:
            page = await ask(client, "GET", f"{shop.mailsink}/api/v1/messages", limit=1)
        seconds.append(datetime.fromisoformat(page["messages"][0]["Created"]).timestamp() - sent)
    return seconds, placed


async def _place_at(shop: Shop, due: Sequence[float]) -> list[Order]:
    """Place an order at each of these Unix times, without waiting for earlier responses."""
    idle = [shop.customer()]

    async def place() -> Order:
        customer = idle.pop() if idle else shop.customer()
        try:
            return await customer.place(shop.next_order())
        finally:
            idle.append(customer)

    placing = []
    try:
        for at in due:
            await asyncio.sleep(at - time.time())
            placing.append(asyncio.create_task(place()))
        return await asyncio.gather(*placing)
    finally:
        for task in placing:
            task.cancel()
        await asyncio.gather(*placing, return_exceptions=True)
        for customer in idle:
            customer.close()


async def _emails(shop: Shop, ids: Sequence[UUID]) -> dict[UUID, float]:
    """Return the Unix time at which each order's first email arrived. The orders must be the most recent ones."""
    async with session() as client:
        page = await ask(client, "GET", f"{shop.mailsink}/api/v1/messages", limit=2 * len(ids) + 1)
    received = {  # the newest emails come first, so each order's oldest email overwrites the others
        UUID(found[0]): datetime.fromisoformat(email["Created"]).timestamp()
        for email in page["messages"]
        if (found := ORDER_ID.search(email["Subject"]))
    }
    if missing := [id_ for id_ in ids if id_ not in received]:
        raise StackError(f"the email of order {missing[0]} is not among the newest: stop other load on this stack")
    return received
