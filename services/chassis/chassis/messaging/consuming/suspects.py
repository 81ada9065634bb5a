"""Finds poison messages, which crash the process, by trying ever smaller groups and counting the attempts durably.

The broker's count of redeliveries is not enough: it grows for all messages that were prefetched when a process died. So
if a batch has events that were redelivered often, the attempt is counted in the database before the handlers run. If
the process dies, the same events are tried in groups of a quarter of the size, until the poison message is alone.

A poison message crashes a process twice before counting begins, and at most `len(GROUP_SIZES)` times after that. The
total is far below the broker's delivery limit. A healthy event is parked (dead-lettered) only if a process died during
each of its attempts, including two attempts with this event alone.
"""

from collections.abc import AsyncIterator, Mapping, Sequence
from contextlib import asynccontextmanager
from uuid import UUID

from sqlalchemy import text

from chassis.data import Database
from chassis.data.database import retrying
from chassis.messaging.consuming.processing import BATCH, Processor
from chassis.messaging.events import Envelope

# The group size after 0, 1, 2, ... crashed attempts. An event that has used up all sizes is parked.
GROUP_SIZES = (BATCH, BATCH // 4, BATCH // 16, 1, 1)
POISON_REASON = f"{len(GROUP_SIZES)} attempts did not end, the last two with this event alone: it may kill its process"

TRIES = text("SELECT id, tries FROM suspects WHERE id = ANY(CAST(:ids AS uuid[]))")
COUNT = text("""
    INSERT INTO suspects (id) SELECT id FROM unnest(CAST(:ids AS uuid[])) AS id ORDER BY id
    ON CONFLICT (id) DO UPDATE SET tries = suspects.tries + 1, tried_at = now()
""")
UNCOUNT = text("""
    WITH survived AS (SELECT id FROM suspects WHERE id = ANY(CAST(:ids AS uuid[])) ORDER BY id FOR UPDATE)
    UPDATE suspects SET tries = greatest(0, tries - 1) FROM survived WHERE suspects.id = survived.id
""")


async def try_first(processor: Processor, database: Database, envelopes: Sequence[Envelope]) -> int:
    """Handle or park the first events, as many as may share a transaction. Returns their number.

    Counting the attempt costs one more transaction with two statements. Raises as `Processor.process` does.
    """
    async with counted(database, envelopes) as group:
        if not group:
            await processor.park(envelopes[0], POISON_REASON)
            return 1
        await processor.process(group)
        return len(group)


@asynccontextmanager
async def counted(database: Database, envelopes: Sequence[Envelope]) -> AsyncIterator[Sequence[Envelope]]:
    """Count an attempt at the first events, and yield those events. Yields none if the first has no attempts left.

    If the block raises, the attempt is not counted, because the process has survived it.
    """
    group: Sequence[Envelope] = await retrying(database.patience_seconds)(_count_first, database, envelopes)
    try:
        yield group
    except Exception:
        async for attempt in retrying(database.patience_seconds):
            with attempt:
                async with database.transaction("parking", serializable=False) as transaction:
                    await transaction.execute(UNCOUNT, _ids(group))
        raise


async def _count_first(database: Database, envelopes: Sequence[Envelope]) -> Sequence[Envelope]:
    """Count an attempt at the next group of events. Returns the group; empty if the first event is to be parked."""
    async with database.transaction("parking", serializable=False) as transaction:
        tries = {row.id: row.tries for row in await transaction.execute(TRIES, _ids(envelopes))}
        group = envelopes[: first_group([envelope.id for envelope in envelopes], tries)]
        if group:
            await transaction.execute(COUNT, _ids(group))
    return group


def first_group(ids: Sequence[UUID], tries: Mapping[UUID, int]) -> int:
    """Return how many of the first events may be tried together. The event with the most attempts sets the limit."""
    limit = BATCH
    for position, id_ in enumerate(ids):
        tried = tries.get(id_, 0)
        limit = min(limit, GROUP_SIZES[tried] if tried < len(GROUP_SIZES) else 0)
        if position >= limit:
            return position
    return len(ids)


def _ids(envelopes: Sequence[Envelope]) -> dict[str, list[UUID]]:
    return {"ids": sorted({envelope.id for envelope in envelopes})}
