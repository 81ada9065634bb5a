"""Keeps a request's body, so that each attempt can read it. A large body goes to a temporary file."""

import asyncio
import os
from collections.abc import AsyncGenerator, AsyncIterator, Iterator
from contextlib import suppress
from tempfile import TemporaryFile
from typing import IO, ClassVar

from starlette.requests import Request

from chassis.http.problems import LATER, ProblemError
from chassis.telemetry import get_logger

MEMORY_BYTES = 1024**2  # the largest body that stays in memory, and the size of a read or write
DISK_BYTES = 1024**3  # the disk budget for all bodies of a process together; a lone body may exceed it
UNAVAILABLE = {**LATER, "X-Unavailable": "uploads"}  # tells the edge proxy that this 503 does not mean overload


class Spool:
    """The buffered body of one request. The temporary file has no name, so a crash leaves nothing behind."""

    _total_bytes: ClassVar[int] = 0

    def __init__(self, request: Request, limit_bytes: int | None) -> None:
        """`limit_bytes` is the route's `max_body_size`. If that is `None`, the body stays in memory."""
        self._request, self._limit_bytes = request, limit_bytes
        self.content: bytes | None = None  # the complete body, if it is in memory
        self._file: IO[bytes] | None = None
        self._size = 0
        self._has_begun = self._is_complete = False

    @property
    def is_on_disk(self) -> bool:
        return self._file is not None

    async def fill(self) -> None:
        """Receive the body, unless already received. Raises `ProblemError` (503) if the disk has no room for it."""
        if self._is_complete:
            return
        if self._has_begun:
            raise RuntimeError("an earlier read of the request's body has not completed, so a part would be missing")
        self._has_begun = True
        await self._receive()
        self._is_complete = True

    async def _receive(self) -> None:
        if not self._limit_bytes or int(self._request.headers.get("Content-Length", self._limit_bytes)) <= MEMORY_BYTES:
            self.content = await self._request.body()  # this also caches the body on the request for exception handlers
            return
        buffer = bytearray()
        async for chunk in self._request.stream():
            buffer += chunk
            if len(buffer) > MEMORY_BYTES:
                await self._write(buffer)
                buffer = bytearray()
        if self._size:
            await self._write(buffer)
        else:
            self.content = bytes(buffer)
        vars(self._request)["stream"] = self.stream  # lets exception handlers reread the body from the original request

    async def stream(self) -> AsyncGenerator[bytes]:
        """Yield the body as Starlette's `Request.stream` does. It can be called more than once."""
        await self.fill()
        async for chunk in self:
            yield chunk
        yield b""  # Starlette's form parser needs an empty chunk to finish

    async def _write(self, data: bytearray) -> None:
        self._size += len(data)
        Spool._total_bytes += len(data)
        if Spool._total_bytes > max(DISK_BYTES, self._size):
            raise ProblemError(503, "too many uploads are in progress; try again", headers=UNAVAILABLE)
        try:
            self._file = self._file or TemporaryFile()  # noqa: SIM115  `close` closes it
            await asyncio.to_thread(self._file.write, data)
            self._file.flush()
        except OSError as error:
            get_logger().error("an upload could not be written: free space in TMPDIR", exc_info=error)
            raise ProblemError(503, "the upload could not be stored; try again", headers=UNAVAILABLE) from None

    def __iter__(self) -> Iterator[bytes]:
        """Read the body from its start, independently of other readers. Reading from the file blocks."""
        if self._file:
            for offset in range(0, self._size, MEMORY_BYTES):
                yield os.pread(self._file.fileno(), MEMORY_BYTES, offset)
        elif self.content:
            yield self.content

    async def __aiter__(self) -> AsyncIterator[bytes]:
        chunks = iter(self)
        while chunk := await asyncio.to_thread(next, chunks, b"") if self._file else next(chunks, b""):
            yield chunk

    def close(self) -> None:
        Spool._total_bytes -= self._size
        if self._file:
            with suppress(OSError):  # `close` flushes, which fails again on a full disk
                self._file.close()
