"""Detects that `chassis_intake` or the outbox still has no pending event, without reading the table.

While a long query holds an old snapshot, Postgres keeps the rows of finished events, and each search for pending ones
reads them all. But every new event draws a number from a sequence, which is cheap to read.
"""

from sqlalchemy import TextClause, text

from chassis.data import Database

QUIET_POLLS = 10  # polls between two reads of `pg_locks`, which briefly blocks the server's lock manager

# Returns the sequence's state, or NULL before the first event. It includes the server's start time and the sequence's
# OID, because another server or a restored sequence may reach the same number with other events.
MARK = """
    SELECT pg_postmaster_start_time() || ' ' || CAST(sequence AS oid) || ' ' || pg_sequence_last_value(sequence)
    FROM CAST('{sequence}' AS regclass) AS sequence
"""
# A writer has this lock from before it draws a number until after its commit is visible.
HAS_WRITERS = """
    SELECT EXISTS (
        SELECT FROM pg_locks JOIN pg_database ON database = pg_database.oid AND datname = current_database()
        WHERE relation = CAST('{table}' AS regclass) AND mode = 'RowExclusiveLock')
"""


class Arrivals:
    """Remembers the value of a table's identity `column` at which nothing was `pending` or being written."""

    def __init__(self, database: Database, table: str, column: str, pending: TextClause) -> None:
        self._database, self._pending = database, pending
        self._read_mark = text(MARK.format(sequence=f"{table}_{column}_seq"))
        self._has_writers = text(HAS_WRITERS.format(table=table))
        self._mark: str | None = None
        self._polls = 0  # with this mark
        self.is_idle = False

    async def poll(self) -> bool:
        """Whether events may be pending. It never misses one that has been inserted and committed."""
        earlier, self._mark = self._mark, None  # an error leaves no mark: a crash may have reset the sequence
        [[self._mark]] = await self._database.fetch(self._read_mark, reset=False)
        if self._mark is None or self._mark != earlier:
            self.is_idle, self._polls = False, 0
        elif not self.is_idle:
            self._polls += 1
            self.is_idle = self._polls % QUIET_POLLS == 0 and await self._is_drained()
        return not self.is_idle

    async def recheck(self) -> None:
        """Read the table, for an old event that an `UPDATE` has made pending again."""
        if self.is_idle and await self._database.poll(self._pending):
            self.is_idle = False

    async def _is_drained(self) -> bool:
        """Whether nothing is pending. Locks are checked first, so the second query sees writers that have ended."""
        [[has_writers]] = await self._database.fetch(self._has_writers, reset=False)
        return not has_writers and not await self._database.fetch(self._pending, reset=False)
