"""The chassis' extensions of aio-pika, built on aiormq and pamqp. They affect only the chassis' own connections.

Each extension's docstring says what aio-pika lacks. `test_chassis_underlay.py` demonstrates each gap, and fails when an
extension has become unnecessary, or when a library has changed something that an extension relies on.
"""

import asyncio
import logging
import ssl
import struct
from collections.abc import Callable
from contextvars import ContextVar
from typing import Any

import aio_pika
import aiormq
import pamqp.frame
from aio_pika.abc import AbstractChannel, AbstractMessage, TimeoutType, UnderlayConnection
from aio_pika.exceptions import AMQPConnectionError
from aiormq.exceptions import ChannelAccessRefused  # aio-pika raises it, but does not export it
from pamqp.commands import Basic
from pamqp.header import ContentHeader
from yarl import URL

__all__ = ["UNDECODABLE", "ChannelAccessRefused", "Connection", "on_consumer_cancel", "publish_pipelined"]

UNDECODABLE = "x-undecodable"  # the only header left on a message with undecodable properties; its value is the error
FRAME_START = struct.Struct(">BHI")  # type, channel, size of the payload; one more byte follows the payload
CONTENT_HEADER = 2  # the type of the frame with a message's properties
_ours = ContextVar("chassis_amqp", default=False)  # true in the tasks of a `Connection`


async def publish_pipelined(
    channel: AbstractChannel, exchange: str, message: AbstractMessage, routing_key: str, *, mandatory: bool
) -> None:
    """Like `Exchange.publish`, but concurrent calls do not wait for each other's writes. Each waits for its confirm.

    `Exchange.publish` takes three iterations of the event loop per message, one message at a time. Under load an
    iteration takes 10 ms, and so a batch would take seconds.
    """
    underlay = await channel.get_underlay_channel()
    assert isinstance(underlay, aiormq.Channel), "its base class does not declare `wait`"
    await underlay.basic_publish(
        message.body,
        exchange=exchange,
        routing_key=routing_key,
        properties=message.properties,
        mandatory=mandatory,
        wait=False,
    )


async def on_consumer_cancel(channel: AbstractChannel, callback: Callable[[], None]) -> None:
    """Call back when the broker cancels a consumer, as it does for a deleted queue. aio-pika does not report that."""
    underlay = await channel.get_underlay_channel()
    underlay.on_consumer_cancel_callbacks.add(lambda _: callback())


class Connection(aio_pika.Connection):
    """An aio-pika connection that can be aborted, buffers a whole batch, and delivers undecodable messages."""

    def __init__(self, url: URL, name: str, tls: ssl.SSLContext | None) -> None:
        super().__init__(url, client_properties={"connection_name": name})
        self._socket = _Socket(tls)

    async def connect(self, timeout: TimeoutType = None) -> None:  # noqa: ASYNC109  aio-pika's signature
        logging.getLogger("aiormq.connection").addFilter(_filter_log)
        token = _ours.set(True)
        try:
            self.transport = await _Transport.connect(
                self.url, self._report_close, timeout, transport_factory=self._socket, **self.kwargs
            )
        finally:
            _ours.reset(token)
        self.connected.set()

    async def abort(self) -> None:
        """Drop the socket, without waiting. `close` waits for the broker, which may be frozen."""
        self._socket.abort()
        self.transport = None
        await self.close()  # only marks the connection as closed, so that aio-pika's finalizer starts no task

    async def _report_close(self, closing: asyncio.Future[Any]) -> None:
        self.connected.clear()
        await self.close_callbacks(None if closing.cancelled() else closing.exception())


class _Buffered(aiormq.Connection):
    # How many messages can wait to be written; the default is 10. Each message beyond this limit takes an extra
    # iteration of the event loop.
    FRAME_BUFFER_SIZE = 1000


class _Transport(UnderlayConnection):
    @classmethod
    async def make_connection(cls, url: URL, timeout: TimeoutType = None, **kwargs: Any) -> _Buffered:  # noqa: ASYNC109  aio-pika's signature
        connection = _Buffered(url, **kwargs)
        await asyncio.wait_for(connection.connect(), timeout)
        return connection


class _Socket(aiormq.TransportFactory):
    """Opens a socket that is read through `_FrameFilter`, and keeps it for `abort`."""

    def __init__(self, tls: ssl.SSLContext | None) -> None:
        self._tls = tls
        self._transport: asyncio.Transport | None = None

    async def create(self, url: URL, **_: Any) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
        loop, reader = asyncio.get_running_loop(), asyncio.StreamReader()
        try:
            self._transport, protocol = await loop.create_connection(
                lambda: _FrameFilter(reader), url.host or "", url.port or 0, ssl=self._tls
            )
        except OSError as error:
            raise AMQPConnectionError(*error.args) from error
        return reader, asyncio.StreamWriter(self._transport, protocol, reader, loop)

    def abort(self) -> None:
        if self._transport is not None:
            self._transport.abort()


class _FrameFilter(asyncio.StreamReaderProtocol):
    """Passes on whole frames, and replaces message properties that the libraries cannot decode.

    The libraries have no extension point for this.
    For a timestamp in nanoseconds, aiormq would close the connection at each delivery, which blocks all queues.
    For an unknown delivery mode, aio-pika would skip the message, and the next acknowledgement would delete that
    message.
    """

    def __init__(self, reader: asyncio.StreamReader) -> None:
        super().__init__(reader)
        self._received = bytearray()

    def data_received(self, data: bytes) -> None:
        self._received += data
        while len(self._received) >= FRAME_START.size:
            type_, channel, payload_bytes = FRAME_START.unpack_from(self._received)
            end = FRAME_START.size + payload_bytes + 1
            if len(self._received) < end:
                return
            frame = bytes(self._received[:end])
            del self._received[:end]
            super().data_received(_decodable(frame, channel) if type_ == CONTENT_HEADER else frame)


def _decodable(frame: bytes, channel: int) -> bytes:
    """Return this content header, or a substitute with the header `UNDECODABLE` if it cannot be decoded."""
    header = ContentHeader()
    found = header.properties
    try:
        header.unmarshal(frame[FRAME_START.size : -1])
        # The conversions in `aio_pika.IncomingMessage` that can fail:
        if found.delivery_mode:
            aio_pika.DeliveryMode(found.delivery_mode)
        if found.expiration is not None:
            float(found.expiration)
    except (ValueError, OverflowError, OSError, RecursionError) as error:  # `datetime` raises the first three
        header.properties = Basic.Properties(
            content_type=found.content_type, message_type=found.message_type, headers={UNDECODABLE: str(error)}
        )
        return pamqp.frame.marshal(header, channel)
    return frame


def _filter_log(record: logging.LogRecord) -> bool:
    """Filter aiormq's log, so that an unavailable broker is not logged as an error of this process.

    The record of a failed connect is dropped, because the caller gets the exception and logs it. The record of an
    unexpected close is lowered to a warning.
    """
    if not _ours.get():
        return True
    if str(record.msg).startswith("Unexpected connection close"):
        record.levelno, record.levelname = logging.WARNING, "WARNING"
    return not str(record.msg).startswith("error when creating transport")
