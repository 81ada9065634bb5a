"""The app factory: each service creates its tables, consumes its queue, relays its outbox and serves metrics."""

import asyncio
import os
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import aio_pika
from fastapi import FastAPI, Response
from prometheus_client import CONTENT_TYPE_LATEST, generate_latest
from sqlalchemy import func, select

from . import metrics
from .broker import declare
from .consumer import consume
from .database import Base, engine, transaction
from .inbox import Handler
from .outbox import Outbox, relay


def create_app(name: str, handler: Handler) -> FastAPI:
    """The service may be killed at any point, so a shutdown does not have to finish any work."""

    @asynccontextmanager
    async def lifespan(_: FastAPI) -> AsyncIterator[None]:
        async with engine.begin() as database:
            await database.run_sync(Base.metadata.create_all)
        async with await aio_pika.connect_robust(os.environ["AMQP_URL"]) as connection:
            # The broker also confirms a message that reached no queue; on_return_raises makes that an error.
            channel = await connection.channel(publisher_confirms=True, on_return_raises=True)
            exchange, queues = await declare(channel)
            await consume(queues[name], handler)
            relaying = asyncio.create_task(relay(exchange))
            yield
            relaying.cancel()

    app = FastAPI(title=name, lifespan=lifespan)
    app.add_api_route("/metrics", read_metrics)
    return app


async def read_metrics() -> Response:
    async with transaction() as session:
        metrics.OUTBOX_BACKLOG.set(await session.scalar(select(func.count(Outbox.id))) or 0)
    return Response(generate_latest(), media_type=CONTENT_TYPE_LATEST)
