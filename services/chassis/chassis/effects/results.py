"""Writes the results of effect attempts, a batch per transaction. Fencing tokens reject outdated results.

If writing a result fails with a lock timeout, a missing privilege or another temporary error, the result is *held*: it
stays in memory, keeps its lease, and is retried while other results are written. So the effect is not parked
(dead-lettered), and its call is not made again.

A crash would repeat the calls of held results, so the number of held results is limited for each kind of effect. If a
kind reaches the limit and none of its results can be written, no new calls of that kind start. If some can be written,
calls continue, and any further effect whose result fails is parked.
"""

import time
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from itertools import islice
from typing import Any, Self

from chassis.data import Database, ParkError, Transaction
from chassis.data.aggregate import Aggregate
from chassis.data.database import retrying, transient
from chassis.data.errors import lock_timed_out
from chassis.data.ids import Lineage
from chassis.data.isolation import Batcher, Progress, isolating, run_batch
from chassis.data.orm.rows import LOCK_SECONDS
from chassis.data.systemic import systemic
from chassis.effects import metrics
from chassis.effects.effect import Attempt, Token
from chassis.effects.leases import extend, finish, postpone, release
from chassis.effects.performer import Performer
from chassis.effects.requests import Requests
from chassis.messaging.parked.parking import Outcome, Parked, described, store
from chassis.runtime import Loop
from chassis.runtime.loop import failing_on_foreign_cancellation, jittered
from chassis.runtime.pacing import Linger
from chassis.telemetry import bound, get_logger, log_failure, tracing

RETRY_CAP_SECONDS = 10.0
HOLD_SECONDS = 10.0  # how far the lease of a held result is extended before each retry
HELD_LOCK_SECONDS = 0.01  # the lock timeout for retrying held results; short, because new results wait meanwhile
# How many held results are retried at first.
FEWEST_RETRIES = 4

IDLE_SECONDS = 0.5  # the loop's interval while there are no results; a new result wakes the loop


@dataclass(frozen=True)
class Result:
    """The result of one attempt: an `outcome`, a reason to retry (`later`), or neither if the deadline has passed.

    `pause_seconds` is the time until the next attempt, or `None` for the usual backoff. `retry_for_seconds` is the
    performer's `retry_for_seconds`, less the duration of this call.
    """

    attempt: Attempt
    outcome: Any = None
    later: str | None = None
    pause_seconds: float | None = None
    traceparent: str | None = None  # the trace context of the call
    retry_for_seconds: float | None = None
    is_long: bool = False  # whether the call could outlast a lease

    @classmethod
    def given_up(cls, attempt: Attempt) -> Self:
        """Return the result of an attempt that is `expired`. Writing it calls the performer's `give_up`."""
        return cls(attempt)


class Results:
    """Writes results in batches, calling `listeners` after each batch. Also releases leases of calls never begun."""

    results_per_transaction = 100
    max_held = 100
    max_waiting = 1000
    held_retry_seconds = 1.0
    retry_base_seconds = 0.2  # the longest backoff is this * 2 ** calls, and at most `RETRY_CAP_SECONDS`

    def __init__(
        self, database: Database, performers: Mapping[str, Performer[Any, Any]], aggregate: type[Aggregate]
    ) -> None:
        self._database = database
        self._batcher = Batcher[Result](lambda result: result.attempt.kind)
        self.fault = database.faults["effects"]
        self._performers = performers
        self._aggregate = aggregate
        self.listeners: list[Callable[[], None]] = []
        # Whether effects wait for the next batch, which then skips the window; and whether they did for the last one.
        self.is_awaited = self.was_awaited = False
        self._waiting: list[Result] = []
        self._held: dict[Token, Result] = {}
        self._failures: Counter[str] = Counter()  # for each kind, the results held since one was last written
        self._unwritable = False  # whether an error such as a missing privilege blocks the table `effects`
        self._retry_at = 0.0
        self._to_release: list[Attempt] = []
        window_seconds = min((performer.outcome_window_seconds for performer in performers.values()), default=0)
        pacing = Linger(self.results_per_transaction)
        self.loop = Loop("effect results", self.step, IDLE_SECONDS, window_seconds=window_seconds, pacing=pacing)

    @property
    def behind(self) -> bool:
        """Whether more results wait than fit into a transaction."""
        return len(self._waiting) > self.results_per_transaction

    @property
    def unwritten(self) -> list[Attempt]:
        """The attempts whose results are still in memory."""
        return [result.attempt for result in (*self._waiting, *self._held.values())]

    def blocks(self, kind: str) -> bool:
        """Whether no call of this kind should begin, because its result could probably not be written soon."""
        return self._unwritable or self._failures[kind] >= self.max_held or len(self._waiting) >= self.max_waiting

    def add(self, result: Result) -> None:
        self._waiting.append(result)
        self.loop.wake(urgent=self.is_awaited)

    def release(self, attempt: Attempt) -> None:
        """Release the lease of an attempt that made no call. The release is not retried: the lease expires anyway."""
        self._to_release.append(attempt)
        self.loop.wake()

    async def extend(self, attempts: Sequence[Attempt], seconds: float) -> None:
        """Extend these leases. An error of the environment is ignored, as other instances then cannot lease either."""
        try:
            await self._extend(attempts, seconds)
        except Exception as error:
            if not systemic(error):
                raise

    async def _extend(self, attempts: Sequence[Attempt], seconds: float) -> None:
        async for retry in retrying():
            with retry:
                async with self._database.upkeep.transaction("effects") as transaction:
                    await extend(transaction, attempts, seconds)

    async def step(self) -> float:
        """Write a batch, and retry some held results. Returns how full the batch was, from 0 to 1."""
        to_release, self._to_release = self._to_release, []
        batch = self._waiting[: self.results_per_transaction]
        if batch:
            self.was_awaited, self.is_awaited = self.is_awaited, False
        try:
            await self._release(to_release, untried=True)
            await self.write_all(batch)
            del self._waiting[: len(batch)]
            await self._retry_held()
        except Exception as error:
            if not systemic(error):
                raise
            self._unwritable = True
            self.fault.report(error)
            await self.extend(self.unwritten, HOLD_SECONDS)
            return 0
        self._unwritable = False
        # Cap each count at the number of results that are still held, because some may have been parked.
        self._failures &= Counter(result.attempt.kind for result in self._held.values())
        if not any(map(self.blocks, self._failures)):
            self.fault.end()
        if batch:
            for listener in self.listeners:
                listener()
        return len(batch) / self.results_per_transaction

    async def _retry_held(self) -> None:
        """Retry the oldest held results: first a few, then twice as many as the previous batch has written."""
        if not self._held or time.monotonic() < self._retry_at:
            return
        await self.extend([result.attempt for result in self._held.values()], HOLD_SECONDS)
        count = FEWEST_RETRIES
        while count and self._held:
            before, batch = len(self._held), [*islice(self._held.values(), count)]
            await self.write_all(batch, HELD_LOCK_SECONDS)
            count = 2 * (before - len(self._held))
        self._retry_at = time.monotonic() + self.held_retry_seconds

    async def finish(self, unfinished: Sequence[Attempt]) -> None:
        """End the loop, write all results, and release the leases of unfinished attempts."""
        await self.loop.end()
        self._retry_at = 0.0
        while await self.step():
            pass
        await self._release(unfinished, untried=False)

    async def _release(self, attempts: Sequence[Attempt], *, untried: bool) -> None:
        if attempts:
            async with self._database.upkeep.transaction("effects") as transaction:
                await release(transaction, attempts, untried=untried)

    async def write_all(self, batch: Sequence[Result], lock_seconds: float = LOCK_SECONDS) -> None:
        """Write a batch. A result that cannot be applied is held or parked, and does not affect the others.

        Waits while the database is unavailable. Raises a systemic error if the table `effects` cannot be written.
        """
        await isolating(
            batch, self._commit, self._set_aside, outage_seconds=None, lock_seconds=lock_seconds, batcher=self._batcher
        )

    async def _commit(self, batch: Sequence[Result], progress: Progress) -> None:
        async with self._database.transaction("effects") as transaction:
            # Lock the aggregates before their effects, in the same order as handlers do, to avoid deadlocks. Once
            # connected, blame errors on the results (`at_items`) and not on the environment.
            await transaction.access.connect()
            progress.at_items = True
            ids = {result.attempt.aggregate_id for result in batch}
            await transaction.rows.lock_ahead(self._aggregate, ids, progress.lock_seconds)
            current = await _fence(transaction, batch, self.retry_base_seconds)
            # Apply the results that end their effect, unless a later attempt has begun.
            final = [n for n, each in enumerate(batch) if each.attempt.token in current and each.later is None]
            await run_batch(transaction, final, lambda n: self._apply(transaction, batch[n]), progress)
        for result in batch:
            self._held.pop(result.attempt.token, None)
            if result.later is None:
                del self._failures[result.attempt.kind]
            _count(result, stale=result.attempt.token not in current)

    async def _set_aside(self, result: Result, error: Exception) -> None:
        """Hold a result in memory if its error may be temporary, and park its effect otherwise."""
        attempt, is_new = result.attempt, result.attempt.token not in self._held
        # How many held results of this kind are older than the kind's last successful write.
        passed_over = (
            sum(each.attempt.kind == attempt.kind for each in self._held.values()) - self._failures[attempt.kind]
        )
        is_temporary = transient(error) or systemic(error) or lock_timed_out(error)
        if not is_temporary or (is_new and passed_over >= self.max_held):
            await self._park(attempt, error)
            self._held.pop(attempt.token, None)
            return
        await self._extend([attempt], HOLD_SECONDS)
        self._held.pop(attempt.token, None)
        self._held[attempt.token] = result  # reinserted, so that it is retried last
        if is_new:
            self._failures[attempt.kind] += 1
            log_failure("an outcome failed, and will be retried", error, error=described(error), **attempt.log_fields)
        if self._failures[attempt.kind] >= self.max_held and systemic(error):
            self.fault.report(error)

    async def _apply(self, transaction: Transaction, result: Result) -> None:
        attempt, performer = result.attempt, self._performers[result.attempt.kind]
        # An earlier outcome of this batch has superseded this effect.
        if transaction.state(Requests).supersede(attempt):
            return
        if isinstance(result.outcome, ParkError):  # `perform` has raised it
            raise result.outcome
        transaction.cause = attempt.cause
        requested_at = time.time() - (time.monotonic() - attempt.leased_at) - attempt.age_seconds
        transaction.state(Lineage).begin(attempt.id, attempt.aggregate_id, waited_until=requested_at)
        traceparent = result.traceparent or attempt.traceparent
        with bound(**attempt.log_fields), tracing.resumed(traceparent), failing_on_foreign_cancellation():
            if attempt.expired:
                await performer.give_up(attempt, transaction)
            else:
                await performer.apply_outcome(attempt, result.outcome, transaction)

    async def _park(self, attempt: Attempt, error: Exception) -> None:
        async for retry in retrying():
            with retry:
                async with self._database.transaction("parking", attempt.cause) as transaction:
                    if await finish(transaction, [(attempt, "parked")]):
                        body = attempt.payload.encode()
                        parked = Parked(attempt.id, "effect", attempt.kind, attempt.subject, body)
                        await store(transaction, parked, Outcome("dead", described(error), error=error))


async def _fence(transaction: Transaction, batch: Sequence[Result], retry_base_seconds: float) -> set[Token]:
    """Finish or postpone the effects whose attempt is still the latest. Returns the tokens of those attempts."""
    outcomes, reasons, pauses, retry_for = [], [], [], []
    for result in batch:
        attempt = result.attempt
        if result.later is None:
            outcomes.append((attempt, "given up" if attempt.expired else "done"))
            continue
        pause_seconds = result.pause_seconds
        if pause_seconds is None:
            pause_seconds = jittered(attempt.tries, retry_base_seconds, RETRY_CAP_SECONDS)
        reasons.append((attempt, result.later))
        pauses.append(pause_seconds)
        retry_for.append(result.retry_for_seconds)
    return await finish(transaction, outcomes) | await postpone(transaction, reasons, pauses, retry_for)


def _count(result: Result, *, stale: bool) -> None:
    kind = "stale" if stale else "retry" if result.later is not None else "done"
    metrics.EFFECT_CALLS_TOTAL.labels(result.attempt.kind, kind).inc()
    if stale and result.is_long:
        event = "a superseded or outdated call has ended, maybe after its successor: its outcome is ignored"
        get_logger().warning(event, **result.attempt.log_fields)
    elif stale:
        get_logger().info("ignored the result of an outdated attempt", subject=result.attempt.subject)
    elif result.attempt.expired:
        metrics.EFFECTS_GIVEN_UP_TOTAL.labels(result.attempt.kind).inc()
        get_logger().warning("an effect was given up", calls=result.attempt.tries - 1, **result.attempt.log_fields)
