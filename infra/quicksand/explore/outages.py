"""Keeps a history (a simulated execution) within the longest outage that the project must survive.

A step that is not due yet advances the clock while all other work waits. That is an outage, as long as the jump.
"""

from datetime import datetime, timedelta

from quicksand.explore.clients import Act, AnyStep
from quicksand.system import settling
from quicksand.system.clock import EPOCH
from quicksand.system.steps import Call, Fire, GiveUp, Retry, Run, Wait, effects
from quicksand.system.world import World

INSTANT = timedelta(seconds=0.5)  # a shorter jump is the duration of a step
JOB_RUNS = 1  # of a periodic job before an outage, besides those for the times in its rows; more would be slow


class Outages:
    def __init__(self, world: World, longest: timedelta | None) -> None:
        self._world, self._longest = world, longest
        self._idle_at = world.clock.now  # no work has waited since an earlier time
        self._acted_at: datetime | None = None  # when the previous step began, if it was an action

    async def limit(self, step: AnyStep, *, is_idle: bool) -> bool:
        """Before a step that jumps too far, let the services work until the longest outage before it.

        `is_idle` says that no work is due now. Returns whether the services have worked.
        """
        now = self._world.clock.now
        if is_idle or (self._acted_at and now > self._acted_at + INSTANT):  # an action's `advance` is no outage
            self._idle_at = now
        self._acted_at = now if isinstance(step, Act) else None
        if self._longest is None or (due := _due_at(step, self._world)) is None:
            return False
        if due <= max(now + INSTANT, self._idle_at + self._longest):
            return False
        await settling.advance(self._world, max(timedelta(), due - self._longest - now), JOB_RUNS)
        self._idle_at = self._world.clock.now
        return True


def _due_at(step: AnyStep, world: World) -> datetime | None:
    """Return the time to which the step moves the clock, if it has one."""
    match step:
        case Wait(until=seconds) | Run(at=seconds):
            return EPOCH + timedelta(seconds=seconds)
        case Retry():
            return world.states[step.service].retry_at
        case Fire():
            timers = world.states[step.service].timers
            return next((t.due_at for t in timers if world.names.label(t.kind, t.aggregate_id) == step.timer), None)
        case Call() | GiveUp() if effect := effects(world, step.service).get(step.effect):
            return effect.give_up_at if isinstance(step, GiveUp) else effect.due_at
    return None
