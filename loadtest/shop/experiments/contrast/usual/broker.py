"""The baseline's RabbitMQ client, with one durable exchange and a durable queue for each service."""

import json
import os
from collections.abc import Awaitable, Callable
from typing import Any

import aio_pika
from aio_pika.abc import AbstractIncomingMessage

PREFETCH = 50
Event = dict[str, Any]
Handler = Callable[[str, Event], Awaitable[None]]


class Broker:
    """A connection that reconnects automatically."""

    async def connect(self) -> None:
        connection = await aio_pika.connect_robust(os.environ["AMQP_URL"])
        self.channel = await connection.channel()
        await self.channel.set_qos(PREFETCH)
        self.exchange = await self.channel.declare_exchange("events", aio_pika.ExchangeType.TOPIC, durable=True)

    async def publish(self, name: str, event: Event) -> None:
        """Publish an event, and wait for the broker's confirm."""
        message = aio_pika.Message(json.dumps(event).encode(), delivery_mode=aio_pika.DeliveryMode.PERSISTENT)
        await self.exchange.publish(message, name)

    async def consume(self, queue_name: str, names: list[str], handle: Handler) -> None:
        """Call `handle` for each event. Acknowledge the event afterwards, or requeue it if the handler fails."""
        queue = await self.channel.declare_queue(queue_name, durable=True)
        for name in names:
            await queue.bind(self.exchange, name)

        async def on_message(message: AbstractIncomingMessage) -> None:
            async with message.process(requeue=True):
                await handle(str(message.routing_key), json.loads(message.body))

        await queue.consume(on_message)
