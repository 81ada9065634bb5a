"""The outbox relay: publishes committed events at least once, in order for each subject (an aggregate's id).

The relay flags a row as published only after the broker's confirm, and sends an event only after all earlier events of
the same subject were confirmed. Events take one of two paths:

- **From memory.** A transaction in this process hands its events over (handover.py). They are sent at once, and flagged
  later, many in one statement.
- **From the outbox.** A *pass* is a transaction that reads, sends and flags. A pass takes events whose predecessor
  another process has written, and *overdue* events, which their writer has not sent in time. Advisory locks ensure that
  one process at a time makes a pass over a partition. A frozen process loses the locks with its connection. Before
  sending events that were not handed over, a pass waits until the Postgres standby has them (barrier.py).

If the broker rejects a message, the subjects in that message are *blocked*: skipped with an exponential backoff, so
that they do not hold up their partition.

The relay does not use a cursor. Transactions commit out of order, so that `seq > last` would miss rows that commit
late.

`Relay._publish_due` is the main loop's step. The usual path is `publish_handed_over`, and `publish` makes a pass.
"""

import asyncio
import math
import random
import time
from collections.abc import Collection, Mapping, Sequence
from typing import Any, NamedTuple
from uuid import UUID

from sqlalchemy import text

from chassis.data import Changes, Database
from chassis.data.systemic import systemic
from chassis.messaging import metrics
from chassis.messaging.broker import Publisher
from chassis.messaging.events import Contract
from chassis.messaging.partitions.ownership import Held
from chassis.messaging.publishing.barrier import BARRIER_SECONDS, pass_barrier
from chassis.messaging.publishing.handover import Handover
from chassis.messaging.publishing.invalid import MayBeInvalid, hold_back
from chassis.messaging.publishing.locks import LOCK_CLASS
from chassis.messaging.publishing.message import OutboxRow
from chassis.messaging.publishing.outbox import take_stored
from chassis.messaging.publishing.recovery import Recovery
from chassis.messaging.publishing.sending import Pass, Sender
from chassis.runtime import Loop, crash_points, ticks
from chassis.schema.maintenance import DrainedOutbox
from chassis.telemetry import get_logger

HUNG_SECONDS = 60.0  # the relay counts as hung if a step takes longer; a step normally ends within 30 s
POLL_SECONDS = 1.0  # the interval between checks for overdue events
# The first and the longest backoff between passes for an event whose predecessor another process is publishing.
WAITING_SECONDS, MAX_WAITING_SECONDS = 0.02, 0.2
FROZEN_SECONDS = 10.0  # flags that are this late are not written, because the broker may have lost its data meanwhile
BLOCK_CAP_SECONDS = 60.0

# Begins a pass. The commit does not wait for the standby, because a flag that is lost in a failover only causes a
# duplicate, which the inbox ignores. Sorting is disabled, because the planner expects an empty outbox, and would sort
# the whole backlog for each batch.
LOCK = text(f"""
    SELECT partition, pg_try_advisory_xact_lock({LOCK_CLASS}, partition), set_config('synchronous_commit', 'off', true),
           set_config('enable_sort', 'off', true)
    FROM unnest(coalesce(CAST(:partitions AS int[]), ARRAY(SELECT CAST(number AS int) FROM partitions))) AS partition
""")  # noqa: S608  a constant of this module
# A partition's batch ends once its stored size reaches 1 MiB. `pg_column_size` does not read the data.
# `OFFSET 0` prevents a join. A join that was planned while nothing was blocked would compare each event with each
# blocked subject.
FETCH = text("""
    SELECT id, partition, type, subject, sequence, CAST(data AS text) AS data, correlation_id, causation_id,
           traceparent, created_at, resent, extract(epoch FROM now() - created_at) AS age_seconds,
           bytes >= 2 ^ 20 AS fills
    FROM unnest(CAST(:partitions AS smallint[])) AS wanted (partition), LATERAL (
        SELECT *, sum(pg_column_size(data)) OVER (ORDER BY seq ROWS UNBOUNDED PRECEDING) AS bytes
        FROM outbox WHERE outbox.shard = wanted.partition AND published_at IS NULL AND NOT EXISTS (
            SELECT FROM outbox_blocked AS blocked
            WHERE blocked.subject = outbox.subject AND (blocked.next_attempt_at > now() OR NOT :retries) OFFSET 0)
        ORDER BY seq LIMIT :batch) AS row
    WHERE bytes - pg_column_size(data) < 2 ^ 20
""").execution_options(report=False)
FLAG = text("""
    WITH flagged AS (UPDATE outbox SET published_at = now() WHERE id = ANY(CAST(:ids AS uuid[])))
    DELETE FROM outbox_blocked WHERE subject = ANY(CAST(:subjects AS uuid[]))
""")
# `published_at` is set to `created_at`, because this statement may run long after the confirm, and `Recovery` needs a
# time that is not later than the publish. The subject is unblocked too, because another relay may have sent a copy of
# the event meanwhile, and blocked the subject when the broker rejected that copy.
# The subqueries hide the arrays' lengths from the planner, which would otherwise plan again for each short array.
FLAG_HANDED_OVER = text("""
    WITH flagged AS (
        UPDATE outbox SET published_at = coalesce(published_at, created_at)
        FROM set_config('synchronous_commit', 'off', true)
        WHERE id = ANY(CAST((SELECT CAST(:ids AS uuid[])) AS uuid[]))
    )
    DELETE FROM outbox_blocked WHERE subject = ANY(CAST((SELECT CAST(:subjects AS uuid[])) AS uuid[]))
""")
# Whether any event is overdue. Returns no row if all events are published.
OVERDUE = text("""
    SELECT EXISTS (SELECT FROM outbox WHERE published_at IS NULL AND (
        created_at <= now() - make_interval(secs => :age) OR created_at >= now() + make_interval(secs => :age)))
    WHERE EXISTS (SELECT FROM outbox WHERE published_at IS NULL)
""")
# A subject is not blocked if another relay has published its events meanwhile.
# The exponent is bounded, because 2 ^ 1024 overflows: a subject that stays blocked gets there within a day.
BLOCK = text("""
    INSERT INTO outbox_blocked (subject, attempts, next_attempt_at, reason)
    SELECT subject, 1, now() + make_interval(secs => :seconds), reason
    FROM unnest(CAST(:subjects AS uuid[]), CAST(:reasons AS text[])) AS refused (subject, reason),
         set_config('synchronous_commit', 'off', true)
    WHERE (SELECT bool_or(published_at IS NULL) FROM outbox WHERE outbox.subject = refused.subject)
    ON CONFLICT (subject) DO UPDATE SET attempts = outbox_blocked.attempts + 1, reason = excluded.reason,
        next_attempt_at = now() + make_interval(secs => least(:cap, :seconds * 2 ^ least(outbox_blocked.attempts, 30)))
""")


class PassResult(NamedTuple):
    """The partitions that a pass could lock, and how full its batch was. From 1 on, more events may be waiting."""

    locked: set[int]
    filled: float


class Relay:
    """Publishes one service's outbox into its own vhost."""

    batch_per_partition = 100
    # How long a pass waits for confirms. Keep it below 10 s, after which Postgres ends the pass's idle transaction
    # (idle_in_transaction_session_timeout), and the confirmed events would not be flagged.
    confirm_seconds = 5.0
    barrier_seconds = BARRIER_SECONDS
    # How long confirmed events may wait to be flagged together; a crash republishes them. Beside other instances it is
    # half as long, because their relays republish an event that is not flagged within `Handover.seconds`.
    flag_seconds = 0.4
    block_seconds = 1.0  # a rejected subject's first backoff; it doubles up to `BLOCK_CAP_SECONDS`

    def __init__(
        self, contract: Contract, database: Database, publisher: Publisher, recovery: Recovery | None = None
    ) -> None:
        """Without `recovery`, a loss of the broker's data is not noticed."""
        self._recovery = recovery
        self._database = database
        self._fault = database.faults["relay"]
        self._publisher = publisher
        self._sender = Sender(contract, publisher)
        self._ended = math.inf  # keeps `pass_age_seconds` at 0 until the first step, because startup may take minutes
        self._poll_at = 0.0
        self._poll_retries = True
        self._takes_all = False  # whether a command has left events, which no process sends from memory
        self._unflagged: list[OutboxRow] = []
        self._flag_at = math.inf
        self._waiting_at = self._waiting_seconds = 0.0
        self.handover = Handover()
        self.loop = Loop("relay", self._step, POLL_SECONDS)
        metrics.RELAY_PASS_AGE.set_function(lambda: self.pass_age_seconds)
        database.listeners.append(self._take)
        database.watch.wakeups.listeners.append(self._take_all)

    def _take_all(self) -> None:
        """Make a pass without waiting until events are overdue. It may repeat what another instance is sending."""
        self._takes_all = True
        self.loop.wake()

    def _take(self, changes: Changes) -> None:
        """Receive the events of a transaction that has just committed."""
        if events := take_stored(changes):
            self.handover.add(events)
            self.loop.wake()

    @property
    def pass_age_seconds(self) -> float:
        """Seconds since the last step ended, successful or not, or since the first one began. 0 before that."""
        return max(0.0, time.monotonic() - self._ended)

    async def drain(self, seconds: float) -> None:
        """Publish the remaining events for at most `seconds`. Events left over wait for the next start."""
        try:
            async with asyncio.timeout(seconds):
                while (await self.publish(claimable_only=True)).filled >= 1:
                    pass
                while self.handover.ready or self.handover.waiting:  # another instance holds a lock or an earlier event
                    await asyncio.sleep(WAITING_SECONDS)
                    self.handover.has_expired()
                    await self.publish(claimable_only=True)
        except Exception as error:  # noqa: BLE001  the process stops anyway, and the rows stay in the outbox
            get_logger().warning("the outbox could not be drained", error=repr(error))

    async def _step(self) -> float:
        self._ended = min(self._ended, time.monotonic())
        try:
            return await self._publish_due()
        except Exception as error:
            if systemic(error):
                self._fault.report(error)
            await self._flag()  # flagging works even while the broker is down
            raise
        finally:
            self._ended = time.monotonic()

    async def _publish_due(self) -> float:
        """Publish what was handed over, and poll if that is due. Returns how full the batch was."""
        if await self._recovering():  # events that the broker has lost go first, and only a pass can find those
            return (await self.publish()).filled
        if self.handover.has_expired():
            self._poll_at = 0.0
        # Overdue events go first. If every send failed, new events would otherwise keep them waiting for ever.
        filled = await self._poll() if time.monotonic() >= self._poll_at else 0
        filled += await self.publish_handed_over()
        if self._takes_all:
            self._takes_all = False
            filled += (await self.publish(retries=False)).filled
        if time.monotonic() >= self._flag_at:
            await self._flag()
        filled += await self._publish_waiting()
        self.loop.wake_within(0 if self.handover.ready else min(self._poll_at, self._flag_at) - time.monotonic())
        if self.handover.waiting:
            self.loop.wake_within(self._waiting_at - time.monotonic())
        return filled

    async def _publish_waiting(self) -> float:
        """Make a pass for handed-over events that cannot be sent from memory. Back off while passes find nothing."""
        if not (partitions := self.handover.waiting):
            self._waiting_seconds = 0.0
        if not partitions or time.monotonic() < self._waiting_at:
            return 0
        filled = (await self.publish(partitions, claimable_only=True, retries=False)).filled
        self._waiting_seconds = 0 if filled else min(MAX_WAITING_SECONDS, 2 * self._waiting_seconds or WAITING_SECONDS)
        self._waiting_at = time.monotonic() + self._waiting_seconds
        return filled

    async def _recovering(self) -> Recovery | None:
        """Wait until the broker can be used. Returns the recovery if the broker has lost its data."""
        await self._publisher.ready()
        if self._recovery:
            await self._recovery.check(self._publisher.link)
        return self._recovery if self._recovery and self._recovery.active else None

    async def _poll(self) -> float:
        is_drained = DrainedOutbox in self._database.shared
        found = () if is_drained else await self._database.poll(OVERDUE, {"age": self.handover.seconds}, ages=bool)
        retries, filled = self._poll_retries, 0.0
        if any(overdue for [overdue] in found):
            filled = (await self.publish(claimable_only=True, retries=retries)).filled
        self._fault.end()
        # Rejected events are the oldest, and could fill every batch. So after a full batch, the next pass skips
        # rejected events.
        self._poll_retries = not retries or filled < 1
        if retries and filled < 1:
            self._poll_at = ticks.due(self.loop.interval_seconds, time.monotonic())
        return filled

    async def publish_handed_over(self) -> float:
        """Publish a batch of events from memory. Returns how full the batch was. Raises connection errors.

        No lock and no database connection is held during the wait for the broker.
        """
        events = self.handover.ready[: self.batch_per_partition]
        if not events or (self._recovery and self._recovery.active):
            return 0
        done = await self._send(events)
        if done.confirmed:
            self._flag_soon(done.confirmed)
        if done.rejected:
            await self._database.fetch(BLOCK, self._backoff(done.rejected))
        return self._filled(done, len(events))

    def _flag_soon(self, confirmed: Sequence[OutboxRow]) -> None:
        """Have these events flagged as published, together with others that are confirmed meanwhile.

        Another instance cannot send a subject's next event until this one is flagged. So flags wait only if there is no
        other instance, or if more events are ready and this instance consumes the partitions.
        """
        self._unflagged += confirmed
        held = self._database.shared.get(Held)
        if isinstance(held, Held) and held.is_alone:
            seconds = self.flag_seconds
        elif isinstance(held, Held) and all(event.partition in held for event in confirmed) and self.handover.ready:
            seconds = self.flag_seconds / 2
        else:
            seconds = 0
        self._flag_at = min(self._flag_at, time.monotonic() + seconds)

    async def _flag(self) -> None:
        """Flag the events that were sent from memory. If that fails, a pass publishes them again."""
        late_seconds = time.monotonic() - self._flag_at
        events, self._unflagged, self._flag_at = self._unflagged, [], math.inf
        if events and late_seconds < FROZEN_SECONDS:
            await self._database.fetch(FLAG_HANDED_OVER, _keys(events), reset=False)
            crash_points.reach("relay.after_flag")

    async def publish(
        self, partitions: Collection[int] = (), *, claimable_only: bool = False, retries: bool = True
    ) -> PassResult:
        """Run one pass over these partitions, or over all. `claimable_only` skips events left to other processes.

        Without `retries` it skips all blocked subjects, also those that are due. Raises connection errors.

        While the broker is unavailable, it locks nothing and takes no database connection.
        """
        await self._flag()
        recovery = await self._recovering()
        limits = {"batch": self.batch_per_partition, "retries": retries}
        async with self._database.engine("primary").begin() as connection:
            locks = await connection.execute(LOCK, {"partitions": list(partitions) or None})
            mine = {partition for partition, locked, *_ in locks if locked}
            fetched = await connection.execute(FETCH, {"partitions": sorted(mine), **limits})
            rows = self.handover.claimable(fetched.all()) if claimable_only else fetched.all()
            sent = await recovery.extend(connection, rows) if recovery else rows
            if not self.handover.has_received(row.id for row in sent):
                await pass_barrier(connection, self.barrier_seconds)
            done = await self._send(sent, {row.id for row in sent if row.stale} if recovery else ())
            if done.confirmed:
                await connection.execute(FLAG, _keys(done.confirmed))
                crash_points.reach("relay.after_flag")
            if recovery:
                await recovery.defer(connection, done.rejected)
            if done.rejected:
                await connection.execute(BLOCK, self._backoff(done.rejected))
        reached_size_limit = any(row.fills for row in rows)
        return PassResult(mine, max(self._filled(done, len(rows)), float(reached_size_limit)))

    async def _send(self, rows: Sequence[OutboxRow], stale: Collection[UUID] = ()) -> Pass:
        if rows:
            crash_points.reach("relay.after_fetch")
        valid, invalid = hold_back(rows) if MayBeInvalid in self._database.shared else (rows, {})
        done = await self._sender.send(valid, self.confirm_seconds, stale)
        # Block subjects for invalid events only after a complete send. Otherwise a valid event may still be first in
        # its subject, and `quicksand outbox drop` would delete that valid event.
        if not (done.broken or done.cut_short):
            done.rejected = invalid | done.rejected
        if done.confirmed:
            crash_points.reach("relay.after_confirm")
        self.handover.remove((row.id for row in done.confirmed), confirmed=True)
        self.handover.remove((row.id for row in rows if row.subject in done.rejected), confirmed=False)
        return done

    def _backoff(self, rejected: Mapping[UUID, str]) -> dict[str, Any]:
        seconds = self.block_seconds * random.uniform(0.5, 1)  # noqa: S311  jitter, not cryptography
        subjects = sorted(rejected)  # so that two relays cannot deadlock
        reasons = [rejected[subject] for subject in subjects]
        return {"subjects": subjects, "reasons": reasons, "seconds": seconds, "cap": BLOCK_CAP_SECONDS}

    def _filled(self, done: Pass, events: int) -> float:
        """Return how full the batch was, or raise the error that has interrupted the sending."""
        if done.broken is not None:
            raise done.broken
        return 1.0 if done.cut_short else events / self.batch_per_partition


def _keys(events: Sequence[OutboxRow]) -> dict[str, list[UUID]]:
    return {"ids": [event.id for event in events], "subjects": [event.subject for event in events]}
