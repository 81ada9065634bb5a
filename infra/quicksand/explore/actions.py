"""Loads the clients' actions, which the project declares in `loadtest/PACKAGE/actions.py`.

`quicksand explore` combines these actions into histories: simulated executions of all services.
"""

import ast
import inspect
from collections.abc import Awaitable, Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from quicksand.base.checkout import CHECKOUT, KIT
from quicksand.base.errors import StackError
from quicksand.base.project import PROJECT
from quicksand.base.services import SERVICES
from quicksand.base.simulators import SIMULATORS
from quicksand.load.script import script
from quicksand.system import System

PLACE = f"loadtest/{PROJECT.package}/actions.py"

Function = Callable[..., Awaitable[Any]]
Check = Callable[[System], Awaitable[Iterable[object]]]


@dataclass(frozen=True)
class Action:
    """A function that `@action` has declared. It stays callable, so that tests can use it too."""

    function: Function
    choices: Mapping[str, Sequence[Any]]
    after: Action | None
    when: Callable[..., object] | None
    retried: bool

    @property
    def name(self) -> str:
        return self.function.__name__

    async def __call__(self, *arguments: Any, **options: Any) -> Any:
        return await self.function(*arguments, **options)


def action(
    *,
    after: Action | None = None,
    when: Callable[..., object] | None = None,
    retried: bool = True,
    **choices: Sequence[Any],
) -> Callable[[Function], Action]:
    """Declare the decorated async function as a client's action, which the search may call at any time.

    The function takes the `System`, and one parameter for each of `choices`. A choice lists literal values, simplest
    first. With `after`, the action continues that earlier action's saga, and its second argument is the earlier result.

    `when` takes the same positional arguments, and returns whether the action is possible now. Unless `retried` is
    false, the search may resend the action's last command. A rejected request is no violation; a failed `assert` is.
    Raises `TypeError` if the declaration does not fit the function.

    ```python
    @action(slot=["a", "b"])
    async def book(system: System, slot: str) -> Any:
        return await system.user("ann").post("/bookings", {"slot": slot})
    ```
    """

    def declare(function: Function) -> Action:
        name = function.__name__
        if not inspect.iscoroutinefunction(function):
            raise TypeError(f"the action {name} must be an `async def`")
        if not isinstance(after, Action | None):
            raise TypeError(f"`after` of {name} must be another function with `@action(..)`")
        for parameter, values in choices.items():
            if not (isinstance(values, list | tuple | range) and values and all(map(_is_literal, values))):
                raise TypeError(f"`{parameter}` of {name} must be a list of literals, such as ['a', 'b']")
        leading = ["system", "result"] if after else ["system"]
        try:
            inspect.signature(function).bind(*leading, **choices)
        except TypeError:
            raise TypeError(f"the action {name} must take ({', '.join([*leading, *choices])})") from None
        return Action(function, choices, after, when, retried)

    return declare


@dataclass(frozen=True)
class Workload:
    """The project's actions and settings for a search."""

    actions: Mapping[str, Action]
    prepare: Callable[[System], Awaitable[None]] | None = None  # runs before each history
    checks: Sequence[Check] = ()  # run after each history, once all timers have fired
    starts: Sequence[str] = ()  # the requests that start a saga (the load script's START)
    ends: Sequence[str] = ()  # the events that end a saga (the load script's ENDS)
    waits: Sequence[str] = ()  # events after which a saga may wait for a client for ever
    successful_ends: Sequence[str] = ()  # the events that end a saga successfully (the load script's SUCCESSFUL_END)
    copies: Collection[str] = ()  # services copied from a template, whose faults are tried last
    longest_outage: timedelta | None = None  # how long due work may wait; `None`: for ever

    def is_helper(self, name: str) -> bool:
        """Whether this action neither follows nor precedes another through `after`. False if no action uses `after`."""
        followed = {each.after.name for each in self.actions.values() if each.after}
        return bool(followed) and name not in followed and not self.actions[name].after


def load() -> Workload:
    """Load the project's workload. Raises `StackError` if the module is missing, or its settings are invalid."""
    if (module := PROJECT.module("actions")) is None:
        raise StackError(f"{PLACE} is missing: name there what clients can do, as docs/reference/explore.md shows")
    functions = {name: each for name, each in vars(module).items() if inspect.isfunction(each)}
    waits = getattr(module, "WAITS", ())
    if not (isinstance(waits, tuple | list) and all(isinstance(each, str) for each in waits)):
        raise StackError(f'{PLACE}: WAITS must be a tuple of event types, such as ("request.submitted",)')
    outage = getattr(module, "LONGEST_OUTAGE", None)
    if outage is not None and not (isinstance(outage, timedelta) and outage > timedelta()):
        raise StackError(f"{PLACE}: LONGEST_OUTAGE must be a timedelta above 0, such as timedelta(hours=4)")
    journeys = script() if PROJECT.module("journeys") else None
    return Workload(
        actions={each.name: each for each in vars(module).values() if isinstance(each, Action)},
        prepare=functions.get("prepare"),
        checks=[each for name, each in functions.items() if name.startswith("check_")],
        starts=journeys.starts if journeys else (),
        ends=journeys.ends if journeys else (),
        waits=waits,
        successful_ends=journeys.successful_ends if journeys else (),
        copies=_copies(),
        longest_outage=outage,
    )


def _copies() -> set[str]:
    """Return a project's services with an engine, or a copy of one. They depend on one of Quicksand's simulators."""
    pinned = {
        each.container
        for name, each in SIMULATORS.items()
        if (KIT / "services" / name).is_dir() and not (CHECKOUT / "services" / name / "pyproject.toml").exists()
    }
    return {name for name, service in SERVICES.items() if pinned & {*service.depends_on}}


def _is_literal(value: object) -> bool:
    """Whether the value can be printed as a literal in a regression test."""
    try:
        return bool(ast.literal_eval(repr(value)) == value)
    except ValueError, SyntaxError:
        return False
