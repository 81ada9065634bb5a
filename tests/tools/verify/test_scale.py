"""The tools that read all orders need no more memory for more of them."""

import os
import tracemalloc

import pytest

from quicksand.clients.addresses import Addresses
from quicksand.clients.primary import primary
from quicksand.ops.doctor import overdue
from shop.bench.run import own_stack
from tools.verify.cost import Copies

# Pages and slices that a thousand orders fill.
SMALL = """
from quicksand_payment_ops import providers
from order_ops.reconcile import witnesses
from shop.invariants import facts, outside
outside.PAGE = providers.PAGE = facts.SLICE = facts.ROWS_AT_A_TIME = witnesses.SLICE_ROWS = 250
"""
ORDERS = int(os.environ.get("SCALE_ORDERS") or 100_000)
GROWTH_MEGABYTES = 12  # SQLite's caches; to hold 9,000 orders takes `verify` 70
UNHANDLED = "DELETE FROM inbox WHERE subject = (SELECT subject FROM inbox ORDER BY 1 DESC LIMIT 1) RETURNING subject"


@pytest.fixture
async def copies(tmp_path):
    with own_stack("scale") as stack:
        stack.up(patroni=False)
        yield await Copies.of_one_order(stack, tmp_path / "told.jsonl")


def costs(copies, orders, prepare=""):
    copies.grow(orders)
    found = {tool: copies.cost(tool, "--told", str(copies.told), prepare=prepare) for tool in ("verify", "reconcile")}
    assert f"{orders:,} accepted, {orders:,} confirmed" in found["verify"].said
    assert f"0 of {orders:,} orders differ" in found["reconcile"].said
    return found


@pytest.mark.long
async def test_ten_times_the_orders_need_no_more_memory(copies, monkeypatch):
    few, many = costs(copies, 1_000, SMALL), costs(copies, 10_000, SMALL)
    assert many["verify"].megabytes < few["verify"].megabytes + GROWTH_MEGABYTES
    assert many["reconcile"].megabytes < few["reconcile"].megabytes + GROWTH_MEGABYTES / 2

    monkeypatch.setattr(overdue, "PAGE_SIZE", 250)
    copies.stack.sql("UPDATE orders SET expires_at = now()", "orders")
    last = copies.stack.sql(UNHANDLED, "notifications").split()[0]
    async with primary(Addresses.load(copies.stack.name)) as node:
        tracemalloc.start()
        waiting, (_, peak) = await overdue.examine(node), tracemalloc.get_traced_memory()
        tracemalloc.stop()
    assert [*map(str, waiting)] == [last]
    assert peak < 3e6, "doctor holds more than a slice"


@pytest.mark.long
@pytest.mark.timeout(9000)  # a million orders take an hour on a slow, busy machine
def test_cpu_time_is_linear_and_memory_stays_below_300_megabytes(copies):
    few, many = costs(copies, ORDERS // 10), costs(copies, ORDERS)
    for tool in few:
        assert many[tool].megabytes < 300
        assert many[tool].cpu_seconds < 15 * few[tool].cpu_seconds  # a machine's speed varies; quadratic would be 100
