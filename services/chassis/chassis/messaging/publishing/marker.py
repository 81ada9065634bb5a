"""The marker: a message that a publisher leaves in the broker, to notice later that the broker has lost its data.

The marker stays in the quorum queue `<service>.marker`, so it is as durable as the events. Unlike an exchange or a
policy, it does not come back when definitions are imported. The queue's binding is declared last: once the marker can
be routed, all subscribers' queues are bound.

The marker's body is a *note*, which is empty unless a sidecar keeps its newest event there.
"""

from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, suppress

from aio_pika import DeliveryMode, Message
from aio_pika.abc import AbstractChannel, AbstractIncomingMessage
from aio_pika.exceptions import ChannelNotFoundEntity, PublishError

from chassis.messaging.broker import EXCHANGE, MissingError
from chassis.messaging.events import Contract
from chassis.messaging.link import ANSWER_SECONDS, BrokerSettings, Link, bounded
from chassis.messaging.publishing.rights import NO_PARTITION
from chassis.messaging.underlay import ChannelAccessRefused


def queue(contract: Contract) -> str:
    return f"{contract.service}.marker"


def routing_prefix(contract: Contract) -> str:
    """Return the start of the marker's routing key. The broker's topic permission requires an event type next."""
    return f"{contract.service}.p{NO_PARTITION}"


class Marker:
    """A service's marker. Its methods raise one of `BROKER_ERRORS`, or `MissingError` for an incomplete topology."""

    def __init__(self, settings: BrokerSettings, contract: Contract) -> None:
        self._settings = settings
        self._contract = contract
        self._queue = queue(contract)

    async def exists(self) -> bool:
        """Whether the broker has the marker."""
        async with self._link() as link:
            channel = await link.channel(confirms=False)
            try:
                found = await bounded(ANSWER_SECONDS, channel.get_queue(self._queue))
                if found.declaration_result.message_count:
                    return True
                # Try to fetch the marker, because the count is also 0 while the queue's leader is slow or being
                # elected. `get` waits for the leader, and the message is requeued when the connection closes.
                message = await bounded(ANSWER_SECONDS, found.get(fail=False, timeout=None))
            except ChannelNotFoundEntity, ChannelAccessRefused:
                raise self._missing("queue") from None
            return message is not None

    async def write(self) -> None:
        """Publish the marker, and wait for the confirm."""
        async with self._link() as link:
            await self._publish(await link.channel(confirms=True), b"")

    async def revise(self, revised: Callable[[list[bytes]], Awaitable[bytes]]) -> bool:
        """Replace the marker's notes by the one that `revised` makes of them. Returns whether there is a marker.

        A missing marker stays missing, so that the relay still notices the broker's loss.
        """
        async with self._link() as link:
            channel, messages = await link.channel(confirms=True), list[AbstractIncomingMessage]()
            with suppress(ChannelNotFoundEntity, ChannelAccessRefused):
                found = await bounded(ANSWER_SECONDS, channel.get_queue(self._queue))
                while (message := await bounded(ANSWER_SECONDS, found.get(fail=False, timeout=None))) is not None:
                    messages.append(message)
            note = await revised([each.body for each in messages if each.body])
            if messages:
                await self._publish(channel, note)
                await bounded(ANSWER_SECONDS, messages[-1].ack(multiple=True))
            return bool(messages)

    async def _publish(self, channel: AbstractChannel, note: bytes) -> None:
        key = f"{routing_prefix(self._contract)}.{self._contract.publishes[0].type}"
        message = Message(note, delivery_mode=DeliveryMode.PERSISTENT)
        exchange = await channel.get_exchange(EXCHANGE, ensure=False)
        try:
            await bounded(ANSWER_SECONDS, exchange.publish(message, key, mandatory=True))
        except PublishError:
            raise self._missing("the binding of queue") from None

    @asynccontextmanager
    async def _link(self) -> AsyncIterator[Link]:
        """Open a separate connection, because a missing queue closes the channel."""
        link = await Link.opened(self._settings, self._contract.vhost, "check")
        try:
            yield link
        finally:
            await link.close()

    def _missing(self, kind: str) -> MissingError:
        return MissingError(kind, self._queue, self._settings.name_of(self._contract.vhost))
