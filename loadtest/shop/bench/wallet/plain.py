"""The baseline: aio-pika and a default SQLAlchemy session, with one commit for each event.

This consumer gives the same guarantees as the chassis. It writes an inbox row and an outbox row in the transaction,
acknowledges after the commit, and handles each partition in order. The partitions run concurrently. A relay publishes
the outbox in batches, with confirms. There are no metrics or retries, which favours this consumer in the comparison.
"""

import asyncio

import aio_pika
from aio_pika.abc import AbstractConnection, AbstractExchange, AbstractQueue
from sqlalchemy import URL, text
from sqlalchemy.ext.asyncio import AsyncSession, async_sessionmaker, create_async_engine

from chassis.data.ids import uuid7
from chassis.messaging import BrokerSettings
from chassis.messaging.broker import EXCHANGE
from chassis.messaging.consuming.subscription import PREFETCH
from chassis.messaging.events import Envelope
from chassis.schema.tables import PARTITIONS
from chassis.service import ServiceSettings
from shop.bench.wallet.models import CONTRACT, Wallet, WalletDebited

INBOX = text("""
    INSERT INTO inbox (id, source, type, subject, sequence) VALUES (:id, :source, :type, :subject, :sequence)
    ON CONFLICT (id) DO UPDATE SET seen = inbox.seen + 1 RETURNING seen
""")
OUTBOX = text("""
    INSERT INTO outbox (id, shard, type, subject, sequence, data, correlation_id, causation_id)
    VALUES (:new_id, :partition, :new_type, :subject, :version, :new_data, :correlationid, :id)
""")
TAKE = text("""
    UPDATE outbox SET published_at = now()
    WHERE id = ANY(ARRAY(SELECT id FROM outbox WHERE published_at IS NULL ORDER BY seq LIMIT 400))
    RETURNING id, type, subject, sequence, seq, data, shard AS partition, created_at AS time,
              correlation_id AS correlationid, causation_id AS causationid
""")
POLL_SECONDS = 0.05


async def debit(event: Envelope, session: AsyncSession) -> None:
    if await session.scalar(INBOX, vars(event)) > 1:
        return
    wallet = await session.get_one(Wallet, event.subject, with_for_update=True)
    session.add(wallet.debit(event.data["cents"]))
    wallet.version += 1
    debited = WalletDebited.of(wallet)
    new = {"new_id": uuid7(), "new_type": debited.type, "new_data": debited.model_dump_json()}
    await session.execute(OUTBOX, {**vars(event), **new, "version": wallet.version})


async def consume(queue: AbstractQueue, sessions: async_sessionmaker[AsyncSession]) -> None:
    async with queue.iterator() as messages:
        async for message in messages:
            async with sessions.begin() as session:
                await debit(Envelope.parse(message.body), session)
            await message.ack()


async def relay(exchange: AbstractExchange, sessions: async_sessionmaker[AsyncSession]) -> None:
    while True:
        async with sessions.begin() as session, asyncio.TaskGroup() as confirms:
            for row in sorted(await session.execute(TAKE), key=lambda row: row.seq):
                event = Envelope.model_validate({**row._asdict(), "source": CONTRACT.service})
                message = aio_pika.Message(event.model_dump_json().encode(), delivery_mode=2)
                confirms.create_task(exchange.publish(message, event.routing_key, mandatory=False))
        await asyncio.sleep(POLL_SECONDS)


async def connect(broker: BrokerSettings) -> AbstractConnection:
    password = broker.password.get_secret_value()
    return await aio_pika.connect(
        host=broker.host, port=broker.port, login=broker.user, password=password, virtualhost=CONTRACT.vhost
    )


async def run(settings: ServiceSettings) -> None:
    [(host, port)] = settings.database.nodes
    url = URL.create("postgresql+asyncpg", settings.database.user, None, host, port, settings.database.name)
    sessions = async_sessionmaker(create_async_engine(url), expire_on_commit=False)
    async with await connect(settings.broker) as connection:
        channel = await connection.channel()
        await channel.set_qos(PREFETCH)
        queues = [await channel.get_queue(CONTRACT.queue(partition)) for partition in range(PARTITIONS)]
        exchange = await (await connection.channel()).get_exchange(EXCHANGE, ensure=False)
        await asyncio.gather(relay(exchange, sessions), *(consume(queue, sessions) for queue in queues))
