"""Retries for the idempotent requests of tools that work beside a load, or against a rate limit."""

import asyncio
import random
import time

from aiohttp import ClientHandlerType, ClientRequest, ClientResponse
from yarl import URL

RETRY_SECONDS = 30.0  # within the timeout of a session, which includes the retries
FIRST_BACKOFF_SECONDS = 0.25
MAX_BACKOFF_SECONDS = 4.0


class RetryShed:
    """An aiohttp middleware that retries after a 429, and after a 503 with `Retry-After`.

    It backs off exponentially with jitter, and at least for the seconds of `Retry-After`. When the next attempt would
    begin after `RETRY_SECONDS`, the last response is returned. That server then gets one attempt per request until it
    serves one, so that an outage delays a long job once, and not for each of its items.
    """

    def __init__(self) -> None:
        self._down: set[URL] = set()

    async def __call__(self, request: ClientRequest, send: ClientHandlerType) -> ClientResponse:
        server, deadline, backoff = request.url.origin(), time.monotonic() + RETRY_SECONDS, FIRST_BACKOFF_SECONDS
        while True:
            response = await send(request)
            after = response.headers.get("Retry-After", "")
            if not (response.status == 429 or (response.status == 503 and after)):
                self._down.discard(server)
                return response
            seconds = (float(after) if after.isdecimal() else 0) + random.uniform(backoff / 2, backoff)  # noqa: S311  jitter
            if server in self._down or time.monotonic() + seconds > deadline:
                self._down.add(server)
                return response
            response.release()
            await asyncio.sleep(seconds)
            backoff = min(2 * backoff, MAX_BACKOFF_SECONDS)
