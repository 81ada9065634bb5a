"""Connections to RabbitMQ. A service publishes into its own vhost, and consumes from its own queues in other vhosts.

Services declare nothing: the topology job declares exchanges and queues. A service whose exchange or queue is missing
at startup waits until the topology is declared. Publishing and consuming use separate connections, so that a blocked
publisher does not stop deliveries.
"""

import asyncio
import time
from collections.abc import AsyncIterator, Coroutine, Iterator
from contextlib import asynccontextmanager, contextmanager
from typing import Any

import aio_pika
from aio_pika.abc import AbstractChannel
from aio_pika.exceptions import (
    AMQPConnectionError,
    ChannelNotFoundEntity,
    ChannelPreconditionFailed,
    DeliveryError,
    InvalidFrameError,
    ProbableAuthenticationError,
)

from chassis.messaging import metrics
from chassis.messaging.link import (
    ANSWER_SECONDS,
    BROKER_ERRORS,
    BrokerSettings,
    Link,
    bounded,
    translating_closed_error,
)
from chassis.messaging.publishing.message import MESSAGE_BYTES, Message
from chassis.messaging.underlay import ChannelAccessRefused, publish_pipelined
from chassis.runtime import NotYetError, TlsError, crash_points
from chassis.runtime.loop import cancellation_is_ours

EXCHANGE = "events"
ISOLATED_CHANNELS = 8
BLOCKED = "the broker blocks publishers: it is short of memory or disk"
APPLY = "apply the topology with python -m quicksand.topology apply"


class TopologyError(NotYetError):
    """An exchange, a queue or a permission is missing at the start."""

    dependency = "topology"


class NoBrokerError(NotYetError):
    """The broker cannot be used at the start: it is down, or lacks the user or the vhost."""

    dependency = "broker"


class MissingError(RuntimeError):
    def __init__(self, kind: str, name: str, vhost: str) -> None:
        super().__init__(f"{kind} '{name}' is missing in vhost '{vhost}': {APPLY}")


class BlockedError(OSError):
    """The broker blocks publishers, because it is short of memory or disk."""


class DeniedError(RuntimeError):
    """The service has no permission to publish this message."""


class OversizedError(RuntimeError):
    """This message exceeds the broker's `max_message_size`."""


async def connect(settings: BrokerSettings, vhost: str, purpose: str) -> Link:
    """Open the first connection of a starting service. Tries once, then raises `NoBrokerError`."""
    where = f"broker {settings.host}:{settings.port}"
    try:
        return await Link.opened(settings, vhost, purpose)
    except TlsError as error:
        raise NoBrokerError(str(error)) from None
    except InvalidFrameError:  # the library drops the reason that the broker has given
        problem = f"{where} does not open vhost '{settings.name_of(vhost)}' for user {settings.user}"
        advice = f"unless the broker's log names a connection limit or a vhost that is down, {APPLY}"
        raise NoBrokerError(f"{problem}: {advice}") from None
    except ProbableAuthenticationError as error:
        advice = "check QS_BROKER_USER, and the password in 'broker_password'"
        raise NoBrokerError(f"{where} rejects user {settings.user} ({error}): {advice}") from None
    except (AMQPConnectionError, TimeoutError) as error:
        advice = "start it, or correct QS_BROKER_HOST and QS_BROKER_PORT"
        raise NoBrokerError(f"{where} is unavailable ({str(error) or type(error).__name__}): {advice}") from None


@contextmanager
def starting(settings: BrokerSettings) -> Iterator[None]:
    """Translate broker errors inside the block into `NoBrokerError` or `TopologyError`."""
    where = f"broker {settings.host}:{settings.port}"
    try:
        yield
    except ChannelAccessRefused as error:
        raise TopologyError(f"{where} denies user {settings.user} access ({error}): {APPLY}") from None
    except BROKER_ERRORS as error:
        raise NoBrokerError(f"{where} is unavailable ({str(error) or type(error).__name__})") from None
    except asyncio.CancelledError:
        if cancellation_is_ours():
            raise
        raise NoBrokerError(f"{where} is unavailable (the connection was stuck)") from None


class Publisher:
    """Publishes events into the exchange of the service's own vhost, with publisher confirms.

    The publisher has one connection at a time. `ready` replaces the connection if it was closed, if it was blocked for
    too long, or if a publish failed.

    RabbitMQ rejects a forbidden or oversized message by closing the channel, which fails all messages in flight. So a
    large message is *isolated*: it is sent alone on a channel. For a while after such a rejection, all messages are
    isolated.
    """

    unblock_seconds = 5.0  # how long one call of `ready` waits while the broker blocks publishers
    blocked_seconds = 15.0  # a connection that is blocked for this long is replaced: it may have missed the unblock
    isolate_seconds = 120.0  # how long all messages are isolated; longer than the backoff of a rejected event

    def __init__(self, settings: BrokerSettings, vhost: str) -> None:
        self._settings = settings
        self._vhost = vhost
        self._link: Link | None = None
        self._channel: AbstractChannel | None = None
        self._spare_channels: list[AbstractChannel] = []
        self._isolated = asyncio.Semaphore(ISOLATED_CHANNELS)
        self._isolate_until = 0.0
        self._failed = False
        self._blocked_since: float | None = None
        metrics.BROKER_CONNECTED.labels(vhost, "publish").set_function(lambda: float(self.connected))

    async def open(self) -> None:
        """Connect for the first time. Raises `NoBrokerError`, or `TopologyError` if the exchange is missing."""
        await self.close()  # an earlier attempt to start may have left a connection open
        try:
            await self._use(await connect(self._settings, self._vhost, "publish"))
        except MissingError as error:
            raise TopologyError(str(error)) from None

    async def ready(self) -> None:
        """Wait until events can be published. Replaces the connection if it can no longer be used.

        Raises one of `BROKER_ERRORS`; the next call tries again. While the broker blocks publishers nothing is sent,
        because the data would pile up in this process.
        """
        if self._link is not None and not self._link.over.is_set():
            await self._wait_until_unblocked(self._link)
            if self._failed:
                self._link.end("unanswered")  # otherwise late confirms of cancelled publishes could still arrive
        if self._link is None or self._link.over.is_set():
            await self.close()
            await self._use(await Link.opened(self._settings, self._vhost, "publish"))

    async def check(self) -> None:
        """Raise `BlockedError` if the broker blocks this connection.

        The broker reports a block only after the first publish during a resource alarm, and does not confirm that
        publish.
        """
        if self._link is not None and await self._link.blocked():
            raise BlockedError(BLOCKED)

    async def publish(self, message: Message, *, mandatory: bool, routing_key: str | None = None) -> None:
        """Publish to all subscribers, or to the given routing key, and wait for the confirm without a timeout.

        Raises `DeliveryError` if the broker nacks or returns the event, and `ConnectionError` if the connection is
        lost. `DeniedError` and `OversizedError` are about this message, and leave the connection usable.
        """
        assert self._link is not None, "open() comes first"
        assert self._channel is not None, "open() comes first"
        await self._link.ready()  # the broker may have blocked the connection in the middle of a batch
        key = routing_key or message.routing_key
        isolated = len(message.body) > MESSAGE_BYTES or time.monotonic() < self._isolate_until
        try:
            if isolated:
                async with self._own_channel(self._link) as channel:
                    await _publish(channel, message, key, mandatory=mandatory)
            else:
                await _publish(self._channel, message, key, mandatory=mandatory)
        except (ChannelAccessRefused, ChannelPreconditionFailed) as error:
            self._isolate_until = time.monotonic() + self.isolate_seconds
            if isolated and isinstance(error, ChannelAccessRefused):
                raise DeniedError(str(error)) from error
            if isolated and "message size" in str(error):
                raise OversizedError(str(error)) from error
            raise

    async def permits(self, routing_key: str) -> bool:
        """Whether the broker accepts an empty message with this routing key. Pass a key that no queue is bound to."""
        assert self._link is not None, "open() comes first"
        try:
            async with self._own_channel(self._link) as channel:
                exchange = await channel.get_exchange(EXCHANGE, ensure=False)
                await bounded(ANSWER_SECONDS, exchange.publish(aio_pika.Message(b""), routing_key, mandatory=False))
        except ChannelAccessRefused:
            return False
        return True

    @asynccontextmanager
    async def _own_channel(self, link: Link) -> AsyncIterator[AbstractChannel]:
        """Lend a channel that carries no other message meanwhile."""
        async with self._isolated:
            spare = self._spare_channels
            channel = spare.pop() if spare else await link.channel(confirms=True, expendable=True)
            try:
                yield channel
            except DeliveryError:  # the only error after which the channel is usable
                spare.append(channel)
                raise
            spare.append(channel)

    def fail(self) -> None:
        """Report that a publish has failed or timed out. The next call of `ready` opens a new connection."""
        self._failed = True

    @property
    def link(self) -> Link | None:
        """The current connection."""
        return self._link

    @property
    def connected(self) -> bool:
        """Whether there is a connection that can publish, as far as is known."""
        return self._link is not None and not self._link.over.is_set() and self._blocked_since is None

    async def close(self) -> None:
        if self._link is not None:
            await self._link.close()

    async def _use(self, link: Link) -> None:
        """Make `link` the current connection, open its channel, and check that the exchange exists."""
        self._link, self._failed, self._blocked_since = link, False, None
        self._spare_channels = []
        try:
            self._channel = await link.channel(confirms=True)
            await bounded(ANSWER_SECONDS, self._channel.get_exchange(EXCHANGE))
        except BaseException as error:
            link.end("channel")
            await link.close()
            if isinstance(error, ChannelNotFoundEntity):
                raise MissingError("exchange", EXCHANGE, self._settings.name_of(self._vhost)) from None
            raise

    async def _wait_until_unblocked(self, link: Link) -> None:
        """Wait up to `unblock_seconds`, then raise `BlockedError`. A block of `blocked_seconds` ends the connection."""
        if await link.unblocked(self.unblock_seconds) or link.over.is_set():
            self._blocked_since = None
            return
        now = time.monotonic()
        self._blocked_since = self._blocked_since or now
        if now - self._blocked_since < self.blocked_seconds:
            raise BlockedError(BLOCKED)
        link.end("blocked")


async def _publish(channel: AbstractChannel, message: Message, routing_key: str, *, mandatory: bool) -> None:
    publishing = publish_pipelined(channel, EXCHANGE, message, routing_key, mandatory=mandatory)
    try:
        with translating_closed_error():
            await (_until_sent(publishing) if crash_points.armed_at("relay.after_send") else publishing)
    except asyncio.CancelledError:
        if cancellation_is_ours():
            raise
        raise ConnectionError("the connection was stuck") from None


async def _until_sent(publishing: Coroutine[Any, Any, object]) -> None:
    """Send an event, and reach the crash point (where tests kill the process) before the confirm is read."""
    task = asyncio.ensure_future(publishing)
    for _ in range(10):  # the event loop writes the frames in a few iterations; a confirm takes longer
        await asyncio.sleep(0)
    crash_points.reach("relay.after_send")
    await task
