"""Frequent, cheap requests through the edge, which hit gaps that are too short for a load of orders."""

import asyncio
from collections import Counter
from collections.abc import Callable

import aiohttp

CLIENTS = 2
PAUSE_SECONDS = 0.02
REACHED = 401  # the order service's response to a request without a token


async def statuses_during(action: Callable[[], object], edge_url: str) -> Counter[int | str]:
    """How often `REACHED`, or each other body, was returned while `action` ran in a thread. Raises its error."""
    statuses: Counter[int | str] = Counter()
    acting = asyncio.create_task(asyncio.to_thread(action))

    async def client() -> None:
        async with aiohttp.ClientSession() as session:
            while not acting.done():
                async with session.get(f"{edge_url}/orders") as answer:
                    statuses[REACHED if answer.status == REACHED else await answer.text()] += 1
                await asyncio.sleep(PAUSE_SECONDS)

    try:
        await asyncio.gather(*(client() for _ in range(CLIENTS)))
    finally:
        await acting
    return statuses
