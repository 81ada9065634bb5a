"""The outbox relay: publishes committed events at least once, in sequence per subject.

It flags a row as published only after the broker's confirm. Advisory locks, held for a transaction, ensure that one
process at a time publishes a partition. A frozen process loses them with its connection.

Within a pass, events that take the same way share a message. The events of one subject are published one after the
other. If the broker refuses a message, its subjects are skipped for a time that grows exponentially, so that they do
not block their partition.

RabbitMQ closes the channel when a message exceeds its `max_message_size`, which fails all messages in flight. So shared
messages are small, and a large event is sent while nothing else is in flight.

The relay does not use a cursor. Transactions commit out of order, so that `seq > last` would miss rows that commit
late.
"""

import asyncio
import random
import time
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, field
from typing import Any
from uuid import UUID

from aio_pika.exceptions import AMQPError, ChannelPreconditionFailed, DeliveryError, PublishError
from sqlalchemy import Row, text

from chassis.data import Changes, Database
from chassis.data.systemic import systemic
from chassis.messaging import metrics, spans
from chassis.messaging.broker import BlockedError, Publisher
from chassis.messaging.events import Contract
from chassis.messaging.publishing.message import Message, is_large, split
from chassis.messaging.publishing.outbox import emitted
from chassis.messaging.publishing.recovery import LOCK_CLASS, Recovery
from chassis.runtime import Loop, crash_points
from chassis.telemetry import get_logger

HUNG_SECONDS = 60.0  # the relay hangs if a pass takes longer; a pass normally ends within 30 s
BLOCKED_CHECK_SECONDS = 0.1  # between checks whether the broker blocks publishers, while a pass waits for confirms
POLL_SECONDS = 1.0  # finds events of processes that died before publishing them
BATCH_WINDOW_SECONDS = 0.02  # between passes under load: larger batches cost less per event
BLOCK_CAP_SECONDS = 60.0

# The transaction does not wait for the standby. A flag that is lost in a failover causes a duplicate, which the inbox
# ignores. It sorts nothing: the planner expects an empty outbox, and would sort the whole backlog for each batch.
LOCK = text(f"""
    SELECT partition, pg_try_advisory_xact_lock({LOCK_CLASS}, partition), set_config('synchronous_commit', 'off', true),
           set_config('enable_sort', 'off', true)
    FROM unnest(coalesce(CAST(:partitions AS int[]), ARRAY(SELECT CAST(number AS int) FROM partitions))) AS partition
""")  # noqa: S608  a constant of this module
FETCH = text("""
    SELECT row.* FROM unnest(CAST(:partitions AS smallint[])) AS wanted (partition), LATERAL (
        SELECT id, shard AS partition, type, subject, sequence, CAST(data AS text) AS data, correlation_id,
               causation_id, traceparent, created_at
        FROM outbox WHERE outbox.shard = wanted.partition AND published_at IS NULL AND NOT EXISTS (
            SELECT FROM outbox_blocked AS blocked
            WHERE blocked.subject = outbox.subject AND blocked.next_attempt_at > now())
        ORDER BY seq LIMIT :batch) AS row
""")
FLAG = text("""
    WITH flagged AS (UPDATE outbox SET published_at = now() WHERE id = ANY(CAST(:ids AS uuid[])))
    DELETE FROM outbox_blocked WHERE subject = ANY(CAST(:subjects AS uuid[]))
""")
# The exponent is bounded, because 2 ^ 1024 overflows: a subject that stays blocked gets there within a day.
BLOCK = text("""
    INSERT INTO outbox_blocked (subject, attempts, next_attempt_at, reason)
    VALUES (:subject, 1, now() + make_interval(secs => :seconds), :reason)
    ON CONFLICT (subject) DO UPDATE SET attempts = outbox_blocked.attempts + 1, reason = excluded.reason,
        next_attempt_at = now() + make_interval(secs => least(:cap, :seconds * 2 ^ least(outbox_blocked.attempts, 30)))
""")


@dataclass
class Pass:
    """The result of a pass: confirmed rows, refused subjects with the reason, and the connection's error, if any.

    It is `cut_short` if the time was over, or a large event had closed the channel, before all turns had begun.
    `stale` are the ids of events that are sent again, because the broker has lost its data.
    """

    confirmed: list[Row[Any]] = field(default_factory=list)
    refused: dict[UUID, str] = field(default_factory=dict)
    broken: Exception | None = None
    cut_short: bool = False
    stale: Collection[UUID] = ()


class Relay:
    """Publishes one service's outbox into its own vhost."""

    batch_per_partition = 100
    # How long a pass waits for confirms. It waits in a transaction, which Postgres ends after 10 s without a statement
    # (idle_in_transaction_session_timeout). Then nothing that was confirmed would be flagged.
    confirm_seconds = 5.0
    block_seconds = 1.0  # until a refused subject is tried again; doubled by each refusal up to `BLOCK_CAP_SECONDS`

    def __init__(
        self, contract: Contract, database: Database, publisher: Publisher, recovery: Recovery | None = None
    ) -> None:
        """Without `recovery`, a loss of the broker's data is not noticed."""
        self._recovery = recovery
        self._contract = contract
        self._engine = database.engines["primary"]
        self._fault = database.faults["relay"]
        self._publisher = publisher
        self._woken: set[int] = set()
        self._lenient = {event.type for event in contract.without_subscribers}
        self._ended = time.monotonic()
        self._broken = 0  # passes in a row
        self.loop = Loop("relay", self._step, POLL_SECONDS, window_seconds=BATCH_WINDOW_SECONDS)
        metrics.RELAY_PASS_AGE.set_function(lambda: self.pass_age_seconds)
        database.listeners.append(self._wake)

    def _wake(self, changes: Changes) -> None:
        partitions = {emission.partition for emission in emitted(changes)}
        if partitions:
            self._woken |= partitions
            self.loop.wake()

    @property
    def pass_age_seconds(self) -> float:
        """Seconds since the last pass ended, successful or not."""
        return time.monotonic() - self._ended

    async def drain(self, seconds: float) -> None:
        """Publish the remaining events for at most so many seconds. The others wait for the next start."""
        try:
            async with asyncio.timeout(seconds):
                while (await self.publish())[1] >= 1:
                    pass
        except Exception as error:  # noqa: BLE001  the process stops anyway, and the rows stay in the outbox
            get_logger().warning("the outbox could not be drained", error=repr(error))

    async def _step(self) -> float:
        """Publish the partitions that this process has written to, or all if only the interval has passed."""
        woken, self._woken = self._woken, set()
        try:
            mine, filled = await self.publish(woken)
        except Exception as error:
            if systemic(error):
                self._fault.report(error)
            raise
        finally:
            self._ended = time.monotonic()
        if filled or not woken:  # a pass over a few empty partitions proves nothing
            self._fault.end()
        if busy := woken - mine:
            # Another process is publishing these partitions, and may have fetched its batch before our commit.
            self._woken |= busy
            self.loop.wake()
        return filled

    async def publish(self, partitions: Collection[int] = ()) -> tuple[set[int], float]:
        """Run one pass over these partitions, or over all.

        Returns the partitions that it could lock, and how full the batch was. Raises connection errors.

        While the broker is unavailable, it locks nothing and takes no database connection.
        """
        await self._publisher.ready()
        if self._recovery:
            await self._recovery.check(self._publisher.link)
        recovery = self._recovery if self._recovery and self._recovery.active else None
        async with self._engine.begin() as connection:
            locks = await connection.execute(LOCK, {"partitions": list(partitions) or None})
            mine = {partition for partition, locked, *_ in locks if locked}
            fetched = await connection.execute(FETCH, {"partitions": sorted(mine), "batch": self.batch_per_partition})
            rows = fetched.all()
            if rows:
                crash_points.reach("relay.after_fetch")
            sent = await recovery.extend(connection, rows) if recovery else rows
            done = await self._send(sent, {row.id for row in sent if row.stale} if recovery else ())
            if done.confirmed:
                crash_points.reach("relay.after_confirm")
                ids, subjects = [row.id for row in done.confirmed], [row.subject for row in done.confirmed]
                await connection.execute(FLAG, {"ids": ids, "subjects": subjects})
                crash_points.reach("relay.after_flag")
            if recovery:
                await recovery.defer(connection, done.refused)
            for subject, reason in done.refused.items():
                await connection.execute(BLOCK, self._pause(subject, reason))
        if done.broken is not None:
            raise done.broken
        return mine, 1.0 if done.cut_short else len(rows) / self.batch_per_partition

    async def _send(self, rows: Sequence[Row[Any]], stale: Collection[UUID] = ()) -> Pass:
        done = Pass(stale=stale)
        sending = asyncio.ensure_future(self._send_turns(rows, done))
        try:
            await self._answered(sending)
        except (TimeoutError, BlockedError) as error:
            done.broken = error
        finally:
            late = sending.cancel()
            await asyncio.gather(sending, return_exceptions=True)
            if late or done.broken:
                self._publisher.fail()
            self._broken = self._broken + 1 if done.broken else 0
        return done

    async def _answered(self, sending: "asyncio.Task[None]") -> None:
        """Wait until all are sent. Raises `TimeoutError` after `confirm_seconds`, and `BlockedError`."""
        ends = time.monotonic() + self.confirm_seconds
        while (left := ends - time.monotonic()) > 0:
            ended, _ = await asyncio.wait([sending], timeout=min(left, BLOCKED_CHECK_SECONDS))
            if ended:
                return sending.result()
            await self._publisher.check()
        raise TimeoutError(f"the broker did not confirm all events within {self.confirm_seconds:g} s")

    async def _send_turns(self, rows: Sequence[Row[Any]], done: Pass) -> None:
        """Publish all events. After an error the later ones of a subject are not sent.

        No turn begins in the second half of the time. So a broker that answers slowly, but in time, is not given up.
        """
        latest = time.monotonic() + self.confirm_seconds / 2
        for turn in one_by_one(turns(rows), self._broken) if self._broken else turns(rows):
            if time.monotonic() > latest:
                done.cut_short = True
                return
            async with asyncio.TaskGroup() as group:
                for events in turn:
                    if sound := [row for row in events if row.subject not in done.refused]:
                        group.create_task(self._send_together(sound, done))
            if done.broken or done.cut_short:
                return

    async def _send_together(self, events: Sequence[Row[Any]], done: Pass) -> None:
        """Publish events of one partition and type in one message."""
        first = events[0]
        if large := is_large(first):  # blocked unless confirmed, because it may time out in every pass
            done.refused[first.subject] = f"{first.type} is a large event, and was not confirmed"
        try:
            message = Message(self._contract.service, events)
            with spans.publishing(events):
                await self._publisher.publish(message, mandatory=first.type not in self._lenient)
        except DeliveryError as error:
            for row in events:
                self._refuse(row, "returned" if isinstance(error, PublishError) else "nacked", done)
        except (AMQPError, OSError, RuntimeError) as error:
            if large and isinstance(error, ChannelPreconditionFailed):
                self._refuse(first, "nacked", done, f": {error}")
                done.cut_short = True
            else:
                done.broken = error
        else:
            if large:
                del done.refused[first.subject]
            done.confirmed += events
            for row in events:
                if row.id in done.stale:
                    metrics.REPUBLISHED_TOTAL.labels(self._contract.vhost).inc()
                else:
                    metrics.published(self._contract.vhost, row.type, row.partition, "confirmed", row.created_at)

    def _refuse(self, row: Row[Any], how: str, done: Pass, detail: str = "") -> None:
        done.refused[row.subject] = f"{row.type} was {how} by the broker{detail}"
        metrics.published(self._contract.vhost, row.type, row.partition, how)
        fields = {"subject": row.subject, "event_id": row.id, "correlation_id": row.correlation_id}
        get_logger().warning("the broker refused an event", reason=done.refused[row.subject], **fields)

    def _pause(self, subject: UUID, reason: str) -> dict[str, Any]:
        seconds = self.block_seconds * random.uniform(0.5, 1)  # noqa: S311  jitter, not cryptography
        return {"subject": subject, "reason": reason, "seconds": seconds, "cap": BLOCK_CAP_SECONDS}


def turns(rows: Iterable[Row[Any]]) -> list[list[list[Row[Any]]]]:
    """The messages of each turn, as lists of events with the same partition and type.

    The first turn has each subject's first event, the second turn its second, and so on. A large event gets a turn of
    its own, right after the one that it belongs to.
    """
    found: defaultdict[int, defaultdict[tuple[int, str], list[Row[Any]]]] = defaultdict(lambda: defaultdict(list))
    earlier: Counter[UUID] = Counter()
    for row in rows:
        found[earlier[row.subject]][row.partition, row.type].append(row)
        earlier[row.subject] += 1
    batch: list[list[list[Row[Any]]]] = []
    for groups in found.values():
        messages = [message for events in groups.values() for message in split(events)]
        if small := [message for message in messages if not is_large(message[0])]:
            batch.append(small)
        batch += [[message] for message in messages if is_large(message[0])]
    return batch


def one_by_one(batch: list[list[list[Row[Any]]]], first: int) -> list[list[list[Row[Any]]]]:
    """The same messages, each in a turn of its own. `first` says with which one to begin.

    RabbitMQ holds up a channel, with its confirms, while it waits for the leader of a single queue. So after a broken
    pass each message is confirmed before the next is sent, and each time another one is the first.
    """
    rotated = (turn[first % len(turn) :] + turn[: first % len(turn)] for turn in batch)
    return [[message] for turn in rotated for message in turn]
