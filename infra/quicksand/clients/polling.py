"""The counterpart of `quicksand.base.waiting` for coroutines. It is apart, because asyncio is slow to import."""

import asyncio
import time
from collections.abc import AsyncIterator


async def polls(seconds: float, poll_seconds: float) -> AsyncIterator[None]:
    """Drive a polling loop: yield at once, and then after each sleep of `poll_seconds`, until `seconds` have passed."""
    deadline = time.monotonic() + seconds
    yield
    while time.monotonic() < deadline:
        await asyncio.sleep(poll_seconds)
        yield
