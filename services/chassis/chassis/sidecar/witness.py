"""Notices that a sidecar's database has lost published events: by a physical restore, or by a failover.

Nothing in such a database tells it from a standby that has lost nothing. So the sidecar keeps its newest event outside,
in its memory and in the broker's marker. Before it takes events from another server process, it looks that event up.
Postgres loses only the end of its WAL, so a database that has the newest event has the earlier ones too.
"""

import time
from datetime import datetime
from functools import partial
from operator import attrgetter
from uuid import UUID

from pydantic import BaseModel
from sqlalchemy import text

from chassis.data import Database, Transaction
from chassis.messaging.publishing.marker import Marker

SAVE_SECONDS = 5.0  # a loss goes unnoticed if it is no longer than this, and the sidecar is killed too

SERVER = text("SELECT pg_postmaster_start_time()")
# One instance at a time, because the marker is invisible to the others while it is read.
LOCK = text("""
    SELECT pg_postmaster_start_time()
    FROM pg_advisory_xact_lock(hashtext('chassis_witness'), hashtext(current_schema()))
""")
# Makes the database count as restored (`restores.py`), unless it has the event or has been resumed since. The outbox
# cannot tell, because it forgets old events.
CHECK = text("""
    UPDATE chassis_origin SET table_oid = 0
    WHERE (resumed_at IS NULL OR resumed_at < :committed_at)
      AND NOT EXISTS (SELECT FROM chassis_subjects WHERE id = :subject AND version >= :sequence)
      AND NOT EXISTS (SELECT FROM chassis_intake WHERE position = :position AND committed_at = :committed_at)
""")


class Taken(BaseModel):
    """An event that has left `chassis_intake`. Other releases read it from the marker, so only add fields."""

    subject: UUID
    sequence: int
    position: int
    committed_at: datetime


class Witness:
    """Keeps the newest event of a sidecar outside its database. Without a `marker`, it checks nothing."""

    def __init__(self, database: Database) -> None:
        self.marker: Marker | None = None
        self.newest: Taken | None = None
        self._database = database
        self._saved: Taken | None = None
        self._checked: datetime | None = None
        self._due = 0.0

    def has_checked(self, server: datetime) -> bool:
        """Whether events may be taken from the Postgres server that was started at this time."""
        return self.marker is None or server == self._checked

    async def keep(self) -> None:
        """Check a new server, and save a new event if that is due. Raises the errors of the broker and the database."""
        if self.marker is not None:
            [[server]] = await self._database.fetch(SERVER, reset=False)
            if server != self._checked:
                await self._exchange(self.marker)
            elif time.monotonic() >= self._due:
                await self.save()

    async def save(self) -> None:
        if self.marker is not None and self.newest != self._saved:
            await self._exchange(self.marker)

    async def _exchange(self, marker: Marker) -> None:
        own, self._due = self.newest, time.monotonic() + SAVE_SECONDS
        async with self._database.transaction("witness", serializable=False) as transaction:
            [[server]] = await transaction.access.fetch(LOCK, {})
            is_saved = await marker.revise(partial(_check, transaction, own))
        self._checked = server
        if is_saved:
            self._saved = own


async def _check(transaction: Transaction, own: Taken | None, notes: list[bytes]) -> bytes:
    """Look up this instance's event and those in the marker. Returns the newest as the marker's next note."""
    events = [*map(Taken.model_validate_json, notes), *([own] if own else [])]
    for event in events:
        await transaction.access.fetch(CHECK, event.model_dump())
    return max(events, key=attrgetter("committed_at")).model_dump_json().encode() if events else b""
