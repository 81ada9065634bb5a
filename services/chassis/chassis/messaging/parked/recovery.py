"""Replays by itself the events that were parked in a streak of like failures (`chassis.messaging.consuming.streaks`).

They are marked in the database, so that any instance replays them, also after a restart with corrected code. Each stays
parked, and is counted as such, until it is handled.

An event that fails before and after another one of its type was handled is poisonous itself. It loses its mark, and
waits for a person. Effects are never marked, because their replay repeats a call.
"""

from typing import Any
from uuid import UUID

from sqlalchemy import Row, text

from chassis.data import Database
from chassis.data.systemic import systemic
from chassis.messaging.consuming.handling import Consumer
from chassis.messaging.consuming.processing import HOPELESS, undecided
from chassis.messaging.consuming.streaks import StreakError, Streaks
from chassis.messaging.consuming.suspects import LETHAL, counted
from chassis.messaging.events import Envelope
from chassis.messaging.parked.parking import ALIKE
from chassis.messaging.parked.replaying import reason_of, replay_one
from chassis.runtime import Loop
from chassis.telemetry import get_logger

INTERVAL_SECONDS = 5.0
BATCH = 100
MAX_FAILURES = 3  # in a step: then the fault seems to last

# The first event of each subject only. In random sequence, so that poisonous ones cannot keep others from their turn.
MARKED = text("""
    SELECT id, source, type, subject, reason, body FROM parked
    WHERE starts_with(reason, :mark) AND NOT EXISTS (
        SELECT FROM parked AS earlier WHERE earlier.subject = parked.subject AND earlier.position < parked.position)
    ORDER BY random() LIMIT :batch
""")
UNMARK = text("UPDATE parked SET reason = :reason WHERE id = :id")


class Recovery:
    """Tries marked events again and again."""

    def __init__(self, consumer: Consumer, database: Database, streaks: Streaks) -> None:
        self._consumer = consumer
        self._database = database
        self._streaks = streaks
        self._failed: dict[UUID, int] = {}  # for each event: `Streaks.handled` of its type at its last failure
        self.loop = Loop("recovery of parked events", self.step, INTERVAL_SECONDS)

    async def step(self) -> bool:
        """Try some of the marked events. Returns whether any was handled, so that more may follow at once."""
        async with self._database.query("primary") as query:
            rows = (await query.execute(MARKED, {"mark": ALIKE, "batch": BATCH})).all()
        if not rows:
            self._failed.clear()
            if (fault := self._database.faults["consumer"]).cause == StreakError.cause:
                fault.end()
        results: list[bool] = []
        for row in rows:
            results.append(await self._try(row))
            if results.count(False) == MAX_FAILURES:
                break
        return any(results)

    async def _try(self, row: Row[Any]) -> bool:
        """Whether this event is handled now. Raises if the database is unavailable."""
        try:
            async with counted(self._database, [Envelope.parse(row.body)]) as allowed:
                if not allowed:
                    await self._leave_to_a_person(row, LETHAL)
                    return False
                if await replay_one(self._database, self._consumer, row):
                    self._streaks.succeeded([row.type])
                    get_logger().info("replayed", parked_id=row.id, type=row.type, subject=row.subject)
                return True
        except Exception as error:
            if not undecided(error):
                await self._judge(row, error)
            elif not systemic(error):
                raise
            return False

    async def _judge(self, row: Row[Any], error: Exception) -> None:
        handled = self._streaks.handled[row.type]
        if isinstance(error.__cause__ or error, HOPELESS) or handled > self._failed.get(row.id, handled):
            await self._leave_to_a_person(row, reason_of(error))
        self._failed[row.id] = handled

    async def _leave_to_a_person(self, row: Row[Any], reason: str) -> None:
        async with self._database.transaction("parking") as transaction:
            await transaction.execute(UNMARK, {"id": row.id, "reason": reason})
        get_logger().error("stays parked", reason=reason, parked_id=row.id, type=row.type, subject=row.subject)
