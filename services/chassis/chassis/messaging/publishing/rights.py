"""Checks at startup that the broker permits the service to publish its event types.

If a permission is missing, the service waits instead of starting, because each event of a forbidden type would block
all later events of its aggregate.
"""

import asyncio
from collections.abc import Iterable

from aio_pika import Message
from aio_pika.exceptions import AMQPConnectionError

from chassis.messaging.broker import APPLY, EXCHANGE, NoBrokerError, TopologyError
from chassis.messaging.events import Contract
from chassis.messaging.link import BrokerSettings, Link
from chassis.messaging.underlay import ChannelAccessRefused
from chassis.telemetry import get_logger

NO_PARTITION = 99  # test messages use this number, which no queue is bound to: there are at most 64 partitions
ANSWER_SECONDS = 10.0  # the timeout of the whole check


async def check(settings: BrokerSettings, contract: Contract) -> None:
    """Raise `TopologyError` that names a type that may not be published, or `NoBrokerError`."""
    try:
        async with asyncio.timeout(ANSWER_SECONDS):
            link = await Link.opened(settings, contract.vhost, "check")
            try:
                rejected = await first_rejected(link, [event.type for event in contract.publishes])
            finally:
                await link.close()
    except TimeoutError:
        # Start anyway, because the broker may only be blocking publishers while it is short of memory or disk.
        get_logger().warning("the permissions to publish were not checked in time", seconds=ANSWER_SECONDS)
        return
    except (AMQPConnectionError, OSError) as error:
        reason = str(error) or type(error).__name__
        raise NoBrokerError(f"broker {settings.host}:{settings.port} is unavailable ({reason})") from None
    if rejected:
        user = f"user '{settings.user}'"
        raise TopologyError(f"{user} may not publish {rejected} in vhost '{settings.name_of(contract.vhost)}': {APPLY}")


async def first_rejected(link: Link, types: Iterable[str]) -> str:
    """Return the first type that the broker rejects, or an empty string."""
    channel = await link.channel(confirms=True)
    exchange = await channel.get_exchange(EXCHANGE, ensure=False)
    for type_ in types:
        try:
            await exchange.publish(Message(b""), f"p{NO_PARTITION}.{type_}", mandatory=False)
        except ChannelAccessRefused:
            return type_
    return ""
