"""A worker at work on a queue of the tests' vhost, as a service's process has it."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from aio_pika.abc import AbstractIncomingMessage
from chassis_broker import Broker
from chassis_kit import AllSettings

from chassis.data.database import Database
from chassis.messaging.consuming.handling import Consumer
from chassis.messaging.consuming.subscription import Receiver, Subscription
from chassis.messaging.consuming.worker import Worker


class Process:
    """What a process has of this: it stops in good order, or dies."""

    def __init__(self, worker: Worker, receiver: Receiver) -> None:
        self.worker = worker
        self._receiver = receiver
        self.running = asyncio.create_task(worker.run())
        self._dead = False

    async def stop(self) -> None:
        """In good order."""
        self.worker.stop()
        await self.running

    async def die(self) -> None:
        """In the middle of whatever it does, and its connections with it."""
        crashed = self.running.done() and not self._dead
        self._dead = True
        self.running.cancel()
        await self._receiver.pause()
        (ending,) = await asyncio.gather(self.running, return_exceptions=True)
        if crashed and isinstance(ending, Exception):
            raise ending  # else a test would only say that it has waited in vain

    async def end(self) -> None:
        """Stop, unless it is dead already."""
        if not self._dead:
            await self.stop()


@asynccontextmanager
async def working(
    consumer: Consumer, database: Database, settings: AllSettings, *queues: str, dead: bool = False
) -> AsyncIterator[Process]:
    """A process that works these queues off, until the block ends or it is told otherwise."""
    vhost = consumer.contract.vhost
    worker = Worker(consumer, database)
    worker.outage_check_seconds = 0.1
    worker.first_fault_seconds = 0.001
    subscriptions = [Subscription(vhost, queue, dead=dead) for queue in queues]
    receiver = Receiver(settings.broker, vhost, subscriptions, worker.enqueue)
    worker.add(receiver)
    await receiver.open()
    process = Process(worker, receiver)
    try:
        yield process
        await process.end()
    finally:
        await process.die()


async def redelivered(broker: Broker, queue: str, count: int, times: int) -> None:
    """Let processes that took these messages die so many times without acknowledging any."""
    for _ in range(times):
        channel = await broker.connection.channel()
        await channel.set_qos(prefetch_count=count)
        taken: asyncio.Queue[AbstractIncomingMessage] = asyncio.Queue()
        source = await channel.get_queue(queue, ensure=False)
        await source.consume(taken.put)
        for _ in range(count):
            await taken.get()
        await channel.close()
