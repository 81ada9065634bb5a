"""Sends a batch of events with publisher confirms, in order for each subject (an aggregate's id).

Sending one batch is a *pass*, which consists of *turns*. A turn has at most one event of each subject, and begins when
the previous turn is confirmed. Within a turn, events with the same routing key share a message.

An event that the broker rejects blocks only its subject. A large event is sent while nothing else is in flight, because
it may take the whole timeout. A *suspect* partition is one whose confirm has recently failed. Suspect partitions are
sent last.
"""

import asyncio
import math
import time
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from uuid import UUID

from aio_pika.exceptions import AMQPError, DeliveryError, PublishError

from chassis.messaging import metrics, spans
from chassis.messaging.broker import BlockedError, DeniedError, OversizedError, Publisher
from chassis.messaging.events import Contract
from chassis.messaging.publishing.message import Message, OutboxRow, is_large, split
from chassis.messaging.publishing.rights import NO_PARTITION
from chassis.telemetry import get_logger

# The interval between checks whether the broker blocks publishers, while a pass waits for confirms.
BLOCKED_CHECK_SECONDS = 0.1
SUSPECT_SECONDS = 60.0  # how long a suspect partition is sent last, unless one of its messages is confirmed
BACKLOG_EVENTS = 100  # a pass that has sent this many events of healthy partitions skips the suspect partitions
SKIP_SECONDS = 10.0  # how long after a failure suspects may be skipped


@dataclass
class Pass:
    """The result of a pass: confirmed rows, rejected subjects with the reason, and the connection's error, if any.

    `cut_short` means that turns were left unsent, because time ran out or suspect partitions were skipped.
    `stale` are the ids of events that are sent again, because the broker has lost its data. `last_turn` has the
    partitions of the turn that began last.
    """

    confirmed: list[OutboxRow] = field(default_factory=list)
    rejected: dict[UUID, str] = field(default_factory=dict)
    broken: Exception | None = None
    cut_short: bool = False
    stale: Collection[UUID] = ()
    last_turn: Collection[int] = ()


class Sender:
    """Sends one service's events into its own vhost."""

    def __init__(self, contract: Contract, publisher: Publisher) -> None:
        self._contract = contract
        self._publisher = publisher
        self._lenient = {event.type for event in contract.publishes if contract.may_discard(event.type)}
        self._broken = 0  # the number of consecutive passes that ended with an error
        self._suspects: dict[int, float] = {}  # maps a partition to the time at which it last failed alone in a turn

    async def send(self, rows: Sequence[OutboxRow], confirm_seconds: float, stale: Collection[UUID] = ()) -> Pass:
        """Publish these events, and wait `confirm_seconds` for confirms. A connection error is returned, not raised."""
        done = Pass(stale=stale)
        if not rows:  # an empty pass must not reset the count of failures
            return done
        sending = asyncio.ensure_future(self._send_turns(rows, done, confirm_seconds))
        try:
            await self._wait_for_confirms(sending, confirm_seconds)
        except (TimeoutError, BlockedError) as error:
            done.broken = error
        finally:
            late = sending.cancel()
            await asyncio.gather(sending, return_exceptions=True)
            if late or done.broken:
                self._publisher.fail()
            self._update_suspects(done)
        return done

    def _update_suspects(self, done: Pass) -> None:
        self._broken = self._broken + 1 if done.broken else 0
        if self._suspects:
            confirmed, oldest = {row.partition for row in done.confirmed}, time.monotonic() - SUSPECT_SECONDS
            self._suspects = {each: at for each, at in self._suspects.items() if each not in confirmed and at > oldest}
        if done.broken and len(done.last_turn) == 1:
            self._suspects |= dict.fromkeys(done.last_turn, time.monotonic())

    async def _wait_for_confirms(self, sending: asyncio.Task[None], confirm_seconds: float) -> None:
        """Wait until all are sent. Raises `TimeoutError` after `confirm_seconds`, and `BlockedError`."""
        ends = time.monotonic() + confirm_seconds
        while (left := ends - time.monotonic()) > 0:
            ended, _ = await asyncio.wait([sending], timeout=min(left, BLOCKED_CHECK_SECONDS))
            if ended:
                return sending.result()
            await self._publisher.check()
        raise TimeoutError(f"the broker did not confirm all events within {confirm_seconds:g} s")

    async def _send_turns(self, rows: Sequence[OutboxRow], done: Pass, confirm_seconds: float) -> None:
        """Publish all events. After an error the later events of a subject are not sent.

        No turn begins in the second half of the timeout, so that a slow but working broker does not cause a timeout.
        """
        latest = time.monotonic() + confirm_seconds / 2
        for turn in self._turns(rows, done):
            if time.monotonic() > latest:
                done.cut_short = True
                return
            done.last_turn = {events[0].partition for events in turn}
            async with asyncio.TaskGroup() as group:
                for events in turn:
                    if sendable := [row for row in events if row.subject not in done.rejected]:
                        group.create_task(self._send_together(sendable, done))
            if done.broken:
                return

    def _turns(self, rows: Sequence[OutboxRow], done: Pass) -> Iterator[list[list[OutboxRow]]]:
        for number, group in enumerate(suspects_last(rows, self._suspects)):
            backlog = number and len(done.confirmed) >= BACKLOG_EVENTS
            if backlog and time.monotonic() < max(self._suspects.values()) + SKIP_SECONDS:
                done.cut_short = True
                return
            yield from one_by_one(turns(group), self._broken) if self._broken else turns(group)

    async def _send_together(self, events: Sequence[OutboxRow], done: Pass) -> None:
        """Publish events of one partition and type in one message."""
        try:
            await self._publish(events, done)
        except (AMQPError, OSError, RuntimeError) as error:
            done.broken = error

    async def _publish(self, events: Sequence[OutboxRow], done: Pass) -> None:
        first = events[0]
        if large := is_large(first):  # count it as rejected until confirmed: it may time out in every pass
            done.rejected[first.subject] = f"{first.type} is a large event, and was not confirmed"
        try:
            message = Message(self._contract.service, events)
            with spans.publishing(events):
                await self._publisher.publish(message, mandatory=first.type not in self._lenient)
        except DeliveryError as error:
            self._reject(events, "returned" if isinstance(error, PublishError) else "nacked", done)
        except DeniedError as error:
            if not done.confirmed and await self._is_locked_out(first.type):
                raise
            self._reject(events, "nacked", done, f": {error}")
        except OversizedError as error:
            if half := len(events) // 2:
                await self._publish(events[:half], done)
                await self._publish(events[half:], done)
            else:
                self._reject(events, "nacked", done, f": {error}")
        else:
            if large:
                del done.rejected[first.subject]
            self._confirm(events, done)

    def _confirm(self, events: Sequence[OutboxRow], done: Pass) -> None:
        done.confirmed += events
        for row in events:
            if row.id in done.stale:
                metrics.REPUBLISHED_TOTAL.labels(self._contract.vhost).inc()
            else:
                metrics.published(self._contract.vhost, row.type, row.partition, "confirmed", row.created_at)

    async def _is_locked_out(self, denied_type: str) -> bool:
        """Whether this type is declared, and the broker denies all declared types, which counts as an outage."""
        declared = [event.type for event in self._contract.publishes]
        if denied_type not in declared:
            return False
        for type_ in declared:
            if await self._publisher.permits(f"p{NO_PARTITION}.{type_}"):
                return False
        return True

    def _reject(self, events: Sequence[OutboxRow], result: str, done: Pass, detail: str = "") -> None:
        first = events[0]
        reason = f"{first.type} was {result} by the broker{detail}"
        for row in events:
            done.rejected[row.subject] = reason
            metrics.published(self._contract.vhost, row.type, row.partition, result)
        fields = {"subject": first.subject, "event_id": first.id, "correlation_id": first.correlation_id}
        get_logger().warning("the broker refused an event", reason=reason, events=len(events), **fields)


def turns(rows: Iterable[OutboxRow]) -> list[list[list[OutboxRow]]]:
    """Group the events into turns. Each turn is a list of messages, whose events share a partition and type.

    The first turn has each subject's first event, the second turn its second, and so on. A large event gets a turn of
    its own, right after the turn that it would have been in.
    """
    found: defaultdict[int, defaultdict[tuple[int, str], list[OutboxRow]]] = defaultdict(lambda: defaultdict(list))
    earlier: Counter[UUID] = Counter()
    for row in rows:
        found[earlier[row.subject]][row.partition, row.type].append(row)
        earlier[row.subject] += 1
    batch: list[list[list[OutboxRow]]] = []
    for groups in found.values():
        messages = [message for events in groups.values() for message in split(events)]
        if small := [message for message in messages if not is_large(message[0])]:
            batch.append(small)
        batch += [[message] for message in messages if is_large(message[0])]
    return batch


def one_by_one(batch: list[list[list[OutboxRow]]], first: int) -> list[list[list[OutboxRow]]]:
    """Put each message into a separate turn. `first` selects the message to begin with.

    RabbitMQ blocks a channel, with its confirms, while it waits for the leader of a single queue. So after a failed
    pass each message is confirmed before the next is sent, and each retry begins with a different message.
    """
    rotated = (turn[first % len(turn) :] + turn[: first % len(turn)] for turn in batch)
    return [[message] for turn in rotated for message in turn]


def suspects_last(rows: Sequence[OutboxRow], suspects: Mapping[int, float]) -> list[Sequence[OutboxRow]]:
    """Group the events: healthy partitions first, then one group per suspect partition, oldest failure first.

    Otherwise every pass could end at a queue without a leader, before reaching the healthy queues. All events of a
    subject stay in one group.
    """
    if not suspects:
        return [rows]
    failed_at: defaultdict[UUID, float] = defaultdict(lambda: -math.inf)
    for row in rows:
        failed_at[row.subject] = max(failed_at[row.subject], suspects.get(row.partition, -math.inf))
    return [[row for row in rows if failed_at[row.subject] == at] for at in sorted({*failed_at.values()})]
