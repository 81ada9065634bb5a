"""Tells that `chassis_intake` is still empty, without reading it.

While a report holds an old snapshot, Postgres keeps the deleted rows, and each look at the table reads them all. But
every event draws its position from a sequence, which is one page.
"""

from sqlalchemy import text

from chassis.data import Database

QUIET_POLLS = 10  # between two looks at `pg_locks`, which briefly blocks the server's lock manager

FIRST = text("SELECT position FROM chassis_intake ORDER BY position LIMIT 1")
# Another server, or a restored sequence, may reach the same number with other events. NULL before the first event.
MARK = text("""
    SELECT pg_postmaster_start_time() || ' ' || CAST(sequence AS oid) || ' ' || pg_sequence_last_value(sequence)
    FROM CAST('chassis_intake_position_seq' AS regclass) AS sequence
""")
# A writer has this lock from before it draws a position until after its commit is visible.
HAS_WRITERS = text("""
    SELECT EXISTS (
        SELECT FROM pg_locks JOIN pg_database ON database = pg_database.oid AND datname = current_database()
        WHERE relation = CAST('chassis_intake' AS regclass) AND mode = 'RowExclusiveLock')
""")


class Arrivals:
    """Remembers the state of the sequence at which the table was empty, and no transaction was writing to it."""

    def __init__(self, database: Database) -> None:
        self._database = database
        self._mark: str | None = None
        self._polls = 0  # with this mark
        self.is_idle = False

    async def poll(self) -> bool:
        """Whether events may be waiting. It never misses one that has been committed."""
        earlier, self._mark = self._mark, None  # an error leaves no mark: a crash may have reset the sequence
        [[self._mark]] = await self._database.fetch(MARK, reset=False)
        if self._mark is None or self._mark != earlier:
            self.is_idle, self._polls = False, 0
        elif not self.is_idle:
            self._polls += 1
            self.is_idle = self._polls % QUIET_POLLS == 0 and await self._is_drained()
        return not self.is_idle

    async def _is_drained(self) -> bool:
        """The locks come first: a writer that has ended by then is seen by the second statement."""
        [[has_writers]] = await self._database.fetch(HAS_WRITERS, reset=False)
        return not has_writers and not await self._database.fetch(FIRST, reset=False)
