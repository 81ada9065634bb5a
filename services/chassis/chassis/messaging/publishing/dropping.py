"""Deletes events that the broker has rejected, so that later events of the same subject are published.

A subject is an aggregate's id. After a rejection, the subject is listed in `outbox_blocked`, and its later events wait.
"""

from collections.abc import Sequence
from typing import Any
from uuid import UUID

from sqlalchemy import Row, text

from chassis.data import Database
from chassis.messaging.publishing.locks import AWAIT_PASSES

# A blocked subject's first unpublished event is the rejected one. `IS TRUE` keeps the planner from reading the whole
# index of unpublished events for each subject.
REJECTED = text("""
    SELECT event.id, event.type, blocked.subject, blocked.reason FROM outbox_blocked AS blocked, LATERAL (
        SELECT id, type, seq FROM outbox WHERE outbox.subject = blocked.subject AND (published_at IS NULL) IS TRUE
        ORDER BY seq LIMIT 1) AS event
    WHERE CAST(:id AS uuid) IN (event.id, blocked.subject) OR event.type = :type
    ORDER BY event.seq
""")
DROP = text("""
    WITH dropped AS (DELETE FROM outbox WHERE id = ANY(CAST(:ids AS uuid[])))
    DELETE FROM outbox_blocked WHERE subject = ANY(CAST(:subjects AS uuid[]))
""")


async def drop(
    database: Database, *, id_: UUID | None = None, type_: str | None = None, dry_run: bool = False
) -> Sequence[Row[Any]]:
    """Delete the rejected event with this id or subject, or all of this type. Returns the events and the reasons.

    Only the first event of a blocked subject is deleted, whatever the reason for the block is.
    """
    chosen = {"id": id_, "type": type_}
    if dry_run:
        return await database.fetch(REJECTED, chosen)
    async for attempt in database.retrying():
        with attempt:
            async with database.transaction("parking", serializable=False) as transaction:
                await transaction.access.fetch(AWAIT_PASSES, {})
                rows = await transaction.access.fetch(REJECTED, chosen)
                keys = {"ids": [row.id for row in rows], "subjects": [row.subject for row in rows]}
                await transaction.access.fetch(DROP, keys)
    return rows
