"""Fires due timers in batches. Each timer belongs to an aggregate's row, such as a booking.

One transaction locks those rows, deletes the timers, and calls their handlers. Scheduling and cancelling also lock the
row first. So a timer takes effect once, and never after it was cancelled or postponed. A timer whose handler fails is
retried with a backoff, and the other timers continue (`chassis.data.isolation`).

Each failure costs time, and a handler that hangs costs its timeout. So a batch ends after a few failures, and while
timers fail, three batches take turns: the oldest untried timers, the newest ones, and retries.
"""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping, Sequence
from contextlib import asynccontextmanager
from datetime import timedelta
from typing import Any
from uuid import UUID

from sqlalchemy import Row, TextClause, text

from chassis.data import Cause, Database, Transaction, row_security
from chassis.data.aggregate import Aggregate
from chassis.data.ids import Lineage
from chassis.data.isolation import Batcher, Progress, isolating, run_batch
from chassis.data.orm.rows import find
from chassis.messaging.new_fields import NEW_FIELDS, require_all
from chassis.messaging.parked.parking import described
from chassis.messaging.payloads import parse
from chassis.runtime.loop import failing_on_foreign_cancellation
from chassis.telemetry import bound, get_logger, log_failure, tracing
from chassis.telemetry.masking import mask_rows
from chassis.timers.scheduling import ID, Schedule, Timer
from chassis.values.ids import hashed_uuid7

BATCH = 100
PAUSE_SECONDS = 0.1  # timers that become due within this time after a batch share the next transaction
MAX_FAILURES = 2  # a batch ends after this many failures

Key = tuple[UUID, str]  # identifies a timer: its row's id, and its kind
Handlers = Mapping[str, tuple[type[Timer], Callable[[Any, Any, Transaction], Awaitable[None]]]]
Setup = Callable[[Any, Transaction], Awaitable[None]]

HIDDEN = (
    "row-level security, a loader criterion or the search path may hide the {model} of this timer:"
    " choose its tenant in the `setup` of `Timers`"
)

ANY = text("SELECT true FROM timers LIMIT 1")
# Whether a timer is due, or else the seconds until the first one is. It is one index lookup for each kind.
NEXT = text("""
    SELECT bool_or(first <= now()) AS is_due, date_part('epoch', min(first) - now()) AS seconds
    FROM unnest(CAST(:kinds AS text[])) AS wanted (kind), LATERAL (
        SELECT next_attempt_at AS first FROM timers WHERE timers.kind = wanted.kind
        ORDER BY next_attempt_at LIMIT 1) AS timer
""")
SELECT = """
    SELECT due.aggregate_id, wanted.kind, error IS NOT NULL AS failed
    FROM unnest(CAST(:kinds AS text[])) AS wanted (kind), LATERAL (
        SELECT aggregate_id, due_at, next_attempt_at, error FROM timers
        WHERE timers.kind = wanted.kind AND next_attempt_at <= now() AND {condition}
        ORDER BY {first} LIMIT :batch) AS due
    ORDER BY {first} LIMIT :batch
"""
FIRST_OF_ROW = """NOT EXISTS (
    SELECT FROM timers AS earlier WHERE earlier.aggregate_id = timers.aggregate_id AND earlier.error IS NULL
      AND earlier.next_attempt_at < timers.next_attempt_at OFFSET 0)"""  # the OFFSET keeps it a lookup by key
DUE = text(SELECT.format(condition="true", first="next_attempt_at"))
OLDEST = text(SELECT.format(condition="error IS NULL", first="next_attempt_at"))
NEWEST = text(SELECT.format(condition=f"error IS NULL AND {FIRST_OF_ROW}", first="next_attempt_at DESC"))
# Retries with the shortest delay so far come first, so that a timer that has only hit a lock precedes timers that have
# been failing for long. This query has to read all due timers.
RETRIES = text(SELECT.format(condition="error IS NOT NULL", first="next_attempt_at - due_at"))
# All instances find the same timers. This lock lets one instance at a time fire them, which avoids row lock waits.
TURN = text("SELECT pg_try_advisory_xact_lock(hashtext('timers'), hashtext(:names)) AS ours, now() AS now")
THESE = """
    aggregate_id = ANY(CAST(:ids AS uuid[])) AND next_attempt_at <= now()
    AND (aggregate_id, kind) IN (SELECT * FROM unnest(CAST(:ids AS uuid[]), CAST(:kinds AS text[])))
"""
PEEK = text(f"SELECT CAST(payload - {ID} AS text) AS payload FROM timers WHERE {THESE}")  # noqa: S608  constants
TAKE = text(f"""
    DELETE FROM timers WHERE {THESE}
    RETURNING aggregate_id, kind, CAST(payload - {ID} AS text) AS payload, correlation_id, traceparent, due_at,
              CAST(payload ->> {ID} AS uuid) AS id, {NEW_FIELDS}
""")  # noqa: S608  a constant of this module
# From the second failure on, the backoff is half the time since the timer became due, so it grows exponentially.
POSTPONE = text(f"""
    UPDATE timers SET error = :error, next_attempt_at = now() + least(
        greatest(CASE WHEN error IS NOT NULL THEN (now() - due_at) / 2 END, make_interval(secs => :least)),
        make_interval(secs => :most))
    WHERE (aggregate_id, kind) IN (SELECT aggregate_id, kind FROM timers WHERE {THESE} FOR UPDATE SKIP LOCKED)
    RETURNING true
""")  # noqa: S608  a constant of this module
# Finds all tables of a model: with one schema per tenant there are several. `elsewhere`: not on the search path.
TABLES = text("""
    SELECT CAST(CAST(oid AS regclass) AS text) AS name, relname = :first AND NOT pg_table_is_visible(oid) AND EXISTS (
        SELECT FROM pg_attribute WHERE attrelid = oid AND attname = 'id' AND atttypid = to_regtype('uuid')
    ) AS elsewhere
    FROM pg_class WHERE relname = ANY(CAST(:tables AS text[])) AND relkind IN ('r', 'p')
      AND has_table_privilege(oid, 'SELECT') AND has_schema_privilege(relnamespace, 'USAGE')
""")
ADVANCE = text("""
    WITH advanced AS (UPDATE timers SET next_attempt_at = next_attempt_at - make_interval(secs => :seconds))
    SELECT now()
""")


class TooManyFailuresError(Exception):
    """Ends a batch. Its remaining timers stay due."""


class Firing:
    """Fires the timers of one model's rows. A handler that takes longer than `timeout_seconds` is cancelled."""

    min_backoff_seconds = 1.0
    max_backoff_seconds = 60.0

    def __init__(
        self, aggregate: type[Aggregate], handlers: Handlers, timeout_seconds: float, setup: Setup | None = None
    ) -> None:
        self._setup = setup
        self._aggregate = aggregate
        self._handlers = handlers
        self._batcher = Batcher[Key](lambda key: key[1])
        # Whether the last step had failures; if not, old retries are fired together with the other timers.
        self._failing = True
        self.timeout_seconds = timeout_seconds

    async def step(self, database: Database, on_next: Callable[[float], None] = lambda _: None) -> bool:
        """Fire a batch. Returns whether there may be more. Raises if the table `timers` cannot be used.

        `on_next` is called with the seconds until the next step is needed, if there is any timer.
        """
        if not await database.upkeep.poll(ANY):
            return False
        [upcoming] = await database.upkeep.fetch(NEXT, {"kinds": [*self._handlers]}, reset=False)
        if upcoming.seconds is not None:
            # Look again after a batch: a timer may have been postponed, or left to an instance that has missed it.
            on_next(PAUSE_SECONDS if upcoming.is_due else upcoming.seconds)
        if not upcoming.is_due:
            self._failing = False
            return False
        due = await self._select(database, DUE)
        retries = self._failing and any(timer.failed for timer in due)
        self._failing = False
        more, cut_short = await self._batch(database, await self._select(database, OLDEST) if retries else due)
        if cut_short:
            await self._batch(database, await self._select(database, NEWEST))
        if retries or cut_short:
            more_retries, _ = await self._batch(database, await self._select(database, RETRIES))
            return more or more_retries
        return more

    async def _select(self, database: Database, statement: TextClause) -> Sequence[Row[Any]]:
        return await database.upkeep.fetch(statement, {"kinds": [*self._handlers], "batch": BATCH}, reset=False)

    async def _batch(self, database: Database, timers: Sequence[Row[Any]]) -> tuple[bool, bool]:
        """Fire these timers. Returns whether there may be more, and whether failures have cut the batch short."""
        due = [(timer.aggregate_id, timer.kind) for timer in timers]
        ours, failures = True, 0
        for key in due if self._setup else ():  # `setup` chooses one tenant, so give each timer its own transaction
            self._batcher.separate(key, lasting=True)

        async def commit(keys: Sequence[Key], progress: Progress) -> None:
            nonlocal ours
            async with database.transaction("timers") as transaction:
                [turn] = await transaction.access.fetch(TURN, {"names": " ".join(sorted(self._handlers))})
                transaction.now, ours = turn.now, turn.ours
                if ours:
                    await self.fire(transaction, keys, progress)

        async def postpone(key: Key, error: Exception) -> None:
            nonlocal failures
            reason, self._failing = mask_rows(described(error)), True
            limits = {"least": self.min_backoff_seconds, "most": self.max_backoff_seconds}
            postponed = await database.fetch(POSTPONE, {**_columns([key]), "error": reason, **limits})
            log_failure("a timer failed, and will be retried", error, row=key[0], timer=key[1], error=reason)
            # A locked timer cannot be postponed, and counting it would cut every batch short.
            failures += len(postponed)
            if failures == MAX_FAILURES:
                raise TooManyFailuresError

        try:
            await isolating(due, commit, postpone, outage_seconds=database.patience_seconds, batcher=self._batcher)
        except TooManyFailuresError:
            return True, True
        return ours and len(due) == BATCH, False

    async def fire(self, transaction: Transaction, keys: Sequence[Key], progress: Progress) -> list[Key]:
        """Fire the given timers that are still due, in order, and return them. Raises what a handler raises."""
        progress.at_items = True
        await transaction.rows.lock_ahead(self._aggregate, [id_ for id_, _ in keys], progress.lock_seconds)
        if self._setup:
            [(id_, kind)] = keys
            if not (due := await transaction.access.fetch(PEEK, _columns(keys))):
                return []
            async with self._limited(), transaction.atomic():
                await self._setup(parse(self._handlers[kind][0], due[0].payload), transaction)
            await transaction.lock(self._aggregate, [id_], progress.lock_seconds)
        taken = {(row.aggregate_id, row.kind): row for row in await transaction.access.fetch(TAKE, _columns(keys))}
        fired = []

        async def fire(position: int) -> None:
            # Skip a timer that an earlier handler of this batch has cancelled or replaced.
            is_due = (key := keys[position]) in taken and key not in transaction.state(Schedule).all
            if is_due and await self._call(transaction, taken[key]):
                fired.append(key)

        await run_batch(transaction, range(len(keys)), fire, progress)
        return fired

    async def advance(self, transaction: Transaction, by: timedelta) -> list[Key]:
        """For tests: make all timers due earlier by `by`. Returns a batch of those that are then due."""
        transaction.state(Schedule).all.clear()
        [[transaction.now]] = await transaction.access.fetch(ADVANCE, {"seconds": by.total_seconds()})
        due = await transaction.access.fetch(DUE, {"kinds": [*self._handlers], "batch": BATCH})
        return [(timer.aggregate_id, timer.kind) for timer in due]

    async def _call(self, transaction: Transaction, stored: Row[Any]) -> bool:
        """Call the handler. Returns `False` if the row was deleted. Raises if the row may exist but is invisible."""
        model = self._aggregate
        row = await transaction.locked(model, stored.aggregate_id)
        if row is None:
            if await _exists(transaction, model, stored.aggregate_id):
                raise LookupError(HIDDEN.format(model=model.__name__))
            get_logger().info("dropped a timer whose row was deleted", row=stored.aggregate_id, timer=stored.kind)
            return False
        kind, handler = self._handlers[stored.kind]
        require_all(stored.new_fields, f"timer.{stored.kind}", kind, stored.payload)
        transaction.cause = Cause(stored.correlation_id, partition=row.partition, subject=row.subject)
        # An instance of version 1 stores no id.
        id_ = stored.id or hashed_uuid7(stored.due_at, *map(str, (stored.due_at, row.id, stored.kind, model.__name__)))
        transaction.state(Lineage).begin(id_, row.id, waited_until=stored.due_at.timestamp())
        fields = {"subject": row.subject, "timer": stored.kind, "correlation_id": stored.correlation_id}
        with bound(**fields), tracing.resumed(stored.traceparent):
            async with self._limited():
                await handler(parse(kind, stored.payload), row, transaction)
        return True

    @asynccontextmanager
    async def _limited(self) -> AsyncIterator[None]:
        try:
            async with asyncio.timeout(self.timeout_seconds) as timeout:
                with failing_on_foreign_cancellation():
                    yield
        except TimeoutError as error:
            if timeout.expired():
                raise TimeoutError(f"the handler did not end within {self.timeout_seconds:g} s") from error
            raise


async def _exists(transaction: Transaction, model: type[Aggregate], id_: UUID) -> bool:
    """Whether the row exists for any tenant. Raises `LookupError` if row-level security may hide the row."""
    access = transaction.access
    names = [table.name for table in model.__mapper__.tables]
    tables = await access.fetch(TABLES, {"tables": names, "first": names[0]})
    try:
        await row_security.require_visible(access, [table.name for table in tables], "SELECT")
    except row_security.HiddenRowsError as error:
        raise LookupError(f"{HIDDEN.format(model=model.__name__)}. If the row was deleted: {error}") from None
    await access.fetch(row_security.SET, {"value": "on"})
    found = bool(await find(access, model, [id_]))
    if others := [f"SELECT 1 FROM {table.name} WHERE id = :id" for table in tables if table.elsewhere]:  # noqa: S608  quoted by Postgres
        found |= bool(await access.fetch(text(" UNION ALL ".join(others)), {"id": id_}))
    await access.fetch(row_security.SET, {"value": "off"})
    return found


def _columns(keys: Sequence[Key]) -> dict[str, list[Any]]:
    return {"ids": [id_ for id_, _ in keys], "kinds": [kind for _, kind in keys]}
