"""In a shop with more orders than a live run sums, the units sold are compared through a checkpoint."""

from collections.abc import AsyncIterator, Iterator
from uuid import UUID

import pytest

from quicksand.clients.database import Connection
from quicksand.clients.primary import primary
from quicksand.metrics import gateway
from shop.demo.stories import Stage
from shop.invariants import sold
from tools.verify.world import World, harmed

pytest_plugins = ("tools.verify.fixtures",)

SKU = "qs-test-concert-floor"
WHERE = f"sku = '{SKU}'"


@pytest.fixture
async def orders(world: World) -> AsyncIterator[Connection]:
    async with primary(world.addresses) as node:
        yield node["order"]


@pytest.fixture(autouse=True)
async def three_pages(orders: Connection, monkeypatch: pytest.MonkeyPatch) -> None:
    """A run sums about a third of the orders, and the first one two thirds."""
    monkeypatch.setattr(sold, "PAGE", await orders.fetchval("SELECT count(*) FROM orders") // 3)
    monkeypatch.setattr(sold, "PAGES_PER_RUN", 1)


@pytest.fixture
def url(world: World) -> Iterator[str]:
    yield world.addresses.pushgateway
    gateway.delete(world.addresses.pushgateway, job=sold.JOB)


@pytest.fixture
def recounts(monkeypatch: pytest.MonkeyPatch) -> list[int]:
    """Gets an item whenever all orders are summed."""
    confirmed, calls = sold._confirmed, list[int]()

    async def counting(orders: Connection, before_ms: int, pages: int | None) -> object:
        calls.extend([before_ms] * (pages is None))
        return await confirmed(orders, before_ms, pages)

    monkeypatch.setattr(sold, "_confirmed", counting)
    return calls


async def differences(orders: Connection, url: str) -> dict[str, int] | None:
    """By product, the units sold beyond those confirmed; `None` if they are not compared yet."""
    stock, unchecked = await sold.read_stock(orders, url)
    return None if unchecked else {row.sku: row.sold - row.confirmed for row in stock if row.sold != row.confirmed}


async def catch_up(orders: Connection, url: str) -> None:
    runs = [await differences(orders, url) for _ in range(6)]
    assert (runs[0], runs[-1]) == (None, {})


async def buy(stage: Stage) -> UUID:
    order = await stage.shop.place({SKU: 2}, "tok_ok")
    await stage.chains.complete(order)
    return order


@pytest.mark.parametrize("settled_seconds", [0, 3600], ids=["each event is read once", "events are read again"])
async def test_sales_and_returns_between_runs_need_no_recount(
    stage, orders, url, recounts, monkeypatch, settled_seconds
):
    monkeypatch.setattr(sold, "SETTLED_SECONDS", settled_seconds)
    returned = await buy(stage)
    await catch_up(orders, url)
    await buy(stage)
    await stage.chains.complete(await stage.shop.place({SKU: 1}, "tok_declined"))
    assert await differences(orders, url) == {}
    await stage.shop.cancel(returned)
    await stage.chains.complete(returned)
    assert await differences(orders, url) == {}
    assert not recounts


@pytest.mark.parametrize("units", [-1, 1])
async def test_a_difference_is_found_by_the_next_run_until_it_is_repaired(world, orders, url, units):
    await catch_up(orders, url)
    change = f"UPDATE stock SET sold = sold + {units}, available = available - {units} WHERE {WHERE}"  # noqa: S608  our own
    with harmed(world.stack, "orders", "stock", WHERE, change):
        assert [await differences(orders, url) for _ in range(2)] == [{SKU: units}] * 2
    assert await differences(orders, url) == {}


async def test_a_checkpoint_that_a_restore_has_outdated_costs_one_recount(orders, url, recounts):
    await catch_up(orders, url)
    assert sold.Checkpoint.load(url)._replace(checksum=1).save(url)
    assert [await differences(orders, url) for _ in range(2)] == [{}, {}]
    assert len(recounts) == 1


async def test_without_a_pushgateway_the_newest_orders_are_a_lower_bound(world, stage, orders):
    await buy(stage)
    emptied = f"UPDATE stock SET available = available + sold, sold = 0 WHERE {WHERE}"  # noqa: S608  our own
    with harmed(world.stack, "orders", "stock", WHERE, emptied):
        stock, [unchecked] = await sold.read_stock(orders, "")
    assert [row.sku for row in stock if row.sold != row.confirmed] == [SKU]
    assert "needs a Pushgateway" in unchecked
