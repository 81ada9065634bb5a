"""Requests to the management API and to simulators: JSON, or an error message."""

import ssl
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from typing import Any

import aiohttp

from quicksand.base.errors import StackError

TIMEOUT_SECONDS = 60.0  # a page of ten thousand rows on a busy machine


@asynccontextmanager
async def session(
    user: str = "",
    password: str = "",
    tls: ssl.SSLContext | None = None,
    *,
    middlewares: Sequence[aiohttp.ClientMiddlewareType] = (),
) -> AsyncIterator[aiohttp.ClientSession]:
    """A client, with basic authentication if a user is named. Without `tls` it trusts whom the system does."""
    headers = {"Authorization": aiohttp.encode_basic_auth(user, password)} if user else {}
    timeout = aiohttp.ClientTimeout(total=TIMEOUT_SECONDS)
    connector = aiohttp.TCPConnector(ssl=tls or True)
    async with aiohttp.ClientSession(
        connector=connector, headers=headers, timeout=timeout, middlewares=middlewares
    ) as client:
        yield client


class NotThereError(StackError):
    """The server answers, and has no such thing (404)."""


class CrashedError(StackError):
    """The server has failed while it handled the request (500)."""


async def ask(client: aiohttp.ClientSession, method: str, url: str, body: object = None, **query: str | int) -> Any:
    """The document that is answered. Raises `StackError` naming what does not answer, or how."""
    try:
        async with client.request(method, url, json=body, params=query) as answer:
            if answer.status != 200:
                kind = {404: NotThereError, 500: CrashedError}.get(answer.status, StackError)
                raise kind(f"{url} responded {answer.status}: {(await answer.text())[:200]}")
            return await answer.json()
    except (aiohttp.ClientError, TimeoutError, ValueError) as error:
        raise StackError(
            f"{url} does not respond ({str(error) or type(error).__name__}); see quicksand status"
        ) from None
