"""Instances of a service that consume the same partitions, each as a process of its own has it."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from chassis_broker import SERVICE, Broker
from chassis_kit import Noted, SettingsOf, Sql, Thing, joined
from chassis_listening import Listening

from chassis.data.database import Database
from chassis.messaging.consuming.handling import Consumer
from chassis.messaging.events import Contract
from chassis.messaging.part import Consumers
from chassis.schema.tables import PARTITIONS


class Instance:
    """Consumes its share; it stops in good order, or dies."""

    def __init__(self, part: Consumers, listening: Listening) -> None:
        self.part = part
        self.listening = listening
        self.running = asyncio.create_task(part.run())

    async def stop(self) -> None:
        """In good order, as a service does."""
        self.part.leave()
        await asyncio.sleep(0)
        await self.part.stop()
        await self.running
        await self.part.close()

    async def die(self) -> None:
        """In the middle of whatever it does."""
        self.running.cancel()
        await asyncio.gather(self.running, return_exceptions=True)
        await self.part.close()


class Instances:
    """Starts them. The first is instance 1."""

    def __init__(self, settings: SettingsOf, contract: Contract) -> None:
        self._settings = settings
        self._contract = contract
        self._started: list[tuple[Instance, Database]] = []

    async def start(self, number: int) -> Instance:
        """One with this number, which is its HTTP port."""
        settings = self._settings(http_port=number)
        database = Database(settings.database)
        listening = Listening("unused")
        listening.consumer = Consumer(self._contract, Thing)
        listening.consumer.on(Noted)(listening._handle)
        part = Consumers(listening.consumer)
        joined(settings, database, part, contract=self._contract)
        await part.open()
        instance = Instance(part, listening)
        self._started.append((instance, database))
        return instance

    async def end(self) -> None:
        """End what still runs."""
        for instance, database in self._started:
            await instance.die()
            await database.close()


@asynccontextmanager
async def instances_of(settings: SettingsOf, broker: Broker, name: str) -> AsyncIterator[Instances]:
    """Instances of a service with this name, and its queues, for as long as the block lasts."""
    contract = Contract(name, f"{name}-own", (), {broker.name: (Noted,)}, owners={broker.name: SERVICE})
    queues = [contract.dead_letter_queue, *map(contract.queue, range(PARTITIONS))]
    for queue in queues:
        await broker.partition(queue)
    instances = Instances(settings, contract)
    try:
        yield instances
    finally:
        await instances.end()
        for queue in queues:
            await broker.channel.queue_delete(queue)


async def shares(sql: Sql) -> dict[str, int]:
    """How many partitions each live instance has, by its number. One that has all of them writes no heartbeats."""
    rows = await sql.fetch("""
        SELECT split_part(name, ':', 2) AS instance, count(number) AS count
        FROM members LEFT JOIN partitions ON holder = name
        WHERE expires_at > now() OR name = ALL(SELECT holder FROM partitions) GROUP BY name
    """)
    return {row["instance"]: row["count"] for row in rows}
