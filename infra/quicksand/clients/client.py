"""An HTTP client of the edge that records its requests, for demos, the control room, data setup and tests.

Load tests use a client that needs less CPU, because they share the host with the system that they measure.
"""

import asyncio
import io
import json
import time
from collections.abc import AsyncIterator, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from typing import Any

import aiohttp
from yarl import URL

from quicksand.clients.history import READING, TOKEN, Exchange, Recorder
from quicksand.clients.tokens import Tokens

KEY = "Idempotency-Key"
PROBLEM = "application/problem+json"
UNANSWERED = (aiohttp.ClientError, OSError)  # the errors of a request without a response, including timeouts

Headers = Mapping[str, str | None]


@dataclass(frozen=True)
class Answer:
    """An HTTP response."""

    status: int
    headers: Mapping[str, str]
    text: str

    def json(self) -> Any:
        """Parse the body. Raises `ValueError`."""
        return json.loads(self.text)

    @property
    def document(self) -> Any:
        """The parsed body, or `None` if it is not JSON."""
        try:
            return self.json()
        except ValueError:
            return None

    @property
    def is_problem(self) -> bool:
        """Whether the body is a problem document (RFC 9457) with the response's status, a title and a detail."""
        if self.headers.get("Content-Type", "").partition(";")[0] != PROBLEM:
            return False
        document = self.json()
        return document["status"] == self.status and bool(document["title"]) and bool(document["detail"])


class Client:
    """Sends requests without retries. Returns a response of any status, or else raises an error in `UNANSWERED`.

    GET and HEAD requests carry the latest consistency token received, so the client sees its own writes; `forgetful`
    turns that off. Each request and its response go to the `recorder`, for `quicksand verify`.
    """

    def __init__(
        self,
        session: aiohttp.ClientSession,
        url: str,
        tokens: Tokens,
        *,
        recorder: Recorder | None = None,
        forgetful: bool = False,
    ) -> None:
        self.tokens = tokens
        self.token: str | None = None
        self._session = session
        self._url = url
        self._recorder = recorder
        self._forgetful = forgetful

    @contextmanager
    def at(self, url: str) -> Iterator[None]:
        """Send the block's requests to another base URL."""
        self._url, before = url, self._url
        try:
            yield
        finally:
            self._url = before

    async def ask(
        self,
        method: str,
        path: str,
        *,
        customer: str | None = None,
        body: object = None,
        headers: Headers | None = None,
    ) -> Answer:
        """Send a request, as the user `customer` if one is given.

        A body other than bytes or an async iterator is sent as JSON. A header with the value `None` is omitted.
        """
        given = headers or {}
        content = body if isinstance(body, bytes | AsyncIterator | None) else json.dumps(body).encode()
        fields = {
            **(self.tokens.header(customer) if customer is not None else {}),
            "Content-Type": None if content is None else "application/json",
            TOKEN: self.token if method in READING else None,
            **given,
        }
        has_token = self.token is not None and given.get(TOKEN, self.token) == self.token
        exchange = partial(
            Exchange, method, path, time.time(), body=body, customer=customer, key=given.get(KEY), token=has_token
        )
        try:
            response = await self._send(method, path, fields, content)
        except (*UNANSWERED, asyncio.CancelledError):  # a caller's timeout arrives here as a cancellation
            self._record(exchange(time.time(), "timeout"))
            raise
        self._record(exchange(time.time(), response.status, response.document, headers=response.headers))
        return self._remembered(response)

    async def _send(
        self, method: str, path: str, fields: Headers, content: bytes | AsyncIterator[Any] | None
    ) -> Answer:
        """Send the path without escaping it, and follow no redirect."""
        url = URL(self._url + path, encoded=True)
        data = io.BytesIO(content) if isinstance(content, bytes) else content
        headers = {name: value for name, value in fields.items() if value is not None}
        async with self._session.request(method, url, data=data, headers=headers, allow_redirects=False) as response:
            return Answer(response.status, response.headers.copy(), await response.text())

    def _record(self, exchange: Exchange) -> None:
        if self._recorder is not None:
            self._recorder.add(exchange.line)

    def _remembered(self, response: Answer) -> Answer:
        """Store the response's consistency token unless a newer token is stored, and return the response."""
        if not self._forgetful:
            known = [token for token in (self.token, response.headers.get(TOKEN)) if token is not None]
            self.token = max(known, key=_wal_position, default=None)
        return response


def _wal_position(token: str) -> list[int]:
    """Return a consistency token's timeline and WAL offset, or an empty list if the text has neither."""
    return [int(part, 16) for part in token.split("-")[1:]]
