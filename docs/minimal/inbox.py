"""Inbox: however often an event is delivered, its handler's changes commit once."""

from collections.abc import Awaitable, Callable
from typing import Any
from uuid import UUID

from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.ext.asyncio import AsyncSession
from sqlalchemy.orm import Mapped, mapped_column

from .database import Base, transaction
from .events import Event

Handler = Callable[[AsyncSession, Any], Awaitable[None]]


class Inbox(Base):
    __tablename__ = "inbox"
    id: Mapped[UUID] = mapped_column(primary_key=True)


async def handle_once(handler: Handler, event: Event) -> None:
    """A concurrent duplicate waits at the INSERT, and is handled only if the first transaction rolls back."""
    async with transaction() as session:
        is_new = await session.scalar(insert(Inbox).values(id=event.id).on_conflict_do_nothing().returning(Inbox.id))
        if is_new:
            await handler(session, event)
