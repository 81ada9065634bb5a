"""Limits the streamed responses (those without `Content-Length`), sends their heartbeats, and ends them.

This module never cancels a route. It ends a stream by completing the response or by aborting the connection. In both
cases the server reports a disconnect, and Starlette stops the generator as it does when a client leaves.
"""

import asyncio
import math
import time
from collections import Counter
from contextlib import suppress
from http import HTTPStatus

from anyio import BrokenResourceError
from starlette.datastructures import Headers
from starlette.responses import Response
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from chassis.http import metrics
from chassis.http.problems import LATER, problem
from chassis.runtime.requests import ABORT
from chassis.runtime.server import DRAIN_SECONDS

MAX_STREAMS = 200  # half of the connections that the edge opens to an instance
CALLER_SHARE = 0.25  # the share of the limit that one caller may use
COMMITTED = "quicksand.committed"  # the ASGI scope's key that marks a command that has already committed
PING = b": ping\n\n"
EVENT_ENDS = (b"\n\n", b"\r\r", b"\n\r\n")
WITHOUT_BODY = (HTTPStatus.NO_CONTENT, HTTPStatus.NOT_MODIFIED)


class Streams:
    """The open streams of this instance, and the limits on them."""

    heartbeat_seconds = 3.0  # keeps a stream open, as the edge proxy closes a connection after 10 s of silence
    drain_seconds = DRAIN_SECONDS - 0.5  # how long a download may continue at shutdown, before it is aborted

    def __init__(self, limit: int = MAX_STREAMS) -> None:
        self._limit = limit
        self._callers = Counter[str | None]()
        self._open: set[Stream] = set()
        self.stopping = asyncio.Event()

    def __len__(self) -> int:
        return len(self._open)

    def rejection(self, caller: str | None) -> Response | None:
        """Return the response that rejects one more stream, or `None` if no limit is reached."""
        if caller is not None and self._callers[caller] >= self._limit * CALLER_SHARE:
            return problem(429, "you have too many open streams; close one, then try again", headers=LATER)
        if len(self) >= self._limit:
            # Without `X-Unavailable` the edge would assume overload, and shed other requests.
            return problem(503, "too many streams are open; try again", headers={**LATER, "X-Unavailable": "streams"})
        return None

    def add(self, stream: Stream) -> None:
        self._open.add(stream)
        self._callers[stream.caller] += 1
        metrics.STREAMS_ACTIVE.inc()

    def discard(self, stream: Stream) -> None:
        if stream in self._open:
            self._open.remove(stream)
            self._callers -= Counter([stream.caller])
            metrics.STREAMS_ACTIVE.dec()

    def stop(self) -> None:
        """End server-sent event streams now, so that clients reconnect. Abort other streams after `drain_seconds`."""
        self.stopping.set()
        asyncio.get_running_loop().call_later(self.drain_seconds, self._abort_all)

    def _abort_all(self) -> None:
        for stream in self._open:
            stream.abort("ended")


class Stream:
    """One streamed response. Once the stream has ended, the route's further messages are dropped."""

    def __init__(self, streams: Streams, scope: Scope, send: Send) -> None:
        caller = scope["state"].get("caller")
        self.caller: str | None = getattr(caller, "identity", None)
        self._expires_at: float = getattr(caller, "expires_at", math.inf)
        self._streams = streams
        self._scope = scope
        self._send = send
        self._outcome: str | None = None
        self._sending = asyncio.Lock()
        self._tail = EVENT_ENDS[0]  # the last bytes that were sent
        self._heartbeat: asyncio.Task[None] | None = None

    async def start(self, message: Message, receive: Receive) -> None:
        """Send the headers, or a rejection. A committed command is never rejected, because its client would retry."""
        if COMMITTED not in self._scope and (rejection := self._streams.rejection(self.caller)):
            self._outcome = "rejected"
            await rejection(self._scope, receive, self._send)
            return
        self._streams.add(self)
        headers = Headers(raw=list(message.get("headers", ())))
        await self._send(message)
        if self._scope["method"] == "HEAD":
            await self._complete("completed")
        elif headers.get("content-type", "").startswith("text/event-stream") and "content-encoding" not in headers:
            self._heartbeat = asyncio.create_task(self._beat())

    async def send(self, message: Message) -> None:
        """Send a part of the body. Waits while the client is slow."""
        async with self._sending:
            if self._outcome is None:
                self._tail = (self._tail + bytes(message.get("body", b"")[-3:]))[-3:]
                await self._send(message)
                if not message.get("more_body", False):
                    self._outcome = self._outcome or "completed"
                    self._streams.discard(self)  # free the slot now, as the route may still run background tasks
                    return
        await asyncio.sleep(0)  # yield, or a generator that never awaits would block the event loop

    def abort(self, outcome: str) -> None:
        """Close the connection without the last chunk, so that the client sees that the body is incomplete."""
        if self._outcome is None:
            self._outcome = outcome
            if abort := self._scope["state"].get(ABORT):
                abort()

    def close(self) -> None:
        """Count the outcome after the route has ended, and free the slot of an incomplete stream."""
        if self._heartbeat is not None:
            self._heartbeat.cancel()
        self._streams.discard(self)
        metrics.STREAMS_TOTAL.labels(self._outcome or "disconnected").inc()

    async def _complete(self, outcome: str) -> None:
        await self._send({"type": "http.response.body", "body": b""})
        self._streams.discard(self)
        self._outcome = outcome

    async def _beat(self) -> None:
        """Send heartbeats between events. End a GET stream at shutdown or token expiry, since its client reconnects."""
        reconnects = self._scope["method"] == "GET"
        stopping = self._streams.stopping if reconnects else asyncio.Event()
        while True:
            with suppress(TimeoutError):
                async with asyncio.timeout(self._streams.heartbeat_seconds):
                    await stopping.wait()
            async with self._sending:
                if self._outcome is not None:
                    return
                if stopping.is_set() or (reconnects and time.time() > self._expires_at):
                    await self._complete("ended")
                elif self._tail.endswith(EVENT_ENDS):
                    await self._send({"type": "http.response.body", "body": PING, "more_body": True})


class Streaming:
    """The middleware that passes each streamed response through a `Stream`."""

    def __init__(self, app: ASGIApp, streams: Streams) -> None:
        self._app = app
        self._streams = streams

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        stream: Stream | None = None

        async def forward(message: Message) -> None:
            nonlocal stream
            if stream is not None:
                await stream.send(message)
            elif message["type"] == "http.response.start" and _is_streamed(message):
                stream = Stream(self._streams, scope, send)
                await stream.start(message, receive)
            else:
                await send(message)

        try:
            await self._app(scope, receive, forward)
        except BaseException as error:
            if stream is None:
                raise
            left = _is_unread_event(error)
            # Abort, or a service's middleware might complete the response, and the client would miss the failure.
            stream.abort("disconnected" if left else "failed")
            if not left:
                raise
        finally:
            if stream is not None:
                stream.close()


def _is_unread_event(error: BaseException) -> bool:
    """Whether FastAPI raised this because an event stream ended while an event was waiting for a slow client."""
    return isinstance(error, ExceptionGroup) and error.split(BrokenResourceError)[1] is None


def _is_streamed(start: Message) -> bool:
    return b"content-length" not in dict(start.get("headers", ())) and start["status"] not in WITHOUT_BODY
