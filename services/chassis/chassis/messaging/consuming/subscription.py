"""Receives messages from a service's queues in one vhost, over one connection that is replaced when it fails.

Messages go into the worker's queue in order. To stop deliveries the connection is closed. If only the consumer were
cancelled while messages are unacknowledged, the broker could deliver later messages first.

An acknowledgement covers all earlier messages of the same channel. So once this process has discarded a delivery, no
more messages are taken from that channel. Messages of a lost channel cannot be acknowledged: the broker delivers them
again, and the inbox recognizes them.
"""

import asyncio
import time
from collections.abc import Callable, Sequence

from aio_pika.abc import AbstractChannel, AbstractIncomingMessage, AbstractQueue
from aio_pika.exceptions import ChannelNotFoundEntity

from chassis.messaging import metrics
from chassis.messaging.broker import MissingError, TopologyError, connect
from chassis.messaging.consuming.delivery import Delivery
from chassis.messaging.link import ANSWER_SECONDS, BROKER_ERRORS, BrokerSettings, Link, bounded
from chassis.runtime import Loop, crash_points
from chassis.telemetry import get_logger

PREFETCH = 200
SHORT_SECONDS = 10.0  # if a connection ends within this time, reconnect with a growing backoff

Enqueue = Callable[["Subscription", AbstractIncomingMessage], None]


class Subscription:
    """A queue in a vhost. `dead` marks the dead-letter queue. Once `over` is set, its messages are ignored."""

    def __init__(self, vhost: str, queue: str, *, dead: bool = False) -> None:
        self.vhost = vhost
        self.queue = queue
        self.dead = dead
        self.over = False

    async def ack(self, delivery: Delivery) -> None:
        """Acknowledge all messages up to this one. An error is only logged, as the inbox ignores redeliveries."""
        try:
            await bounded(ANSWER_SECONDS, delivery.message.ack(multiple=True))
        except BROKER_ERRORS as error:
            get_logger().warning("could not acknowledge", queue=self.queue, vhost=self.vhost, error=repr(error))
        crash_points.reach("consumer.after_ack")


class Receiver:
    """Passes messages from the queues of one vhost to `enqueue`, except between `pause` and `resume`."""

    watch_seconds = 10.0  # the interval between checks that the broker still responds
    silence_heartbeats = 3.0  # a check's timeout, in heartbeat intervals; the response queues behind pending deliveries

    def __init__(
        self, settings: BrokerSettings, vhost: str, subscriptions: Sequence[Subscription], enqueue: Enqueue
    ) -> None:
        self._settings = settings
        self.vhost = vhost
        self._subscriptions = list(subscriptions)
        self._channels: dict[Subscription, AbstractChannel] = {}  # of the current connection
        self._changing = asyncio.Lock()  # guards `_subscriptions` and `_channels`
        self._enqueue = enqueue
        self._link: Link | None = None  # the current connection; messages from earlier connections are dropped
        self._wanted = asyncio.Event()
        self._wanted.set()
        self._loop = Loop(f"consuming {vhost}", self._step, 0)
        metrics.BROKER_CONNECTED.labels(vhost, "consume").set_function(lambda: float(self.connected))

    @property
    def connected(self) -> bool:
        """Whether there is a connection that receives messages."""
        return self._link is not None and not self._link.over.is_set()

    async def open(self, *queues: str) -> None:
        """Connect for the first time. Raises `NoBrokerError`, or `TopologyError` if any queue is missing.

        `queues` names the queues that `add` may subscribe to later. This method only checks that they exist.
        """
        link = await connect(self._settings, self.vhost, "consume")
        try:
            channel = await link.channel(confirms=False)
            for queue in queues:
                await self._find(channel, queue)
            await link.leave(channel)
            await self._subscribe(link)
        except BaseException as error:
            await link.close()
            if isinstance(error, MissingError):
                raise TopologyError(str(error)) from None
            raise

    async def run(self) -> None:
        """Receive messages until cancelled. A connection that ends is replaced."""
        await self._loop.run()

    async def pause(self) -> None:
        """Close the connection until `resume`. The broker requeues unacknowledged messages."""
        self._wanted.clear()
        await self._close()

    def resume(self) -> None:
        """Connect again as soon as the broker is available."""
        self._wanted.set()

    async def add(self, subscription: Subscription) -> None:
        """Consume another queue. If there is no connection now, consuming begins with the next connection."""
        async with self._changing:
            self._subscriptions.append(subscription)
            if self._link is None or self._link.over.is_set():
                return
            try:
                await self._consume(self._link, subscription)
            except (*BROKER_ERRORS, MissingError):
                self._link.end("channel")

    async def remove(self, subscription: Subscription) -> None:
        """Stop consuming a queue, by closing its channel. The broker requeues the unacknowledged messages."""
        async with self._changing:
            self._subscriptions.remove(subscription)
            channel = self._channels.pop(subscription, None)
            if self._link is not None and channel is not None:
                await self._link.leave(channel)

    async def _step(self) -> float:
        """Use one connection until it ends. Raises if it could not be opened, or ended within `SHORT_SECONDS`."""
        await self._wanted.wait()
        began = time.monotonic()
        link = self._link or await self._connect()
        try:
            await self._watch(link)
        finally:
            if lost := self._link is link:
                await self._close()
        if lost and time.monotonic() - began < SHORT_SECONDS:
            raise ConnectionError(f"the connection has ended ({link.reason})")
        if lost:
            get_logger().warning("a connection has ended, opening another", vhost=self.vhost, reason=link.reason)
        return 1

    async def _connect(self) -> Link:
        link = await Link.opened(self._settings, self.vhost, "consume")
        if self._wanted.is_set():  # not paused meanwhile
            await self._subscribe(link)
        else:
            await link.close()
        return link

    async def _subscribe(self, link: Link) -> None:
        async with self._changing:
            self._link = link  # set first, because deliveries are dropped unless their connection is the current one
            self._channels.clear()
            try:
                for subscription in self._subscriptions:
                    await self._consume(link, subscription)
            except BaseException:
                link.end("channel")
                await link.close()
                self._link = None
                raise

    async def _consume(self, link: Link, subscription: Subscription) -> None:
        """Consume a queue on its own channel. The library calls `take` once per message, in order."""

        async def take(message: AbstractIncomingMessage) -> None:
            if self._link is link and not subscription.over:
                self._enqueue(subscription, message)  # `Worker.enqueue`

        channel = await link.channel(confirms=False)
        await bounded(ANSWER_SECONDS, channel.set_qos(prefetch_count=PREFETCH))
        queue = await self._find(channel, subscription.queue)
        await bounded(ANSWER_SECONDS, queue.consume(take))
        self._channels[subscription] = channel

    async def _find(self, channel: AbstractChannel, queue: str) -> AbstractQueue:
        """Return the queue of this name, or raise `MissingError`."""
        try:
            return await bounded(ANSWER_SECONDS, channel.get_queue(queue))
        except ChannelNotFoundEntity:
            raise MissingError("queue", queue, self._settings.name_of(self.vhost)) from None

    async def _watch(self, link: Link) -> None:
        """Wait until the connection is over. Ends it if the broker does not respond to a periodic check."""
        silence_seconds = self.silence_heartbeats * self._settings.heartbeat_seconds
        while not await link.is_over(self.watch_seconds):
            try:
                first = self._subscriptions[0]  # the first subscription is never removed
                await bounded(silence_seconds, self._channels[first].get_queue(first.queue))
            except BROKER_ERRORS:
                link.end("unanswered")

    async def _close(self) -> None:
        link, self._link = self._link, None
        if link is not None:
            await link.close()
