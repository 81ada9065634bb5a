"""Enumerates the deviations from a history: the faults, delays and reorderings that are possible at each point.

The idea is that of Emmi, Qadeer and Rakamarić, *Delay-Bounded Scheduling*, and of Meiklejohn et al., *Service-Level
Fault Injection Testing*: most bugs need only one or two departures from the ordinary schedule.

A history is one simulated execution, and a path is a history without faults. A point is the moment before one of its
steps. A `Plan` replays a `prefix` of steps, runs the `deviation`, and holds the `later` steps back until the system is
idle. A repetition is a step that should change nothing, such as a duplicate. A follow-up is a client's action that
continues a saga.
"""

import math
from collections.abc import Hashable, Iterator
from dataclasses import dataclass, replace

from quicksand.explore.clients import Act, AnyStep
from quicksand.explore.history import History, Plan, Steps
from quicksand.explore.paths import Paths, acts, clients_part, distinct, rival, steps
from quicksand.explore.points import Point, general
from quicksand.system.steps import Call, Deliver, Fire, GiveUp, LateRequest, LateResponse, Redeliver, Run, Wait

REPETITION, SECOND_SAGA = "repetition", "second saga"
JOB_DELAY_SECONDS = 3600  # how far to advance the clock for a periodic job if no row holds a time that it awaits


@dataclass(frozen=True)
class Deviation:
    kind: str  # the deviation's description, without saga labels and times
    point: Point
    plan: Plan

    @property
    def family(self) -> object:
        """The kind without its service, event or action, such as "a lost response" or "a timer that fires first"."""
        if self.kind in (REPETITION, SECOND_SAGA):
            return self.kind
        return tuple((type(step), getattr(step, "fault", None)) for step in self.plan.deviation)

    @property
    def service(self) -> str | None:
        """The service that has the fault, or is delayed by it. `None` for repetitions, which are played together."""
        services = (getattr(step, "service", None) for step in (*self.plan.deviation, self.point.step))
        return None if self.kind == REPETITION else next(filter(None, services), None)

    @property
    def key(self) -> Hashable:
        """A key that is equal for the same fault on two paths, so that it is tried once.

        For a call's fault or a delayed step, the key includes the whole prefix, because the result depends on the
        actions' values and on the state of the fake external systems.
        """
        own_steps = self.plan.deviation
        if not own_steps or (isinstance(own_steps[0], Call) and own_steps[0].fault):
            return self.plan.prefix, own_steps
        delays = (step.at - math.ceil(self.point.seconds) for step in own_steps if isinstance(step, Run) and step.at)
        is_repeated = isinstance(own_steps[0], Act) and own_steps[0] in self.plan.prefix
        return self.kind, self.point.situation, is_repeated, next(delays, own_steps)


def of(history: History, paths: Paths, start: int = 0) -> Iterator[Deviation]:
    """Yield the deviations at each point from `start` on, in the order of the points."""
    points = [*distinct(history)]
    for position, point in points:
        if position < start or not (done := acts(history.points[:position])):
            continue
        base = Plan(steps(history.points[:position]), later=clients_part(history.points[position:]))
        for step in _repetitions(point, base.prefix, is_last=point is points[-1][1]):
            yield Deviation(REPETITION, point, replace(base, deviation=(step,)))
        for plan in (*_call_faults(point, base), *_timeouts(point, base), *_actions(point, base, paths)):
            yield Deviation(" ".join(map(general, plan.deviation)), point, plan)
        for plan in _reorderings(point, base):
            yield Deviation(f"{general(point.step)} after {' '.join(map(general, plan.deviation))}", point, plan)
        for plan in _second_saga(base, done, paths):
            yield Deviation(SECOND_SAGA, point, plan)


def _repetitions(point: Point, prefix: Steps, *, is_last: bool) -> Iterator[AnyStep]:
    """Yield steps that should change nothing. An immediate duplicate stands for a crash after the commit."""
    for step in prefix if is_last else prefix[-1:]:
        if isinstance(step, Deliver):
            yield Redeliver(step.service, step.events)
    yield from point.resends
    yield from point.jobs
    if isinstance(point.step, Deliver | Fire | Run):
        yield replace(point.step, fault="crash before commit")


def _call_faults(point: Point, base: Plan) -> Iterator[Plan]:
    """Yield a plan for each fault of an external call, followed by the call's retry.

    If the fault leaves the outcome unknown, another plan gives up at the effect's deadline instead of retrying.
    """
    if not isinstance(call := point.step, Call):
        return
    key = call.service, call.effect
    faults: list[tuple[Steps, Steps]] = []
    for nth in range(1, point.calls + 1):
        lost, delayed = Call(*key, "response lost", nth), Call(*key, "request delayed", nth)
        faults += [((lost,), (call,)), ((Call(*key, "request lost", nth),), (call,))]
        faults += [((delayed,), (call, LateRequest(*key)))]
        if GiveUp(*key) in point.timeouts:
            faults += [((lost, GiveUp(*key)), ()), ((delayed, GiveUp(*key)), (LateRequest(*key),))]
    faults += [((Call(*key, "crash before commit"),), (call,))]
    faults += [((Call(*key, "response delayed"),), (call, LateResponse(*key)))]
    yield from (Plan(base.prefix, now, (*later, *base.later)) for now, later in faults)


def _timeouts(point: Point, base: Plan) -> Iterator[Plan]:
    """Yield plans in which a timer, a deadline, a periodic job or a cron job comes before the point's step."""
    yield from (replace(base, deviation=(step,)) for step in point.timeouts if step != point.step)
    if point.jobs and (point.due or base.later):  # with no work left, the history's end runs the jobs anyway
        for at in point.awaited or [math.ceil(point.seconds) + JOB_DELAY_SECONDS]:
            yield replace(base, deviation=tuple(replace(job, at=at) for job in point.jobs))
    for fire, seconds in point.crons.items():
        # Start the saga so late that the job is due here. Waiting for the job would let the saga time out.
        if fire != point.step:
            delay = max(0, math.floor(seconds - point.seconds) - 1)
            yield Plan((Wait(delay), *_delayed(base.prefix, delay)), (fire,), _delayed(base.later, delay))


def _delayed(planned: Steps, seconds: int) -> Steps:
    def delay(step: AnyStep) -> AnyStep:
        if isinstance(step, Run) and step.at:
            return replace(step, at=step.at + seconds)
        return Wait(round(step.until + seconds, 3)) if isinstance(step, Wait) else step

    return tuple(map(delay, planned))


def _reorderings(point: Point, base: Plan) -> Iterator[Plan]:
    """Yield plans that delay the step: behind all other work, behind another step of its service, or into a batch."""
    if not isinstance(step := point.step, Deliver | Call):
        return
    if others := [other for other in point.due if other != step]:
        yield replace(base, later=(step, *base.later))
    for other in others:
        if isinstance(other, Deliver | Call) and other.service == step.service:
            yield replace(base, deviation=(other,))
            if isinstance(step, Deliver) and isinstance(other, Deliver):
                yield replace(base, deviation=(replace(step, events=f"{step.events}, {other.events}"),))


def _actions(point: Point, base: Plan, paths: Paths) -> Iterator[Plan]:
    """Yield plans that insert a client's action: a follow-up, or a different action that starts a new saga.

    While work is due, a new saga is inserted only if it involves a service of the point's step. Otherwise the order of
    the two would not matter.
    """
    begun = {step.action for step in base.prefix if isinstance(step, Act) and not paths.workload.is_helper(step.action)}
    for name, saga in point.actions:
        if paths.workload.actions[name].after:
            for act in (act for act in paths.relevant_variants(name, saga) if act != point.step):
                yield replace(base, deviation=(act,))
        elif name not in begun and (not point.due or point.parties & paths.parties.get(name, point.parties)):
            yield from (replace(base, deviation=(act,)) for act in paths.relevant_variants(name, _new_saga(base)))


def _second_saga(base: Plan, done: list[Act], paths: Paths) -> Iterator[Plan]:
    """Yield a plan with a second saga that competes with the first: it has the same values and follow-ups."""
    own_steps = [act for act in done if act.saga == "#1"]
    if own_steps and not paths.workload.is_helper(own_steps[0].action):
        saga = _new_saga(base)
        later: list[AnyStep] = [rival(act, saga) for act in own_steps[1:]]
        for step in base.later:
            later += [step, rival(step, saga)] if isinstance(step, Act) and step.saga == "#1" else [step]
        yield Plan(base.prefix, (rival(own_steps[0], saga),), tuple(later))


def _new_saga(plan: Plan) -> str:
    return f"#{1 + max(int(step.saga[1:]) for step in (*plan.prefix, *plan.later) if isinstance(step, Act))}"
