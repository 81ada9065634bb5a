"""Lists, replays and drops parked (dead-lettered) events and effects (durable jobs).

While an event is parked, its subject (the aggregate's id) is *quarantined*: later events of that subject are parked
too. Replaying the subject's last parked event lifts the quarantine.

A replay locks the quarantine row only after the handler has run, so that a slow handler does not block the consumer. A
new event that arrives before the lock is taken is parked. An event that arrives later waits for the lock, and is then
parked if the quarantine remains, or else handled.
"""

from collections.abc import Collection, Sequence
from operator import attrgetter
from typing import Any
from uuid import UUID

from sqlalchemy import Row, text

from chassis.data import Database, ParkError, Query, Transaction
from chassis.data.database import retrying, unavailable
from chassis.data.errors import lock_timed_out
from chassis.data.isolation import Progress
from chassis.messaging import spans
from chassis.messaging.consuming import inbox
from chassis.messaging.consuming.handling import Consumer, rehandle
from chassis.messaging.events import Envelope
from chassis.messaging.parked.parking import described
from chassis.runtime.contexts import in_own_context

EFFECT = "effect"  # the `source` of a parked effect
LOCK_SECONDS = 5.0  # how long a replay waits for a row lock; no other event shares its transaction and waits too

LIST = text("""
    SELECT id, source, type, subject, reason, parked_at, body FROM parked
    WHERE (CAST(:id AS uuid) IS NULL OR id = :id OR subject = :id) ORDER BY position
""")
UP_TO = text("""
    SELECT parked.id, parked.source, parked.type, parked.subject, parked.reason, parked.parked_at, parked.body
    FROM parked LEFT JOIN parked AS asked ON asked.id = :id
    WHERE (CAST(:id AS uuid) IS NULL OR parked.id = :id OR parked.subject = :id
           OR (parked.subject = asked.subject AND parked.position < asked.position))
    ORDER BY parked.position
""")
TAKE = text("""
    DELETE FROM parked WHERE id = ANY(CAST(:ids AS uuid[])) AND NOT EXISTS (
        SELECT FROM parked AS earlier WHERE earlier.subject = parked.subject AND earlier.position < parked.position
          AND earlier.id <> ALL(CAST(:ids AS uuid[])))
    RETURNING id
""")
DROP = text("DELETE FROM parked WHERE id = :id OR subject = :id RETURNING id, subject, position")
# Marks dropped events in the inbox, so that a rebuild (`chassis.backfill`) does not treat them as handled.
MARK_DROPPED = text("UPDATE inbox SET source = source || '/dropped' WHERE id = ANY(CAST(:ids AS uuid[]))")
LIFT = text("""
    DELETE FROM quarantine WHERE subject = ANY(CAST(:subjects AS uuid[]))
      AND NOT EXISTS (SELECT FROM parked WHERE parked.subject = quarantine.subject)
""")
REVIVE = text("""
    UPDATE effects SET done_at = NULL, outcome = 'replayed', leased_until = NULL, due_at = now() WHERE id = :id
    RETURNING id
""")


class ReplayError(Exception):
    """Some events stay parked, as do later events of the same subjects. `failed` maps ids to reasons."""

    def __init__(self, done: list[UUID], failed: dict[UUID, str]) -> None:
        named = "; ".join(f"{id_} ({reason})" for id_, reason in failed.items())
        super().__init__(f"{len(done)} replayed; these and later ones of their subjects stay parked: {named}")
        self.done = done
        self.failed = failed


async def find(query: Query | Transaction, id_: UUID | None = None) -> Sequence[Row[Any]]:
    """Return parked events and effects in order: all of them, one by its id, or those of a subject."""
    return (await query.execute(LIST, {"id": id_})).all()


async def to_replay(query: Query, id_: UUID | None = None) -> Sequence[Row[Any]]:
    """Return the rows that `replay` would handle: what `find` returns, and earlier rows of the same subject."""
    return (await query.execute(UP_TO, {"id": id_})).all()


async def replay(database: Database, consumer: Consumer, id_: UUID | None = None) -> list[UUID]:
    """Handle parked events and effects in order, each in its own transaction. Returns the ids.

    With the id of one event, the earlier parked events of the same subject are replayed first. If an event cannot
    be handled, it stays parked with the later events of its subject, and other subjects continue. `ReplayError` is then
    raised at the end.
    """
    async with database.query("primary") as query:
        rows = await to_replay(query, id_)
    done: list[UUID] = []
    failed: dict[UUID, str] = {}
    stuck = set()
    for row in rows:
        if (subject := row.subject or row.id) in stuck:
            continue
        try:
            replayed: bool = await in_own_context(
                retrying(database.patience_seconds)(_replay_one, database, consumer, row)
            )
            if replayed:
                done.append(row.id)
        except Exception as error:  # noqa: BLE001  no error may stop the replay of other subjects
            failed[row.id] = described(error).partition("\n")[0]
            stuck.add(subject)
            if unavailable(error) and not lock_timed_out(error):
                break  # the database is unavailable, so the remaining rows would fail too
    if failed:
        raise ReplayError(done, failed)
    return done


async def _replay_one(database: Database, consumer: Consumer, row: Row[Any]) -> bool:
    """Handle one parked row. Returns `False` if it was already replayed or dropped."""
    async with database.transaction("parking") as transaction:
        if taken := bool(await take(transaction, [row.id])):
            await _handle_parked(transaction, consumer, row)
            await lift(transaction, [row.subject])
    return taken


async def drop(database: Database, id_: UUID) -> list[UUID]:
    """Delete what is parked under this id or subject, without handling it. Returns the ids."""
    async with database.transaction("parking") as transaction:
        rows = sorted(await transaction.execute(DROP, {"id": id_}), key=attrgetter("position"))
        genuine = [row.id for row in rows if row.subject]  # skip forged events (no subject): they may reuse a real id
        await transaction.access.fetch(MARK_DROPPED, {"ids": genuine})
        await lift(transaction, {row.subject for row in rows})
    return [row.id for row in rows]


async def take(transaction: Transaction, ids: Sequence[UUID]) -> set[UUID]:
    """Delete these parked rows, in order to handle them. Returns their ids.

    A row is left out if it is gone, or if an earlier row of its subject stays parked.
    """
    return {row.id for row in await transaction.access.fetch(TAKE, {"ids": ids})}


async def lift(transaction: Transaction, subjects: Collection[UUID]) -> None:
    """End the quarantine of each of these subjects that has nothing parked any more."""
    await inbox.lock_quarantined(transaction, subjects)
    await transaction.access.fetch(LIFT, {"subjects": list(subjects)})


async def _handle_parked(transaction: Transaction, consumer: Consumer, row: Row[Any]) -> None:
    if row.source != EFFECT and row.subject is None:
        raise ParkError(
            "it is malformed or forged; drop it, and let the publisher republish the event if it is missing"
        )
    if row.source != EFFECT:
        envelope = Envelope.parse(row.body)
        with spans.processing(consumer.contract, [envelope]) as batch:
            await rehandle(consumer, transaction, {0: envelope}, Progress(LOCK_SECONDS), batch)
    elif await transaction.scalar(REVIVE, {"id": row.id}) is None:
        raise ParkError("its effect no longer exists, so it cannot be performed again")
