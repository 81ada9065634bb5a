"""The table `timers`. Only a service that uses timers has it, and `quicksand new-migration` adds it."""

from datetime import datetime
from typing import Any
from uuid import UUID

from sqlalchemy import Index
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.orm import Mapped, mapped_column

from chassis.data import Base


class StoredTimer(Base):
    """A timer that has not fired. Never change this table: each service's own migrations have created a copy."""

    __tablename__ = "timers"
    __table_args__ = (Index("timers_next", "kind", "next_attempt_at"), Index("timers_due", "due_at"))

    aggregate_id: Mapped[UUID] = mapped_column(primary_key=True)
    kind: Mapped[str] = mapped_column(primary_key=True)
    payload: Mapped[dict[str, Any]] = mapped_column(JSONB)
    correlation_id: Mapped[UUID]
    traceparent: Mapped[str | None]
    due_at: Mapped[datetime]
    next_attempt_at: Mapped[datetime]
    error: Mapped[str | None]  # why the last attempt failed
