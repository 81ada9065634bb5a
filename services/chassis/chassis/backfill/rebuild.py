"""Empties a read model, and replays events into it without the events, effects and timers of their handlers."""

import re
from collections.abc import Collection, Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import text

from chassis.backfill.options import BackfillError
from chassis.data import Database, Transaction
from chassis.data.isolation import Progress, isolating
from chassis.messaging import spans
from chassis.messaging.consuming import inbox
from chassis.messaging.consuming.handling import Consumer, rehandle
from chassis.messaging.events import Envelope
from chassis.messaging.parked.parking import described
from chassis.schema.tables import TABLES

CHASSIS_TABLES = {*re.findall(r"CREATE TABLE (\w+)", TABLES), "timers", "applied_migrations", "alembic_version"}
# From the catalogue, because a handler may write a table that has no model. The names are quoted where necessary.
ALL_TABLES = text("""
    SELECT CAST(CAST(oid AS regclass) AS text) AS name FROM pg_class
    WHERE relkind IN ('r', 'p') AND NOT relispartition AND relname !~ '^chassis_'
      AND CAST(CAST(relnamespace AS regnamespace) AS text) !~ '^(pg_|information_schema$)'
      AND NOT EXISTS (SELECT FROM pg_depend WHERE objid = pg_class.oid AND deptype = 'e')  -- an extension's own
    ORDER BY 1
""")
OTHER_WRITERS = text("""
    SELECT 'commands' WHERE EXISTS (SELECT FROM idempotency WHERE route <> 'relay')
                         OR EXISTS (SELECT FROM outbox WHERE causation_id IS NULL)
    UNION ALL SELECT 'effects' WHERE EXISTS (SELECT FROM effects)
    UNION ALL SELECT 'timers' WHERE to_regclass('timers') IS NOT NULL
    UNION ALL SELECT 'webhooks' WHERE EXISTS (SELECT FROM inbox WHERE source ^@ 'webhook:')
""")
OPEN_EFFECT = text("SELECT kind FROM effects WHERE open LIMIT 1")
FORGET = text("DELETE FROM inbox WHERE id = ANY(CAST(:ids AS uuid[])) AND handled_at < :emptied_at")


async def tables_of(database: Database, keep: Collection[str]) -> list[str]:
    """The service's own tables, except for these. Raises `BackfillError` for an unknown one, or if none is left."""
    tables = [row.name for row in await database.fetch(ALL_TABLES) if row.name not in CHASSIS_TABLES]
    if not set(keep) < set(tables):
        raise BackfillError(f"--keep: name some of the tables {', '.join(tables)}, but not all")
    return [table for table in tables if table not in keep]


async def other_writers(database: Database) -> list[str]:
    """What may have written the tables besides event handlers, as far as it has left traces."""
    return [row[0] for row in await database.fetch(OTHER_WRITERS)]


async def empty(transaction: Transaction, tables: Sequence[str]) -> None:
    """One statement deletes all rows, so that foreign keys hold. A service's role may not truncate."""
    if pending := await transaction.access.fetch(OPEN_EFFECT, {}):
        raise BackfillError(f"an effect {pending[0].kind} is pending, and needs its row: repeat this when it has ended")
    deletions = ", ".join(f"emptied_{n} AS (DELETE FROM {table})" for n, table in enumerate(tables))  # noqa: S608  quoted by Postgres
    await transaction.execute(text(f"WITH {deletions} SELECT 1"))


async def replay(
    database: Database, consumer: Consumer, envelopes: Sequence[Envelope], emptied_at: datetime, skip: Collection[UUID]
) -> None:
    """Handle each event once after `emptied_at`. Its inbox row is replaced, so a redelivery stays a duplicate.

    Raises `BackfillError` at the first event that fails. It is not parked, because a retry would repeat its effects.
    """

    async def commit(batch: Sequence[Envelope], progress: Progress) -> None:
        async with database.transaction("consumer") as transaction:
            transaction.is_replay = True
            await transaction.access.fetch(FORGET, {"ids": [each.id for each in batch], "emptied_at": emptied_at})
            due = (await inbox.record(transaction, batch)).fresh.difference(skip)
            events = {position: each for position, each in enumerate(batch) if each.id in due}
            await rehandle(consumer, transaction, events, progress, spans.NO_BATCH)

    async def stop(event: Envelope, error: Exception) -> None:
        reason = described(error).partition("\n")[0]
        raise BackfillError(
            f"{event.type} of {event.subject} has failed ({reason}): correct the handler, or add --skip {event.id}"
        )

    await isolating(envelopes, commit, stop, outage_seconds=database.patience_seconds)
