"""Detects that a table of events (`chassis_intake` or the outbox) still has none pending, without reading the table.

While a long query holds an old snapshot, Postgres keeps the rows of finished events, and each search for pending events
reads all those rows. So this module watches the table's sequence instead, which every new event advances.
"""

from sqlalchemy import TextClause, text

from chassis.data import Database

QUIET_POLLS = 10  # read `pg_locks` only every so many polls, because that briefly blocks Postgres' lock manager

# Returns the mark: the sequence's last value, or NULL before the first event. The mark includes Postgres' start time
# and the sequence's OID, because another server or a restored sequence may reach the same value with other events.
MARK = """
    SELECT pg_postmaster_start_time() || ' ' || CAST(sequence AS oid) || ' ' || pg_sequence_last_value(sequence)
    FROM CAST('{sequence}' AS regclass) AS sequence
"""
# A writer holds RowExclusiveLock from before it advances the sequence until after its commit is visible.
HAS_WRITERS = """
    SELECT EXISTS (
        SELECT FROM pg_locks JOIN pg_database ON database = pg_database.oid AND datname = current_database()
        WHERE relation = CAST('{table}' AS regclass) AND mode = 'RowExclusiveLock')
"""


class Arrivals:
    """Tracks whether a table is idle: the query `pending` found nothing, and `column`'s sequence has not moved."""

    def __init__(self, database: Database, table: str, column: str, pending: TextClause) -> None:
        self._database, self._pending = database, pending
        self._read_mark = text(MARK.format(sequence=f"{table}_{column}_seq"))
        self._has_writers = text(HAS_WRITERS.format(table=table))
        self._mark: str | None = None
        self._polls = 0  # the number of polls since the mark last changed
        self.is_idle = False

    async def poll(self) -> bool:
        """Return whether events may be pending. A newly inserted and committed event is never missed."""
        # Forget the mark if the query fails, because a crash may reset the sequence.
        earlier, self._mark = self._mark, None
        [[self._mark]] = await self._database.fetch(self._read_mark, reset=False)
        if self._mark is None or self._mark != earlier:
            self.is_idle, self._polls = False, 0
        elif not self.is_idle:
            self._polls += 1
            self.is_idle = self._polls % QUIET_POLLS == 0 and await self._is_drained()
        return not self.is_idle

    async def recheck(self) -> None:
        """Read the table even though it is idle, because an `UPDATE` may have made an old event pending again."""
        if self.is_idle and await self._database.poll(self._pending):
            self.is_idle = False

    async def _is_drained(self) -> bool:
        """Whether nothing is pending or being written. Writers are checked first, so no commit is missed in between."""
        [[has_writers]] = await self._database.fetch(self._has_writers, reset=False)
        return not has_writers and not await self._database.fetch(self._pending, reset=False)
