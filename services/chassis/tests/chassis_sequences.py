"""A relay and a receiver of one partition, each behind a wire of its own, to which outages are done one by one."""

import asyncio
from collections.abc import AsyncIterator, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from uuid import UUID

from aio_pika.abc import AbstractIncomingMessage
from chassis_broker import Broker
from chassis_kit import SettingsOf, contract_of, eventually
from chassis_relays import emitting
from chassis_wire import Wire, wire_to_port

from chassis.data.database import Database
from chassis.messaging.broker import Publisher
from chassis.messaging.consuming.delivery import Delivery
from chassis.messaging.consuming.subscription import Receiver, Subscription
from chassis.messaging.publishing.relay import Relay
from chassis.runtime.loop import Loop
from quicksand.runtimes.native import NativeStack


class Pair:
    """What one partition goes through: `emitted` must all have been `received` in the end."""

    def __init__(self, number: int, database: Database, wires: Sequence[Wire]) -> None:
        self.number = number
        self.database = database
        self.wires = wires
        self.publisher: Publisher
        self.receiver: Receiver
        self.emitted: set[UUID] = set()
        self.received: set[UUID] = set()
        self._acknowledging: set[asyncio.Task[None]] = set()

    def enqueue(self, subscription: Subscription, message: AbstractIncomingMessage) -> None:
        """Take it, and acknowledge it as the worker does."""
        events = Delivery.all_in(message, contract_of(subscription.vhost), subscription.vhost)
        for event in events:
            assert event.envelope is not None, event.malformed
            self.received.add(event.envelope.subject)
        task = asyncio.ensure_future(subscription.ack(events[-1]))
        self._acknowledging.add(task)
        task.add_done_callback(self._acknowledging.discard)

    async def emit(self) -> None:
        """One more event."""
        self.emitted |= set(await emitting(self.database, 1, partition=self.number))

    @property
    def lost(self) -> set[UUID]:
        """What has not arrived yet."""
        return self.emitted - self.received

    async def has_all(self) -> bool:
        """Whether everything has arrived."""
        return not self.lost

    async def suffer(self, outage: str) -> None:
        """One outage from its beginning to its end, on both wires at once."""
        await {"closed": self._closed, "frozen": self._frozen, "restarted": self._restarted}[outage]()

    async def _closed(self) -> None:
        for wire in self.wires:
            wire.cut()

    async def _frozen(self) -> None:
        """Until both have given their connection up and try others."""
        before = [wire.taken for wire in self.wires]
        for wire in self.wires:
            wire.stop()
        await eventually(lambda: self._tried(before))
        for wire in self.wires:
            wire.resume()

    async def _tried(self, before: list[int]) -> bool:
        return all(wire.taken > count for wire, count in zip(self.wires, before, strict=True))

    async def _restarted(self) -> None:
        """Nobody listens for a while."""
        for wire in self.wires:
            wire.refuse()
        await eventually(self._refused)
        for wire in self.wires:
            wire.resume()

    async def _refused(self) -> bool:
        return not self.publisher.connected and not self.receiver.connected

    async def is_blocked(self) -> bool:
        """Whether the publisher knows that the broker blocks it."""
        return self.publisher._blocked_since is not None


@asynccontextmanager
async def pair(
    number: int, stack: NativeStack, settings: SettingsOf, broker: Broker, database: Database
) -> AsyncIterator[Pair]:
    """Both at work on partition `number`, until the block ends."""
    queue = f"sequences-{broker.name}-{number}"
    await broker.listener(queue, f"p{number:02d}.thing.noted.v1", arguments={"x-queue-type": "quorum"})
    async with AsyncExitStack() as entered:
        wires = [await entered.enter_async_context(wire_to_port(stack.ports["rabbitmq"])) for _ in range(2)]
        to_publish, to_consume = (settings(broker_port=wire.port, broker_heartbeat_seconds=1) for wire in wires)
        made = Pair(number, database, wires)
        made.publisher = Publisher(to_publish.broker, broker.name)
        made.receiver = Receiver(to_consume.broker, broker.name, [Subscription(broker.name, queue)], made.enqueue)
        await asyncio.gather(made.publisher.open(), made.receiver.open())
        relay = Relay(contract_of(broker.name), database, made.publisher)
        made.publisher.unblock_seconds, relay.confirm_seconds, made.receiver.watch_seconds = 0.5, 1.0, 1.0

        async def step() -> float:
            return (await relay.publish([number]))[1]

        loops = [Loop(f"relay {number}", step, 0.2).run(), made.receiver.run()]
        running = [asyncio.create_task(loop) for loop in loops]
        try:
            yield made
        finally:
            for task in running:
                task.cancel()
            await asyncio.gather(*running, return_exceptions=True)
            await made.publisher.close()
            await broker.channel.queue_delete(queue)
