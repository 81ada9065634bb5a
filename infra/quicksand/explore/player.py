"""Plays a history: its planned steps, then no more faults until all sagas have ended, then the invariants.

A history is one simulated execution. Its `Plan` has a `prefix` of steps, a `deviation` (the fault to try), and `later`
steps. `World` holds the simulated services, broker and clock.
"""

import inspect
from collections import deque
from collections.abc import AsyncGenerator, Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta
from random import Random

from quicksand.base.errors import StackError
from quicksand.explore import endings, points
from quicksand.explore.actions import PLACE, Workload
from quicksand.explore.clients import Act, AnyStep, Clients, Resend
from quicksand.explore.history import History, Plan
from quicksand.explore.outages import Outages
from quicksand.explore.scheduler import HORIZON, TIMER_HORIZON, Scheduler
from quicksand.system import System, ViolationError, invariants, settling
from quicksand.system.clock import EPOCH
from quicksand.system.host import Host
from quicksand.system.journal import condensed
from quicksand.system.logs import described
from quicksand.system.steps import Retry, Wait
from quicksand.system.system import started
from quicksand.system.world import World
from quicksand.verify.own import describe

INSTANT_SECONDS = 0.5  # a deviation that advances the simulated clock by more than this counts as a change
GROWTH = 4  # at a history's end, each pause is this much longer, so that a recurring timer costs few steps
MAX_PAUSE = timedelta(days=1)
MAX_EXTENSIONS = 3  # how often a history is prolonged to reach a distant timer; a recurring timer would never end
LAST_PAUSE = timedelta(hours=1)  # a final wait, for periodic jobs that await a time which no row holds


@dataclass(frozen=True)
class Player:
    """Plays each history on a freshly reset system."""

    host: Host
    workload: Workload

    async def play(self, plans: Iterable[Plan]) -> AsyncGenerator[History]:
        """Yield the histories of these plans. A plan whose deviation changes nothing shares the next one's history."""
        waiting = deque(plans)
        while waiting:
            async with started(self.host) as system:
                history = await Playback(system, self.workload).play(waiting)
            yield history

    async def replay(self, steps: Iterable[AnyStep]) -> History:
        [history] = [each async for each in self.play([Plan(tuple(steps))])]
        return history


class Playback:
    """Executes one history on a running system."""

    def __init__(self, system: System, workload: Workload) -> None:
        self._system, self._world, self._workload = system, system.world, workload
        self._clients = Clients(system, workload)
        self._outages = Outages(system.world, workload.longest_outage)
        self._history = History()
        self._is_scheduled = True  # true while the plan's steps run, false while the history finishes by itself
        self._world.skips_idle_crons = True
        self._checked = -1  # the number of changes at the last run of the services' checks

    async def play(self, plans: deque[Plan]) -> History:
        """Take at least one plan from the queue, and end at the first violation.

        Raises `StackError` for a mistake in an action, a check or a fake.
        """
        world, history, plan, prepared = self._world, self._history, plans.popleft(), 0
        try:
            with world.clock.seeding():
                await _prepare(self._system, self._workload)
                prepared = len(world.journal)
                plan = await self._deviate(plan, plans)
                history.deviated_at = len(history.points)
                await self._resume(plan)
                self._is_scheduled = False
                await self._finish()
                await _check(self._system, self._workload)
            if unended := endings.check(world, self._workload):
                raise unended
        except ViolationError as violation:
            history.violation = violation
        history.entries = condensed(world.journal[prepared:])
        history.reached, history.ran, history.ended = world.reached, world.ran, endings.statuses(world)
        history.emitted = {event.type for event in world.broker.published}
        history.rejections = self._clients.rejections
        history.logged = world.host.warnings
        history.succeeded = {action for action, _ in self._clients.results}
        return history

    async def _deviate(self, plan: Plan, plans: deque[Plan]) -> Plan:
        """Run the plan's prefix and deviation. Returns the plan to go on with.

        If the deviation changes nothing, and the next plan extends the same prefix, that plan is run in this history
        too.
        """
        done = 0
        while True:
            await self._run(plan.prefix[done:])
            done, known, tries = len(plan.prefix), len(self._history.points), self._clients.tries.copy()
            before, began = self._snapshot(), self._world.clock.seconds
            await self._run(plan.deviation)
            if not plan.deviation or self._world.clock.seconds > began + INSTANT_SECONDS or self._snapshot() != before:
                return plan
            if not plans or plans[0].prefix[:done] != plan.prefix:
                return plan
            del self._history.points[known:]
            self._clients.tries = tries
            self._history.plans += 1
            plan = plans.popleft()

    def _snapshot(self) -> object:
        """Return a value that equals an earlier one only if services, fakes and clients are in the same state."""
        world = self._world
        if not all(each.storage.watches_all for each in world.instances.values()):
            return object()
        followed = {each.after.name for each in self._workload.actions.values() if each.after}
        return (
            [(state.tables, state.effects, state.timers, state.parked) for state in world.states.values()],
            (len(world.broker.published), [*world.broker.waiting], [*world.responses], [*world.delayed]),
            {key: result for key, result in self._clients.results.items() if key[0] in followed},
            world.host.fakes.snapshot(),
        )

    async def _resume(self, plan: Plan) -> None:
        """Run the rest of the plan: random steps if it has a seed, then each `later` step once the system is idle."""
        world = self._world
        if plan.seed is not None:
            await self._run(Scheduler(Random(plan.seed), world, self._clients))  # noqa: S311  no secret
        for position, step in enumerate(plan.later):
            await self._run(settling.until_rest(world, held=plan.later[position:]))
            if isinstance(step, Act) and (failed := [name for name, each in world.states.items() if each.retry_at]):
                await self._run(map(Retry, failed))
                await self._run(settling.until_rest(world, held=plan.later[position:]))
            await self._run([step])

    async def _run(self, steps: Iterable[AnyStep]) -> None:
        world, history = self._world, self._history
        for step in steps:
            point, known = points.before(step, world, self._clients), len(world.journal)
            if self._is_scheduled:
                history.steps.append(step)
            if isinstance(step, Act) and self._clients.sagas and not point.due:
                await self._check_if_quiescent()  # check first, because the action may hide a violation
            caught_up = await self._outages.limit(step, is_idle=not point.due)
            if await (self._clients.run(step) if isinstance(step, Act | Resend) else step.run(world)) or caught_up:
                point.record(world.journal[known:])
                history.points.append(point)
            elif self._is_scheduled:
                history.skipped.append(history.steps.pop())
            if self._is_scheduled:
                history.scheduled_until = world.clock.now
            if bug := endings.check_performers(world):
                raise bug
            invariants.check_safety(world)

    async def _check_if_quiescent(self) -> None:
        world = self._world
        changes = sum(not entry.is_idle for entry in world.journal)
        if changes != self._checked and not any(settling.retry_times(world)) and not await invariants.pending(world):
            await invariants.check_services(world)
            self._checked = changes

    async def _finish(self) -> None:
        """Advance the clock until nothing is left to do. Run the services' checks whenever the system is quiescent."""
        world, pause = self._world, timedelta(seconds=1)
        end, extensions = world.clock.now + HORIZON, 0
        jobs_may_wait = bool(settling.cron_times(world)) or any(instance.jobs for instance in world.instances.values())
        while True:
            world.ran_at.clear()  # each job runs once more
            await self._run(settling.until_rest(world))
            invariants.check_safety(world)
            await self._check_if_quiescent()
            retries, now = settling.retry_times(world), world.clock.now
            times = [*retries, *(at for at in settling.deadlines(world) if at < end)] if now < end else []
            if not times and extensions < MAX_EXTENSIONS and (timer := _distant_timer(world)):
                times, end, extensions = [timer], timer + HORIZON, extensions + 1
            if not times and jobs_may_wait:
                crons = (at for at in settling.cron_times(world) if at < end)
                times, jobs_may_wait = [max([now + LAST_PAUSE, *crons])], False
            if not times:
                break
            await self._run([Wait((max(min(times), now + pause) - EPOCH).total_seconds())])
            pause = min(pause * GROWTH, MAX_PAUSE)
        self._history.points.append(points.before(Wait(), world, self._clients))
        invariants.check_progress(world)
        await invariants.check_ended(world)


async def _prepare(system: System, workload: Workload) -> None:
    system.world.names.saga = "#0"
    try:
        if workload.prepare:
            await workload.prepare(system)
    except Exception as error:
        raise StackError(f"prepare in {PLACE} could not be run: {described(error)}") from error
    await system.settle()
    system.world.names.saga = ""


def _distant_timer(world: World) -> datetime | None:
    """Return when the next distant timer is due, ignoring those that poll or keep failing."""
    timers = (timer for state in world.states.values() for timer in state.timers if not (timer.is_cron or timer.error))
    earliest, latest = world.clock.now + LAST_PAUSE, EPOCH + TIMER_HORIZON
    return min((timer.due_at for timer in timers if earliest < timer.due_at < latest), default=None)


async def _check(system: System, workload: Workload) -> None:
    for check in workload.checks:
        try:
            found = sorted(system.world.names.within(describe(each)) for each in await check(system))
        except Exception as error:
            raise StackError(f"{check.__name__} in {PLACE} could not be run: {described(error)}") from error
        if found:
            invariant = (inspect.getdoc(check) or check.__name__).splitlines()[0].removesuffix(".")
            raise ViolationError(f"{invariant} ({check.__name__})", found)
