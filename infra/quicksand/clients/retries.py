"""Retries for the idempotent requests of tools that work beside a load, or against a rate limit."""

import asyncio
import random
import time

from aiohttp import ClientHandlerType, ClientRequest, ClientResponse

RETRY_SECONDS = 30.0  # within the timeout of a session, which includes the retries
FIRST_BACKOFF_SECONDS = 0.25
MAX_BACKOFF_SECONDS = 4.0


async def retry_shed(request: ClientRequest, send: ClientHandlerType) -> ClientResponse:
    """An aiohttp middleware that retries after a 429, and after a 503 with `Retry-After`.

    It backs off exponentially with jitter, and at least for the seconds of `Retry-After`. When the next attempt would
    begin after `RETRY_SECONDS`, the last response is returned.
    """
    deadline, backoff = time.monotonic() + RETRY_SECONDS, FIRST_BACKOFF_SECONDS
    while True:
        response = await send(request)
        after = response.headers.get("Retry-After", "")
        shed = response.status == 429 or (response.status == 503 and after)
        seconds = (float(after) if after.isdecimal() else 0) + random.uniform(backoff / 2, backoff)  # noqa: S311  jitter
        if not shed or time.monotonic() + seconds > deadline:
            return response
        response.release()
        await asyncio.sleep(seconds)
        backoff = min(2 * backoff, MAX_BACKOFF_SECONDS)
