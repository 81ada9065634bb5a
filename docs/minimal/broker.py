"""RabbitMQ: one exchange, and for each service a queue and a dead-letter queue."""

import asyncio
from typing import Any

from aio_pika import DeliveryMode, Message
from aio_pika.abc import AbstractChannel, AbstractExchange, AbstractQueue

from .events import SUBSCRIPTIONS

CONFIRM_SECONDS = 10
# By default, RabbitMQ 4 drops a message after 20 redeliveries, which a service in a crash loop soon reaches.
QUORUM: dict[str, Any] = {"x-queue-type": "quorum", "x-delivery-limit": 1_000_000_000}


async def declare(channel: AbstractChannel) -> tuple[AbstractExchange, dict[str, AbstractQueue]]:
    """Declare the queues of all services, so that the services can start in any order."""
    exchange = await channel.declare_exchange("events", durable=True)
    queues = {}
    for service, event_type in SUBSCRIPTIONS.items():
        await channel.declare_queue(f"{service}.dead", durable=True, arguments=QUORUM)
        queues[service] = await channel.declare_queue(service, durable=True, arguments=QUORUM)
        await queues[service].bind(exchange, event_type.__name__)
    return exchange, queues


async def publish(exchange: AbstractExchange, routing_key: str, body: bytes) -> None:
    """Return once a queue has the message on disk. After an exception, the message may or may not be there."""
    async with asyncio.timeout(CONFIRM_SECONDS):
        await exchange.publish(Message(body, delivery_mode=DeliveryMode.PERSISTENT), routing_key, mandatory=True)
