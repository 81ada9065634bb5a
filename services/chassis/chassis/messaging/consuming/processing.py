"""Handles events until each is committed as handled, duplicate or parked. No event is lost.

If an event fails, its batch is rolled back and repeated without it. A systemic error is no failure of an event: it is
raised, and the worker pauses.
"""

import asyncio
from collections.abc import Sequence
from uuid import UUID

from chassis.data import Database, ParkError
from chassis.data.database import retrying, unavailable
from chassis.data.systemic import systemic
from chassis.messaging import metrics, spans
from chassis.messaging.consuming import inbox
from chassis.messaging.consuming.handling import Consumer, HandlerError, handle, labels, put_aside
from chassis.messaging.consuming.streaks import StreakError, Streaks
from chassis.messaging.events import Envelope, MalformedEventError
from chassis.messaging.parked.parking import mark
from chassis.messaging.partitions.ownership import LostPartitionError
from chassis.telemetry import get_logger

BATCH = 100  # events in one transaction; a message that begins within it is handled whole
TRIES = 5  # attempts at an event whose handler raises, before it is parked
HOPELESS = (ParkError, MalformedEventError)


def undecided(error: Exception) -> bool:
    """Whether events must be tried again: the database is away, the fault is systemic, or a partition has moved."""
    return unavailable(error) or systemic(error) or isinstance(error, LostPartitionError)


class Processor:
    """Calls a consumer's handlers, with retries."""

    pause_seconds = 0.05  # between the attempts at an event, times the number of the attempt

    def __init__(self, consumer: Consumer, database: Database) -> None:
        self._consumer = consumer
        self._database = database
        self.streaks = Streaks()

    async def process(self, envelopes: Sequence[Envelope]) -> None:
        """Handle these events in sequence. When it returns, the outcome of each is committed.

        If the handler of event k raises, events 0 to k-1 are repeated and committed, then event k alone, then the
        others. Raises only if the database is unavailable for its `patience_seconds`, in a systemic fault, or if
        another instance has taken over a partition. Then all events can be handled again.
        """
        try:
            await self._transact(envelopes)
        except HandlerError as error:
            k = error.position
            if k:
                await self.process(envelopes[:k])
            await self._process_alone(envelopes[k])
            if envelopes[k + 1 :]:
                await self.process(envelopes[k + 1 :])
        except Exception as error:
            if undecided(error):
                raise
            # The flush has raised, so that it is not known which event is the cause.
            if len(envelopes) == 1:
                await self._process_alone(envelopes[0])
                return
            get_logger().warning("a batch failed as a whole, handling it one by one", error=repr(error))
            for envelope in envelopes:
                await self.process([envelope])

    async def park(self, envelope: Envelope, reason: str, streak: Sequence[UUID] = ()) -> None:
        """Put the event into the inbox, park it and mark its streak, in one transaction. Raises as `process` does."""
        async for attempt in retrying(self._database.patience_seconds):
            with attempt, spans.processing(self._consumer.contract, [envelope]) as batch:
                async with self._database.transaction("consumer", envelope.cause) as transaction:
                    found = await inbox.record(transaction, [envelope])
                    if envelope.id in found.fresh:
                        await put_aside(transaction, envelope, reason)
                        await mark(transaction, streak)
                batch.tell(["parked"])
        self._count([envelope], ["parked"])

    async def _process_alone(self, envelope: Envelope) -> None:
        """Handle an event that has failed once: try it a few more times, then park it."""
        reason: BaseException = ParkError("unknown")
        for attempt in range(1, TRIES):
            try:
                return await self._transact([envelope])
            except Exception as error:
                if undecided(error):
                    raise
                reason = error.__cause__ or error if isinstance(error, HandlerError) else error
                if isinstance(reason, HOPELESS):
                    break
                await asyncio.sleep(self.pause_seconds * attempt)
        words = f"{type(reason).__name__}: {reason}"
        streak = [] if isinstance(reason, HOPELESS) else self.streaks.failed(envelope, reason)
        await self.park(envelope, words, streak)
        if streak:
            raise StreakError(f"one {envelope.type} after the other fails with {words}")
        return None

    async def _transact(self, envelopes: Sequence[Envelope]) -> None:
        """Handle the events in one transaction, which is repeated as a whole while the database is unavailable."""
        async for attempt in retrying(self._database.patience_seconds):
            with attempt, spans.processing(self._consumer.contract, envelopes) as batch:
                async with self._database.transaction("consumer") as transaction:
                    results = await handle(self._consumer, transaction, envelopes, batch)
                batch.tell(results)
                self._count(envelopes, results)
                outcomes = zip(envelopes, results, strict=True)
                self.streaks.succeeded({envelope.type for envelope, result in outcomes if result == "ok"})

    def _count(self, envelopes: Sequence[Envelope], results: Sequence[str]) -> None:
        contract = self._consumer.contract
        metrics.BATCH_SIZE.labels(labels(contract, envelopes[0])[0]).observe(len(results))
        for envelope, result in zip(envelopes, results, strict=True):
            metrics.processed(*labels(contract, envelope), result, envelope.time)
