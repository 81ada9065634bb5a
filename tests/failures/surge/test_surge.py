"""Ten times what the stack can do, for half a minute: most of the goodput stays, and rejections are immediate.

What is measured is printed (`-s`), and only ratios and the refusals' delay are asserted. The customers use the same
processors as the stack, and ten times as many use more. So what is compared is orders for each core that they leave.
"""

import asyncio
import os
import subprocess
import time
from collections.abc import AsyncIterator, Coroutine, Iterable, Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from statistics import median

import aiohttp
import pytest

from chassis.runtime.pacing import IDLE_SECONDS
from outside.books import Books, open_books
from outside.recording import RecordingShop
from outside.shop import Shop, fresh
from outside.waiting import eventually
from quicksand.base.checkout import PYTHON
from quicksand.clients.history import Recorder
from quicksand.clients.tokens import Tokens
from quicksand.load import cpu
from quicksand.runtimes.native import NativeStack, free_base
from surge.clients import Asked, Crowd, of, typical

CLIENTS = 64
PRODUCTS = 8  # as `make bench`: one alone is bounded by the lock on its stock
MEASURED_SECONDS = 30.0
SETTLING_SECONDS = 5.0
TIMES = 10
ROUNDS = 3  # assertions are on their median: a machine that becomes slower during one round spoils its figures
GOODPUT_SHARE = 0.75  # the lowest measured round had 0.82
SENT_SHARE = 0.8  # of the surge; the customers share the cores, and cannot ask while all their connections wait
REFUSED_SECONDS = 0.05
AS_BEFORE = 1.5
AFTERWARDS_SECONDS = 120
REFUSALS = (429, 503)
BY_THE_EDGE = b"the edge shed this request"
PASSED_SHARE = 0.35  # refusals that the edge's throttle leaves to others, for each accepted order
# With so much time for an answer, the service lets in more than the edge sends it at once, as it does on fast cores.
PATIENT = {"order": {"QS_SHEDDING_TARGET_SECONDS": "10"}}
CONFIRMED = "SELECT count(*) FROM outbox WHERE type = 'order.confirmed.v1'"
PENDING = "SELECT count(*) FROM orders WHERE status = 'pending'"
UNSENT = "SELECT count(*) FROM notifications WHERE status = 'waiting'"

pytestmark = pytest.mark.surge


@pytest.fixture(scope="module")
def surge_stack() -> Iterator[NativeStack]:
    """One instance of everything, with its default settings."""
    stack = NativeStack("surge", base_port=free_base())
    stack.down(volumes=True)
    stack.up()
    yield stack
    stack.down(volumes=True)


@pytest.fixture(scope="module")
async def books(surge_stack: NativeStack) -> AsyncIterator[Books]:
    async with open_books(surge_stack) as books:
        yield books


@pytest.fixture(scope="module")
async def shop(surge_stack: NativeStack, tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[RecordingShop]:
    async with aiohttp.ClientSession() as session:
        shop = RecordingShop(session, surge_stack.url("edge"), Tokens.load(surge_stack.name))
        shop.told = tmp_path_factory.mktemp("surge") / "told.jsonl"
        yield shop


async def confirmed_per_second(books: Books, crowd: asyncio.Task[object]) -> float:
    """What is carried all the way to a confirmed order, while the crowd is at it."""
    await asyncio.sleep(SETTLING_SECONDS)
    before, began = await books.value("orders", CONFIRMED), time.monotonic()
    await crowd
    after = await books.value("orders", CONFIRMED)
    return float((after - before) / (time.monotonic() - began))


async def at_rest(books: Books) -> None:
    for database, question in (("orders", PENDING), ("notifications", UNSENT)):
        await eventually(
            lambda d=database, q=question: books.value(d, q),  # type: ignore[misc]
            lambda count: count == 0,
            seconds=180,
            poll_seconds=0.5,
        )


async def idle_latency(shop: Shop, books: Books, sku: str) -> float:
    """The median latency of eleven orders, in seconds, each placed on an idle stack.

    Orders that follow each other at once are load: batching delays them, and the earlier ones' sagas use the CPUs.
    """
    took = []
    for _ in range(11):
        await at_rest(books)
        await asyncio.sleep(IDLE_SECONDS)
        began = time.perf_counter()
        await shop.placed(fresh("customer"), {sku: 1})
        took.append(time.perf_counter() - began)
    print(f"median latency of an idle stack {median(took) * 1000:.1f} ms")
    return median(took)


def verified(stack: NativeStack, told: Path, asked: Iterable[Asked]) -> subprocess.CompletedProcess[str]:
    """Whether everything that was promised was kept."""
    with Recorder(told) as recorder:
        for each in asked:
            recorder.add(each.line)
    command = [str(PYTHON), "-m", "quicksand.verify", "--stack", stack.name, "--told", str(told), "--wait", "60"]
    return subprocess.run(command, capture_output=True, text=True, check=False)


@dataclass(frozen=True)
class Phase:
    """What was asked in half a minute, what came of it, and who worked for it."""

    asked: list[Asked]
    confirmed_per_second: float
    cores: Mapping[str, float]

    @property
    def goodput(self) -> float:
        """Confirmed orders a second, for each core that the customers left to the stack."""
        return self.confirmed_per_second / ((os.cpu_count() or 1) - self.cores["generator"])

    @property
    def passed_share(self) -> float:
        """Refusals that the edge's throttle did not make, for each accepted order."""
        passed = sum(each.status in REFUSALS and BY_THE_EDGE not in each.answer for each in self.asked)
        return passed / len(of(self.asked, 202))

    def __str__(self) -> str:
        accepted, refused = of(self.asked, 202), of(self.asked, *REFUSALS)
        used = ", ".join(f"{name} {share:.2f}" for name, share in self.cores.items())
        return (
            f"{len(self.asked) / MEASURED_SECONDS:.0f} asked for/s, {len(accepted) / MEASURED_SECONDS:.0f} accepted/s, "
            f"{self.confirmed_per_second:.0f} confirmed/s, {len(refused)} refused; cores: {used}"
        )


async def phase(stack: NativeStack, books: Books, crowd: Coroutine[None, None, list[Asked]]) -> Phase:
    """One, and then everything that was accepted comes to its end."""
    before = cpu.sample(stack.cpu_seconds())
    crowding = asyncio.create_task(crowd)
    per_second = await confirmed_per_second(books, crowding)
    used = cpu.difference(before, cpu.sample(stack.cpu_seconds()))
    await at_rest(books)
    cores = {name: seconds / MEASURED_SECONDS for name, seconds in used.items()}
    found = Phase(crowding.result(), per_second, cores)
    print(f"\n{found}")
    return found


async def test_a_surge_is_refused_early_and_most_of_the_goodput_stays(
    surge_stack: NativeStack, books: Books, shop: RecordingShop
) -> None:
    skus = [await eventually(lambda: shop.stock_up(1_000_000), bool) for _ in range(PRODUCTS)]
    crowd = Crowd(surge_stack.ports["edge"], skus, shop.tokens)
    warm_up = await crowd.closed(CLIENTS, SETTLING_SECONDS)
    latency_before = await idle_latency(shop, books, skus[0])

    # Before and after: the machine itself may become faster or slower meanwhile.
    phases = [await phase(surge_stack, books, crowd.closed(CLIENTS, MEASURED_SECONDS))]
    goodputs, sent_shares, refusals = [], [], []
    for _ in range(ROUNDS):
        before = phases[-1]
        rate = TIMES * before.confirmed_per_second
        surge = await phase(surge_stack, books, crowd.open(rate, MEASURED_SECONDS))
        after = await phase(surge_stack, books, crowd.closed(CLIENTS, MEASURED_SECONDS))
        phases += [surge, after]
        goodput = 2 * surge.goodput / (before.goodput + after.goodput)
        refusal, acceptance = typical(surge.asked, *REFUSALS), typical(surge.asked, 202)
        print(f"goodput {goodput:.0%} of that without the surge")
        print(f"median of a refusal {refusal * 1000:.1f} ms, of a 202 {acceptance:.2f} s")
        print(f"{surge.passed_share:.2f} refusals behind the edge's throttle for each accepted order")
        goodputs.append(goodput)
        sent_shares.append(len(surge.asked) / (rate * MEASURED_SECONDS))
        refusals.append(refusal)
        assert {each.status for each in surge.asked} <= {202, *REFUSALS}

    assert shop.told is not None
    asked = [*warm_up, *(each for one in phases for each in one.asked)]
    checked = await asyncio.to_thread(verified, surge_stack, shop.told, asked)
    assert checked.returncode == 0, checked.stdout + checked.stderr
    print(f"median goodput {median(goodputs):.0%}; median share of the surge that was sent {median(sent_shares):.0%}")
    assert median(sent_shares) >= SENT_SHARE, "the generator could not send the surge: use a quiet machine"
    assert median(goodputs) >= GOODPUT_SHARE
    assert median(refusals) < REFUSED_SECONDS
    assert median(surge.passed_share for surge in phases[1::2]) < PASSED_SHARE
    await eventually(
        lambda: idle_latency(shop, books, skus[0]),
        lambda latency: latency <= AS_BEFORE * latency_before,
        seconds=AFTERWARDS_SECONDS,
    )


async def test_a_surge_is_refused_early_although_the_service_refuses_nothing(
    surge_stack: NativeStack, books: Books, shop: RecordingShop
) -> None:
    await asyncio.to_thread(surge_stack.up, settings=PATIENT)
    skus = [await eventually(lambda: shop.stock_up(1_000_000), bool) for _ in range(PRODUCTS)]
    crowd = Crowd(surge_stack.ports["edge"], skus, shop.tokens)
    rate = TIMES * len(await crowd.closed(CLIENTS, SETTLING_SECONDS)) / SETTLING_SECONDS
    await crowd.open(rate, MEASURED_SECONDS / 2)  # the service's limit grows
    surge = await phase(surge_stack, books, crowd.open(rate, MEASURED_SECONDS))
    print(f"{surge.passed_share:.2f} refusals behind the edge's throttle for each accepted order")
    assert surge.passed_share < PASSED_SHARE
    assert typical(surge.asked, *REFUSALS) < REFUSED_SECONDS
