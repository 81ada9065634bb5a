"""Reads the publishers' outboxes as one stream of past events for a backfill, in constant memory."""

from collections import deque
from collections.abc import AsyncIterator, Mapping, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from datetime import datetime
from typing import Any

from sqlalchemy import Row, text
from sqlalchemy.ext.asyncio import AsyncConnection

from chassis.data import Database
from chassis.data.ids import first_id
from chassis.messaging.consuming.processing import BATCH
from chassis.messaging.events import Contract
from chassis.messaging.publishing import invalid
from chassis.messaging.publishing.barrier import pass_barrier
from chassis.schema.tables import INBOX_RETENTION_DAYS, OUTBOX_RETENTION_DAYS

# An event's id has the time of its first cause, and retention goes by that. But an event that was created since this
# time is in the inbox if it was handled, however old its id is.
REMEMBERED = f"now() - interval '{INBOX_RETENTION_DAYS - 1} days'"
# Only `seq` gives the sequence of a subject's (an aggregate's) events, and `seq` has no index. So use a held cursor,
# which sorts once and keeps no snapshot or lock. Include unpublished events, because subscribers may handle an event
# before the relay flags it as published. As in the relay, an invalid event blocks the later events of its subject.
DECLARE = f"""
    DECLARE history SCROLL CURSOR WITH HOLD FOR
    SELECT CAST(:source AS text) AS source, id, shard AS partition, type, subject, sequence, CAST(data AS text) AS data,
           correlation_id, causation_id, traceparent, created_at, created_at >= {REMEMBERED} AS is_recent
    FROM outbox WHERE (id >= CAST(:first AS uuid) OR created_at >= greatest(CAST(:since AS timestamptz), {REMEMBERED}))
      AND type = ANY(CAST(:types AS text[])) AND (seq >= CAST((
        SELECT jsonb_object_agg(subject, seq ORDER BY seq DESC) FROM outbox  -- each subject's first invalid event
        WHERE published_at IS NULL AND data ? '{invalid.FIELD}') -> CAST(subject AS text) AS bigint)) IS NOT TRUE
    ORDER BY seq
"""  # noqa: S608  a constant
# The outbox and inbox have one table per day. Return the midnight after the newest day whose table is missing. Look for
# the tables, because the retention setting may have been raised since a drop. Search back to the day of the first
# migration, or for the inbox to the day before, because the inbox may hold events that were published on that day.
COMPLETE_SINCE = text("""
    SELECT CAST(max(current_date - age) + 1 AS timestamp) AT TIME ZONE 'UTC'
    FROM generate_series(CAST(:days AS int) + 1, current_date + CAST(:parent = 'inbox' AS int)
                         - (SELECT CAST(min(applied_at) AS date) FROM applied_migrations)) AS age
    WHERE to_regclass(:parent || to_char(current_date - age, '_YYYYMMDD')) IS NULL
""")
LEAST_DAYS = {"outbox": OUTBOX_RETENTION_DAYS, "inbox": INBOX_RETENTION_DAYS}


async def complete_since(database: Database, table: str) -> datetime | None:
    """Return the time since which the outbox or inbox is complete, or `None` if retention has dropped nothing."""
    [row] = await database.fetch(COMPLETE_SINCE, {"parent": table, "days": LEAST_DAYS[table]})
    since: datetime | None = row[0]
    return since


class History:
    """The events that had been committed to the outboxes when the cursors were opened. They can be read repeatedly."""

    def __init__(self, cursors: Sequence[AsyncConnection]) -> None:
        self._cursors = cursors

    async def batches(self) -> AsyncIterator[list[Row[Any]]]:
        """Yield each publisher's events in order. The publishers are merged by the events' times."""
        ahead = {}
        for cursor in self._cursors:
            await cursor.exec_driver_sql("MOVE ABSOLUTE 0 IN history")
            ahead[cursor] = await _fetch(cursor)
        batch = []
        while left := [cursor for cursor, rows in ahead.items() if rows]:
            cursor = min(left, key=lambda each: (ahead[each][0].created_at, ahead[each][0].id))
            batch.append(ahead[cursor].popleft())
            if not ahead[cursor]:
                ahead[cursor] = await _fetch(cursor)
            if len(batch) == BATCH or not any(ahead.values()):
                yield batch
                batch = []


async def _fetch(cursor: AsyncConnection) -> deque[Row[Any]]:
    return deque(await cursor.exec_driver_sql(f"FETCH {BATCH} FROM history"))


@asynccontextmanager
async def opened(
    subscriber: Contract, publishers: Mapping[str, Database], since: datetime | None
) -> AsyncIterator[History]:
    """Open the subscriber's history, once the standbys have all its events. Raises `StandbyTimeoutError`."""
    async with AsyncExitStack() as stack:
        cursors = []
        for source, database in publishers.items():
            connection = await stack.enter_async_context(database.engines["primary"].connect())
            stack.push_async_callback(connection.invalidate)  # close the session, which also ends the cursor
            types = [type_ for type_, vhost in subscriber.homes.items() if subscriber.owner(vhost) == source]
            values = {"source": source, "first": first_id(since), "since": since, "types": types}
            await connection.execute(text(DECLARE), values)
            # The commit runs the cursor's sort, which can be slow. Do it before the wait for the standby, which has a
            # timeout.
            await connection.commit()
            async with connection.begin():
                await pass_barrier(connection)
            cursors.append(await connection.execution_options(isolation_level="AUTOCOMMIT"))
        yield History(cursors)
