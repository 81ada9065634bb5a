"""The steps of a history (one simulated run). A step names its target, and does nothing if the target is absent.

A history therefore stays valid when steps are removed from it, or when the services' code changes. A step that is not
due yet advances the clock without running other due work, because in production that work can be late by any amount.
"""

from abc import ABC, abstractmethod
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import MISSING, dataclass, fields
from datetime import timedelta
from functools import partial
from typing import Literal, cast, get_args

from chassis.effects.results import Result
from chassis.runtime.crash_points import SimulatedCrash, crashing_before_commit
from quicksand.system.broker import Message
from quicksand.system.clock import EPOCH, TICK
from quicksand.system.fakes import NetworkFault, call_and_discard
from quicksand.system.journal import OUTSIDE, Entry, Note
from quicksand.system.logs import described
from quicksand.system.names import SAGA
from quicksand.system.state import OpenEffect
from quicksand.system.world import World

Crash = Literal["crash before commit"]
DeliveryFault = Literal[Crash, "crash after commit"]
CallFault = Literal[Crash, NetworkFault, "response delayed"]

FAULTS = {
    "crash before commit": "it crashes before the commit",
    "crash after commit": "it crashes after the commit, before the ack",
    "request lost": "the request is lost",
    "response lost": "the call takes effect, and its response is lost",
    "request delayed": "the call times out, with its request still in flight",
    "response delayed": "the call takes effect, and its response is slow",
}


@dataclass(frozen=True)
class Step(ABC):
    @abstractmethod
    async def run(self, world: World) -> bool:
        """Run the step, and return whether it was possible."""

    def __str__(self) -> str:
        """Return the step as Python source, for a regression test."""
        given = ((each, value) for each in fields(self) if (value := getattr(self, each.name)) != each.default)
        arguments = (repr(value) if each.default is MISSING else f"{each.name}={value!r}" for each, value in given)
        return f"{type(self).__name__}({', '.join(arguments)})"


@dataclass(frozen=True)
class Deliver(Step):
    """A step: a service handles an event, or a batch whose labels are joined by `", "`.

    `fault` is `"crash before commit"` or `"crash after commit"`.
    """

    service: str
    events: str
    fault: DeliveryFault | None = None

    async def run(self, world: World) -> bool:
        batch: list[Message] = []
        for label in self.events.split(", "):
            batch += [each for each in world.broker.heads(batch) if (each.service, each.label) == (self.service, label)]
        if not batch:
            return False
        text = f"receives {', '.join(each.label for each in batch)}{' in one batch' if batch[1:] else ''}"
        async with world.step(self.service, text) as entry:
            entry.arrows += [(each.envelope.source, self.service, each.label) for each in batch]
            with _injected(self.fault, entry):
                await world.instances[self.service].handle([each.envelope for each in batch])
        if not self.fault:
            world.broker.acknowledge(batch)
            world.ran.update((self.service, "handler", each.envelope.type) for each in batch)
        return True


@dataclass(frozen=True)
class Redeliver(Step):
    """A step: a service receives a duplicate of an event that it has handled."""

    service: str
    event: str

    async def run(self, world: World) -> bool:
        for message in world.broker.acknowledged:
            if (message.service, message.label) == (self.service, self.event):
                async with world.step(self.service, f"receives {self.event} again") as entry:
                    entry.arrows.append((message.envelope.source, self.service, f"{self.event}, again"))
                    await world.instances[self.service].handle([message.envelope])
                return True
        return False


@dataclass(frozen=True)
class Retry(Step):
    """A step: a service retries the events whose handler has raised."""

    service: str

    async def run(self, world: World) -> bool:
        if (due_at := world.states[self.service].retry_at) is None:
            return False
        world.clock.move_to(due_at)
        async with world.step(self.service, "retries its failed events") as entry:
            entry.arrows.append((self.service, self.service, "retry"))
            await world.instances[self.service].retry_events()
        return True


@dataclass(frozen=True)
class Call(Step):
    """A step: a service performs an effect, and writes the outcome. After its deadline, the effect is given up.

    `fault` is `"request lost"`, `"request delayed"`, `"response lost"`, `"response delayed"` or `"crash before
    commit"`. The first three apply to the `nth` external call that the effect makes.
    """

    service: str
    effect: str
    fault: CallFault | None = None
    nth: int = 1

    async def run(self, world: World) -> bool:
        if (effect := effects(world, self.service).get(self.effect)) is None:
            return False
        world.clock.move_to(effect.due_at)
        instance, fakes, key = world.instances[self.service], world.host.fakes, (self.service, self.effect)
        async with world.step(self.service, f"calls {self.effect}") as entry:
            attempt = await instance.lease(effect)
            if attempt.expired:
                entry.text = f"gives up {self.effect}"
                entry.arrows.append((self.service, self.service, entry.text))
                await instance.write(Result(attempt))
                return True
            entry.arrows.append((self.service, OUTSIDE, self.effect))
            fakes.fault = cast("NetworkFault", self.fault) if self.fault in get_args(NetworkFault) else None
            fakes.nth = self.nth
            note_bug = partial(world.performer_bugs.setdefault, (self.service, effect.kind))
            result = await instance.perform(attempt, note_bug)
            entry.calls = self.nth - fakes.nth
            world.ran.add((self.service, "effect", effect.kind))
            if self.nth > 1 and not fakes.fault:
                entry.notes.append(Note(f"in its call number {self.nth}:"))
            with _injected(None if fakes.fault else self.fault, entry):  # a fault that is still set was never injected
                if fakes.delayed:
                    world.delayed[key] = fakes.delayed
                fakes.fault = fakes.delayed = None
                if self.fault == "response delayed":
                    world.responses[key] = result
                else:
                    entry.notes.append(_outcome(result))
                    await instance.write(result)
        return True


@dataclass(frozen=True)
class GiveUp(Step):
    """A step: an effect's deadline passes before its next attempt."""

    service: str
    effect: str

    async def run(self, world: World) -> bool:
        effect = effects(world, self.service).get(self.effect)
        if effect is None or effect.give_up_at is None:
            return False
        world.clock.move_to(effect.give_up_at)
        return await Call(self.service, self.effect).run(world)


@dataclass(frozen=True)
class LateResponse(Step):
    """A step: a service receives the response of a `Call` with the fault `"response delayed"`."""

    service: str
    effect: str

    async def run(self, world: World) -> bool:
        if (result := world.responses.pop((self.service, self.effect), None)) is None:
            return False
        async with world.step(self.service, f"gets the response to {self.effect}") as entry:
            entry.arrows.append((OUTSIDE, self.service, f"response to {self.effect}"))
            entry.notes.append(_outcome(result))
            await world.instances[self.service].write(result)
        return True


@dataclass(frozen=True)
class LateRequest(Step):
    """A step: the fake receives the request of a `Call` with the fault `"request delayed"`."""

    service: str
    effect: str

    async def run(self, world: World) -> bool:
        if (call := world.delayed.pop((self.service, self.effect), None)) is None:
            return False
        async with world.step(self.service, f"receives the delayed request of {self.effect}") as entry:
            entry.service = OUTSIDE
            entry.arrows.append((self.service, OUTSIDE, f"{self.effect} arrives late"))
            await call_and_discard(call)
        return True


@dataclass(frozen=True)
class Fire(Step):
    """A step: a timer or cron job fires, together with the service's other timers that are due by then.

    `fault` may be `"crash before commit"`.
    """

    service: str
    timer: str
    fault: Crash | None = None

    async def run(self, world: World) -> bool:
        due = {
            world.names.label(each.kind, each.aggregate_id): each.due_at for each in world.states[self.service].timers
        }
        if self.timer not in due:
            return False
        world.clock.move_to(due[self.timer] - TICK)
        labels = [label for label, at in due.items() if at <= world.clock.now + TICK]
        fired = ", ".join(labels)
        async with world.step(self.service, f"fires timer {fired}") as entry:
            entry.arrows.append((self.service, self.service, f"timer {fired}"))
            with _injected(self.fault, entry):
                keys = await world.instances[self.service].fire_timers()
                dropped = sorted(world.names.label(kind, row) for row, kind in keys)
                labels = [label for label in labels if label not in dropped]
                world.ran.update((self.service, "timer", label.partition(" #")[0]) for label in labels)
                if dropped:
                    drops = f"drops timer {', '.join(dropped)}"
                    entry.text = f"fires timer {', '.join(labels)}, and {drops}" if labels else drops
                    entry.arrows = [(self.service, self.service, entry.text)]
        entry.is_idle = not entry.notes and not SAGA.search(fired)
        for key in ((self.service, label) for label in labels):
            world.idle_runs[key] = world.idle_runs[key] + 1 if entry.is_idle else 0
        return True


@dataclass(frozen=True)
class Run(Step):
    """A step: an `Every` job runs, at the earliest `at` seconds after the history's start.

    `fault` may be `"crash before commit"`.
    """

    service: str
    job: str
    at: int = 0
    fault: Crash | None = None

    async def run(self, world: World) -> bool:
        if self.job not in world.instances[self.service].jobs:
            return False
        world.clock.move_to(EPOCH + timedelta(seconds=self.at))
        key = self.service, self.job
        world.ran_at[key] = world.clock.now
        async with world.step(self.service, f"runs the job '{self.job}'") as entry:
            entry.arrows.append((self.service, self.service, f"job '{self.job}'"))
            try:
                with _injected(self.fault, entry):
                    await world.instances[self.service].run_job(self.job)
                    world.failed_jobs.pop(key, None)
            except Exception as error:  # noqa: BLE001  as in production, it is run again
                world.failed_jobs[key] = described(error)
                world.note_error(described(error))
        entry.is_idle = not entry.notes
        return True


@dataclass(frozen=True)
class Wait(Step):
    """A step: the clock moves to `until` seconds after the history's start, while no service works."""

    until: float = 0

    async def run(self, world: World) -> bool:
        before = world.clock.now
        world.clock.move_to(EPOCH + timedelta(seconds=self.until))
        return world.clock.now > before


def effects(world: World, service: str) -> dict[str, OpenEffect]:
    """Return the effects that the service can attempt next, by label."""
    performers = world.instances[service].performers
    found = (each for each in world.states[service].effects if each.is_next and each.kind in performers)
    return {world.names.label(each.kind, each.subject): each for each in found}


@contextmanager
def _injected(fault: str | None, entry: Entry) -> Iterator[None]:
    """Record the fault in the journal entry. For a crash before commit, also make the block's commit crash."""
    if fault:
        entry.notes.append(Note(f"FAULT: {FAULTS[fault]}"))
        entry.arrows = [(source, target, f"{label} ({fault})") for source, target, label in entry.arrows]
    if fault == "crash before commit":
        with suppress(SimulatedCrash), crashing_before_commit():
            yield
    else:
        yield


def _outcome(result: Result) -> Note:
    if result.later is not None:
        return Note("will retry", f" after {result.later}")
    if result.outcome is None:
        return Note("outcome: None")
    if isinstance(result.outcome, str | int):
        return Note("outcome", f": {result.outcome!r:.60}")
    status = getattr(result.outcome, "status", None)
    return Note(f"outcome: {type(result.outcome).__name__}", f", {status}" if status else "")
