"""What the tests of the relay share: events to publish, a relay at work, and one that is frozen in the middle."""

import asyncio
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from typing import Any
from uuid import UUID

from chassis_kit import AllSettings, Sql, make
from sqlalchemy import Row

from chassis.data.database import Database
from chassis.messaging.broker import Publisher
from chassis.messaging.events import Envelope
from chassis.messaging.publishing.message import Message, events_in
from chassis.messaging.publishing.relay import FETCH, Relay


class Accepting:
    """A publisher without a broker. It confirms every event."""

    link = "the only one"

    def __init__(self) -> None:
        self.events: list[Envelope] = []

    async def publish(self, message: Message, **_: object) -> None:
        self.events += map(Envelope.parse, events_in(message.body, message.properties.content_type))

    async def ready(self) -> None:
        pass

    async def check(self) -> None:
        pass


class Stuck(Publisher):
    """Stands still at the first event, as a process that is frozen does."""

    def __init__(self, settings: AllSettings, vhost: str) -> None:
        super().__init__(settings.broker, vhost)
        self.reached = asyncio.Event()

    async def publish(self, message: Message, *, mandatory: bool, routing_key: str | None = None) -> None:
        """Never returns."""
        self.reached.set()
        await asyncio.Event().wait()


class Slow(Publisher):
    """Gets each confirm late, as from a broker whose disk is slow."""

    late_seconds = 0.0

    async def publish(self, message: Message, *, mandatory: bool, routing_key: str | None = None) -> None:
        """Returns so much later."""
        await super().publish(message, mandatory=mandatory, routing_key=routing_key)
        await asyncio.sleep(self.late_seconds)


async def emitting(database: Database, count: int, *, partition: int = 0) -> list[UUID]:
    """New orders, each with one event. Returns their ids."""
    async with database.command() as transaction:
        return [make(transaction, "word", partition=partition).id for _ in range(count)]


async def fetched(database: Database, partition: int, count: int = 100) -> Sequence[Row[Any]]:
    """The next outbox rows of a partition, as a relay fetches them."""
    async with database.query("primary") as query:
        return (await query.execute(FETCH, {"partitions": [partition], "batch": count, "retries": True})).all()


async def pending(sql: Sql) -> int:
    """How many events are not flagged as published."""
    count: int = await sql.fetchval("SELECT count(*) FROM outbox WHERE published_at IS NULL")
    return count


@asynccontextmanager
async def relaying(relay: Relay) -> AsyncIterator[None]:
    """The relay at work for as long as the block lasts."""
    running = asyncio.create_task(relay.loop.run())
    try:
        yield
    finally:
        relay.loop.stop()
        await running
