"""A point is one moment of a history (a simulated execution): the step taken there, and what else was possible."""

import math
import re
from collections.abc import Hashable, Sequence
from dataclasses import dataclass

from quicksand.explore import endings
from quicksand.explore.clients import Act, AnyStep, Clients, Resend
from quicksand.explore.scheduler import HORIZON, TIMER_HORIZON
from quicksand.system import settling
from quicksand.system.clock import EPOCH
from quicksand.system.journal import OUTSIDE, Entry
from quicksand.system.steps import Fire, GiveUp, Run, Step, effects
from quicksand.system.world import World

INSTANCE = re.compile(r" ?#[\d.]+( \(\d+\))?|(, at|until)=[\d.]+")  # the parts of a label that name a saga or a time


@dataclass
class Point:
    step: AnyStep
    seconds: float  # since the start
    statuses: frozenset[tuple[str, str, str]]  # (service, table, status) of the rows that have a status
    due: list[Step]  # steps that are due; empty if the system is idle
    timeouts: list[Step]  # the timers and effect deadlines that could fire before the step
    jobs: list[Run]  # the periodic jobs that could run
    awaited: list[int]  # the future times stored in rows, which those jobs may await, in seconds since the start
    crons: dict[Fire, float]  # each cron job's next run, in seconds since the start
    actions: list[tuple[str, str]]  # the possible client actions, as (name, saga label)
    resends: list[Resend]
    # The results of the step:
    facts: tuple[str, ...] = ()  # the changes that the step made, without saga labels and values
    updates: tuple[str, ...] = ()  # names the step with each table in which it has replaced a value, such as a balance
    parties: frozenset[str] = frozenset()  # the services involved, plus `OUTSIDE` if an external system was called
    calls: int = 0  # the number of calls to external systems
    is_idle: bool = False

    @property
    def situation(self) -> Hashable:
        """A key that is equal for points with the same statuses, the same pending work, and equivalent steps."""
        pending = sorted(general(step) for step in (*self.due, *self.timeouts))
        return self.statuses, tuple(pending), getattr(self.step, "action", "") or general(self.step), self.facts

    def record(self, entries: Sequence[Entry]) -> None:
        """Add what the step has done."""
        facts = [f"{entry.service} {general(note.fact)}" for entry in entries for note in entry.notes]
        # Drop the notes that only show an action's values.
        facts = [fact for fact in facts if not fact.endswith(" with")]
        if isinstance(self.step, Act):
            facts.append(f"{self.step.action} {entries[-1].fact}")
        step = getattr(self.step, "action", "") or general(self.step)
        updated = (note.fact for entry in entries for note in entry.notes if " → " in note.detail)
        self.updates = tuple(f"{step} updates {general(fact)}" for fact in updated)
        self.facts, self.calls = tuple(facts), sum(entry.calls for entry in entries)
        self.is_idle = bool(entries) and all(entry.is_idle for entry in entries)
        self.parties = frozenset([*(entry.service for entry in entries), *([OUTSIDE] if self.calls else [])])


def before(step: AnyStep, world: World, clients: Clients) -> Point:
    """Capture the point just before this step runs."""
    timeouts: list[Step] = []
    crons, now = {}, world.clock.now
    for name, state in world.states.items():
        for timer in (timer for timer in state.timers if timer.due_at < EPOCH + TIMER_HORIZON):
            fire = Fire(name, world.names.label(timer.kind, timer.aggregate_id))
            if timer.is_cron:
                crons[fire] = (timer.due_at - EPOCH).total_seconds()
            else:
                timeouts.append(fire)
        timeouts += [GiveUp(name, label) for label, effect in effects(world, name).items() if effect.give_up_at]
    jobs = [Run(name, job) for name, instance in world.instances.items() for job in instance.jobs]
    awaited = {at for job in jobs for at in world.row_times[job.service] if now < at < now + HORIZON}
    return Point(
        step,
        world.clock.seconds,
        frozenset(endings.statuses(world)),
        due=[*settling.due(world, {})],
        timeouts=timeouts,
        jobs=jobs,
        awaited=sorted({math.ceil((at - EPOCH).total_seconds()) for at in awaited}),
        crons=crons,
        actions=[(action.name, saga) for action, saga in clients.possible()],
        resends=[Resend(*key) for key in clients.commands],
    )


def general(described: object) -> str:
    """Return a step or a fact as text, without its sagas and times."""
    return INSTANCE.sub("", str(described))
