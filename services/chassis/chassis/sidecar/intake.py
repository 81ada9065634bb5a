"""Moves the application's events from `chassis_intake` into the outbox, where the relay treats them like any others.

The sidecar polls for these events, because `NOTIFY` would make all of the application's commits take one global lock.
"""

import asyncio
import hashlib
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import partial
from typing import Any
from uuid import UUID

from pydantic import ValidationError
from pydantic_core import from_json
from sqlalchemy import Row, text

from chassis.data import Cause, Database, Transaction
from chassis.messaging import Contract, Event, Partitions
from chassis.messaging.payloads import ChangedValueError, dump, parse
from chassis.messaging.publishing import invalid
from chassis.messaging.publishing.marker import Marker
from chassis.messaging.publishing.outbox import append
from chassis.runtime import Loop, Looping, Shared, Stage
from chassis.schema.maintenance import DrainedOutbox, Maintenance
from chassis.schema.namespace import application_tables
from chassis.sidecar import watchdog
from chassis.sidecar.arrivals import Arrivals
from chassis.sidecar.restores import require_original
from chassis.sidecar.subjects import Subject
from chassis.sidecar.witness import Taken, Witness

POLL_SECONDS = 0.1
RECHECK_SECONDS = 15.0
CHECK_SECONDS = 1.0
UNPUBLISH_SECONDS = 120.0  # until an idle sidecar notices that a published event is pending again
BATCH_BYTES = 2**20  # a batch ends with the event that exceeds this
MAX_REASON_LENGTH = 300

FIRST = text("SELECT position FROM chassis_intake ORDER BY position LIMIT 1")
UNPUBLISHED = text("SELECT seq FROM outbox WHERE published_at IS NULL LIMIT 1")
# The count is capped, because millions of rows may pile up while the sidecar is down.
BACKLOG = text("""
    SELECT count(*), coalesce(extract(epoch FROM now() - min(committed_at)), 0)
    FROM (SELECT committed_at FROM chassis_intake ORDER BY position LIMIT 100000) AS oldest
""")
# Only one instance at a time moves events, so that batches commit in order.
LOCK = text("""
    SELECT pg_try_advisory_xact_lock(hashtext('chassis_intake'), hashtext(current_schema())) AS is_ours,
           pg_postmaster_start_time() AS server
""")
# Always start at the lowest position, without a cursor, because a row with a lower position may commit late.
TAKE = text("""
    WITH taken AS (
        DELETE FROM chassis_intake WHERE position = ANY(ARRAY(
            SELECT position FROM (
                SELECT position, sum(octet_length(data)) OVER (ORDER BY position) - octet_length(data) AS before
                FROM chassis_intake ORDER BY position LIMIT :batch) AS first
            WHERE before < :bytes))
        RETURNING position, type, subject, key, data, coalesce(committed_at, now()) AS committed_at,
                  CAST(extract(epoch FROM coalesce(committed_at, now())) * 1000000 AS bigint) AS microseconds)
    SELECT * FROM taken ORDER BY position
""")
INVALID_IDS = text("SELECT id FROM outbox WHERE published_at IS NULL AND data ? :field")
INVALID = text("""
    SELECT id, type, subject, CAST(data - CAST(:field AS text) AS text) AS data FROM outbox
    WHERE id = ANY(CAST(:ids AS uuid[]))
""")
# Unblocks an event that has become valid, unless an operator or an erasure has changed its data since the check.
RELEASE = text("""
    WITH released AS (
        UPDATE outbox SET data = CAST(CAST(:data AS text) AS jsonb)
        WHERE id = :id AND data - CAST(:field AS text) = CAST(CAST(:checked AS text) AS jsonb) RETURNING subject)
    UPDATE outbox_blocked SET next_attempt_at = now() WHERE subject IN (TABLE released)
""")


class Intake(Looping):
    """The component that publishes the events that the application has committed with the SQL function `emit_event`.

    Each payload is parsed with its class in the `Contract`, and only that class' fields are published. An invalid event
    blocks the later events of its subject (the application's row that it is about), until a changed class accepts the
    event, or an operator corrects or drops it.

    An event keeps its id if a failover or a restore puts it back into `chassis_intake`. On a restored dump, or a
    database that has lost a published event, the service stops until an operator has followed
    docs/runbooks/SidecarRestored.md.
    """

    stage = Stage.TRAFFIC
    batch = 200
    recheck_batch = 20  # small, because each event may be 1 MiB in size

    def join(self, shared: Shared) -> None:
        self._database = shared.get(Database).upkeep
        self._shared, self._partitions = shared, shared.get(Partitions)
        self.witness = Witness(self._database)
        self._arrivals = Arrivals(self._database, "chassis_intake", "position", FIRST)
        self._outbox = Arrivals(self._database, "outbox", "seq", UNPUBLISHED)
        contract, maintenance = shared.get(Contract), shared.get(Maintenance)
        self._classes = {event.type: event for event in contract.publishes}
        self._database.shared[invalid.MayBeInvalid] = invalid.MayBeInvalid()
        maintenance.before_outbox = self._backlog
        self.loops = [
            Loop("intake", self.poll, POLL_SECONDS),
            Loop("invalid events", self.recheck, RECHECK_SECONDS),
            Loop("restore check", self.open, CHECK_SECONDS),
            Loop("witness", self.witness.keep, CHECK_SECONDS),
            Loop("outbox check", self.check_outbox, CHECK_SECONDS),
            Loop("outbox recheck", self._outbox.recheck, UNPUBLISH_SECONDS),
        ]
        self._may_lock_application = bool(contract.consumes or application_tables(contract.service))
        self._watchdog = Loop("watchdog", partial(watchdog.watch, self._database, maintenance.frozen_seconds), 1)

    async def open(self) -> None:
        """Raises `RestoredError` on a restored database."""
        self.witness.marker = self._shared.find(Marker)
        await require_original(self._database)

    async def run(self) -> None:
        async with asyncio.TaskGroup() as group:
            watching = [group.create_task(self._watchdog.run())] if self._may_lock_application else []
            await super().run()
            for task in watching:
                task.cancel()
        with suppress(Exception):  # the service also stops while the broker or the database is down
            await self.witness.save()

    async def poll(self) -> bool:
        """Call `move`, unless no new event can have arrived. Returns whether a full batch was moved."""
        return await self._arrivals.poll() and await self.move()

    async def check_outbox(self) -> None:
        """Tell the relay and maintenance whether they need to look for unpublished events."""
        is_drained = False
        try:
            is_drained = not await self._outbox.poll()
        finally:
            self._database.shared.pop(DrainedOutbox, None)
            if is_drained:
                self._database.shared[DrainedOutbox] = DrainedOutbox()

    async def move(self) -> bool:
        """Move one batch into the outbox, in one transaction. Returns whether the batch was full."""
        if not await self._database.fetch(FIRST, reset=False):
            return False
        async with self._database.transaction("intake", serializable=False) as transaction:
            [lock] = await transaction.access.fetch(LOCK, {})
            if not (lock.is_ours and self.witness.has_checked(lock.server)):
                return False
            rows = await transaction.access.fetch(TAKE, {"batch": self.batch, "bytes": BATCH_BYTES})
            subjects = await self._subjects(transaction, rows)
            for row in rows:
                event, data = _checked(self._classes, row)
                id_ = _event_id(row)
                transaction.cause = Cause.new(id_)
                append(transaction, subjects[row.subject], row.type, row.subject, data, event=event, id_=id_)
            if rows:
                self.witness.newest = Taken(sequence=subjects[rows[-1].subject].version, **rows[-1]._asdict())
        return len(rows) == self.batch or sum(len(row.data.encode()) for row in rows) >= BATCH_BYTES

    async def recheck(self) -> None:
        """Release the invalid events that have become valid, through a new contract or a corrected payload."""
        if DrainedOutbox in self._database.shared:
            return
        field = {"field": invalid.FIELD}
        ids = [row.id for row in await self._database.poll(INVALID_IDS, field)]
        for start in range(0, len(ids), self.recheck_batch):
            for row in await self._database.fetch(INVALID, {"ids": ids[start : start + self.recheck_batch], **field}):
                event, data = _checked(self._classes, row)
                if event is not None:
                    await self._database.fetch(RELEASE, {"id": row.id, "data": data, "checked": row.data, **field})

    async def _backlog(self) -> tuple[int, float]:
        [[count, seconds]] = [(0, 0)] if self._arrivals.is_idle else await self._database.fetch(BACKLOG)
        return count, seconds

    async def _subjects(self, transaction: Transaction, rows: Sequence[Row[Any]]) -> dict[UUID, Subject]:
        """Lock or create the rows' subjects. Read all before creating any, or each read would flush the new rows."""
        by_id = {row.subject: row for row in rows}
        await transaction.lock(Subject, by_id)
        known = {id_: await transaction.locked(Subject, id_) for id_ in by_id}
        return {id_: known[id_] or transaction.create(self._new_subject(row)) for id_, row in by_id.items()}

    def _new_subject(self, row: Row[Any]) -> Subject:
        partition = self._partitions.choose(row.subject, row.key)
        return Subject(id=row.subject, partition=partition, entity=row.type.partition(".")[0], key=row.key)


def _event_id(row: Row[Any]) -> UUID:
    """Return a UUIDv7 of the commit's time, with a hash of the row in place of the random bits.

    Never change this formula: events in a restored dump must get the ids under which they were already published. The
    time is part of the hash, because a restored database reuses positions.
    """
    digest = hashlib.sha256(f"{row.microseconds} {row.position} {row.subject}".encode()).digest()
    milliseconds, microseconds = divmod(row.microseconds, 1000)
    return UUID(int=milliseconds << 80 | 0x7 << 76 | microseconds << 64 | 0b10 << 62 | int.from_bytes(digest[:8]) >> 2)


def _checked(classes: Mapping[str, type[Event]], row: Row[Any]) -> tuple[Event | None, str]:
    """Parse an intake row. Returns the event (`None` if invalid) and the JSON to store in the outbox."""
    if row.type not in classes:
        return None, invalid.marked(row.data, "its type is not in CONTRACT.publishes")
    try:
        event = parse(classes[row.type], {**from_json(row.data), "subject": row.subject})
        return event, dump(event)
    except ValidationError as error:
        reason = "; ".join(f"{'.'.join(map(str, each['loc'])) or 'data'}: {each['msg']}" for each in error.errors())
    except ChangedValueError as error:
        reason = str(error)
    except Exception as error:  # noqa: BLE001  a validator may raise anything, and must not stop the other subjects
        reason = f"parsing it raises {type(error).__name__}"
    return None, invalid.marked(row.data, reason[:MAX_REASON_LENGTH])
