"""One handler per event, written with SQLAlchemy's session. The chassis drops duplicates, and commits.

The events of one booking arrive in order. Other instances may handle other bookings of the same slot at the same time.
"""

from sqlalchemy.dialects.postgresql import insert

from chassis.data import Transaction
from chassis.messaging import Consumer, Event, emit
from slot.events import (
    CONTRACT,
    BookingCancelled,
    BookingExpired,
    BookingRequested,
    SlotHeld,
    SlotRefused,
    SlotReleased,
)
from slot.models import Hold, HoldStatus, Slot

consumer = Consumer(CONTRACT, Hold, timeout_seconds=1)


@consumer.on(BookingRequested)
async def hold_slot(event: BookingRequested, transaction: Transaction) -> None:
    session = transaction.session
    await session.execute(insert(Slot).values(name=event.slot).on_conflict_do_nothing())  # a lock needs a row
    slot = await session.get_one(Slot, event.slot, with_for_update=True)
    hold = Hold(id=event.subject, slot=slot.name, hours=event.hours)
    slot.holds.add(hold)
    if hold.hours <= slot.free_hours:
        slot.free_hours -= hold.hours
        hold.status = HoldStatus.HELD
        emit(transaction, hold, SlotHeld.of(hold))
    else:
        hold.status = HoldStatus.REFUSED
        emit(transaction, hold, SlotRefused.of(hold))


@consumer.on(BookingCancelled, BookingExpired)
async def release_slot(event: Event, transaction: Transaction) -> None:
    """The saga's compensation: it undoes `hold_slot`."""
    session = transaction.session
    hold = await session.get_one(Hold, event.subject, with_for_update=True)
    if hold.status is HoldStatus.HELD:
        slot = await session.get_one(Slot, hold.slot, with_for_update=True)
        slot.free_hours += hold.hours
        hold.status = HoldStatus.RELEASED
        emit(transaction, hold, SlotReleased.of(hold))
