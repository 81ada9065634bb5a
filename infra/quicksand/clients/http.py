"""JSON requests to RabbitMQ's management API and to the simulators. Every failure is a `StackError`."""

import ssl
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from datetime import datetime
from typing import Any

import aiohttp

from quicksand.base.errors import StackError

TIMEOUT_SECONDS = 60.0  # enough for a response with ten thousand rows on a busy host

Pages = AsyncIterator[list[dict[str, Any]]]


@asynccontextmanager
async def session(
    user: str = "",
    password: str = "",
    tls: ssl.SSLContext | None = None,
    *,
    middlewares: Sequence[aiohttp.ClientMiddlewareType] = (),
) -> AsyncIterator[aiohttp.ClientSession]:
    """Open a session, with basic authentication if `user` is given. Without `tls`, the system's CAs are trusted."""
    headers = {"Authorization": aiohttp.encode_basic_auth(user, password)} if user else {}
    timeout = aiohttp.ClientTimeout(total=TIMEOUT_SECONDS)
    connector = aiohttp.TCPConnector(ssl=tls or True)
    async with aiohttp.ClientSession(
        connector=connector, headers=headers, timeout=timeout, middlewares=middlewares
    ) as client:
        yield client


class NotThereError(StackError):
    """The server responded 404."""


class InternalServerError(StackError):
    """The server responded 500."""


async def ask(client: aiohttp.ClientSession, method: str, url: str, body: object = None, **query: str | int) -> Any:
    """Send a request, and return the response's JSON. Raises `StackError` unless the response has status 200."""
    try:
        async with client.request(method, url, json=body, params=query) as response:
            if response.status != 200:
                kind = {404: NotThereError, 500: InternalServerError}.get(response.status, StackError)
                raise kind(f"{url} responded {response.status}: {(await response.text())[:200]}")
            return await response.json()
    except (aiohttp.ClientError, TimeoutError, ValueError) as error:
        raise StackError(
            f"{url} does not respond ({str(error) or type(error).__name__}); see quicksand status"
        ) from None


async def pages(
    client: aiohttp.ClientSession, url: str, name: str, *, limit: int, since: datetime | None, after: int | None = 0
) -> Pages:
    """Page through the list `name` of a simulator: the rows after the number `after`, or else since `since`."""
    window = {"since": since.isoformat()} if since else {}
    while after is not None:
        page = await ask(client, "GET", url, None, after=after, limit=limit, **window)
        after = page["next"]
        yield page[name]
