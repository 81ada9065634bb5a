"""The table `chassis_erasures`, with one row for each erasure of a user's personal data.

An erasure runs in *rounds*: the coordinating service sends a request about a `batch` of the user's sagas, and each
other service reports. Only the coordinator fills all columns. The other services record the last round that they
answered, and `erased_at`.
"""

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
    due_at: Mapped[datetime | None]  # when the next round begins
    erased_at: Mapped[datetime | None]  # when this service last erased something
    last_subject: Mapped[UUID | None]  # the highest saga id that the erasure covers; newer sagas are left out
    batch: Mapped[dict[str, Any]] = mapped_column(JSONB, default=dict)
    # Keyed by service; a value is null until that service has reported.
    reports: Mapped[dict[str, Any]] = mapped_column(JSONB, default=dict)
    waiting_for: Mapped[list[str]] = mapped_column(JSONB, default=list)
