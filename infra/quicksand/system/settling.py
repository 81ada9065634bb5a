"""Runs the simulation without faults: whatever is due runs, the oldest first, until the system is quiescent."""

from collections.abc import Container, Iterator
from datetime import datetime, timedelta
from itertools import chain

from quicksand.system.clock import EPOCH, TICK
from quicksand.system.errors import ViolationError
from quicksand.system.steps import Call, Deliver, Fire, LateRequest, LateResponse, Retry, Run, Step, effects
from quicksand.system.world import World

MAX_STEPS = 1000  # the step limit of one `settle`
MAX_STEPS_PER_ITEM = 100  # raises that limit for each message, effect or timer that is waiting when `settle` starts
MAX_JOB_RUNS = 60  # one `advance` schedules at most this many runs of a job; the job also runs when other work is due
MAX_IDLE_RUNS = 3  # a cron job counts as idle after this many consecutive runs that changed nothing
# The minimum backoff as a share of the time advanced so far, so that advancing days needs few retries.
RETRY_SHARE = 0.2


async def settle(world: World) -> None:
    """Run all due work, and all work that follows from it. Raises `ViolationError` if the work never ends."""
    for step in until_rest(world):
        await step.run(world)


def until_rest(world: World, held: Container[object] = ()) -> Iterator[Step]:
    """Yield the steps of `settle`, except those in `held`. The caller must run each step before taking the next."""
    waiting = len(world.broker.waiting) + sum(len(state.effects) + len(state.timers) for state in world.states.values())
    jobs, retried = _due_jobs(world), dict[str, int]()
    for _ in range(MAX_STEPS + MAX_STEPS_PER_ITEM * waiting):
        if (step := next((each for each in chain(due(world, retried), jobs) if each not in held), None)) is None:
            return
        before = dict(world.states)
        yield step
        if isinstance(step, Retry) and len(world.states[step.service].parked) >= len(before[step.service].parked):
            retried[step.service] = len(world.broker.acknowledged)
    raise ViolationError(
        "The services never come to rest", [f"{each.service} {each.text}" for each in world.journal[-4:]]
    )


async def advance(world: World, span: timedelta, job_runs: int = MAX_JOB_RUNS) -> None:
    """Let the time pass, and settle whenever something becomes due."""
    start = world.clock.now
    await settle(world)
    while (now := world.clock.now) < start + span:
        soon = now + (now - start) * RETRY_SHARE
        retries = (max(at, soon) for at in retry_times(world))
        crons = (at if at > now else soon for at in cron_times(world, now + span / job_runs))
        runs = _job_times(world, span / job_runs)
        world.clock.move_to(max(now + TICK, min([start + span, *deadlines(world), *retries, *runs, *crons])))
        await settle(world)


def deadlines(world: World) -> Iterator[datetime]:
    """Yield the future deadlines of timers and effects, and the future timestamps in rows that a job may wait for."""
    for name in _running(world):
        state = world.states[name]
        times = [timer.due_at for timer in state.timers if not (timer.error or timer.is_cron)]
        times += [effect.give_up_at for effect in state.effects if effect.give_up_at]
        times += world.row_times[name]
        yield from (at for at in times if at > world.clock.now)


def cron_times(world: World, idle_until: datetime = EPOCH) -> list[datetime]:
    """Return each cron job's next run. With `world.skips_idle_crons`, an idle job is postponed to `idle_until`."""
    idle = {key for key, runs in world.idle_runs.items() if world.skips_idle_crons and runs >= MAX_IDLE_RUNS}
    return [
        max(timer.due_at, idle_until) if (name, timer.kind) in idle else timer.due_at
        for name in _running(world)
        for timer in world.states[name].timers
        if timer.is_cron and not timer.error
    ]


def retry_times(world: World) -> Iterator[datetime]:
    """Yield the times at which failed effects, timers and events are retried."""
    for name in _running(world):
        state = world.states[name]
        yield from (effect.due_at for effect in effects(world, name).values())
        yield from (timer.due_at for timer in state.timers if timer.error)
        yield from filter(None, [state.retry_at])


def due(world: World, retried: dict[str, int]) -> Iterator[Step]:
    """Yield the steps that are due, except jobs.

    `retried` maps a service to the number of deliveries at its last failed retry. The service is retried again only
    after a further delivery.
    """
    running, now = _running(world), world.clock.now
    yield from (Deliver(each.service, each.label) for each in world.broker.heads() if each.service in running)
    yield from (LateResponse(*key) for key in world.responses if key[0] in running)
    for name in running:
        yield from (Call(name, label) for label, effect in effects(world, name).items() if effect.due_at <= now)
    for name in running:
        state = world.states[name]
        yield from (
            Fire(name, world.names.label(each.kind, each.aggregate_id))
            for each in state.timers
            if each.due_at <= now and not each.is_cron
        )
        if state.retry_at and state.retry_at <= now and retried.get(name) != len(world.broker.acknowledged):
            yield Retry(name)
    yield from (LateRequest(*key) for key in world.delayed)


def _due_jobs(world: World) -> Iterator[Step]:
    """Yield each due job once, so that a frequent job cannot keep the system busy."""
    for key, interval in _jobs(world):
        if key not in world.ran_at or world.ran_at[key] + interval <= world.clock.now:
            yield Run(*key)
    for name in _running(world):
        if crons := [each for each in world.states[name].timers if each.is_cron and each.due_at <= world.clock.now]:
            yield Fire(name, crons[0].kind)


def _job_times(world: World, stride: timedelta) -> Iterator[datetime]:
    """Yield each job's next run. Runs are at least `stride` apart, unless a timestamp in the rows has just passed."""
    for key, interval in _jobs(world):
        last = world.ran_at.get(key, world.clock.now)
        is_awaited = any(last < at <= world.clock.now for at in world.row_times[key[0]])
        yield last + (interval if is_awaited else max(interval, stride))


def _jobs(world: World) -> Iterator[tuple[tuple[str, str], timedelta]]:
    for service in _running(world):
        for name, loop in world.instances[service].jobs.items():
            yield (service, name), max(TICK, timedelta(seconds=loop.interval_seconds))


def _running(world: World) -> list[str]:
    return [name for name in world.instances if name not in world.paused]
