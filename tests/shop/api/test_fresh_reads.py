"""Reading what was just written, from the whole stack: edge, cache, replica, primary."""

import asyncio
import time
from collections import Counter
from collections.abc import AsyncIterator, Iterator
from contextlib import suppress
from functools import partial
from operator import eq
from statistics import median

import aiohttp
import asyncpg
import pytest

from outside.http import Answer
from outside.meters import Meters
from outside.shop import TOKEN, Shop, fresh
from outside.waiting import eventually, lasted
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.native import NativeStack, StackError

pytestmark = pytest.mark.long

PAIRS = 200
WRITERS = 8
EDGE_SECONDS = 5
SEEN_SECONDS = 0.1
REDIS_SECONDS = 0.05  # QS_REDIS_TIMEOUT_SECONDS
ENOUGH = 60  # reads
ASKING = 40  # at the same time: no more than even the smallest limit of an instance lets in


@pytest.fixture
def forgetful(stack: NativeStack, session: aiohttp.ClientSession) -> Shop:
    """At the edge, without a token."""
    return Shop(session, stack.url("edge"), Tokens.load(stack.name), forgetful=True)


@pytest.fixture
def behind_edge(stack: NativeStack, session: aiohttp.ClientSession) -> Shop:
    """At a service, without a token."""
    return Shop(session, stack.url("order"), Tokens.load(stack.name), forgetful=True)


@pytest.fixture
async def replica(stack: NativeStack) -> AsyncIterator[asyncpg.Connection[asyncpg.Record]]:
    """The replica, as superuser; its replay goes on at the end, and services read from it again."""
    name = "postgres-replica"
    socket, port = str(stack.layout.postgres_socket(name)), stack.ports[name]
    connection = await asyncpg.connect(host=socket, port=port, user="postgres", database="orders")
    yield connection
    await connection.execute("SELECT pg_wal_replay_resume()")
    await connection.close()


def price(answer: Answer) -> int:
    assert answer.status == 200, answer.text
    cents: int = answer.json()["price_cents"]
    return cents


async def read_price(shop: Shop, sku: str) -> int:
    return price(await shop.ask("GET", f"/products/{sku}"))


async def test_writers_read_what_they_wrote_while_the_replica_stands_still(
    stack: NativeStack, session: aiohttp.ClientSession, replica: asyncpg.Connection[asyncpg.Record]
) -> None:
    """Products are cached, orders are not."""
    shops = [Shop(session, stack.url("edge"), Tokens.load(stack.name)) for _ in range(WRITERS)]
    skus = [await shop.stock_up(PAIRS) for shop in shops]
    await replica.execute("SELECT pg_wal_replay_pause()")
    stale = {"with": 0, "without": 0}

    async def write_and_read(shop: Shop, sku: str) -> None:
        customer = fresh("customer")
        without = Shop(session, stack.url("order"), Tokens.load(stack.name), forgetful=True)
        for number in range(1, PAIRS // WRITERS // 2 + 1):
            await shop.stock_up(PAIRS, price_cents=number, sku=sku)
            with_token = await read_price(shop, sku)
            stale["with"] += with_token != number
            if number == 1:
                seen = await read_price(without, sku)
                stale["without"] += seen != number
            order_id = await shop.placed(customer, {sku: 1})
            await shop.cancelled(customer, order_id)
            status = (await shop.order(customer, order_id))["status"]
            stale["with"] += status != "cancelled"
            if number == 1:
                answer = await without.ask("GET", f"/orders/{order_id}", customer=customer)
                stale["without"] += answer.status == 404

    await asyncio.gather(*map(write_and_read, shops, skus, strict=False))
    assert stale["with"] == 0
    assert stale["without"] > 0


async def test_staff_see_a_new_erasure_while_the_replica_stands_still(behind_edge, replica):
    """The list is saved before a restore, so it must be complete."""
    await replica.execute("SELECT pg_wal_replay_pause()")
    ask = partial(behind_edge.ask, customer="admin")
    accepted = await ask("POST", "/erasures", body={"user": fresh("user")}, headers={"Idempotency-Key": fresh("key")})
    assert accepted.status == 202, accepted.text
    erasure = accepted.json()["id"]
    assert (await ask("GET", f"/erasures/{erasure}")).status == 200
    assert erasure in (await ask("GET", "/erasures")).text


@pytest.mark.timed
async def test_a_new_price_is_seen_at_once_by_its_writer_and_soon_by_all(
    shop: Shop, forgetful: Shop, behind_edge: Shop
) -> None:
    sku = await shop.stock_up(1, price_cents=100)
    await eventually(lambda: _answer(behind_edge, sku), lambda answer: answer.status == 200)
    waits = []
    for cents in range(101, 121):
        await shop.stock_up(1, price_cents=cents, sku=sku)
        written = time.monotonic()
        assert await read_price(shop, sku) == cents
        seen = partial(read_price, behind_edge, sku)
        waits.append(await lasted(seen, partial(eq, cents), since=written, poll_seconds=0))
    assert sorted(waits)[len(waits) // 2] < SEEN_SECONDS
    await read_price(forgetful, sku)
    await shop.stock_up(1, price_cents=999, sku=sku)
    written = time.monotonic()
    assert await lasted(partial(read_price, forgetful, sku), partial(eq, 999), since=written) < EDGE_SECONDS + 1


async def _answer(shop: Shop, sku: str) -> Answer:
    return await shop.ask("GET", f"/products/{sku}")


@pytest.mark.parametrize("signed_in", [False, True])
async def test_the_edge_keeps_a_product_page_and_tells_who_has_it_already(
    shop: Shop, forgetful: Shop, customer: str, *, signed_in: bool
) -> None:
    sku = await shop.stock_up(1)
    page = await eventually(
        lambda: forgetful.ask("GET", f"/products/{sku}", customer=customer if signed_in else None),
        lambda answer: answer.status == 200 and "Age" in answer.headers,
    )
    assert page.headers["Cache-Control"] == f"public, max-age={EDGE_SECONDS}"
    assert page.headers["X-Served-By"] == "cache"
    assert page.headers["Vary"] == TOKEN  # or a browser would answer a request with a token from its own cache
    for at in (forgetful, shop):  # from the edge's cache, and from the service
        again = await at.ask("GET", f"/products/{sku}", headers={"If-None-Match": page.headers["ETag"]})
        assert (again.status, again.text) == (304, "")
        other = await at.ask("GET", f"/products/{sku}", headers={"If-None-Match": '"another"'})
        assert other.status == 200


async def test_a_token_passes_the_edge_and_its_answer_is_for_nobody_else(shop: Shop) -> None:
    sku = await shop.stock_up(1)
    answer = await shop.ask("GET", f"/products/{sku}")
    assert "Age" not in answer.headers
    assert answer.headers["Cache-Control"] == "private, no-cache"


@pytest.mark.parametrize("token", ["made-up", "0/0", "f" * 300, "1-1"])
async def test_a_token_that_is_none_is_answered_by_the_primary(forgetful: Shop, shop: Shop, token: str) -> None:
    sku = await shop.stock_up(1, price_cents=77)
    answer = await forgetful.ask("GET", f"/products/{sku}", headers={TOKEN: token})
    assert (price(answer), answer.headers["X-Served-By"]) == (77, "primary")


async def test_stock_is_never_kept(shop: Shop, forgetful: Shop, customer: str) -> None:
    sku = await shop.stock_up(10)
    for left in (9, 8):
        await shop.placed(customer, {sku: 1})
        answer = await forgetful.ask("GET", f"/products/{sku}/stock")
        assert answer.json()["available"] == left
        assert answer.headers["Cache-Control"] == "no-store"


@pytest.fixture
def redis(stack: NativeStack) -> Iterator[None]:
    """Redis is well again at the end."""
    yield
    if stack.is_ready("redis"):
        return
    with suppress(StackError):  # between two starts there is no process
        stack.resume("redis")
    stack.wait_ready("redis")


async def reads(shop: Shop, skus: list[str], seconds: float) -> list[float]:
    """How long each read took; every one is right."""
    took = []
    until = time.monotonic() + seconds

    async def reader(sku: str) -> None:
        while time.monotonic() < until:
            began = time.monotonic()
            assert await read_price(shop, sku) == 1250
            took.append(time.monotonic() - began)

    await asyncio.gather(*map(reader, skus))
    return took


async def products(shop: Shop, behind_edge: Shop) -> list[str]:
    skus = [await shop.stock_up(1) for _ in range(4)]
    for sku in skus:
        await eventually(partial(_answer, behind_edge, sku), lambda answer: answer.status == 200)
    return skus


async def test_with_redis_killed_no_read_fails(stack: NativeStack, shop: Shop, behind_edge: Shop, redis: None) -> None:
    skus = await products(shop, behind_edge)
    reading = asyncio.create_task(reads(behind_edge, skus, 4))
    for _ in range(2):
        await asyncio.sleep(1)
        await asyncio.to_thread(stack.kill, "redis")
    assert await reading


@pytest.mark.timed
async def test_with_redis_hanging_few_reads_wait_for_it_and_the_others_take_hardly_longer(
    stack: NativeStack, shop: Shop, behind_edge: Shop, meters: Meters, redis: None
) -> None:
    skus = await products(shop, behind_edge)
    waited = partial(meters.total, "order", "guarded_calls_total", dependency="redis", result="timeout")
    before, already = await reads(behind_edge, skus, 4), await waited()
    stack.freeze("redis")
    try:
        hanging = await reads(behind_edge, skus, 4)
    finally:
        stack.resume("redis")
    waits = await waited() - already
    served = partial(_answer, behind_edge, skus[0])
    await eventually(served, lambda answer: answer.headers.get("X-Served-By") == "cache")
    after = await reads(behind_edge, skus, 4)
    assert 0 < waits < len(hanging) / 2
    # Before and after: the machine itself may become slower meanwhile.
    assert median(hanging) <= 3 * max(median(before), median(after)) + REDIS_SECONDS


async def test_with_the_replica_killed_no_read_fails(
    stack: NativeStack, shop: Shop, behind_edge: Shop, customer: str
) -> None:
    sku = await shop.stock_up(10)
    order_id = await shop.placed(customer, {sku: 1})
    without = Shop(behind_edge._session, stack.url("order"), behind_edge.tokens, forgetful=True)
    await eventually(
        lambda: without.ask("GET", f"/orders/{order_id}", customer=customer), lambda answer: answer.status == 200
    )
    done = asyncio.Event()
    served = [Counter[str]()]

    async def reader() -> None:
        while not done.is_set():
            by = served[-1]  # of those that began when it did
            answer = await without.ask("GET", f"/orders/{order_id}", customer=customer)
            assert answer.status == 200, answer.text
            by[answer.headers["X-Served-By"]] += 1
            await asyncio.sleep(0.1)  # below what one customer may ask

    async def by_whom() -> Counter[str]:
        return served[-1]

    readers = asyncio.gather(*(reader() for _ in range(4)))
    try:
        await asyncio.to_thread(stack.stop, "postgres-replica")
        served.append(Counter())
        await eventually(by_whom, lambda by: by.total() >= ENOUGH)
        assert set(served[-1]) == {"primary"}
    finally:
        await asyncio.to_thread(stack.start, "postgres-replica")

    await eventually(by_whom, lambda by: "replica" in by)
    done.set()
    await readers


async def test_five_hundred_who_ask_for_a_changed_page_cost_one_query(
    shop: Shop, behind_edge: Shop, meters: Meters
) -> None:
    sku = await shop.stock_up(1, price_cents=1)
    await eventually(lambda: _answer(behind_edge, sku), lambda answer: answer.status == 200)
    await shop.stock_up(1, price_cents=2, sku=sku)
    loads = partial(meters.each, "order", "cache_load_duration_seconds_count")
    aways = partial(meters.each, "order", "redis_away_total")
    [loads_before, *_], [aways_before, *_] = await loads(), await aways()
    asking = asyncio.Semaphore(ASKING)

    async def ask() -> int:
        async with asking:
            return await read_price(behind_edge, sku)

    await asyncio.gather(*(ask() for _ in range(500)))
    [loads_now, *_], [aways_now, *_] = await loads(), await aways()
    # The second where the replica had not replayed the change; and what a busy Redis did not keep is loaded again.
    assert loads_now - loads_before <= 2 + (aways_now - aways_before)
