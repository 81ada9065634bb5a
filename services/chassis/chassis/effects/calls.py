"""Runs each attempt at an effect in a separate task, under the dependency's guard (timeout, bulkhead, breaker).

The usual path:

1. `start` creates the task, and `_perform` waits for a bulkhead slot.
2. `_call` applies the rate limits and the guard, and `Invocation.run` calls the performer's `perform`.
3. `_perform` adds the outcome to `Results` (`results.py`), which commits it.

The rest is for calls that are long, run in a thread, or respond late. A `Lane` (`leases.py`) only says which slots a
polled call counts against, so that retries cannot use up those of first attempts.
"""

import asyncio
import inspect
import time
from collections import Counter
from collections.abc import Awaitable, Callable, Mapping
from concurrent.futures import Future
from contextlib import AbstractContextManager, suppress
from contextvars import Context, copy_context
from dataclasses import replace
from functools import partial
from threading import Thread
from typing import Any
from uuid import UUID

from opentelemetry.trace import SpanKind

from chassis.data import ParkError
from chassis.effects import metrics
from chassis.effects.dependency import Dependency
from chassis.effects.effect import Attempt, Effect
from chassis.effects.leases import INTERRUPTED, Lane
from chassis.effects.performer import Performer, RetryableError, Unanswered
from chassis.effects.renewals import Renewals
from chassis.effects.results import Result, Results
from chassis.effects.timeouts import Timeout
from chassis.resilience import RefusedError
from chassis.runtime import crash_points
from chassis.telemetry import get_logger, log_failure, tracing
from chassis.telemetry.logging import bind
from chassis.telemetry.masking import mask_rows
from chassis.telemetry.tracing import NOTHING, Attributes, span, tracer
from chassis.telemetry.transient import is_transient
from chassis.values import printable

UNANSWERED_PER_CALL = 4  # for each bulkhead slot, this many calls may await a late response without holding a slot
# A long job that a shutdown has interrupted is reserved for this long, so that a newly started instance resumes it.
TAKE_OVER_SECONDS = 60.0


class Calls:
    """Performs effects, and passes the results to `Results`. Calls `listeners` when a slot becomes free."""

    def __init__(
        self,
        performers: Mapping[str, Performer[Any, Any]],
        dependencies: Mapping[str, Dependency],
        timeouts: Mapping[str, Timeout],
        results: Results,
        renewals: Renewals,
        *,
        new_context: Callable[[], Context],
    ) -> None:
        self.performers = performers
        self.timeouts = timeouts
        self.stopping = False
        self._dependencies = dependencies
        self._results = results
        self._renewals = renewals
        self._new_context = new_context
        self._lease_seconds = renewals.lease_seconds
        self._durations = {kind: metrics.EFFECT_DURATION.labels(kind) for kind in performers}
        self._blocking = {kind for kind, performer in performers.items() if is_blocking(performer)}
        # The kinds whose calls may outlast a lease, so that their leases are renewed.
        self._renewed = self._blocking | {
            kind for kind, timeout in timeouts.items() if timeout.is_long or timeout.seconds > self._lease_seconds / 2
        }
        self._in_flight: Counter[tuple[Dependency, Lane]] = Counter()
        self._unanswered: Counter[tuple[Dependency, Lane]] = Counter()
        self.running: dict[asyncio.Task[None], Attempt] = {}
        self.listeners: list[Callable[[], None]] = []

    def in_flight(self, dependency: Dependency, lane: Lane = Lane.NEW) -> int:
        """Count the lane's calls that run or wait for a slot. Omits a limited number that await a late response."""
        most = UNANSWERED_PER_CALL * dependency.guard.policy.concurrency
        return self._in_flight[dependency, lane] - min(self._unanswered[dependency, lane], most)

    @property
    def unfinished(self) -> list[UUID]:
        """The effects that this process must not lease again, even if a timeout or an outage has ended their lease."""
        unwritten = self._results.unwritten if self._renewed else []
        return [*self._renewals.running, *(attempt.id for attempt in unwritten if attempt.kind in self._renewed)]

    def start(self, attempt: Attempt, lane: Lane = Lane.NEW) -> None:
        """Start a task that performs the effect, or gives the effect up if its deadline has passed."""
        work = self._give_up(attempt) if attempt.expired else self._perform(attempt, lane)
        context = self._new_context()
        context.run(bind, **attempt.log_fields)
        task = asyncio.create_task(work, name=f"effect {attempt.kind}", context=context)
        self.running[task] = attempt
        self._in_flight[self._dependencies[attempt.kind], lane] += 1
        task.add_done_callback(partial(self._end, lane))

    def _end(self, lane: Lane, task: asyncio.Task[None]) -> None:
        self._in_flight[self._dependencies[self.running.pop(task).kind], lane] -= 1
        self._notify()

    def _notify(self) -> None:
        for listener in self.listeners:
            listener()

    async def _give_up(self, attempt: Attempt) -> None:
        crash_points.reach("effects.after_lease")
        self._results.add(Result.given_up(attempt))

    async def _perform(self, attempt: Attempt, lane: Lane) -> None:
        dependency, timeout = self._dependencies[attempt.kind], self.timeouts[attempt.kind]
        # The call must begin while enough of the lease remains for the whole call, or until the lease is first renewed.
        begin_by = attempt.leased_at + self._lease_seconds - min(timeout.seconds, self._lease_seconds / 2)
        started = None
        try:
            async with dependency.guard.bulkhead.slot(asyncio.get_running_loop().time() + begin_by - time.monotonic()):
                if time.monotonic() > begin_by or not self._may_begin(attempt, lane):
                    self._results.release(attempt)
                    return
                crash_points.reach("effects.after_lease")
                started = time.perf_counter()
                invocation = Invocation(self.performers[attempt.kind], attempt, blocking=attempt.kind in self._blocking)
                cancel = partial(_cancel_outdated, asyncio.current_task(), invocation)
                with self._renewals.keeping(attempt, cancel) if attempt.kind in self._renewed else NOTHING:
                    with _span(attempt, dependency.guard.name):
                        result = await result_of(attempt, self._call(invocation, lane))
                    if not isinstance(result.outcome, Unanswered):
                        self._add(result, started)
                        await self._outlast_thread(invocation)
        except RefusedError:
            self._results.release(attempt)
            return
        except asyncio.CancelledError:
            if started is None:
                self._results.release(attempt)
            elif timeout.is_long and self.stopping:
                self._results.add(Result(attempt, later=INTERRUPTED, pause_seconds=TAKE_OVER_SECONDS))
            raise
        if isinstance(result.outcome, Unanswered):
            self._add(await self._wait(attempt, lane, result.outcome), started)

    def _may_begin(self, attempt: Attempt, lane: Lane) -> bool:
        """Whether the call should still be made, after the wait for a bulkhead slot."""
        if attempt.id in self._renewals.running or (self.stopping and self.timeouts[attempt.kind].is_long):
            return False
        return lane is not Lane.NEW or not self._dependencies[attempt.kind].failing.includes(attempt)

    async def _call(self, invocation: Invocation, lane: Lane) -> Any:
        """Return what the performer's `perform` returns, or raise its error or the guard's."""
        attempt, performer = invocation.attempt, invocation.performer
        dependency, timeout = self._dependencies[attempt.kind], self.timeouts[attempt.kind]
        effect = performer.read(attempt)
        try:
            with dependency.admitting(attempt, lane):
                outcome = await dependency.guard.once(
                    lambda: invocation.run(effect),
                    isolated=lambda: dependency.failing.is_isolated(attempt),
                    timeout_seconds=performer.perform_timeout_seconds,
                )
        except TimeoutError as error:
            if invocation.cancelled:  # otherwise the timeout comes from the performer's client library
                raise timeout.exceeded() from error
            raise
        timeout.met()
        return outcome

    async def _outlast_thread(self, invocation: Invocation) -> None:
        """If a call has timed out in a thread, wait for it. Its outcome counts unless another attempt has begun."""
        if invocation.has_thread:
            self._renewals.end(invocation.attempt)
            late = await result_of(invocation.attempt, invocation.join())
            if late.later is None and not (inspect.isawaitable(late.outcome) or isinstance(late.outcome, Unanswered)):
                self._results.add(replace(late, is_long=True))

    def _add(self, result: Result, started: float) -> None:
        kind, seconds = result.attempt.kind, time.perf_counter() - started
        self._durations[kind].observe(seconds)
        if result.later is not None and (retry_for := self.performers[kind].retry_for_seconds):
            result = replace(result, retry_for_seconds=retry_for - seconds)
        self._results.add(replace(result, is_long=True) if kind in self._renewed else result)

    async def _wait(self, attempt: Attempt, lane: Lane, unanswered: Unanswered[Any]) -> Result:
        """Extend the lease, and wait for a late response."""
        dependency = self._dependencies[attempt.kind]
        self._unanswered[dependency, lane] += 1
        self._notify()  # this call no longer holds a slot
        response = asyncio.ensure_future(unanswered.answer)
        try:
            try:
                await self._renewals.written()
                await self._results.extend([attempt], unanswered.seconds + self._lease_seconds)
            except asyncio.CancelledError:
                response.cancel()  # cancel the call too, and let the call's own error decide when to retry
            return await result_of(attempt, response)
        finally:
            self._unanswered[dependency, lane] -= 1


class Invocation:
    """One call of `perform`: of a coroutine function on the event loop, or of a `blocking` function in a thread.

    A thread continues even if `run` is cancelled, and `join` waits for that thread.
    """

    def __init__(self, performer: Performer[Any, Any], attempt: Attempt, *, blocking: bool) -> None:
        self.performer = performer
        self.attempt = attempt
        self._blocking = blocking
        self.cancelled = self.has_thread = False

    async def run(self, effect: Effect) -> Any:
        """Call `perform`, and return its outcome or raise its error. A `ParkError` counts as an outcome."""
        try:
            outcome = await self._in_thread(effect) if self._blocking else self.performer.perform(effect, self.attempt)
            return await outcome if inspect.isawaitable(outcome) else outcome
        except ParkError as error:
            return error
        except asyncio.CancelledError:
            self.cancelled = True
            raise

    async def _in_thread(self, effect: Effect) -> Any:
        self._start_thread(effect)
        try:
            return await self.join()
        except RuntimeError as error:
            if type(error) is not RuntimeError:
                raise
            raise RuntimeError(f"{error} (a plain `perform` has no event loop: for one, write `async def`)") from error

    async def join(self) -> Any:
        """Wait for the thread, and return its outcome or raise its error."""
        await self._ended.wait()
        self.has_thread = False
        return self._result.result()

    def _start_thread(self, effect: Effect) -> None:
        loop = asyncio.get_running_loop()
        self._ended, self._result = asyncio.Event(), Future[Any]()

        def work() -> None:
            try:
                self._result.set_result(self.performer.perform(effect, self.attempt))
            except BaseException as error:  # noqa: BLE001  `join` raises it
                self._result.set_exception(error)
            with suppress(RuntimeError):  # the event loop has closed
                loop.call_soon_threadsafe(self._ended.set)

        # Use a daemon thread, because an executor's threads would keep the process from exiting while a call hangs.
        Thread(target=copy_context().run, args=(work,), name=f"effect {self.attempt.kind}", daemon=True).start()
        self.has_thread = True


def is_blocking(performer: Performer[Any, Any]) -> bool:
    """Whether `perform` is a plain function, and not just a decorator's wrapper around a coroutine function."""
    return not inspect.iscoroutinefunction(inspect.unwrap(performer.perform, stop=inspect.iscoroutinefunction))


def _cancel_outdated(task: asyncio.Task[Any] | None, invocation: Invocation) -> None:
    """Cancel an outdated call. A call in a thread cannot be cancelled, so it keeps its slot until it returns."""
    if task and not invocation.has_thread:
        get_logger().warning("cancelled the call of an outdated attempt", **invocation.attempt.log_fields)
        task.cancel()


async def result_of(attempt: Attempt, response: Awaitable[Any]) -> Result:
    """Await the call, and return its outcome, or its error as a reason to retry. Raises only `RefusedError`."""
    try:
        outcome = await response
        if not isinstance(outcome, Unanswered):
            crash_points.reach("effects.after_answer")
        return Result(attempt, outcome, traceparent=tracing.current())
    except RefusedError:
        raise
    except Exception as error:  # noqa: BLE001  after any error the outcome is unknown, and the row is retried
        reason = printable(mask_rows(f"{type(error).__name__}: {error}".rstrip(": ")))
        if isinstance(error, RetryableError) or is_transient(error):
            get_logger().info("an effect must be tried again", attempt=attempt.number, reason=reason)
        else:
            log_failure("an effect failed, and will be retried", error, effect=attempt.kind, attempt=attempt.number)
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
