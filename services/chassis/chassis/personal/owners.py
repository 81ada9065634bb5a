"""Records whose rows a sidecar's events are about, because no trigger tells it when the application deletes a row.

It reads the application's tables after the events have reached the outbox, so that a lock there delays no event. At
each start it also goes through all subjects, for those that it has missed by a crash, or before the table was listed.
"""

from itertools import islice
from typing import cast
from uuid import UUID

from sqlalchemy import ColumnElement, select, text

from chassis.data import Changes, Database
from chassis.messaging.publishing.outbox import Emissions
from chassis.personal.deletions import SUBJECTS
from chassis.personal.inventory import Inventory, column_of, entity_of, subject_of
from chassis.personal.rows import has_id
from chassis.runtime import Loop
from chassis.schema.row_security import all_rows

BATCH = 500
PAUSE_SECONDS = 0.1  # between two batches of the pass through all subjects

# For a row that is `gone` already, its events may name the user.
RECORD = text("""
    INSERT INTO chassis_deleted SELECT * FROM (
        SELECT * FROM unnest(CAST(:users AS text[]), CAST(:ids AS uuid[])) AS found (link, subject)
        UNION SELECT data ->> name, subject FROM outbox, unnest(CAST(:names AS text[])) AS name
            WHERE subject = ANY(CAST(:gone AS uuid[]))) AS known
    WHERE link IS NOT NULL ORDER BY link, subject ON CONFLICT DO NOTHING
""")


class Owners:
    """Fills `chassis_deleted` for the columns in `users` whose model has an `__entity__`."""

    def __init__(self, inventory: Inventory) -> None:
        self._inventory, self._links = inventory, [*filter(entity_of, inventory.users)]
        self._emitted: set[UUID] = set()
        self._after: UUID | None = UUID(int=0)  # where the pass through all subjects continues
        self.loops = [Loop("owners", self._step, 3600)] if self._links else []

    async def open(self, database: Database) -> None:
        self._database = database.upkeep
        if self._links and self._note not in database.listeners:
            database.listeners.append(self._note)

    def _note(self, changes: Changes) -> None:
        if emissions := changes.state(Emissions).all:
            self._emitted.update(each.subject for each in emissions)
            self.loops[0].wake()

    async def _step(self) -> bool:
        if emitted := {*islice(self._emitted, BATCH)}:
            self._emitted -= emitted
            try:
                await self._record(SUBJECTS.c.id.in_(emitted))
            except Exception:
                self._emitted |= emitted
                raise
        if self._after:
            self._after = await self._record(SUBJECTS.c.id > self._after)
            self.loops[0].wake_within(PAUSE_SECONDS)
        return bool(self._emitted)

    async def _record(self, condition: ColumnElement[bool]) -> UUID | None:
        """Record the users of the first subjects that meet the condition. Returns the last of those subjects."""
        async with (
            self._database.transaction("erasures") as transaction,
            all_rows(transaction, self._inventory.tables, "SELECT") as connection,
        ):
            subjects = (await connection.execute(select(SUBJECTS).where(condition).order_by("id").limit(BATCH))).all()
            for link in self._links:
                owner, keys = column_of(link), {row.id: row.key for row in subjects if row.entity == entity_of(link)}
                key, *_ = owner.table.primary_key
                query = select(cast("ColumnElement[UUID]", subject_of(link)), owner)
                rows = await connection.execute(query.where(has_id(key, *keys.values())))
                users = {id_: None if user is None else str(user) for id_, user in rows}
                found = {"users": [*users.values()], "ids": [*users], "gone": [*keys.keys() - users]}
                names = [*self._inventory.under_all_names({owner.name: None})]
                await connection.execute(RECORD, {**found, "names": names})
        return subjects[-1].id if subjects else None
