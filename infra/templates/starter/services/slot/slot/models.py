"""Slots and their holds, as ordinary SQLAlchemy models."""

from decimal import Decimal
from enum import Enum

from sqlalchemy import ForeignKey, Numeric
from sqlalchemy.orm import Mapped, WriteOnlyMapped, mapped_column, relationship

from chassis.data import Aggregate, Base

SLOT_HOURS = Decimal("1.00")


class HoldStatus(Enum):
    """The state of a hold. Postgres stores the members' names, in an enum type."""

    HELD = "held"
    REFUSED = "refused"
    RELEASED = "released"


class Slot(Base):
    """An hour that bookings share. Its row is created by the first request for it."""

    __tablename__ = "slots"

    name: Mapped[str] = mapped_column(primary_key=True)
    free_hours: Mapped[Decimal] = mapped_column(Numeric(3, 2), default=SLOT_HOURS)
    holds: WriteOnlyMapped[Hold] = relationship()  # never loaded as a whole: a popular slot has many


class Hold(Aggregate):
    """The result of one booking's request for a slot, under the booking's `id`. As an aggregate, it can emit events."""

    __tablename__ = "holds"

    slot: Mapped[str] = mapped_column(ForeignKey("slots.name"), index=True)
    hours: Mapped[Decimal] = mapped_column(Numeric(3, 2))
    status: Mapped[HoldStatus]
