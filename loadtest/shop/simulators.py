"""Injects faults into the provider simulator for the duration of a block."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from quicksand.clients.http import ask, session


@asynccontextmanager
async def provider_faults(url: str, **faults: float) -> AsyncIterator[None]:
    """Replace the provider's faults by these, or by none, and restore them after the block. Raises `StackError`."""
    async with session() as http:
        before = await ask(http, "GET", f"{url}/faults")
        try:
            await ask(http, "PUT", f"{url}/faults", faults)
            yield
        finally:
            await ask(http, "PUT", f"{url}/faults", before)
