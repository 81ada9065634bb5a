"""Sends a batch of events with publisher confirms, in order for each subject.

Events that take the same way share a message. The events of one subject are published one after the other.

RabbitMQ closes the channel when a message exceeds its `max_message_size`, which fails all messages in flight. So shared
messages are small, and a large event is sent while nothing else is in flight.
"""

import asyncio
import time
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, field
from uuid import UUID

from aio_pika.exceptions import AMQPError, ChannelPreconditionFailed, DeliveryError, PublishError

from chassis.messaging import metrics, spans
from chassis.messaging.broker import BlockedError, Publisher
from chassis.messaging.events import Contract
from chassis.messaging.publishing.message import Message, OutboxRow, is_large, split
from chassis.telemetry import get_logger

BLOCKED_CHECK_SECONDS = 0.1  # between checks whether the broker blocks publishers, while a pass waits for confirms


@dataclass
class Pass:
    """The result of a pass: confirmed rows, refused subjects with the reason, and the connection's error, if any.

    It is `cut_short` if the time was over, or a large event had closed the channel, before all turns had begun.
    `stale` are the ids of events that are sent again, because the broker has lost its data.
    """

    confirmed: list[OutboxRow] = field(default_factory=list)
    refused: dict[UUID, str] = field(default_factory=dict)
    broken: Exception | None = None
    cut_short: bool = False
    stale: Collection[UUID] = ()


class Sender:
    """Sends one service's events into its own vhost."""

    def __init__(self, contract: Contract, publisher: Publisher) -> None:
        self._contract = contract
        self._publisher = publisher
        self._lenient = {event.type for event in contract.without_subscribers}
        self._broken = 0  # passes in a row

    async def send(self, rows: Sequence[OutboxRow], confirm_seconds: float, stale: Collection[UUID] = ()) -> Pass:
        """Publish these events, and wait so long for their confirms. A connection error is returned, not raised."""
        done = Pass(stale=stale)
        sending = asyncio.ensure_future(self._send_turns(rows, done, confirm_seconds))
        try:
            await self._answered(sending, confirm_seconds)
        except (TimeoutError, BlockedError) as error:
            done.broken = error
        finally:
            late = sending.cancel()
            await asyncio.gather(sending, return_exceptions=True)
            if late or done.broken:
                self._publisher.fail()
            self._broken = self._broken + 1 if done.broken else 0
        return done

    async def _answered(self, sending: "asyncio.Task[None]", confirm_seconds: float) -> None:
        """Wait until all are sent. Raises `TimeoutError` after `confirm_seconds`, and `BlockedError`."""
        ends = time.monotonic() + confirm_seconds
        while (left := ends - time.monotonic()) > 0:
            ended, _ = await asyncio.wait([sending], timeout=min(left, BLOCKED_CHECK_SECONDS))
            if ended:
                return sending.result()
            await self._publisher.check()
        raise TimeoutError(f"the broker did not confirm all events within {confirm_seconds:g} s")

    async def _send_turns(self, rows: Sequence[OutboxRow], done: Pass, confirm_seconds: float) -> None:
        """Publish all events. After an error the later ones of a subject are not sent.

        No turn begins in the second half of the time. So a broker that answers slowly, but in time, is not given up.
        """
        latest = time.monotonic() + confirm_seconds / 2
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

    async def _send_together(self, events: Sequence[OutboxRow], done: Pass) -> None:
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

    def _refuse(self, row: OutboxRow, how: str, done: Pass, detail: str = "") -> None:
        done.refused[row.subject] = f"{row.type} was {how} by the broker{detail}"
        metrics.published(self._contract.vhost, row.type, row.partition, how)
        fields = {"subject": row.subject, "event_id": row.id, "correlation_id": row.correlation_id}
        get_logger().warning("the broker refused an event", reason=done.refused[row.subject], **fields)


def turns(rows: Iterable[OutboxRow]) -> list[list[list[OutboxRow]]]:
    """The messages of each turn, as lists of events with the same partition and type.

    The first turn has each subject's first event, the second turn its second, and so on. A large event gets a turn of
    its own, right after the one that it belongs to.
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
    """The same messages, each in a turn of its own. `first` says with which one to begin.

    RabbitMQ holds up a channel, with its confirms, while it waits for the leader of a single queue. So after a broken
    pass each message is confirmed before the next is sent, and each time another one is the first.
    """
    rotated = (turn[first % len(turn) :] + turn[: first % len(turn)] for turn in batch)
    return [[message] for turn in rotated for message in turn]
