"""Runs attempts: each in its own task, with the guard of its dependency."""

import asyncio
import time
from collections import Counter
from collections.abc import Awaitable, Callable, Mapping
from contextlib import AbstractContextManager
from functools import partial
from typing import Any

from opentelemetry.trace import SpanKind

from chassis.effects import metrics
from chassis.effects.dependency import Dependency
from chassis.effects.effect import Attempt
from chassis.effects.leases import Lane
from chassis.effects.performer import Performer, Unanswered
from chassis.effects.results import Result, Results
from chassis.resilience import RefusedError
from chassis.runtime import crash_points
from chassis.telemetry import bound, get_logger, tracing
from chassis.telemetry.tracing import NOTHING, Attributes, span, tracer
from chassis.values import printable

UNANSWERED_PER_CALL = 4  # calls that may wait for a late answer without taking a place, for each that may run


class Calls:
    """Performs effects, and passes the results to `Results`. Calls `listeners` when a slot becomes free."""

    def __init__(
        self,
        performers: Mapping[str, Performer[Any, Any]],
        dependencies: Mapping[str, Dependency],
        results: Results,
        lease_seconds: float,
    ) -> None:
        self._performers = performers
        self._dependencies = dependencies
        self._results = results
        self._lease_seconds = lease_seconds
        self._in_flight: Counter[tuple[Dependency, Lane]] = Counter()
        self._unanswered: Counter[tuple[Dependency, Lane]] = Counter()
        self.running: dict[asyncio.Task[None], Attempt] = {}
        self.listeners: list[Callable[[], None]] = []

    def in_flight(self, dependency: Dependency, lane: Lane = Lane.NEW) -> int:
        """How many calls of this lane run or wait for a slot. Late responses only count if there are too many."""
        most = UNANSWERED_PER_CALL * dependency.guard.policy.concurrency
        return self._in_flight[dependency, lane] - min(self._unanswered[dependency, lane], most)

    def start(self, attempt: Attempt, lane: Lane = Lane.NEW) -> None:
        """Start a task that performs the effect, or gives it up if its deadline has passed."""
        task = asyncio.create_task(self._perform(attempt, lane), name=f"effect {attempt.kind}")
        self.running[task] = attempt
        self._in_flight[self._dependencies[attempt.kind], lane] += 1
        task.add_done_callback(partial(self._end, lane))

    def _end(self, lane: Lane, task: asyncio.Task[None]) -> None:
        self._in_flight[self._dependencies[self.running.pop(task).kind], lane] -= 1
        self._tell()

    def _tell(self) -> None:
        for listener in self.listeners:
            listener()

    async def _perform(self, attempt: Attempt, lane: Lane) -> None:
        with bound(**attempt.log_fields):
            if attempt.expired:
                crash_points.reach("effects.after_lease")
                self._results.add(Result(attempt))
            else:
                await self._perform_guarded(attempt, lane)

    async def _perform_guarded(self, attempt: Attempt, lane: Lane) -> None:
        performer, dependency = self._performers[attempt.kind], self._dependencies[attempt.kind]
        guard = dependency.guard
        try:
            async with guard.bulkhead.slot():
                if time.monotonic() - attempt.leased_at > self._lease_seconds - guard.policy.timeout_seconds:
                    return  # the lease could expire during the call; after that the effect is leased again
                if lane is Lane.NEW and dependency.failing.includes(attempt):  # found out while it waited for the slot
                    self._results.release(attempt)
                    return
                crash_points.reach("effects.after_lease")
                started = time.perf_counter()
                with _span(attempt, guard.name):
                    result = await result_of(attempt, _perform(attempt, performer, dependency, lane))
        except RefusedError:
            self._results.release(attempt)
            return
        if isinstance(result.outcome, Unanswered):
            result = await self._wait(attempt, (dependency, lane), result.outcome)
        metrics.EFFECT_DURATION.labels(attempt.kind).observe(time.perf_counter() - started)
        self._results.add(result)

    async def _wait(self, attempt: Attempt, lane: tuple[Dependency, Lane], unanswered: Unanswered[Any]) -> Result:
        """Wait for a late answer, with a lease that lasts longer."""
        self._unanswered[lane] += 1
        self._tell()  # its place is free
        answer = asyncio.ensure_future(unanswered.answer)
        try:
            try:
                await self._results.extend([attempt], unanswered.seconds + self._lease_seconds)
            except asyncio.CancelledError:
                answer.cancel()  # the call must end, too, and says itself whether it may be retried soon
            return await result_of(attempt, answer)
        finally:
            self._unanswered[lane] -= 1


async def _perform(attempt: Attempt, performer: Performer[Any, Any], dependency: Dependency, lane: Lane) -> Any:
    effect = performer.read(attempt)
    return await dependency.call(attempt, partial(performer.perform, effect, attempt), lane)


async def result_of(attempt: Attempt, answer: Awaitable[Any]) -> Result:
    """The call's outcome, or its error as a reason to retry. Raises only `RefusedError`."""
    try:
        outcome = await answer
        if not isinstance(outcome, Unanswered):
            crash_points.reach("effects.after_answer")
        return Result(attempt, outcome, traceparent=tracing.current())
    except RefusedError:
        raise
    except Exception as error:  # noqa: BLE001  after any error the outcome is unknown, and the row is retried
        reason = printable(f"{type(error).__name__}: {error}".rstrip(": "))
        get_logger().info("an effect must be tried again", attempt=attempt.number, reason=reason)
        tracing.annotate({}, error=reason)
        return Result(attempt, later=reason, pause_seconds=getattr(error, "pause_seconds", None))


def _span(attempt: Attempt, name: str) -> AbstractContextManager[Any]:
    """A span around one attempt. Its parent is the span that requested the effect."""
    if tracer() is None:
        return NOTHING
    attributes: Attributes = {
        "peer.service": name,
        "quicksand.attempt": attempt.number,
        "quicksand.subject": str(attempt.subject),
        "quicksand.correlation_id": str(attempt.correlation_id),
    }
    return span(f"{attempt.kind} {name}", SpanKind.CLIENT, attempt.traceparent, attributes)
