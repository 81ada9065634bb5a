"""One history: scheduled steps, then no more faults until all sagas have ended, then the invariants."""

import inspect
from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from quicksand.base.errors import StackError
from quicksand.explore.actions import PLACE, Workload
from quicksand.explore.clients import Act, Clients, Resend
from quicksand.explore.scheduler import HORIZON, TIMER_HORIZON, AnyStep, Schedule, seeded
from quicksand.system import System, ViolationError, invariants, settling
from quicksand.system.clock import EPOCH
from quicksand.system.host import Host
from quicksand.system.journal import Entry, condensed, summarized
from quicksand.system.logs import described
from quicksand.system.system import started
from quicksand.system.transitions import Transition
from quicksand.system.world import World
from quicksand.verify.own import shown

SHORT_STORY = 12  # steps; a longer one is summarized
GROWTH = 4  # of the pauses at the end, so that a timer which sets itself again costs few steps
MAX_PAUSE = timedelta(days=1)
MAX_EXTENSIONS = 3  # of the horizon, each to a timer beyond it; a subscription would go on for ever
LAST_PAUSE = timedelta(hours=1)  # for periodic jobs whose deadline is in no column


@dataclass
class History:
    steps: list[AnyStep] = field(default_factory=list)  # the scheduled ones that were possible
    entries: list[Entry] = field(default_factory=list)  # of those, and of all that followed
    reached: set[Transition] = field(default_factory=set)
    succeeded: set[str] = field(default_factory=set)  # actions
    rejections: dict[str, str] = field(default_factory=dict)
    violation: ViolationError | None = None
    scheduled_until: datetime = EPOCH

    @property
    def story(self) -> list[Entry]:
        """The entries as a report shows them."""
        return summarized(self.entries, self.scheduled_until) if self.entries[SHORT_STORY:] else self.entries


@dataclass(frozen=True)
class Player:
    """Plays each history on a system that is reset."""

    host: Host
    workload: Workload

    async def generate(self, seed: int) -> History:
        async with started(self.host) as system:
            return await play(system, self.workload, seeded(seed))

    async def replay(self, steps: Iterable[AnyStep]) -> History:
        async with started(self.host) as system:
            return await play(system, self.workload, lambda *_: steps)


async def play(system: System, workload: Workload, schedule: Schedule) -> History:
    """It ends at the first violation. Raises `StackError` for a mistake in an action, a check or a fake."""
    world, clients, history, prepared = system.world, Clients(system, workload), History(), 0
    try:
        await _prepare(system, workload)
        prepared = len(world.journal)
        for step in schedule(world, clients):
            history.steps.append(step)
            if not await (clients.run(step) if isinstance(step, Act | Resend) else step.run(world)):
                history.steps.pop()
            history.scheduled_until = world.clock.now
            invariants.check_safety(world)
        await _finish(world)
        await _check(system, workload)
    except ViolationError as violation:
        history.violation = violation
    history.entries = condensed(world.journal[prepared:])
    history.reached, history.rejections = world.reached, clients.rejections
    history.succeeded = {action for action, _ in clients.results}
    return history


async def _prepare(system: System, workload: Workload) -> None:
    system.world.names.saga = "#0"
    try:
        if workload.prepare:
            await workload.prepare(system)
    except Exception as error:
        raise StackError(f"prepare in {PLACE} could not be run: {described(error)}") from error
    await system.settle()
    system.world.names.saga = ""


async def _finish(world: World) -> None:
    """Let the time pass until nothing is left to do. The checks must hold whenever `verify` would run them."""
    pause, checked = timedelta(seconds=1), -1
    end, extensions = world.clock.now + HORIZON, 0
    jobs_may_wait = bool(settling.cron_times(world)) or any(instance.jobs for instance in world.instances.values())
    while True:
        world.ran_at.clear()  # each job runs once more
        await settling.settle(world)
        invariants.check_safety(world)
        retries, changes = [*settling.retry_times(world)], sum(not entry.is_idle for entry in world.journal)
        if not retries and changes != checked and not await invariants.pending(world):
            await invariants.check_services(world)
            checked = changes
        now = world.clock.now
        times = [*retries, *(at for at in settling.deadlines(world) if at < end)] if now < end else []
        if not times and extensions < MAX_EXTENSIONS and (timer := _distant_timer(world)):
            times, end, extensions = [timer], timer + HORIZON, extensions + 1
        if not times and jobs_may_wait:
            crons = (at for at in settling.cron_times(world) if at < end)
            times, jobs_may_wait = [max([now + LAST_PAUSE, *crons])], False
        if not times:
            break
        world.clock.move_to(max(min(times), now + pause))
        pause = min(pause * GROWTH, MAX_PAUSE)
    invariants.check_progress(world)
    await invariants.check_ended(world)


def _distant_timer(world: World) -> datetime | None:
    """The next timer, but for those that poll or keep failing."""
    timers = (timer for state in world.states.values() for timer in state.timers if not (timer.is_cron or timer.error))
    earliest, latest = world.clock.now + LAST_PAUSE, EPOCH + TIMER_HORIZON
    return min((timer.due_at for timer in timers if earliest < timer.due_at < latest), default=None)


async def _check(system: System, workload: Workload) -> None:
    for check in workload.checks:
        try:
            found = sorted(system.world.names.within(shown(each)) for each in await check(system))
        except Exception as error:
            raise StackError(f"{check.__name__} in {PLACE} could not be run: {described(error)}") from error
        if found:
            invariant = (inspect.getdoc(check) or check.__name__).splitlines()[0].removesuffix(".")
            raise ViolationError(f"{invariant} ({check.__name__})", found)
