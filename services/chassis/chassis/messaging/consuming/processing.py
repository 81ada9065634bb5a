"""Handles events, and commits an outcome for each: handled, duplicate, set aside for a retry, or dead-lettered.

An event that fails is set aside at once, whatever the error is, and the other events continue
(`chassis.data.isolation`). Errors are raised only if the inbox cannot be written, or the event cannot be set aside. The
calling worker then pauses.
"""

import asyncio
from collections import defaultdict
from collections.abc import Callable, Sequence

from chassis.data import Database
from chassis.data.database import retrying, unavailable
from chassis.data.isolation import Batcher, Progress, isolating
from chassis.data.systemic import systemic
from chassis.messaging import metrics, spans
from chassis.messaging.consuming import inbox
from chassis.messaging.consuming.handling import Consumer, FirstMigration, handle, labels, put_aside
from chassis.messaging.events import Envelope
from chassis.messaging.parked.parking import WAITING, Outcome, outcome_of
from chassis.messaging.partitions.ownership import LostPartitionError
from chassis.schema.subscriptions import Subscribed
from chassis.telemetry import get_logger

BATCH = 100  # events per transaction; a batch may be larger, because a message is never split


def is_temporary_error(error: Exception) -> bool:
    """Whether an error is temporary: the database is unavailable, the fault is systemic, or a partition has moved."""
    return unavailable(error) or systemic(error) or isinstance(error, LostPartitionError)


class Processor:
    """Calls a consumer's handlers. After setting an event aside for a retry, calls the callbacks in `listeners`."""

    def __init__(self, consumer: Consumer, database: Database) -> None:
        self._consumer = consumer
        self._database = database
        database.shared.setdefault(FirstMigration, FirstMigration())
        self._batcher = Batcher[Envelope](lambda envelope: envelope.type)
        self.listeners: list[Callable[[], None]] = []

    async def process(self, envelopes: Sequence[Envelope]) -> None:
        """Handle each partition's events in order. On return, the outcome of each event is committed.

        Raises only if the database is unavailable for `patience_seconds`, if the chassis' own tables cannot be
        written, or if another instance has taken over a partition. After such an error, it is safe to pass all the
        events again.
        """
        envelopes = self._without_history(envelopes)
        if self._consumer.concurrency == 1 or not any(map(self._batcher.is_always_alone, envelopes)):
            await self._process(envelopes)
            return
        partitions = sorted({envelope.partition for envelope in envelopes})
        lanes: defaultdict[int, list[Envelope]] = defaultdict(list)
        for envelope in envelopes:
            lanes[partitions.index(envelope.partition) % self._consumer.concurrency].append(envelope)
        # Let all lanes end before raising, so that none is still running when the events are passed again.
        for error in await asyncio.gather(*map(self._process, lanes.values()), return_exceptions=True):
            if error is not None:
                raise error

    def _without_history(self, envelopes: Sequence[Envelope]) -> Sequence[Envelope]:
        """Drop the events that are sent again, and are older than their subscription."""
        if not isinstance(since := self._database.shared.get(Subscribed), Subscribed):
            return envelopes
        kept = [each for each in envelopes if not (each.resent and each.time < since.get(each.type, each.time))]
        if dropped := len(envelopes) - len(kept):
            get_logger().info("ignored resent events that are older than their subscription", events=dropped)
        return kept

    async def _process(self, envelopes: Sequence[Envelope]) -> None:
        await isolating(
            envelopes,
            self._commit,
            self._set_aside,
            outage_seconds=self._database.patience_seconds,
            batcher=self._batcher,
        )

    async def park(self, envelope: Envelope, reason: str) -> None:
        """Put the event into the inbox and dead-letter it, in one transaction. Raises as `process` does."""
        await self._put_aside(envelope, Outcome("dead", reason), may_wait=False)

    async def _commit(self, envelopes: Sequence[Envelope], progress: Progress) -> None:
        with spans.processing(self._consumer.contract, envelopes) as batch:
            async with self._database.transaction("consumer") as transaction:
                results = await handle(self._consumer, transaction, envelopes, progress, batch)
            batch.set_results(results)
        self._report(envelopes, results)

    async def _set_aside(self, envelope: Envelope, error: Exception) -> None:
        # The event may have failed only because an earlier event of the same subject (aggregate) was set aside. In that
        # case it waits behind the earlier event.
        await self._put_aside(envelope, outcome_of(error), may_wait=True)

    async def _put_aside(self, envelope: Envelope, outcome: Outcome, *, may_wait: bool) -> None:
        """Store the event with `outcome`. With `may_wait`, an event of a quarantined subject is stored as waiting."""
        async for attempt in retrying(self._database.patience_seconds):
            with attempt, spans.processing(self._consumer.contract, [envelope]) as batch:
                async with self._database.transaction("consumer", envelope.cause) as transaction:
                    found = await inbox.record(transaction, [envelope])
                    if envelope.id not in found.fresh:
                        result = "duplicate"
                    elif may_wait and envelope.subject in found.quarantined:
                        result = await put_aside(transaction, envelope, WAITING)
                    else:
                        result = await put_aside(transaction, envelope, outcome)
                batch.set_results([result])
        self._report([envelope], [result])

    def _report(self, envelopes: Sequence[Envelope], results: Sequence[str]) -> None:
        contract = self._consumer.contract
        metrics.BATCH_SIZE.labels(labels(contract, envelopes[0])[0]).observe(len(results))
        for envelope, result in zip(envelopes, results, strict=True):
            metrics.processed(*labels(contract, envelope), result, envelope.time)
        if "retry" in results:
            for listener in self.listeners:
                listener()
