"""A minimal HTTP client. The load generator shares the host with the stack, so it must use very little CPU.

A keep-alive connection carries one request at a time, as prebuilt bytes. Only a response's status, Content-Length and
body are parsed.
"""

import asyncio
import json
from dataclasses import dataclass
from typing import Any, cast
from urllib.parse import urlsplit

from quicksand.base.errors import StackError

HEAD_END = b"\r\n\r\n"
LENGTH = b"\r\ncontent-length:"


class ConnectionLostError(ConnectionError):
    """The connection closed before the response was complete, so the request's outcome is unknown."""


@dataclass(frozen=True)
class Response:
    status: int
    body: bytes

    def json(self) -> Any:
        return json.loads(self.body)


class Connection(asyncio.Protocol):
    def __init__(self) -> None:
        self._transport: asyncio.Transport | None = None
        self._waiter: asyncio.Future[Response] | None = None
        self._received = b""

    @property
    def open(self) -> bool:
        return self._transport is not None and not self._transport.is_closing()

    async def request(self, content: bytes) -> Response:
        """Send a request and wait for its response. Raises `ConnectionLostError`."""
        if self._transport is None or self._transport.is_closing():
            raise ConnectionLostError("the connection is closed")
        self._waiter = asyncio.get_running_loop().create_future()
        self._transport.write(content)
        return await self._waiter

    def close(self) -> None:
        if self._transport is not None:
            self._transport.close()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast("asyncio.Transport", transport)

    def data_received(self, data: bytes) -> None:
        self._received += data
        head, found, body = self._received.partition(HEAD_END)
        if not found or len(body) < _length(head):
            return
        self._received = b""
        self.answered(Response(int(head[9:12]), body))

    def answered(self, response: Response) -> None:
        """Hand a complete response to the waiting caller."""
        if self._waiter is not None and not self._waiter.done():
            self._waiter.set_result(response)

    def connection_lost(self, error: Exception | None) -> None:
        if self._waiter is not None and not self._waiter.done():
            self._waiter.set_exception(ConnectionLostError(str(error or "closed by the other side")))


def _length(head: bytes) -> int:
    _, found, rest = head.lower().partition(LENGTH)
    return int(rest.partition(b"\r\n")[0]) if found else 0


async def connect(url: str) -> Connection:
    """Open a connection. Raises `StackError` if that fails."""
    address = urlsplit(url)
    host, port = address.hostname or "", address.port or 80
    try:
        _, connection = await asyncio.get_running_loop().create_connection(Connection, host, port)
    except OSError as error:
        raise StackError(
            f"nothing responds at {host}:{port} ({error.strerror}): start the stack with: quicksand up"
        ) from None
    return connection


def request(method: str, path: str, body: object = None, **headers: str) -> bytes:
    """Serialize a request. Underscores in header names become hyphens."""
    content = b"" if body is None else json.dumps(body).encode()
    fields = {"host": "bench", "content-type": "application/json", "content-length": str(len(content)), **headers}
    lines = [f"{name.replace('_', '-')}: {value}" for name, value in fields.items()]
    return "\r\n".join([f"{method} {path} HTTP/1.1", *lines, "", ""]).encode() + content
