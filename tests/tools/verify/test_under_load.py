"""`verify --live` beside customers, faults and a long history. Each test has a stack of its own."""
# ruff: noqa: S608  the statements are the tests' own

import asyncio
import json
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, suppress
from itertools import count, cycle
from uuid import UUID

import aiohttp
import pytest

from quicksand.base.errors import StackError
from quicksand.clients.history import Recorder
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.native import NativeStack
from quicksand.verify.report import UUIDS
from shop.bench.run import own_stack
from shop.demo.shop import Product, Shop
from tools.verify.cost import Copies
from tools.verify.world import charged_again, confirmation, simulator

pytestmark = [pytest.mark.long, pytest.mark.timed]

RATE = 20  # orders/s
RUNS = 30
WINDOW = "100s"
SOLD, UNSOLD = Product("qs-test-sold", "Sold", 100), Product("qs-test-unsold", "Unsold", 100)
# Within the window, and old enough for a missing step to be overdue.
VICTIM = """
    SELECT id FROM orders WHERE status = 'confirmed' AND customer LIKE 'keeps-%'
    AND id IN (SELECT subject FROM outbox WHERE type = 'order.confirmed.v1' AND published_at < now() - interval '65 s')
    ORDER BY id DESC LIMIT 1
"""


async def verify(stack: NativeStack, *options: str) -> dict[int, set[str]] | None:
    """By violated invariant, the orders and products that it names; `None` if the command could not check."""
    command = ("-m", "quicksand.verify", "--stack", stack.name, "--json", *options)
    process = await asyncio.create_subprocess_exec(sys.executable, *command, stdout=asyncio.subprocess.PIPE)
    output, _ = await process.communicate()
    if process.returncode == 2:
        return None
    report = json.loads(output)
    found = {
        each["number"]: {_culprit(name) for finding in each["findings"] for name in finding["names"]}
        for each in report["invariants"]
        if not each["ok"]
    }
    counts = {number: len(culprits) for number, culprits in found.items()}
    print(f"{report['seconds']:5.1f} s {report['invariants'][0]['counts']} violated: {counts}", flush=True)
    return found


def _culprit(name: str) -> str:
    orders = [id_ for id_ in UUIDS.findall(name) if UUID(id_).version == 7]
    return orders[-1] if orders else name.partition(":")[0]


async def customers(shop: Shop) -> None:
    """Every tenth card is declined, and every tenth customer cancels when the order is probably paid."""

    async def visit(number: int) -> None:
        with suppress(StackError, aiohttp.ClientError, TimeoutError):
            if number % 10:
                await shop.place(
                    {SOLD.sku: 1}, "tok_ok" if number % 10 > 1 else "tok_declined", None, f"keeps-{number}"
                )
            else:
                order = await shop.place({SOLD.sku: 1}, "tok_ok")
                await asyncio.sleep(number % 70 / 10)
                await shop.cancel(order)

    started = time.monotonic()
    async with asyncio.TaskGroup() as visits:
        for number in count():
            await asyncio.sleep(started + number / RATE - time.monotonic())
            visits.create_task(visit(number))


def plant(stack: NativeStack, lasting: ExitStack) -> Iterator[tuple[int, str]]:
    """Each step plants a fault, and gives the invariant that it violates and the culprit."""

    def victim() -> UUID:
        return UUID(stack.sql(VICTIM, "orders"))

    lasting.enter_context(charged_again(stack, order := victim()))
    yield 3, str(order)
    stack.sql(f"DELETE FROM inbox WHERE subject = '{(order := victim())}'", "notifications")
    yield 10, str(order)
    order = victim()
    with simulator(stack, "mailsink", "mailbox.sqlite3") as mailbox:
        assert mailbox.execute("DELETE FROM mails WHERE message_id = ?", (confirmation(order),)).rowcount
    yield 5, str(order)
    stack.sql(f"UPDATE stock SET available = available - 1, reserved = 1 WHERE sku = '{UNSOLD.sku}'", "orders")
    yield 4, UNSOLD.sku
    stuck = f"UPDATE effects SET done_at = NULL, leased_until = 'infinity' WHERE subject = '{(order := victim())}'"
    stack.sql(stuck, "payments")
    yield 6, str(order)


def faults(stack: NativeStack) -> Iterator[Callable[[], None]]:
    kills = [lambda name=name: stack.kill(stack.instances(name)[0]) for name in ("payment", "order", "notification")]
    yield from (*kills, stack.failover)
    yield from cycle(kills)


@pytest.mark.timeout(3600)
async def test_thirty_live_runs_find_each_planted_fault_at_once_and_nothing_else(tmp_path) -> None:
    with own_stack("live-load") as stack, Recorder(tmp_path / "told") as recorder, ExitStack() as lasting:
        stack.up()
        async with aiohttp.ClientSession() as http:
            shop = Shop(http, stack.url("edge"), recorder, Tokens.load(stack.name))
            for product in (SOLD, UNSOLD):
                await shop.stock_up(product)
            stack.sql("UPDATE stock SET stocked = stocked + 100000, available = available + 100000", "orders")
            load, strikes = asyncio.create_task(customers(shop)), faults(stack)
            planting, planted, reports = plant(stack, lasting), [], []
            try:
                while len(reports) < RUNS:
                    if len(reports) in (15, 18, 21, 24, 27):
                        planted.append(await asyncio.to_thread(next, planting))
                    strike = next(strikes) if len(reports) % 3 == 1 else int
                    found, _ = await asyncio.gather(
                        verify(stack, "--live", "--since", WINDOW), asyncio.to_thread(strike)
                    )
                    if found is None:  # its connections have ended with the primary
                        assert strike == stack.failover
                        found = await verify(stack, "--live", "--since", WINDOW)
                    assert found is not None
                    assert all(culprit in found.get(number, ()) for number, culprit in planted), (planted, found)
                    reports.append(found)
                    await asyncio.sleep(3)
            finally:
                load.cancel()
        print(stack.sql("SELECT count(*), max(created_at) - min(created_at) FROM orders", "orders"))
        await verify(stack, "--live", "--since", WINDOW, "--wait", "20")
        final = await verify(stack, "--wait", "20")
    assert final is not None
    final[0] = final[6]  # a complete run does not say whose work is stuck
    for found in reports:
        assert all(culprits <= final.get(number, set()) for number, culprits in found.items()), (found, final)


def live_cost(copies: Copies, since: float, *, is_exact: bool = True) -> tuple[float, ...]:
    """The least of three runs: MB, and seconds of the tool's CPU, of the servers' CPU, and on the clock."""

    def servers() -> float:
        used = copies.stack.cpu_seconds()
        return sum(used[name] for name in ("postgres-primary", "provider", "mailsink"))

    costs = []
    for _ in range(3):
        before, started = servers(), time.monotonic()
        cost = copies.cost("verify", "--live", "--since", f"{time.time() - since + 60:.0f}s")  # it starts later
        assert f"{copies.count:,} orders checked" in cost.said
        assert ("the units sold, until" not in cost.said) == is_exact
        costs.append((cost.megabytes, cost.cpu_seconds, servers() - before, time.monotonic() - started))
    least = tuple(map(min, zip(*costs, strict=True)))
    print("{:,} past orders: {:.0f} MB, CPU {:.1f} s + servers {:.1f} s, {:.1f} s in all".format(copies.past, *least))
    return least


@pytest.mark.timeout(9000)
async def test_a_million_orders_in_the_past_do_not_double_the_cost_of_a_window(tmp_path) -> None:
    with own_stack("live-scale") as stack:
        stack.up(patroni=False)
        for statement in ("ALTER SYSTEM SET autovacuum = off", "SELECT pg_reload_conf()"):
            stack.sql(statement)  # it would work beside a measurement; and the plans must not need statistics
        since = time.time()
        copies = await Copies.of_one_order(stack, tmp_path / "told.jsonl")
        copies.grow(2_000)
        copies.grow_past(10_000)
        few = live_cost(copies, since)
        copies.grow_past(1_000_000)
        summing = [live_cost(copies, since, is_exact=False) for _ in range(3)]  # the manual: exact from the tenth run
        many = live_cost(copies, since)
    for *costs, _ in (*summing, many):  # the clock also counts the host's other work
        assert all(large <= 2 * small for small, large in zip(few[:-1], costs, strict=True))
