"""Chooses the steps of a random history (a simulated execution), among all that are possible in production.

A uniform choice rarely lets one queue fall far behind, or a saga get far before a fault. So each history has its own
speed for every queue, effect and action, and redraws the speeds at a few random points (see Burckhardt et al., *A
Randomized Scheduler with Probabilistic Guarantees of Finding Bugs*). Each history also leaves out some kinds of faults
altogether (see Groce et al., *Swarm Testing*).
"""

import math
from collections import Counter
from collections.abc import Iterator
from datetime import datetime, timedelta
from random import Random
from typing import Any, NamedTuple, get_args

from quicksand.explore.actions import Action
from quicksand.explore.clients import Act, AnyStep, Clients, Resend
from quicksand.system import settling, steps
from quicksand.system.broker import Message
from quicksand.system.clock import EPOCH
from quicksand.system.fakes import NetworkFault
from quicksand.system.steps import (
    Call,
    CallFault,
    Crash,
    Deliver,
    DeliveryFault,
    Fire,
    GiveUp,
    LateRequest,
    LateResponse,
    Redeliver,
    Retry,
    Run,
    Wait,
)
from quicksand.system.world import World

HORIZON = timedelta(days=31)  # retries, and times stored in rows, are awaited only this far ahead
TIMER_HORIZON = timedelta(days=3660)  # a later timer means "never"
FAULTY_CALLS = (1, 1, 1, 1, 1, 1, 2, 2, 3)  # which of an effect's calls gets the fault; most effects make only one
SAGAS = (1, 2, 2, 3, 4)  # the choices for a history's number of sagas
STEPS_PER_SAGA = 16
MAX_HELPERS = 3  # the limit for helpers: actions that neither start nor continue a saga
SPEEDS = (0.03, 0.3, 1, 1, 3)
CHANGE_RATE = 0.08  # the probability, at each step, that the speeds are redrawn
# The share of histories that begin just before a cron job. Otherwise the job would run after all sagas' timeouts.
BEFORE_CRON_RATE = 0.5
STOP_WEIGHT = 0.04  # the weight of ending the history; it matters once little else can happen


class Option(NamedTuple):
    actor: tuple[str, ...]  # the queue, effect or action; its options share one speed
    weight: float
    step: AnyStep


class Scheduler:
    def __init__(self, random: Random, world: World, clients: Clients) -> None:
        self._random, self._world, self._clients = random, world, clients
        self._sagas = random.choice(SAGAS)
        self._crash_rate = random.choice((0, 0, 0.15))
        self._call_fault_rate = random.choice((0, 0.3, 0.6))
        self._batch_rate = random.choice((0, 0.5, 0.9))
        self._duplicates = random.choice((0, 0, 0.1))
        self._expiry_rate = random.choice((0.03, 0.2, 0.6))  # the weight of letting a deadline pass
        self._speeds: dict[tuple[str, ...], float] = {}

    def __iter__(self) -> Iterator[AnyStep]:
        """Yield random steps. The caller must run each step before it takes the next one."""
        crons = settling.cron_times(self._world)
        if crons and not self._clients.sagas and self._random.random() < BEFORE_CRON_RATE:
            yield Wait(math.ceil((self._random.choice(crons) - EPOCH).total_seconds()) - 1)
        for _ in range(STEPS_PER_SAGA * self._sagas):
            if self._random.random() < CHANGE_RATE:
                self._speeds.clear()
            options = [*self._client_steps(), *self._deliveries(), *self._calls(), *self._time_steps()]
            weights = [option.weight * self._speed(option.actor) for option in options]
            [chosen] = self._random.choices([*options, None], [*weights, STOP_WEIGHT])
            if chosen is None:
                return
            yield chosen.step

    def _speed(self, actor: tuple[str, ...]) -> float:
        if actor not in self._speeds:
            self._speeds[actor] = self._random.choice(SPEEDS)
        return self._speeds[actor]

    def _client_steps(self) -> Iterator[Option]:
        clients = self._clients
        is_helper = clients.workload.is_helper
        # `begun[True]` counts helpers, and `begun[False]` counts sagas.
        begun = Counter(is_helper(name) for name, _ in clients.tries if not clients.actions[name].after)
        for action, saga in clients.possible():
            if action.after:  # an action with a condition is possible only for a while, so it gets more weight
                weight = (0.7 if action.when else 0.25) / (1 + 7 * clients.tries[action.name, saga])
            elif is_helper(action.name):
                weight = (0.1 if begun[False] else 20) * (begun[True] < MAX_HELPERS)
            else:
                weight = (0.7 if begun[False] else 100) * (begun[False] < self._sagas)
            yield Option((action.name, saga), weight, self._act(action, saga))
        for key in clients.commands:
            yield Option(("resend",), self._duplicates / len(clients.commands), Resend(*key))

    def _act(self, action: Action, saga: str) -> Act:
        return Act(action.name, saga, **{name: self._random.choice(values) for name, values in action.choices.items()})

    def _deliveries(self) -> Iterator[Option]:
        broker = self._world.broker
        for head in broker.heads():
            step = Deliver(head.service, self._batch(head), self._fault(DeliveryFault, self._crash_rate))
            yield Option((head.service, head.envelope.source), 1, step)
        if broker.acknowledged:
            again = self._random.choice(broker.acknowledged)
            yield Option(("redeliver",), self._duplicates / 2, Redeliver(again.service, again.label))
        yield from (
            Option((name, "retry"), 0.3, Retry(name)) for name, state in self._world.states.items() if state.retry_at
        )

    def _batch(self, head: Message) -> str:
        batch = [head]
        while self._random.random() < self._batch_rate:
            if not (following := [each for each in self._world.broker.heads(batch) if each.service == head.service]):
                break
            batch.append(self._random.choice(following))
        return ", ".join(message.label for message in batch)

    def _calls(self) -> Iterator[Option]:
        world = self._world
        for name in world.instances:
            for label, effect in steps.effects(world, name).items():
                # While a response is delayed, a retry is unlikely, because the effect's lease must expire first.
                weight = 0.1 if (name, label) in world.responses else 1
                fault = self._fault(CallFault, self._call_fault_rate)
                nth = self._random.choice(FAULTY_CALLS) if fault in get_args(NetworkFault) else 1
                yield Option((name, effect.kind), weight, Call(name, label, fault, nth))
                if effect.give_up_at:
                    weight = 0.7 if effect.due_at > world.clock.now else self._expiry_rate / 2  # likelier after a fault
                    yield Option((name, effect.kind, "deadline"), weight, GiveUp(name, label))
        yield from (Option(("response", *key), 0.5, LateResponse(*key)) for key in world.responses)
        yield from (Option(("request", *key), 0.3, LateRequest(*key)) for key in world.delayed)

    def _time_steps(self) -> Iterator[Option]:
        world, end = self._world, self._world.clock.now + HORIZON
        deadlines = sorted(at for at in settling.deadlines(world) if at < end)
        for name, state in world.states.items():
            for timer in (timer for timer in state.timers if timer.due_at < EPOCH + TIMER_HORIZON):
                step = Fire(
                    name, world.names.label(timer.kind, timer.aggregate_id), self._fault(Crash, self._crash_rate)
                )
                yield Option(
                    (name, timer.kind), 1 if timer.due_at <= world.clock.now else max(0.2, self._expiry_rate), step
                )
            for job in world.instances[name].jobs:
                since = world.ran_at[name, job] + timedelta(seconds=1)
                awaited = [at for at in world.row_times[name] if since < at < end]
                run = Run(name, job, self._moment(awaited), self._fault(Crash, self._crash_rate))
                yield Option((name, job), self._expiry_rate / (2 if awaited else 20), run)
        yield Option(("wait",), self._expiry_rate / (5 if deadlines else 30), Wait(self._moment(deadlines)))

    def _moment(self, deadlines: list[datetime]) -> int:
        """Choose seconds since the start: mostly just after a deadline, else just before one, or within an hour."""
        if deadlines and self._random.random() < 0.85:
            seconds = (self._random.choice(deadlines) - EPOCH).total_seconds()
            return math.ceil(seconds) - self._random.choice((0, 0, 0, 2))
        return math.ceil((self._world.clock.now - EPOCH).total_seconds() + math.pow(3600, self._random.random()))

    def _fault(self, faults: Any, rate: float) -> Any:
        return self._random.choice(get_args(faults)) if self._random.random() < rate else None
