"""Retries for the idempotent requests of tools that run during a load test, or against a rate limit."""

import asyncio
import random
import time
from collections.abc import Mapping

from aiohttp import ClientHandlerType, ClientRequest, ClientResponse
from yarl import URL

RETRY_SECONDS = 30.0  # total time for retries; must be below the HTTP session's timeout, which includes them
FIRST_BACKOFF_SECONDS = 0.25
MAX_BACKOFF_SECONDS = 4.0


def delay(status: int, headers: Mapping[str, str], retries: int) -> float | None:
    """Return the backoff in seconds after `retries` earlier retries, or `None` if the response is not to be retried."""
    after = headers.get("Retry-After", "")
    if not (status == 429 or (status == 503 and after)):
        return None
    backoff = min(FIRST_BACKOFF_SECONDS * 2 ** min(retries, 32), MAX_BACKOFF_SECONDS)
    return (float(after) if after.isdecimal() else 0) + random.uniform(backoff / 2, backoff)  # noqa: S311  jitter


class RetryShed:
    """An aiohttp middleware that retries requests that a server has shed: a 429, or a 503 with `Retry-After`.

    The backoff is exponential with jitter, and at least as long as `Retry-After`. When the next attempt would begin
    after `RETRY_SECONDS`, the last response is returned. Requests to that server are then not retried until it accepts
    a request again, so that an outage delays a long job only once, and not at each request.
    """

    def __init__(self) -> None:
        self._down: set[URL] = set()

    async def __call__(self, request: ClientRequest, send: ClientHandlerType) -> ClientResponse:
        server, deadline, retries = request.url.origin(), time.monotonic() + RETRY_SECONDS, 0
        while True:
            response = await send(request)
            if (seconds := delay(response.status, response.headers, retries)) is None:
                self._down.discard(server)
                return response
            if server in self._down or time.monotonic() + seconds > deadline:
                self._down.add(server)
                return response
            response.release()
            await asyncio.sleep(seconds)
            retries += 1
