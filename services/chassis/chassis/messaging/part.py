"""The parts (components that a service starts and stops) that publish and consume events."""

import asyncio
import socket

from chassis.data import Database, DatabaseSettings
from chassis.messaging import metrics, repeats, saga
from chassis.messaging.broker import Publisher, starting
from chassis.messaging.consuming.handling import Consumer
from chassis.messaging.consuming.subscription import Receiver, Subscription
from chassis.messaging.consuming.worker import Worker
from chassis.messaging.events import Contract
from chassis.messaging.link import REASONS, BrokerSettings
from chassis.messaging.partitions import ownership
from chassis.messaging.partitions.sharing import Queues, Rebalancer
from chassis.messaging.publishing import rights
from chassis.messaging.publishing.marker import Marker
from chassis.messaging.publishing.outbox import Declared
from chassis.messaging.publishing.recovery import Recovery
from chassis.messaging.publishing.relay import HUNG_SECONDS, Relay
from chassis.runtime import BaseProcessSettings, Part, Shared, Stage
from chassis.runtime.health import Health
from chassis.schema import subscriptions
from chassis.schema.tables import PARTITIONS
from chassis.telemetry.metrics import OTHER, preset

DRAIN_SECONDS = 5.0


class Publishing(Part):
    """Publishes the events of the service's transactions. Every service has this part."""

    stage = Stage.OUTBOX
    grace_seconds = 60.0  # the time allowed for stopping; enough for the relay to finish its running batch

    def join(self, shared: Shared) -> None:
        self._contract = shared.get(Contract)
        self._settings = shared.get(BrokerSettings)
        self._publisher = Publisher(self._settings, self._contract.vhost)
        database = shared.get(Database).upkeep
        shared.put(marker := Marker(self._settings, self._contract))
        recovery = Recovery(self._contract, database, marker)
        self._relay = Relay(self._contract, database, self._publisher, recovery)
        database.shared[Declared] = Declared(self._contract)
        database.listeners += [saga.count_steps, repeats.count]
        health = shared.get(Health)
        health.needs("relay", lambda: self._relay.pass_age_seconds <= HUNG_SECONDS)
        health.prefers("publishing", lambda: self._publisher.connected)
        self._preset()

    async def open(self) -> None:
        """Connect. Raises `NoBrokerError`, or `TopologyError` that names what is missing or not permitted."""
        with starting(self._settings):
            await self._publisher.open()
            await rights.check(self._settings, self._contract)

    async def run(self) -> None:
        await self._relay.loop.run()

    async def stop(self) -> None:
        """Publish the remaining events for at most `DRAIN_SECONDS`.

        Events that are still unpublished then wait in the outbox for the next start.
        """
        await self._relay.loop.end()
        await self._relay.drain(DRAIN_SECONDS)

    async def close(self) -> None:
        await self._publisher.close()

    def _preset(self) -> None:
        vhosts, types = [self._contract.vhost], [event.type for event in self._contract.publishes]
        preset(metrics.PUBLISHED_TOTAL, vhosts, types, range(PARTITIONS), ("confirmed", "nacked", "returned"))
        preset(metrics.PUBLISH_AGE, vhosts)
        preset(metrics.REPUBLISHED_TOTAL, vhosts)
        preset(metrics.BROKER_FAILURES_TOTAL, vhosts, ["publish"], REASONS)
        preset(saga.STEP_DURATION, types)


class Consumers(Part):
    """The part that receives events, and calls the handlers of `consumer`. The instances share the partitions."""

    stage = Stage.TRAFFIC
    grace_seconds = 60.0  # the time allowed for stopping; a running batch may wait up to 10 s for the database

    def __init__(self, consumer: Consumer) -> None:
        """Raises `ValueError` that names the consumed events without a handler."""
        consumer.check()
        self._consumer = consumer
        self._opened = 0  # how many receivers are open, so that a retry of `open` continues with the next one

    def join(self, shared: Shared) -> None:
        if (concurrency := self._consumer.concurrency) > 1 and concurrency >= shared.get(DatabaseSettings).pool_size:
            raise SystemExit(f"the Consumer's concurrency is {concurrency}: set QS_DATABASE_POOL_SIZE above that")
        shared.put(self._consumer)
        self._database, self._settings = shared.get(Database), shared.get(BrokerSettings)
        self._worker = Worker(self._consumer, self._database)
        shared.put(self._worker)
        self._receivers = [self._receiver(self._settings, vhost) for vhost in self._consumer.contract.consumes]
        for receiver in self._receivers:
            self._worker.add(receiver)
        name = f"{socket.gethostname()}:{shared.get(BaseProcessSettings).http_port}"
        queues = Queues(self._consumer.contract, self._worker, self._receivers)
        self._sharing = Rebalancer(self._database.upkeep, name, queues)
        shared.get(Health).prefers("consuming", lambda: all(receiver.connected for receiver in self._receivers))
        self._preset()

    async def open(self) -> None:
        """Connect. Raises `NoBrokerError`, or `TopologyError` if a queue is missing."""
        for prepare in self._consumer.preparations:
            await prepare(self._database)
        subscribed = await subscriptions.load(self._database.upkeep, self._consumer.contract.homes)
        self._database.shared[subscriptions.Subscribed] = subscribed
        view = await ownership.read(self._database)
        for receiver in self._receivers[self._opened :]:
            with starting(self._settings):
                await receiver.open(*map(self._consumer.contract.queue, sorted(view.leases)))
            self._opened += 1

    async def run(self) -> None:
        async with asyncio.TaskGroup() as group:
            for loop in (*self._sharing.loops, *self._consumer.loops):
                group.create_task(loop.run(), name=loop.name)
            await self._worker.run()
            for loop in self._consumer.loops:
                loop.stop()
            await self._sharing.end()

    def leave(self) -> None:
        self._sharing.leave()

    async def stop(self) -> None:
        """End after the running batch."""
        self._worker.stop()

    async def close(self) -> None:
        await asyncio.gather(*(receiver.pause() for receiver in self._receivers))

    def _receiver(self, settings: BrokerSettings, vhost: str) -> Receiver:
        """Create a vhost's receiver, with only the dead-letter queue. The rebalancer adds the partitions' queues."""
        dead = Subscription(vhost, self._consumer.contract.dead_letter_queue, dead=True)
        return Receiver(settings, vhost, [dead], self._worker.enqueue)

    def _preset(self) -> None:
        for vhost, events in self._consumer.contract.consumes.items():
            types, results = [event.type for event in events], ("ok", "duplicate", "retry", "parked")
            preset(metrics.PROCESSED_TOTAL, [vhost], types, range(PARTITIONS), results)
            preset(metrics.MESSAGE_AGE, [vhost], types)
            preset(metrics.BATCH_SIZE, [vhost])
            preset(metrics.BROKER_FAILURES_TOTAL, [vhost], ["consume"], REASONS)
            for type_ in types:
                metrics.declare_parked(self._consumer.contract.owner(vhost), type_)
        metrics.declare_parked(OTHER, OTHER)
