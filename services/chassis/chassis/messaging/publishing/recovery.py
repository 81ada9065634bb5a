"""Republishes the outbox after the broker has lost its data. The subscribers' inboxes drop the duplicates.

Before publishing on a new connection, the outbox relay looks for the *marker*: a message that it keeps in the broker.
If the marker is gone, the time is recorded, and every event that was published before then is *stale*. The relay
publishes stale events again, which renews their `published_at`:

- before each new event, the relay sends the stale events of the same subject (aggregate);
- once a second, it sends a batch of other stale events, newest first, because those are most likely missing.

Stale events never count as backlog, so they cause no load shedding. A subject's events are always sent starting with
the first stale event. So the events stay in order even if two instances send them at the same time.
"""

import asyncio
import time
from collections.abc import Collection, Sequence
from datetime import datetime
from typing import Any
from uuid import UUID

from sqlalchemy import Row, text
from sqlalchemy.ext.asyncio import AsyncConnection

from chassis.data import Database
from chassis.messaging.events import Contract
from chassis.messaging.publishing.locks import AWAIT_PASSES, BATCH_LOCK, LOCK_CLASS
from chassis.messaging.publishing.marker import Marker
from chassis.schema.tables import INBOX_RETENTION_DAYS
from chassis.telemetry import get_logger

HIGHEST_ID = UUID(int=2**128 - 1)

# All relays of a service share the one row of `chassis_recovery`, which exists once the first marker was written.
# `lost_at` is when the last loss was noticed. `cursor` is the highest id that may still need republishing, or NULL.
LOAD_STATE = text("SELECT lost_at, cursor FROM chassis_recovery")
CREATE_STATE = text("INSERT INTO chassis_recovery DEFAULT VALUES ON CONFLICT DO NOTHING")
SAVE_STATE = text("""
    INSERT INTO chassis_recovery (lost_at, cursor)
    VALUES (coalesce(CAST(:lost_at AS timestamptz), statement_timestamp()), :cursor)
    ON CONFLICT (id) DO UPDATE SET lost_at = excluded.lost_at, cursor = excluded.cursor
""")
LOCK_BATCH = text(f"SELECT pg_try_advisory_xact_lock({LOCK_CLASS}, {BATCH_LOCK})")
# Types that the contract no longer has are left out: the broker would reject them.
# Events so old that an inbox may have forgotten them are left out too. The outbox can hold such events, because it
# keeps a whole day's events while any event of that day is unpublished.
STALE = f"""published_at < :lost_at AND type = ANY(CAST(:types AS text[]))
    AND created_at > now() - interval '{INBOX_RETENTION_DAYS - 2} days'"""
NEWEST = text(f"SELECT id, subject FROM outbox WHERE id <= :cursor AND {STALE} ORDER BY id DESC LIMIT :batch")  # noqa: S608  a constant of this module
# Turns sorting back on, which the relay's transaction has disabled. Turns JIT off, because compiling the plan for every
# daily partition would take longer than running it.
ALLOW_SORTING = text("SELECT set_config('enable_sort', 'on', true), set_config('jit', 'off', true)")
EVENTS = text(f"""
    SELECT row.* FROM unnest(CAST(:subjects AS uuid[])) WITH ORDINALITY AS wanted (subject, number), LATERAL (
        SELECT id, shard AS partition, type, subject, sequence, CAST(data AS text) AS data, correlation_id,
               causation_id, traceparent, created_at, seq, published_at IS NOT NULL AS stale,
               resent OR published_at IS NOT NULL AS resent
        FROM outbox WHERE outbox.subject = wanted.subject AND (published_at IS NULL OR {STALE})
        ORDER BY seq LIMIT :each) AS row
    ORDER BY wanted.number, row.seq LIMIT :most
""")  # noqa: S608  a constant of this module
UNPUBLISH = text(f"""
    UPDATE outbox SET published_at = NULL, resent = true WHERE subject = ANY(CAST(:subjects AS uuid[])) AND {STALE}
""")  # noqa: S608  a constant of this module


class Recovery:
    """Republishes stale events for one relay. All instances of a service share the work, and resume after a crash."""

    batch = 1000  # stale events looked up at a time; a pass (one relay transaction) sends at most twice as many
    per_subject = 100  # the most events of one subject in a pass
    interval_seconds = 1.0  # the interval between batches
    # The wait before the first publish after a loss, because an import of definitions may create the marker's binding
    # before the subscribers' bindings.
    settle_seconds = 2.0

    def __init__(self, contract: Contract, database: Database, marker: Marker) -> None:
        self._engine = database.engines["primary"]
        self._marker = marker
        self._types = [event.type for event in contract.publishes]
        self._checked: object = None
        self._lost_at: datetime | None = None
        self._due = 0.0

    @property
    def active(self) -> bool:
        """Whether there may be stale events."""
        return self._lost_at is not None

    async def check(self, link: object) -> None:
        """Find out whether the broker has lost its data, once for each publishing connection `link`.

        Raises `MissingError` until the topology is declared again, and the errors of the broker and the database.
        After an error, the caller must not publish.
        """
        if link is self._checked or not self._types:
            return
        # The recovery's state row shows that a marker was once written. The row is written after the marker and read
        # before the marker, so that instances that start together do not report a false loss.
        await self._keep_marker(known=await self._state() is not None)
        state = await self._state()
        self._lost_at = state.lost_at if state and state.cursor else None
        if self.active:
            get_logger().warning("the broker has lost its data: republishing the outbox", lost_at=str(self._lost_at))
            await asyncio.sleep(self.settle_seconds)
        self._checked = link

    async def extend(self, connection: AsyncConnection, rows: Sequence[Row[Any]]) -> Sequence[Row[Any]]:
        """Return the new events together with the stale ones to send, in order for each subject.

        The column `stale` tells the two kinds apart. Call this method in the relay's transaction, while `active`.
        """
        stale = self._stale
        subjects = list(dict.fromkeys([*(row.subject for row in rows), *await self._next_subjects(connection)]))
        if not subjects:
            return []
        await connection.execute(ALLOW_SORTING)
        limits = {"each": self.per_subject, "most": 2 * self.batch}
        return (await connection.execute(EVENTS, {"subjects": subjects, **limits, **stale})).all()

    async def defer(self, connection: AsyncConnection, subjects: Collection[UUID]) -> None:
        """Mark the stale events of rejected subjects as unpublished, so that the relay retries them with backoff."""
        if subjects and self.active:
            await connection.execute(UNPUBLISH, {"subjects": list(subjects), **self._stale})

    @property
    def _stale(self) -> dict[str, Any]:
        return {"lost_at": self._lost_at, "types": self._types}

    async def _state(self) -> Row[Any] | None:
        async with self._engine.begin() as connection:
            state: Row[Any] | None = (await connection.execute(LOAD_STATE)).one_or_none()
        return state

    async def _keep_marker(self, *, known: bool) -> None:
        """Write the marker if it is missing. If a marker is `known` to have existed, record the loss first."""
        exists = await self._marker.exists()
        if known and not exists:  # another instance may be holding the marker for its own check
            await asyncio.sleep(self.settle_seconds)
            exists = await self._marker.exists()
        if not exists:
            if known:  # commit the loss first: once the new marker exists, nothing else would show the loss
                async with self._engine.begin() as connection:
                    # Wait for running passes, or the cursor would miss events that the old broker confirmed to them.
                    await connection.execute(AWAIT_PASSES)
                    await connection.execute(SAVE_STATE, {"lost_at": None, "cursor": HIGHEST_ID})
            await self._marker.write()
        if not known:
            async with self._engine.begin() as connection:
                await connection.execute(CREATE_STATE)

    async def _next_subjects(self, connection: AsyncConnection) -> list[UUID]:
        """Return the subjects of the next batch, if one is due and no other instance is sending one."""
        if time.monotonic() < self._due or not await connection.scalar(LOCK_BATCH):
            return []
        self._due = time.monotonic() + self.interval_seconds
        state = (await connection.execute(LOAD_STATE)).one_or_none()
        # End only on reading a cleared cursor, because the pass that clears it may roll back.
        if state is None or state.cursor is None:
            get_logger().info("the outbox is republished")
            self._lost_at = None
            return []
        self._lost_at = state.lost_at
        newest = (await connection.execute(NEWEST, {"cursor": state.cursor, "batch": self.batch, **self._stale})).all()
        # The cursor stays at the start of this batch, so that the next one repeats what is not confirmed now.
        cursor = newest[0].id if newest else None
        await connection.execute(SAVE_STATE, {"lost_at": state.lost_at, "cursor": cursor})
        return [row.subject for row in newest]
