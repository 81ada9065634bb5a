"""Measures the two-phase commit and the saga, and how a crash in the middle of an order affects later orders."""

import asyncio
import os
import signal
import time
from contextlib import AsyncExitStack
from dataclasses import dataclass
from multiprocessing import get_context
from uuid import UUID, uuid4

from quicksand.stack import StackError
from shop.experiments.twophase.ways import Approach, Saga, TwoPhaseCommit
from shop.experiments.twophase.workspace import PRODUCTS, Databases, connected, prepared

CUSTOMERS = 16
TURNS, TURN_SECONDS = 3, 3.0
# How long the simulated operator waits before recovery. Until then, an in-doubt transaction keeps its locks.
IN_DOUBT_SECONDS = 5.0
APPROACHES: dict[str, Approach] = {"two-phase commit": TwoPhaseCommit(), "saga": Saga()}
FREE = "SELECT count(*) FROM (SELECT FROM products FOR UPDATE SKIP LOCKED) AS free"


@dataclass(frozen=True)
class Outcome:
    """The latencies and throughput of one approach, and the effects of a crash.

    `seconds` holds the latencies. After the crash, `locked` products stayed locked, and `waiting` later orders were
    unfinished when recovery began. The slowest of the later orders took `longest_seconds`.
    """

    seconds: list[float]
    per_second: float
    locked: int
    waiting: int
    longest_seconds: float


async def compare(urls: tuple[str, str]) -> dict[str, Outcome]:
    """Measure both approaches. They take turns, so that other load on the host affects both equally."""
    latencies: dict[str, list[float]] = {name: [] for name in APPROACHES}
    async with prepared(urls) as databases, AsyncExitStack() as opened:
        customers = [await opened.enter_async_context(connected(urls)) for _ in range(CUSTOMERS)]
        for _ in range(TURNS):
            for name, approach in APPROACHES.items():
                orders = await asyncio.gather(*(_orders(approach, customer) for customer in customers))
                latencies[name] += [seconds for each in orders for seconds in each]
        return {
            name: Outcome(
                latencies[name],
                len(latencies[name]) / TURNS / TURN_SECONDS,
                *await _crash_and_recover(approach, urls, databases, customers),
            )
            for name, approach in APPROACHES.items()
        }


async def _orders(approach: Approach, databases: Databases) -> list[float]:
    """Place orders one after another for `TURN_SECONDS`, and return their latencies."""
    latencies, until = [], time.perf_counter() + TURN_SECONDS
    while time.perf_counter() < until:
        latencies.append(await _order(approach, databases))
    return latencies


async def _order(approach: Approach, databases: Databases) -> float:
    """Place and confirm an order for a random product. Return its latency in seconds."""
    order, began = uuid4(), time.perf_counter()
    await approach.begin(databases, order, order.int % PRODUCTS)
    await approach.finish(databases, order)
    return time.perf_counter() - began


async def _crash_and_recover(
    approach: Approach, urls: tuple[str, str], databases: Databases, customers: list[Databases]
) -> tuple[int, int, float]:
    """Crash a process mid-order, place more orders, and recover. Return `locked`, `waiting` and `longest_seconds`."""
    lost = [uuid4() for _ in range(PRODUCTS)]
    process = get_context("spawn").Process(target=_crash, args=(approach, urls, lost))
    process.start()
    process.join()  # blocking is fine: no other task is running
    if process.exitcode != -signal.SIGKILL:
        raise StackError("the process that was to be killed has failed before: see above")
    free = await databases.orders.fetchval(FREE)
    async with asyncio.TaskGroup() as group:
        orders = [group.create_task(_order(approach, customer)) for customer in customers]
        _, waiting = await asyncio.wait(orders, timeout=IN_DOUBT_SECONDS)
        for order in lost:
            await approach.recover(databases, order)
    return PRODUCTS - free, len(waiting), max(order.result() for order in orders)


def _crash(approach: Approach, urls: tuple[str, str], orders: list[UUID]) -> None:
    """Begin one order for each product, then kill this process. Runs in a child process."""

    async def begin() -> None:
        async with connected(urls) as databases:
            for sku, order in enumerate(orders):
                await approach.begin(databases, order, sku)
            os.kill(os.getpid(), signal.SIGKILL)

    asyncio.run(begin())
