"""Runs the clients' steps of a history (a simulated execution): an action, and the retry of its request."""

from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from copy import deepcopy
from dataclasses import dataclass
from itertools import count
from typing import Any

from quicksand.base.errors import StackError
from quicksand.explore.actions import PLACE, Action, Workload
from quicksand.system import ResponseError, System, ViolationError, requests
from quicksand.system.journal import OUTSIDE, Entry, Note
from quicksand.system.logs import described
from quicksand.system.requests import Request
from quicksand.system.state import Rows, State
from quicksand.system.steps import Step

MAX_TRIES = 2  # how often one action may run in one saga
BOOKKEEPING = ("version", "updated_at")  # columns to ignore after a retry, because even an idempotent PUT changes them


class Act:
    """A step: a client performs the named action with these `values`. `saga` is a label, such as `"#1"`."""

    def __init__(self, action: str, saga: str, /, **values: Any) -> None:
        self.action, self.saga, self.values = action, saga, values

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Act) and vars(self) == vars(other)

    def __hash__(self) -> int:
        return hash((self.action, self.saga))

    def __str__(self) -> str:
        values = "".join(f", {name}={value!r}" for name, value in self.values.items())
        return f"Act({self.action!r}, {self.saga!r}{values})"


@dataclass(frozen=True)
class Resend:
    """A step: a client retries the last command of an action, with the same idempotency key."""

    action: str
    saga: str

    def __str__(self) -> str:
        return f"Resend({self.action!r}, {self.saga!r})"


AnyStep = Step | Act | Resend


class Clients:
    """Runs actions, and keeps their results for one history. The keys are an action's name and a saga's label."""

    def __init__(self, system: System, workload: Workload) -> None:
        self._system = system
        self.workload = workload
        self.actions = workload.actions
        self.results: dict[tuple[str, str], Any] = {}
        self.commands: dict[tuple[str, str], tuple[Request, Any]] = {}
        self.tries: Counter[tuple[str, str]] = Counter()
        self.rejections: dict[str, str] = {}  # the last rejection of each action

    def possible(self) -> Iterator[tuple[Action, str]]:
        """Yield the actions that are possible now, each with its saga."""
        for action in self.actions.values():
            for saga in self.sagas if action.after else [self.next_saga]:
                if self.tries[action.name, saga] < MAX_TRIES and self.can(action, saga):
                    yield action, saga

    @property
    def sagas(self) -> list[str]:
        return [*dict.fromkeys(saga for _, saga in self.tries)]

    @property
    def next_saga(self) -> str:
        return next(saga for number in count(1) if (saga := f"#{number}") not in self.sagas)

    def can(self, action: Action, saga: str) -> bool:
        if action.after and (action.after.name, saga) not in self.results:
            return False
        try:
            return action.when is None or bool(action.when(*self._arguments(action, saga)))
        except Exception as error:
            raise StackError(f"`when` of {action.name} in {PLACE} could not be run: {described(error)}") from error

    async def run(self, step: Act | Resend) -> bool:
        """Run the step, and return whether it was possible. Raises `ViolationError` if an action's assertion fails."""
        if step.action not in self.actions:
            raise StackError(f"{PLACE} has no action '{step.action}': choose from {', '.join(self.actions)}")
        self._system.world.names.saga = step.saga
        try:
            return await (self._act(step) if isinstance(step, Act) else self._resend(step))
        finally:
            self._system.world.names.saga = ""

    async def _act(self, step: Act) -> bool:
        action, key, system = self.actions[step.action], (step.action, step.saga), self._system
        if not self.can(action, step.saga):
            return False
        self.tries[key] += 1
        sent, entries = len(system.sent), len(system.world.journal)
        try:
            self.results[key] = await action(*self._arguments(action, step.saga), **deepcopy(step.values))
        except ResponseError as error:
            self.rejections[action.name] = str(error)
        except StackError, ViolationError:
            raise
        except AssertionError as error:
            raise ViolationError(f"An assertion of the action {action.name} fails", [described(error)]) from None
        except Exception as error:
            raise StackError(f"the action {action.name} could not be run: {described(error)}") from error
        if action.retried and (commands := [each for each in system.sent[sent:] if each[0].method != "GET"]):
            self.commands[key] = commands[-1]
        self._describe(step, system.world.journal[entries:])
        return True

    def _describe(self, step: Act, entries: list[Entry]) -> None:
        """Add to the journal (the log of steps) what no request shows: an action without requests, or chosen values."""
        if not entries:
            text = " ".join([step.action, step.saga, *(f"{name}={value!r}" for name, value in step.values.items())])
            self._system.world.journal.append(Entry(self._system.now, OUTSIDE, text, [(OUTSIDE, OUTSIDE, text)]))
            return
        for name, (simplest, *_) in self.actions[step.action].choices.items():
            if (value := step.values.get(name, simplest)) != simplest and str(value) not in entries[0].text:
                entries[0].notes.insert(0, Note("with", f" {name}={value!r}"))

    async def _resend(self, step: Resend) -> bool:
        """Send an action's last command again, and check that it has no second effect. False if there is no command."""
        if (command := self.commands.get((step.action, step.saga))) is None:
            return False
        (request, first), world = command, self._system.world
        service = world.host.owner(request.path)
        before, invariant = world.states[service], f"A retried request of {step.action} takes effect twice"
        advice = "only an authenticated route has idempotency keys: remove @anonymous, or give the action retried=False"
        with suppress(ResponseError):
            second = await requests.send(world, request, again=True)
            if isinstance(first, dict) and isinstance(second, dict) and first.get("id") != second.get("id"):
                raise ViolationError(invariant, [f"the responses differ in `id`: {advice}"])
        after, has_key = world.states[service], "idempotency-key" in map(str.lower, request.headers)
        changes = [f"changes {table}" for table in after.tables if _content(before, table) != _content(after, table)]
        changes += [f"emits {event.type}" for event in after.published]
        changes += [f"requests {effect.kind}" for effect in after.effects if effect not in before.effects]
        if has_key and changes:
            raise ViolationError(invariant, [f"the retry {', '.join(changes)}: {advice}"])
        return True

    def _arguments(self, action: Action, saga: str) -> list[Any]:
        return [self._system, self.results[action.after.name, saga]] if action.after else [self._system]


def _content(state: State, table: str) -> Rows:
    return {key: row | dict.fromkeys(BOOKKEEPING) for key, row in state.tables[table].items()}
