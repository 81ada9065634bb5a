"""Shrinks a failing history: fewer sagas, fewer steps, fewer faults and simpler values, with the same violation.

A history is one simulated execution of all services. Each candidate is replayed, and kept if it still fails.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from typing import Any

from quicksand.explore.clients import Act, AnyStep, Resend
from quicksand.explore.history import History
from quicksand.explore.player import Player
from quicksand.system.names import SAGA
from quicksand.system.steps import Call, Deliver, Redeliver

MAX_STEPS = 10_000  # the budget of steps for all replays together


class Shrinker:
    """Shrinks one history. Before each replay, `proceed` gets the smallest so far, and returns false to stop."""

    def __init__(self, player: Player, history: History, proceed: Callable[[History], bool]) -> None:
        self._player, self._best, self._proceed = player, history, proceed
        self._tried = {_key(history.steps)}
        self._spent = 0
        self._max_story = len(history.story)

    async def shrink(self) -> History:
        for is_needless in (_is_repetition, _is_routine):
            await self._adopt([step for step in self._best.steps if not is_needless(step)])
        before = None
        while before is not self._best:
            before = self._best
            for saga in _sagas(self._best.steps):
                await self._adopt(
                    [step for step in self._best.steps if not (isinstance(step, Act) and step.saga == saga)]
                )
            await self._remove_steps()
            await self._simplify_steps()
        await self._adopt(_renumbered(self._best.steps))
        return self._best

    async def _remove_steps(self) -> None:
        """Remove runs of steps, starting from the end. A shortened history still finishes, without further faults."""
        end, size = len(self._best.steps), max(1, len(self._best.steps) // 2)
        while end > 0:
            start = max(0, end - size)
            if await self._adopt(self._best.steps[:start] + self._best.steps[end:]):
                end = min(start, len(self._best.steps))
            elif size > 1:
                size //= 2
            else:
                end -= 1

    async def _simplify_steps(self) -> None:
        for position in reversed(range(len(self._best.steps))):
            steps = self._best.steps
            for simpler in self._simpler(steps[position]) if position < len(steps) else ():
                if await self._adopt([*steps[:position], *simpler, *steps[position + 1 :]]):
                    break

    def _simpler(self, step: Any) -> Iterator[list[AnyStep]]:
        if getattr(step, "fault", None):
            yield [Call(step.service, step.effect) if isinstance(step, Call) else replace(step, fault=None)]
        if isinstance(step, Deliver) and ", " in step.events:
            yield [replace(step, events=event) for event in step.events.split(", ")]
        if isinstance(step, Act):
            for name, values in self._player.workload.actions[step.action].choices.items():
                if step.values.get(name, values[0]) != values[0]:
                    yield [Act(step.action, step.saga, **{**step.values, name: values[0]})]

    async def _adopt(self, steps: Sequence[AnyStep]) -> bool:
        """Replay these steps, and keep them if they cause the same violation. Returns whether they were kept."""
        if _key(steps) in self._tried or self._spent > MAX_STEPS or not self._proceed(self._best):
            return False
        self._tried.add(_key(steps))
        history, wanted = await self._player.replay(steps), self._best.violation
        self._spent += sum(entry.times for entry in history.entries)
        same = history.violation and wanted and history.violation.invariant == wanted.invariant
        if same and len(history.story) <= self._max_story:
            self._best = history
        return self._best is history


def _is_repetition(step: AnyStep) -> bool:
    return isinstance(step, Redeliver | Resend) or (isinstance(step, Deliver) and bool(step.fault))


def _is_routine(step: AnyStep) -> bool:
    """Whether the fault-free schedule would take this step anyway."""
    return isinstance(step, Deliver | Call) and not step.fault


def _key(steps: Sequence[AnyStep]) -> tuple[str, ...]:
    return tuple(map(str, steps))


def _sagas(steps: Sequence[AnyStep]) -> list[str]:
    return [*dict.fromkeys(step.saga for step in steps if isinstance(step, Act))]


def _renumbered(steps: Sequence[AnyStep]) -> list[AnyStep]:
    """Return the steps with their sagas numbered from 1 again."""
    names = {saga: f"#{number}" for number, saga in enumerate(_sagas(steps), 1)}

    def rename(step: Any) -> Any:
        if isinstance(step, Act):
            return Act(step.action, names[step.saga], **step.values)
        texts = {field: value for field, value in vars(step).items() if isinstance(value, str)}
        return replace(
            step, **{field: SAGA.sub(lambda old: names.get(old[0], old[0]), text) for field, text in texts.items()}
        )

    return [rename(step) for step in steps]
