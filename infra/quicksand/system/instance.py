"""One service in the simulation. No background loop runs: instead, each method does one unit of the service's work."""

import asyncio
from collections.abc import Awaitable, Callable, Iterator, Sequence
from contextlib import AsyncExitStack, suppress
from contextvars import copy_context
from copy import copy
from dataclasses import replace
from functools import partial
from typing import Any
from uuid import UUID

from starlette.types import ASGIApp

from chassis.data import Database
from chassis.effects import Attempt, Effects, RetryableError, Unanswered
from chassis.effects.calls import Invocation, is_blocking, result_of
from chassis.effects.leases import Selection, lease
from chassis.effects.requests import HandOver
from chassis.effects.results import Result, Results
from chassis.http import Http
from chassis.http.admission import Admission
from chassis.http.commands import Commands
from chassis.http.peers import Peer
from chassis.messaging import Consumer, Contract, Envelope
from chassis.messaging.consuming.processing import Processor
from chassis.messaging.parked.retries import Retries
from chassis.messaging.publishing.invalid import MayBeInvalid, hold_back
from chassis.runtime import Loop, Looping, Part, Stage
from chassis.schema.migrations import check_migrated
from chassis.service import Clients, Service
from chassis.telemetry.transient import is_transient
from quicksand.system.errors import ViolationError
from quicksand.system.logs import described
from quicksand.system.network import guarded
from quicksand.system.state import OpenEffect, State
from quicksand.system.storage import Storage

HANDLER_SECONDS = 20.0  # real time; replaces the handlers' shorter timeouts, so that host load cannot change a result
MAX_BATCHES = 100  # the most batches that a job may process in one step


class Instance:
    def __init__(self, service: Service, storage: Storage) -> None:
        self.storage = storage
        self.shared = service.shared
        # As in `Service.run`: keep the context variables that `app.py` has set.
        self.shared.start_context = copy_context()
        self.contract = service.shared.get(Contract)
        self.database = service.shared.get(Database)
        self.api: ASGIApp | None = None
        self._parts = service.parts
        self.clients = [each for part in self._all(Clients) for each in part.clients if not isinstance(each, Peer)]
        self.performers = {each.kind: each for part in self._all(Effects) for each in part.performers}
        # A service consists of parts, such as `Http` or `Timers`. Open only the schedulers and the parts that the
        # service defines itself, because the other chassis parts need a server or only report metrics.
        self._own = [part for part in service.parts if part.stage is Stage.SCHEDULE or not _is_chassis_part(part)]
        # Detect `Timers` by its attribute, because importing the class would declare its table for every service.
        self._firings = [_with_long_timeout(part.firing) for part in self._own if hasattr(part, "firing")]
        self.timer_kinds = [kind for firing in self._firings for kind in getattr(firing, "_handlers", ())]
        looping = (part for part in self._own if isinstance(part, Looping) and not hasattr(part, "firing"))
        self.jobs: dict[str, Loop] = {}
        for loop in (loop for part in looping for loop in part.loops):
            self.jobs[f"{loop.name} {len(self.jobs)}" if loop.name in self.jobs else loop.name] = loop

    async def open(self, stack: AsyncExitStack) -> None:
        stack.push_async_callback(self.database.close)
        await check_migrated(self.database, self.contract.service)
        if isinstance(hand_over := self.database.shared.get(HandOver), HandOver):
            self._lease_seconds = hand_over.lease_seconds
            # Leave no free slot, so no effect starts itself.
            self.database.shared[HandOver] = replace(hand_over, room=lambda _: 0)
        for part in reversed(self._own):
            stack.push_async_callback(part.close)
            await part.open()
        for name in self.jobs:  # run each job once, as a real start does
            with suppress(Exception):  # the simulation runs the job again later, and then reports the error
                await self.run_job(name)
        for http in self._all(Http):
            self.shared.put(Admission())  # no rate limits or load shedding, which depend on real time
            self.shared.get(Commands).pacing.share = 1
            self.api = await stack.enter_async_context(http.application())

    async def handle(self, batch: Sequence[Envelope]) -> None:
        await Processor(_with_long_timeout(self.shared.get(Consumer)), self.database).process(batch)

    async def read(self) -> State:
        """Read the database's state. A sidecar first moves its application's events into the outbox."""
        # Detect `Intake` by its attribute, because importing the class would declare its table for every service.
        for intake in (part for part in self._parts if hasattr(part, "move") and _is_chassis_part(part)):
            await _drain(intake.move)
        state = await self.storage.read()
        if MayBeInvalid in self.database.shared and (reasons := hold_back(state.published)[1]):
            raise ViolationError(f"The application of {self.contract.service} emits invalid data", [*reasons.values()])
        return state

    async def retry_events(self) -> None:
        await Retries(_with_long_timeout(self.shared.get(Consumer)), self.database).step()

    async def fire_timers(self) -> set[tuple[UUID, str]]:
        """Fire the due timers. Returns (row id, kind) of each timer that was dropped without a call of its handler."""
        dropped: set[tuple[UUID, str]] = set()

        async def fire(original: Any, transaction: object, keys: Sequence[tuple[UUID, str]], progress: object) -> Any:
            fired = await original(transaction, keys, progress)
            dropped.update(keys)
            dropped.difference_update(fired)
            return fired

        for firing in map(copy, self._firings):
            if hasattr(firing, "fire"):  # skip cron jobs, which belong to no row
                firing.fire = partial(fire, firing.fire)
            await _drain(partial(firing.step, self.database))
        return dropped

    async def run_job(self, name: str) -> None:
        await _drain(self.jobs[name].step)

    async def lease(self, effect: OpenEffect) -> Attempt:
        """Lease an effect and return the attempt.

        The effect must be due, and the first open effect of its aggregate.
        """
        only_this = Selection(newest_first=True, before=effect.seq + 1)
        async with self.database.query("primary") as query:
            [attempt] = await lease(query, [effect.kind], 1, self._lease_seconds, only_this, performers=self.performers)
        return attempt

    async def perform(self, attempt: Attempt, on_bug: Callable[[str], object]) -> Result:
        """Make the effect's external call. No circuit breaker is used, because it would only add delay.

        Any exception other than an outage of the dependency is passed to `on_bug` as one line. The effect is still
        retried.
        """
        call = asyncio.create_task(self._outcome(attempt), context=guarded(self.shared.new_context()))
        result = await result_of(attempt, call)
        if (error := call.exception()) and (bug := _bug(error)):
            on_bug(described(bug))
        performer = self.performers.get(attempt.kind)
        return replace(result, retry_for_seconds=performer.retry_for_seconds if performer else None)

    async def write(self, result: Result) -> None:
        await Results(self.database, self.performers, self.shared.get(Consumer).aggregate).write_all([result])

    async def _outcome(self, attempt: Attempt) -> Any:
        performer = self.performers[attempt.kind]
        outcome = await Invocation(performer, attempt, blocking=is_blocking(performer)).run(performer.read(attempt))
        return await outcome.answer if isinstance(outcome, Unanswered) else outcome

    def _all[PartT: Part](self, kind: type[PartT]) -> Iterator[PartT]:
        return (part for part in self._parts if isinstance(part, kind))


async def _drain(step: Callable[[], Awaitable[float | None]]) -> None:
    """Repeat a loop's step while it reports more work."""
    for _ in range(MAX_BATCHES):
        if (await step() or 0) < 1:
            return


def _bug(error: BaseException) -> BaseException | None:
    """Return the error if it is a bug, or `None` for an outage. A wrapped error such as a `TypeError` is a bug, too."""
    if isinstance(wrapped := error.__cause__ or error.__context__, TypeError | AttributeError | NameError):
        return wrapped
    causes = filter(None, (error, error.__cause__))
    return None if any(isinstance(each, RetryableError) or is_transient(each) for each in causes) else error


def _is_chassis_part(part: Part) -> bool:
    """Whether the part's class is defined in the chassis, or derived from such a class."""
    return any(each.__module__.startswith("chassis.") for each in type(part).__mro__ if each not in (Part, Looping))


def _with_long_timeout(handlers: Any) -> Any:
    """Return a copy of the handlers with a long timeout. The original must not change, because other tests share it."""
    copied = copy(handlers)
    copied.timeout_seconds = HANDLER_SECONDS
    return copied
