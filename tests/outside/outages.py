"""Taking components of the stack away, and bringing them back whatever happens meanwhile."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from quicksand.runtimes.native import NativeStack, rabbitmq


@asynccontextmanager
async def away(stack: NativeStack, *components: str) -> AsyncIterator[None]:
    """Inside, these are stopped (gracefully); afterwards they serve again."""
    try:
        await asyncio.gather(*(asyncio.to_thread(stack.stop, component) for component in components))
        yield
    finally:
        await asyncio.gather(*(asyncio.to_thread(stack.start, component) for component in components))


@asynccontextmanager
async def no_memory(stack: NativeStack) -> AsyncIterator[None]:
    """Inside, the broker blocks whoever publishes."""
    await asyncio.to_thread(rabbitmq.control, stack.layout, stack.plan, *rabbitmq.NO_MEMORY)
    try:
        yield
    finally:
        await asyncio.to_thread(rabbitmq.control, stack.layout, stack.plan, *rabbitmq.MEMORY)


@asynccontextmanager
async def without_leader(stack: NativeStack, vhost: str, queue: str) -> AsyncIterator[None]:
    """Inside, a quorum queue does not answer: its only member is suspended."""
    member = f"{{'{vhost}_{queue}', node()}}"
    await _evaluate(stack, f"sys:suspend({member}).")
    try:
        yield
    finally:
        await _evaluate(stack, f"sys:resume({member}).")


async def _evaluate(stack: NativeStack, expression: str) -> None:
    await asyncio.to_thread(rabbitmq.control, stack.layout, stack.plan, "eval", expression)
