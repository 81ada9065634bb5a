"""The worker consumes messages from the service's queues in batches. It acknowledges a batch after its commit.

All queues feed one in-memory queue, so that messages of several partitions can share a transaction: most of the cost is
per transaction. Messages of one queue are handled in order, but there is no order between queues. The instances of a
service divide the partitions among themselves.

Messages that arrive faster than they are handled wait at the broker (*queue-based load levelling*). While the inbox
cannot be written, all messages wait there.
"""

import asyncio
import random
from collections import defaultdict, deque
from collections.abc import Collection
from contextlib import suppress
from itertools import count, takewhile

from aio_pika.abc import AbstractIncomingMessage

from chassis.data import Database
from chassis.data.systemic import systemic
from chassis.messaging.consuming.acknowledging import Acknowledgements
from chassis.messaging.consuming.delivery import Delivery, park_malformed
from chassis.messaging.consuming.handling import Consumer
from chassis.messaging.consuming.processing import BATCH, Processor, is_temporary_error
from chassis.messaging.consuming.subscription import Receiver, Subscription
from chassis.messaging.consuming.suspects import try_first
from chassis.messaging.parked.retries import Retries
from chassis.messaging.partitions.ownership import LostPartitionError
from chassis.runtime.pacing import Linger
from chassis.telemetry import get_logger

# The longest backoff during a systemic fault (a broken environment, such as a revoked privilege).
MAX_FAULT_SECONDS = 5.0

Batch = list[tuple[Subscription, Delivery]]


class Worker:
    outage_check_seconds = 2.0  # the interval between checks whether the database is available again
    first_fault_seconds = 0.25  # the first backoff during a systemic fault; it doubles each time

    def __init__(self, consumer: Consumer, database: Database) -> None:
        self._contract = consumer.contract
        self._is_concurrent = consumer.concurrency > 1
        self._processor = Processor(consumer, database)
        self._database = database
        self._fault = database.faults["consumer"]
        self._fault_seconds = 0.0  # the last backoff
        self.retries = Retries(consumer, database)
        self._processor.listeners.append(self.retries.loop.wake)
        self._receivers: list[Receiver] = []
        self._queue: deque[tuple[Subscription, AbstractIncomingMessage]] = deque()
        self._arrived = asyncio.Event()
        self._stopping = asyncio.Event()
        self._ended = asyncio.Event()  # cleared while a batch is being handled
        self._ended.set()
        self._pacing = Linger(BATCH)
        self._acknowledgements = Acknowledgements()

    def add(self, receiver: Receiver) -> None:
        self._receivers.append(receiver)

    def enqueue(self, subscription: Subscription, message: AbstractIncomingMessage) -> None:
        self._queue.append((subscription, message))
        self._arrived.set()

    async def forget(self, subscriptions: Collection[Subscription]) -> None:
        """Drop these queues' waiting messages, and take no more. Returns after the running batch is acknowledged."""
        for subscription in subscriptions:
            subscription.over = True
        self._queue = deque(each for each in self._queue if not each[0].over)
        await self._ended.wait()
        await self._acknowledgements.send()

    @property
    def behind(self) -> bool:
        """Whether more messages wait than fit into a batch."""
        return len(self._queue) > BATCH

    def stop(self) -> None:
        """End after the running batch."""
        self._stopping.set()
        self._arrived.set()

    async def run(self) -> None:
        """Handle messages until stopped, then close the connections. The broker requeues unacknowledged messages."""
        async with asyncio.TaskGroup() as group:
            receiving = [group.create_task(receiver.run()) for receiver in self._receivers]
            loops = self.retries.loop, self._acknowledgements.loop
            for loop in loops:
                group.create_task(loop.run())
            await self._work()
            for loop in loops:
                loop.stop()
            await self._pause()
            for task in receiving:
                task.cancel()

    async def _work(self) -> None:
        while not self._stopping.is_set():
            batch = await self._next_batch()
            events = len(batch)
            try:
                await self._handle(batch)
            except Exception as error:
                if not is_temporary_error(error):
                    raise
                await self._wait_for_recovery(error, batch)
            else:
                self._reset_backoff()
            self._pacing.end(events)

    async def _next_batch(self) -> Batch:
        """Wait for messages and return their events; none if `forget` dropped the messages, or the worker stops.

        A message is never split, so the result may have more than `BATCH` events.
        """
        while not self._queue and not self._stopping.is_set():
            self._arrived.clear()
            await self._arrived.wait()
        await self._pacing.wait(full=self.behind)
        if self._stopping.is_set():
            return []
        if self._is_concurrent and self.behind:
            self._interleave()
        batch: Batch = []
        while self._queue and len(batch) < BATCH:
            subscription, message = self._queue.popleft()
            events = Delivery.all_in(message, self._contract, subscription.vhost)
            batch += [(subscription, event) for event in events]
        return batch

    def _interleave(self) -> None:
        """Let the queues take turns, each in its order. A backlog arrives queue by queue, and would fill one lane."""
        places: defaultdict[Subscription, count[int]] = defaultdict(count)
        self._queue = deque(sorted(self._queue, key=lambda each: next(places[each[0]])))

    async def _handle(self, batch: Batch) -> None:
        """Handle all events in order. After each commit, acknowledge its events and remove them from the batch."""
        self._ended.clear()
        try:
            while batch:
                done = await self._handle_first(batch)
                await self._acknowledgements.add(batch[:done])
                del batch[:done]
        finally:
            self._ended.set()

    async def _handle_first(self, batch: Batch) -> int:
        """Handle the first events, as many as may share a transaction. Returns their number."""
        subscription, first = batch[0]
        if first.envelope is None:
            await park_malformed(self._database, subscription.vhost, first)
            return 1
        if subscription.dead:
            await self._processor.park(first.envelope, f"dead-lettered by the broker ({first.death})")
            return 1
        valid = list(takewhile(lambda each: each[1].envelope and not each[0].dead, batch))
        envelopes = [delivery.envelope for _, delivery in valid if delivery.envelope]
        if any(delivery.suspicious for _, delivery in valid):
            return await try_first(self._processor, self._database, envelopes)
        await self._processor.process(envelopes)
        return len(envelopes)

    async def _wait_for_recovery(self, error: Exception, batch: Batch) -> None:
        """Requeue all messages, and resume when events can be handled again. `batch` holds the failed events."""
        if systemic(error):
            self._fault.report(error)
        else:
            get_logger().warning("requeueing all messages", error=repr(error))
        await self._pause()
        while not await self._stops_within(self._next_backoff(error)):
            try:
                if not await self._has_recovered(error, batch):
                    continue
            except Exception as another:
                if not is_temporary_error(another):
                    raise
                if systemic(error := another):
                    self._fault.report(error)
                continue
            self._reset_backoff()
            for receiver in self._receivers:
                receiver.resume()
            return

    async def _has_recovered(self, error: Exception, batch: Batch) -> bool:
        """Return whether consuming can resume. A systemic fault is over when the failed batch can be committed.

        The batch is retried from memory, because the broker counts each delivery, and dead-letters a message after too
        many. The requeued messages are redelivered later, as duplicates. Another instance may receive them meanwhile.
        That instance begins with the same events, so the inbox still ensures that each is handled once and in order.

        A batch is also retried from memory if it keeps being redelivered although the database is writable, for example
        because the inbox is locked.
        """
        if not systemic(error):
            if not await self._database.writable():
                return False
            if isinstance(error, LostPartitionError) or not any(delivery.suspicious for _, delivery in batch):
                return True
        while batch:
            del batch[: await self._handle_first(batch)]
        return True

    def _next_backoff(self, error: Exception) -> float:
        seconds = self.outage_check_seconds
        if systemic(error):
            seconds = self._fault_seconds = min(MAX_FAULT_SECONDS, 2 * self._fault_seconds or self.first_fault_seconds)
        return seconds * random.uniform(0.5, 1)  # noqa: S311  jitter, not cryptography

    async def _stops_within(self, seconds: float) -> bool:
        with suppress(TimeoutError):
            await asyncio.wait_for(self._stopping.wait(), seconds)
        return self._stopping.is_set()

    def _reset_backoff(self) -> None:
        self._fault_seconds = 0.0
        self._fault.end()

    async def _pause(self) -> None:
        await self._acknowledgements.send()
        await asyncio.gather(*(receiver.pause() for receiver in self._receivers))
        self._queue.clear()
