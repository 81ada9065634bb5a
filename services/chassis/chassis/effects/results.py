"""Writes the results of attempts: a batch per transaction, protected by fencing tokens.

During a systemic fault they wait in memory, and keep their leases. So nothing is parked, and no call is made again.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from chassis.data import Database, Transaction
from chassis.data.aggregate import Aggregate
from chassis.data.database import retrying
from chassis.data.systemic import systemic
from chassis.effects import metrics
from chassis.effects.effect import Attempt, Token
from chassis.effects.leases import extend, finish, postpone, release
from chassis.effects.performer import Performer
from chassis.messaging.parked.parking import Parked, park
from chassis.runtime import Loop
from chassis.runtime.loop import jittered
from chassis.telemetry import bound, get_logger, tracing

RETRY_CAP_SECONDS = 10.0
HOLD_SECONDS = 10.0  # the lease of a result that waits for the end of a systemic fault; each step renews it

IDLE_SECONDS = 0.5  # between steps without results; a new result wakes the loop
BATCH_WINDOW_SECONDS = 0.02  # between batches under load: larger batches cost less per result


@dataclass(frozen=True)
class Result:
    """The result of one attempt: an outcome, a reason to try again later, or neither if the deadline has passed.

    `pause_seconds` is the time until the next attempt, or `None` for the usual back-off.
    """

    attempt: Attempt
    outcome: Any = None
    later: str | None = None
    pause_seconds: float | None = None
    traceparent: str | None = None  # of the call


class Results:
    """Writes the results of effects in batches, with `listeners` after each. Releases the leases of refused calls."""

    results_per_transaction = 100
    retry_base_seconds = 0.2  # until the second attempt; the pauses grow up to `RETRY_CAP_SECONDS`

    def __init__(
        self, database: Database, performers: Mapping[str, Performer[Any, Any]], aggregate: type[Aggregate]
    ) -> None:
        self._database = database
        self.fault = database.faults["effects"]
        self._performers = performers
        self._aggregate = aggregate
        self.listeners: list[Callable[[], None]] = []
        self._waiting: list[Result] = []
        self._refused: list[Attempt] = []
        self.loop = Loop("effect results", self.step, IDLE_SECONDS, window_seconds=BATCH_WINDOW_SECONDS)

    @property
    def behind(self) -> bool:
        """Whether more results wait than fit into a transaction."""
        return len(self._waiting) > self.results_per_transaction

    def add(self, result: Result) -> None:
        self._waiting.append(result)
        self.loop.wake()

    def release(self, attempt: Attempt) -> None:
        """Release the lease of an attempt without a call. It is tried once; if that fails, the lease expires."""
        self._refused.append(attempt)
        self.loop.wake()

    async def extend(self, attempts: Sequence[Attempt], seconds: float) -> None:
        """Extend these leases. If a systemic fault prevents that, it keeps others from taking them, too."""
        try:
            async for trial in retrying():
                with trial:
                    async with self._database.transaction("effects") as transaction:
                        await extend(transaction, attempts, seconds)
        except Exception as error:
            if not systemic(error):
                raise

    async def step(self) -> float:
        """Write a batch. Returns how full it was, from 0 to 1."""
        refused, self._refused = self._refused, []
        await self._release(refused, untried=True)
        batch = self._waiting[: self.results_per_transaction]
        if not batch:
            return 0
        try:
            await self.write_all(batch)
        except Exception as error:
            if not systemic(error):
                raise
            self.fault.report(error)
            await self.extend([result.attempt for result in self._waiting], HOLD_SECONDS)
            return 0
        self.fault.end()
        del self._waiting[: len(batch)]
        for listener in self.listeners:
            listener()
        return len(batch) / self.results_per_transaction

    async def finish(self, unfinished: Sequence[Attempt]) -> None:
        """End the loop, write all results, and release the leases of unfinished attempts."""
        await self.loop.end()
        while await self.step():
            pass
        await self._release(unfinished, untried=False)

    async def _release(self, attempts: Sequence[Attempt], *, untried: bool) -> None:
        if attempts:
            async with self._database.transaction("effects") as transaction:
                await release(transaction, attempts, untried=untried)

    async def write_all(self, batch: Sequence[Result]) -> None:
        """Write a batch. If a result cannot be applied, only that one is parked. Raises systemic errors."""
        try:
            await self.write(batch)
        except Exception as error:
            if systemic(error):
                raise
            get_logger().warning("results failed as a batch, writing them one by one", error=repr(error))
            for result in batch:
                await self.write_alone(result)

    async def write_alone(self, result: Result) -> None:
        """Write one result, or park the effect if the result cannot be applied."""
        try:
            await self.write([result])
        except Exception as error:
            if systemic(error):
                raise
            await self._park(result.attempt, f"{type(error).__name__}: {error}")

    async def write(self, batch: Sequence[Result]) -> None:
        """Apply results in one transaction. Repeats it while the database is unavailable."""
        async for attempt in retrying():
            with attempt:
                async with self._database.transaction("effects") as transaction:
                    await transaction.lock(self._aggregate, {result.attempt.aggregate_id for result in batch})
                    current = await _fence(transaction, batch, self.retry_base_seconds)
                    for result in batch:
                        if result.attempt.token in current and result.later is None:
                            await self._apply(transaction, result)
        for result in batch:
            _count(result, stale=result.attempt.token not in current)

    async def _apply(self, transaction: Transaction, result: Result) -> None:
        attempt, performer = result.attempt, self._performers[result.attempt.kind]
        transaction.cause = attempt.cause
        with bound(**attempt.log_fields), tracing.resumed(result.traceparent or attempt.traceparent):
            if attempt.expired:
                await performer.give_up(attempt, transaction)
            else:
                await performer.apply_outcome(attempt, result.outcome, transaction)

    async def _park(self, attempt: Attempt, reason: str) -> None:
        async for trial in retrying():
            with trial:
                async with self._database.transaction("parking", attempt.cause) as transaction:
                    if await finish(transaction, [(attempt, "parked")]):
                        body = attempt.payload.encode()
                        await park(
                            transaction, Parked(attempt.id, "effect", attempt.kind, attempt.subject, body), reason
                        )


async def _fence(transaction: Transaction, batch: Sequence[Result], retry_base_seconds: float) -> set[Token]:
    """Finish or postpone the effects whose attempt is still the latest. Returns the tokens of these."""
    final = [(each.attempt, "given up" if each.attempt.expired else "done") for each in batch if each.later is None]
    later = [(each.attempt, each.later) for each in batch if each.later is not None]
    pauses = [
        jittered(each.attempt.tries, retry_base_seconds, RETRY_CAP_SECONDS)
        if each.pause_seconds is None
        else each.pause_seconds
        for each in batch
        if each.later is not None
    ]
    return await finish(transaction, final) | await postpone(transaction, later, pauses)


def _count(result: Result, *, stale: bool) -> None:
    kind = "stale" if stale else "retry" if result.later is not None else "done"
    metrics.EFFECT_CALLS_TOTAL.labels(result.attempt.kind, kind).inc()
    if stale:
        get_logger().info("ignored the result of an outdated attempt", subject=result.attempt.subject)
