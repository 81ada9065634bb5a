"""Lists, replays and drops parked events and effects.

A replay locks the subject's quarantine row first, as the consumer does. An event that arrives meanwhile waits for the
lock. Then it finds either the quarantine, or the subject in its new state. The last replay lifts the quarantine.
"""

from collections.abc import Sequence
from typing import Any
from uuid import UUID

from sqlalchemy import Row, text

from chassis.data import Database, ParkError, Query, Transaction
from chassis.data.database import retrying, unavailable
from chassis.data.systemic import systemic
from chassis.messaging.consuming.handling import Consumer, HandlerError, rehandle
from chassis.messaging.events import Envelope
from chassis.messaging.parked.parking import ALIKE, BEHIND, mark
from chassis.values import printable

EFFECT = "effect"  # the `source` of a parked effect

LIST = text("""
    SELECT id, source, type, subject, reason, parked_at, body FROM parked
    WHERE (CAST(:id AS uuid) IS NULL OR id = :id OR subject = :id) ORDER BY position
""")
UP_TO = text("""
    SELECT parked.id, parked.source, parked.subject, parked.reason, parked.body FROM parked
    LEFT JOIN parked AS asked ON asked.id = :id
    WHERE (CAST(:id AS uuid) IS NULL OR parked.id = :id OR parked.subject = :id
           OR (parked.subject = asked.subject AND parked.position < asked.position))
    ORDER BY parked.position
""")
LOCK = text("SELECT subject FROM quarantine WHERE subject = :subject FOR UPDATE")
REMOVE = text("DELETE FROM parked WHERE id = :id RETURNING id")
NEXT = text("SELECT id, reason FROM parked WHERE subject = :subject ORDER BY position LIMIT 1")
LIFT = text("""
    DELETE FROM quarantine WHERE subject = :subject AND NOT EXISTS (SELECT FROM parked WHERE subject = :subject)
""")
REVIVE = text("""
    UPDATE effects SET done_at = NULL, outcome = 'replayed', leased_until = NULL, due_at = now() WHERE id = :id
    RETURNING id
""")


class ReplayError(Exception):
    """Some events stay parked, with the later ones of their subjects. `failed` has the reasons by id."""

    def __init__(self, done: list[UUID], failed: dict[UUID, str]) -> None:
        named = "; ".join(f"{id_} ({reason})" for id_, reason in failed.items())
        super().__init__(f"{len(done)} replayed; these and later ones of their subjects stay parked: {named}")
        self.done = done
        self.failed = failed


async def find(query: Query | Transaction, id_: UUID | None = None) -> Sequence[Row[Any]]:
    """Parked events and effects, in sequence: all of them, one by its id, or those of a subject."""
    return (await query.execute(LIST, {"id": id_})).all()


async def replay(database: Database, consumer: Consumer, id_: UUID | None = None) -> list[UUID]:
    """Handle parked events and effects in sequence, each in its own transaction. Returns the ids.

    With the id of one event, it also replays the events that are parked before it for the same subject. If one cannot
    be handled, it stays parked with the later events of its subject, and other subjects go on. Then it raises
    `ReplayError` at the end.
    """
    async with database.query("primary") as query:
        rows = (await query.execute(UP_TO, {"id": id_})).all()
    done: list[UUID] = []
    failed: dict[UUID, str] = {}
    stuck = set()
    for row in rows:
        if (subject := row.subject or row.id) in stuck:
            continue
        try:
            replayed: bool = await retrying(database.patience_seconds)(replay_one, database, consumer, row)
            if replayed:
                done.append(row.id)
        except Exception as error:  # noqa: BLE001  no error may stop the replay of other subjects
            failed[row.id] = reason_of(error)
            stuck.add(subject)
            if unavailable(error) or systemic(error):
                break  # the others would fail, too
    if failed:
        raise ReplayError(done, failed)
    return done


async def replay_one(database: Database, consumer: Consumer, row: Row[Any]) -> bool:
    """Handle one parked row. Returns `False` if it was already replayed or dropped.

    If it was marked for `recovery`, the mark passes to the event that has waited behind it.
    """
    async with database.transaction("parking") as transaction:
        if taken := await _take(transaction, row):
            await _again(transaction, consumer, row)
            if row.reason.startswith(ALIKE):
                following = await transaction.execute(NEXT, {"subject": row.subject})
                await mark(transaction, [each.id for each in following if each.reason == BEHIND])
            await transaction.execute(LIFT, {"subject": row.subject})
    return taken


def reason_of(error: Exception) -> str:
    """Why a replay has failed, in one line."""
    cause = (error.__cause__ if isinstance(error, HandlerError) else None) or error
    return printable(f"{type(cause).__name__}: {cause}").partition("\n")[0]


async def drop(database: Database, id_: UUID) -> list[UUID]:
    """Delete what is parked under this id or subject, without handling it. Returns the ids."""
    async with database.query("primary") as query:
        rows = await find(query, id_)
    async with database.transaction("parking") as transaction:
        dropped = [row.id for row in rows if await _take(transaction, row)]
        for subject in {row.subject for row in rows}:
            await transaction.execute(LIFT, {"subject": subject})
    return dropped


async def _take(transaction: Transaction, row: Row[Any]) -> bool:
    """Lock the subject's quarantine, then delete the row. Returns `False` if the row no longer exists."""
    await transaction.execute(LOCK, {"subject": row.subject})
    return await transaction.scalar(REMOVE, {"id": row.id}) is not None


async def _again(transaction: Transaction, consumer: Consumer, row: Row[Any]) -> None:
    if row.source != EFFECT and row.subject is None:
        raise ParkError(
            "it is malformed or forged; drop it, and let the publisher republish the event if it is missing"
        )
    if row.source != EFFECT:
        await rehandle(consumer, transaction, Envelope.parse(row.body))
    elif await transaction.scalar(REVIVE, {"id": row.id}) is None:
        raise ParkError("its effect no longer exists, so it cannot be performed again")
