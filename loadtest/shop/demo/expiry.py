"""Lets the demo show an order that expires, without reconfiguring the running stack.

A client cannot choose an order's deadline, and the default of two minutes is too long to watch. So the demo starts an
extra instance of the order service with a short TTL, places the order there, and freezes the payment service.
"""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass

from quicksand.base.ports import HOST, SPARE_BASE, free_base
from quicksand.clients.polling import polls
from quicksand.stack import Extra, Stack, StackError, probes

TTL_SECONDS = 2
START_SECONDS = 30.0
POLL_SECONDS = 0.1


@dataclass(frozen=True)
class ShortTtlInstance:
    """An extra instance of the order service, whose orders expire after `TTL_SECONDS`."""

    url: str
    internal_port: int
    extra: Extra  # the handle of the instance's process or container

    async def ready(self) -> None:
        """Wait until the instance is ready. Raises `StackError`."""
        async for _ in polls(START_SECONDS, POLL_SECONDS):
            if await asyncio.to_thread(probes.http_ok, self.internal_port, "/readyz"):
                return
            if not await asyncio.to_thread(self.extra.runs):
                break
        raise StackError(f"the second order service did not come up; its log says why: {self.extra.log}")


@asynccontextmanager
async def short_ttl_instance(stack: Stack) -> AsyncIterator[ShortTtlInstance]:
    """Start the instance without waiting for it to be ready, and remove it after the block."""
    port = free_base(SPARE_BASE)
    internal_port = port + 1
    settings = {"QS_ORDER_TTL_SECONDS": str(TTL_SECONDS)}
    extra = await asyncio.to_thread(stack.start_extra, "order", port, internal_port, settings)
    try:
        yield ShortTtlInstance(f"http://{HOST}:{port}", internal_port, extra)
    finally:
        await asyncio.to_thread(extra.end)
