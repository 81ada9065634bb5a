"""The shop's extension of load tests: it detects when orders are complete, and estimates the maximum order rate."""

import asyncio
import time
from collections.abc import AsyncIterator, Iterator
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path

from quicksand.base.errors import StackError
from quicksand.clients.history import stream
from quicksand.load import sagas
from quicksand.load.calibrate import SLICE, Slice, burst, climb
from quicksand.load.direct import as_admin
from quicksand.load.plan import Plan
from quicksand.load.record import TOLD, Saga
from quicksand.load.target import Target
from quicksand.stack import Stack
from quicksand.verify.spool import scratch
from shop.bench.client import connect, request
from shop.bench.shop import SKUS, Shop
from shop.bench.watch import Watch
from shop.history.lines import OK, Placed

READS, READERS = 600, 32
RESULTS_SECONDS = 30.0  # the wait for payments; long enough for a poll of the provider to replace a lost webhook
# An order that needs a confirmation is timed only until the customer is asked. The rest is mostly the customer's time.
ORDERS = """
    SELECT extract(epoch FROM orders.created_at)::float8 - $2 AS placed,
           extract(epoch FROM coalesce(action_required_at, min(done.created_at)) - orders.created_at)::float8
               AS seconds,
           orders.status, coalesce(orders.reason, '') AS reason
    FROM idempotency JOIN orders ON orders.id = idempotency.command_id
    LEFT JOIN outbox AS done ON done.subject = orders.id
         AND done.type IN ('order.confirmed.v1', 'order.cancelled.v1') AND done.created_at >= $3
    WHERE starts_with(idempotency.key, $1 || '-') AND orders.created_at >= $3
    GROUP BY orders.id ORDER BY orders.id
"""


class Sagas(sagas.Sagas):
    """Reads the load test's sagas from the order database. A saga's outcome is the order's status and reason."""

    def __init__(self, stack: Stack, plan: Plan) -> None:
        super().__init__(stack, plan)
        self._watch = Watch(stack)

    async def drained(self, seconds: float) -> float | None:
        """Wait until all orders have finished. Return the Unix time of the last email, or `None` after `seconds`."""
        accepted, deadline = _count_accepted(self._plan.directory / TOLD), time.monotonic() + seconds
        async with self._watch as watch:
            while time.monotonic() < deadline:
                with suppress(StackError):
                    await watch.wait_until_done(accepted)
                    await watch.wait_for_payments(RESULTS_SECONDS)
                    await watch.wait_until_done(accepted)  # again, for the emails of the payments that have just ended
                    return (await watch.last_mail()).timestamp() if accepted else 0.0
        return None

    async def rows(self, started: float) -> AsyncIterator[Saga]:
        connection, since = self._connections["orders"], datetime.fromtimestamp(started - sagas.CLOCKS_SECONDS, UTC)
        async with connection.transaction(readonly=True):
            async for row in connection.cursor(ORDERS, self._plan.run, started, since, prefetch=2_000):
                yield Saga(*row)


def _count_accepted(history_file: Path) -> int:
    """Count the distinct accepted orders in the client history, in which a retried order appears more than once."""
    with scratch("CREATE TABLE orders (id TEXT)") as database:
        ids = ((str(line.order_id),) for line in stream(history_file) if isinstance(line, Placed) and line.accepted)
        database.executemany("INSERT INTO orders VALUES (?)", ids)
        return int(database.execute("SELECT count(DISTINCT id) FROM orders").fetchone()[0])


async def burst_rate(target: Target, plan: Plan) -> float:
    """Estimate the maximum orders/s, including each order's email and reads. Raises `StackError` if all orders fail."""
    # Fail early if the shop does not serve authenticated requests.
    await asyncio.to_thread(as_admin, target.edge, target.tokens, plan, lambda admin: admin.get("/orders?limit=1").ok)
    shop = Shop(target.stack)
    await shop.stock()

    async def place(concurrency: int) -> Slice:
        placed = await shop.place(SLICE, concurrency)
        return Slice(sum(order.id is not None for order in placed), [order.seconds for order in placed])

    async with Watch(target.stack) as watch:
        concurrency, warm_up = await climb(place)
        await _wait_until_done(watch, warm_up)
        watch.mark()
        started = time.time()
        accepted = await burst(place, concurrency)
        await _wait_until_done(watch, accepted)
        orders = accepted / ((await watch.last_mail()).timestamp() - started)
    reads: float = plan.options.mix.looks_per_order
    return 1 / (1 / orders + reads / await _read_rate(target))


async def _wait_until_done(watch: Watch, accepted: int) -> None:
    if not accepted:
        raise StackError(f"the shop took none of {SLICE} orders: see quicksand logs order")
    await watch.wait_until_done(accepted)


async def _read_rate(target: Target) -> float:
    """Measure the throughput of stock reads, per second."""
    numbers = iter(range(READS))
    started = time.perf_counter()
    succeeded = sum(await asyncio.gather(*(_reader(target, numbers) for _ in range(READERS))))
    if not succeeded:
        raise StackError(f"the shop responded to none of {READS} reads: see quicksand logs order")
    return succeeded / (time.perf_counter() - started)


async def _reader(target: Target, numbers: Iterator[int]) -> int:
    """Send reads until `numbers` is exhausted. Return how many got a 200."""
    succeeded = 0
    connection = await connect(target.edge)
    for number in numbers:
        response = await connection.request(request("GET", f"/products/{SKUS[number % len(SKUS)]}/stock"))
        succeeded += response.status == OK
    connection.close()
    return succeeded
