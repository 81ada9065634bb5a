"""Empties a read model and replays events into it, suppressing the events, effects and timers that handlers emit."""

from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from datetime import datetime
from typing import Any

from sqlalchemy import Row, text
from sqlalchemy.ext.asyncio import AsyncConnection

from chassis.backfill.options import BackfillError
from chassis.data import Database, Transaction
from chassis.data.isolation import Progress, isolating
from chassis.messaging import spans
from chassis.messaging.consuming import inbox
from chassis.messaging.consuming.handling import Consumer, rehandle
from chassis.messaging.events import Contract, Envelope, MalformedEventError, read
from chassis.messaging.parked.parking import described
from chassis.messaging.publishing.message import body_of
from chassis.schema.catalog import ALL_TABLES, CHASSIS_TABLES
from chassis.schema.row_security import HiddenRowsError, all_rows

OTHER_WRITERS = text("""
    SELECT 'commands' WHERE EXISTS (SELECT FROM idempotency WHERE route <> 'relay')
                         OR EXISTS (SELECT FROM outbox WHERE causation_id IS NULL)
    UNION ALL SELECT 'effects' WHERE EXISTS (SELECT FROM effects)
    UNION ALL SELECT 'timers' WHERE to_regclass('timers') IS NOT NULL
    UNION ALL SELECT 'webhooks' WHERE EXISTS (SELECT FROM inbox WHERE source ^@ 'webhook:')
""")
UNFINISHED_EFFECT = text("""
    SELECT kind FROM effects WHERE open UNION ALL SELECT type FROM parked WHERE source = 'effect' LIMIT 1
""")
HAS_TIMERS = text("SELECT true WHERE to_regclass('timers') IS NOT NULL")
IS_SIDECAR = text("SELECT true FROM pg_class WHERE relname = 'chassis_intake'")
PENDING_TIMER = text("SELECT kind FROM timers WHERE NOT kind ^@ 'cron:' LIMIT 1")
# Deletes the inbox rows from before the rebuild, so that their events no longer count as duplicates.
FORGET = text("DELETE FROM inbox WHERE id = ANY(CAST(:ids AS uuid[])) AND handled_at < :emptied_at")
# Every INSERT, UPDATE and DELETE takes this lock, also that of a trigger or a foreign key's action.
WRITTEN = text(f"""
    SELECT name FROM ({ALL_TABLES.text}) AS tables
    JOIN pg_locks ON oid = coalesce(pg_partition_root(relation), relation)
    WHERE pid = pg_backend_pid() AND mode = 'RowExclusiveLock'
""")  # noqa: S608  a constant of the chassis


async def tables_of(database: Database) -> list[str]:
    """Return all tables of the service but the chassis'."""
    if await database.fetch(IS_SIDECAR):
        raise BackfillError("a sidecar cannot be rebuilt, because the tables are its application's: omit --rebuild")
    return [row.name for row in await database.fetch(ALL_TABLES) if row.name not in CHASSIS_TABLES]


async def sizes(database: Database, tables: Sequence[str]) -> str:
    """List the tables with their numbers of rows. Raises as `deletable` does."""
    async with database.transaction("parking") as transaction, deletable(transaction, tables) as connection:
        counts = [await connection.scalar(text(f"SELECT count(*) FROM {table}")) for table in tables]  # noqa: S608  quoted by Postgres
    return ", ".join(f"{table} ({count} rows)" for table, count in zip(tables, counts, strict=True))


async def check_kept(transaction: Transaction, tables: Sequence[str]) -> None:
    """Raise `BackfillError` if the transaction has changed a table that is kept: a replay would change it twice."""
    await transaction.write()
    written = {row.name for row in await transaction.access.fetch(WRITTEN, {})}
    if kept := sorted(written - {*tables, *CHASSIS_TABLES}):
        raise BackfillError(f"a rebuild would also change {', '.join(kept)}: add that to --empty")


async def other_writers(database: Database) -> list[str]:
    """Return which kinds of code, other than event handlers, appear to have written to the tables."""
    return [row[0] for row in await database.fetch(OTHER_WRITERS)]


def check_readable(contract: Contract, events: Sequence[Row[Any]]) -> None:
    """Raise `BackfillError` for an event that a replay could not pass to its handler."""
    classes = {each.type: each for consumed in contract.consumes.values() for each in consumed}
    for event in events:
        try:
            envelope = Envelope.parse(body_of(event.source, [event]))
        except MalformedEventError:
            continue  # the backfill will park this event instead of replaying it
        try:
            read(envelope, classes[event.type])
        except MalformedEventError as error:
            reason = " ".join(line.partition(" [type=")[0].strip() for line in str(error).splitlines()[:3])
            raise BackfillError(
                f"{reason}. No row was deleted: let {classes[event.type].__name__} and its handler accept that value,"
                " which an erasure or an earlier version may have written"
            ) from None


async def empty(transaction: Transaction, tables: Sequence[str]) -> None:
    """Delete all rows, in one statement so that foreign keys hold. The service's role may not use TRUNCATE."""
    fetch = transaction.access.fetch
    if pending := await fetch(UNFINISHED_EFFECT, {}):
        raise BackfillError(
            f"an effect {pending[0].kind} is pending or parked, and needs its row:"
            " stop new ones with --pause, and repeat this when it has ended"
        )
    if await fetch(HAS_TIMERS, {}) and (pending := await fetch(PENDING_TIMER, {})):
        raise BackfillError(f"a timer {pending[0].kind} is pending, and needs its row: repeat this when none is left")
    deletions = ", ".join(f"emptied_{n} AS (DELETE FROM {table})" for n, table in enumerate(tables))  # noqa: S608  quoted by Postgres
    async with deletable(transaction, tables) as connection:
        await connection.execute(text(f"WITH {deletions} SELECT 1"))


@asynccontextmanager
async def deletable(transaction: Transaction, tables: Sequence[str]) -> AsyncIterator[AsyncConnection]:
    """Yield a connection that can delete all rows of the tables. Raises `BackfillError` if row security hides rows."""
    try:
        async with all_rows(transaction, tables, "DELETE") as connection:
            yield connection
    except HiddenRowsError as error:
        raise BackfillError(str(error)) from None


async def replay(
    database: Database, consumer: Consumer, envelopes: Sequence[Envelope], emptied_at: datetime, tables: Sequence[str]
) -> None:
    """Handle each event exactly once after `emptied_at`. Each gets a new inbox row, so redeliveries are still ignored.

    Raises `BackfillError` at the first failure. The event is not parked, because a retry would not suppress effects.
    """

    async def commit(batch: Sequence[Envelope], progress: Progress) -> None:
        async with database.transaction("consumer") as transaction:
            transaction.is_replay = True
            await transaction.access.fetch(FORGET, {"ids": [each.id for each in batch], "emptied_at": emptied_at})
            due = (await inbox.record(transaction, batch)).fresh
            events = {position: each for position, each in enumerate(batch) if each.id in due}
            await rehandle(consumer, transaction, events, progress, spans.NO_BATCH)
            await check_kept(transaction, tables)

    async def stop(event: Envelope, error: Exception) -> None:
        if isinstance(error, BackfillError):
            raise error
        reason = described(error).partition("\n")[0]
        raise BackfillError(
            f"{event.type} of {event.subject} has failed ({reason}): make its handler accept or ignore it"
        )

    await isolating(envelopes, commit, stop, outage_seconds=database.patience_seconds)
