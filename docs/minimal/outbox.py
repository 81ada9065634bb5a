"""Transactional outbox: an event commits with the change that it reports, and is then published at least once."""

import asyncio
import logging
from contextlib import suppress

from aio_pika.abc import AbstractExchange
from sqlalchemy import BigInteger, select
from sqlalchemy.event import listen
from sqlalchemy.ext.asyncio import AsyncSession
from sqlalchemy.orm import Mapped, mapped_column

from .broker import publish
from .database import Base, transaction
from .events import Event

BATCH_SIZE = 100
POLL_SECONDS = 1

log = logging.getLogger(__name__)
committed = asyncio.Event()  # wakes the relay before its next poll


class Outbox(Base):
    __tablename__ = "outbox"
    id: Mapped[int] = mapped_column(BigInteger, primary_key=True)
    routing_key: Mapped[str]
    body: Mapped[str]


def emit(session: AsyncSession, event: Event) -> None:
    """Add the event to the caller's transaction."""
    session.add(Outbox(routing_key=type(event).__name__, body=event.model_dump_json()))
    listen(session.sync_session, "after_commit", lambda _: committed.set())


async def relay(exchange: AbstractExchange) -> None:
    """Publish the outbox until cancelled. Several instances can do so at once."""
    while True:
        committed.clear()
        try:
            if await publish_batch(exchange) == BATCH_SIZE:
                continue
        except Exception:
            log.exception("The outbox was not published; retrying")
            await asyncio.sleep(POLL_SECONDS)
        with suppress(TimeoutError):
            async with asyncio.timeout(POLL_SECONDS):
                await committed.wait()


async def publish_batch(exchange: AbstractExchange) -> int:
    """Publish the oldest events, and delete those that the broker has confirmed. Returns their number."""
    oldest = select(Outbox).order_by(Outbox.id).limit(BATCH_SIZE).with_for_update(skip_locked=True)
    async with transaction() as session:
        rows = (await session.scalars(oldest)).all()
        publishing = [publish(exchange, row.routing_key, row.body.encode()) for row in rows]
        errors = await asyncio.gather(*publishing, return_exceptions=True)
        for row, error in zip(rows, errors, strict=True):
            if error is None:
                await session.delete(row)
    if failures := [type(error).__name__ for error in errors if error is not None]:
        log.warning("%d events were not confirmed (%s); retrying", len(failures), failures[0])
    return errors.count(None)
