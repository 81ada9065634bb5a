"""The table `chassis_erasures`. A participant's rows record only the last round that it has reported on."""

from datetime import datetime
from typing import Any
from uuid import UUID

from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.orm import Mapped, mapped_column

from chassis.data import Aggregate


class StoredErasure(Aggregate):
    __tablename__ = "chassis_erasures"

    user_id: Mapped[str]
    round: Mapped[int] = mapped_column(default=0)
    requested_by: Mapped[str | None]
    requested_at: Mapped[datetime | None]
    completed_at: Mapped[datetime | None]
    due_at: Mapped[datetime | None]  # of the next round
    last_subject: Mapped[UUID | None]  # the user's highest id at the request, so that new sagas do not prolong it
    batch: Mapped[dict[str, Any]] = mapped_column(JSONB, default=dict)
    reports: Mapped[dict[str, Any]] = mapped_column(JSONB, default=dict)  # by service; null until it has reported
    waiting_for: Mapped[list[str]] = mapped_column(JSONB, default=list)
