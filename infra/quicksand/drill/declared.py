"""The model of a drill, and its loading from YAML: Quicksand's templates, amended by the project's own files."""

import operator
import re
from collections.abc import AsyncIterator, Callable, Collection, Mapping, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from functools import reduce
from typing import TYPE_CHECKING, Self

from pydantic import Field

from quicksand.base import declarations, yaml_files
from quicksand.base.errors import StackError
from quicksand.base.services import SERVICES
from quicksand.drill.broker import Closed, Unbound, Wiped
from quicksand.drill.extension import extension
from quicksand.drill.faults import Broken, Cut, Declared, Fault, Premature, Starved
from quicksand.drill.files import EACH, Source, sources
from quicksand.drill.gray import Buggy
from quicksand.drill.mistakes import Commanded, Locked, Misconfigured, Misdated
from quicksand.drill.roles import Roles
from quicksand.observe import boards
from quicksand.observe.boards.kit import Board, Panel
from quicksand.stack import Stack

VARIABLE = re.compile(r"\$[A-Z]{2,}(?:_[A-Z]+)*")
BUILT_IN = (Broken, Starved, Cut, Premature, Buggy, Misdated, Commanded, Misconfigured, Locked, Closed, Unbound, Wiped)


class Together(Fault):
    """Several faults that are active at the same time."""

    together: tuple[AnyFault, ...] = Field(min_length=2)

    def __str__(self) -> str:
        return "; ".join(map(str, self.together))

    @property
    def components(self) -> Sequence[str]:
        return [component for one in self.together for component in one.components]

    def check(self, stack: Stack) -> None:
        for one in self.together:
            one.check(stack)

    @asynccontextmanager
    async def at_work(self, stack: Stack) -> AsyncIterator[None]:
        async with AsyncExitStack() as faults:
            for one in self.together:
                await faults.enter_async_context(one.at_work(stack))
            yield

    def pinned(self, stack: Stack) -> Self:
        return self.model_copy(update={"together": tuple(one.pinned(stack) for one in self.together)})

    async def repair(self, stack: Stack) -> None:
        for one in reversed(self.together):
            await one.repair(stack)


if TYPE_CHECKING:
    AnyFault = Fault
else:
    AnyFault = reduce(operator.or_, (*BUILT_IN, *extension().kinds, Together))


class Symptom(Declared):
    """A fault's first visible effect. The PromQL `query` returns a series only while the effect is present.

    `panel` is the title of the dashboard panel that shows the effect.
    """

    query: str
    panel: str

    def shown(self) -> tuple[Board, Panel]:
        """Return the dashboard and the panel. Raises `StackError` if no dashboard has it."""
        return boards.find(self.panel)


class Minimum(Declared):
    """At the end of the fault, the PromQL `query` must give at least `value`. `shows` names the quantity."""

    shows: str
    query: str
    value: float


class Switch(Declared):
    """The `setting` and `value` of a `service` that switch the drill's resilience pattern off, for `drill without`.

    The PromQL `query` is evaluated when the fault has lasted for `seconds`. `shows` names the quantity.
    """

    service: str
    setting: str
    value: str
    seconds: float = 60.0
    query: str
    shows: str

    @property
    def off(self) -> Misconfigured:
        return Misconfigured(service=self.service, settings={self.setting: self.value})


class Drill(Declared):
    """A fault and what it is expected to cause: docs/how-to/drills.md#drills-in-your-project."""

    name: str
    title: str
    pattern: str
    question: str
    fault: AnyFault
    symptom: Symptom
    # The alerts that must fire and resolve. `A or B` accepts either alert. An SLO's alert is named with its set of
    # burn-rate windows, as in `SagasInTimeBurning (lab)`.
    alerts: tuple[str, ...] = ()
    recovery: float  # the longest allowed recovery time, in seconds after the fault's end
    measured: float | None = None  # a recovery time for the manual to show if no result is published
    stand_in: bool = False  # other components take over, so `recovery` also applies from the fault's start
    holds: str  # explains why the fault loses nothing
    without: str  # what would happen without the pattern
    switch: Switch | None = None
    button: str | None = None  # the drill's label in the control room
    seen: str | None = None  # what the control room tells the user to expect
    load: float = Field(default=0.33, gt=0)  # the load, as a share of the measured capacity
    rate: float | None = Field(default=None, gt=0)  # sagas/s, instead of `load`
    # The minimum share of healthy sagas that must complete during the fault.
    completes: float | None = Field(default=None, gt=0, le=1)
    minimum: Minimum | None = None
    short: bool = False  # part of `drill short`
    one_standby: bool = False  # needs exactly one Postgres standby, because a second would hide the symptom

    def check(self, stack: Stack) -> None:
        """Raise `StackError` if this stack does not support the drill."""
        self.fault.check(stack)
        if self.one_standby and len(stack.postgres_nodes) > len(("primary", "standby")):
            raise StackError(f"a second standby would hide the symptom of {self.name}: use a stack with one")

    @property
    def alert_names(self) -> set[str]:
        """The names of all declared alerts, including both sides of `A or B`."""
        return {name for alert in self.alerts for name in alert.split(" or ")}

    def silent(self, fired: Collection[str]) -> list[str]:
        """Return the declared alerts that have not fired."""
        return [alert for alert in self.alerts if not set(alert.split(" or ")) & set(fired)]


REQUIRED = {name for name, field in Drill.model_fields.items() if field.is_required()} - {"name"}


class InapplicableError(StackError):
    """A built-in drill needs a service that this project does not have."""


def read(name: str, source: Source) -> Drill:
    """Load a drill. A complete file of the project replaces the built-in template; a partial one overrides its fields.

    Raises `StackError` naming what is wrong in a file, or `InapplicableError`.
    """
    own = declarations.load(yaml_files.checked(source.own)) if source.own else {}
    file = source.own or source.template
    assert file is not None
    if source.template and isinstance(own, dict) and not own.keys() >= REQUIRED:
        roles = declarations.validated(Roles, own.pop("roles", {}), file, within="roles")
        variables = roles.variables() | ({f"${EACH}": source.service} if source.service else {})
        if set(VARIABLE.findall(source.template.read_text(encoding="utf-8"))) - variables.keys():
            raise _missing_role_error(name, roles, variables)
        longest_first = {variable: variables[variable] for variable in sorted(variables, key=len, reverse=True)}
        own = declarations.load(source.template, longest_first) | own
    return declarations.validated(Drill, own, file, name=name)


def _missing_role_error(name: str, roles: Roles, variables: Mapping[str, str]) -> StackError:
    if "$ENTRY" not in variables:
        return InapplicableError(f"the drill {name} needs a service: add one with quicksand new-service")
    entry = variables["$ENTRY"]
    if "$EVENT" in variables:
        needs = f"an event of {entry} that has exactly one subscriber"
        return InapplicableError(f"the drill {name} needs {needs}: any other one would be lost")
    if roles.subscriber or roles.event:
        return StackError(
            f"the roles of the drill {name} do not fit: {roles.subscriber or 'a service'} must consume"
            f" {roles.event or 'an event'} from {entry}; change them in loadtest/drills/{name}.yml"
        )
    return InapplicableError(
        f"the drill {name} needs a subscriber to an event of {entry}: add one, or name another publisher with"
        f" 'roles: {{entry: SERVICE}}' in loadtest/drills/{name}.yml"
    )


def drills(rejected: Callable[[StackError], None] | None = None) -> dict[str, Drill]:
    """Load all drills that apply. An invalid file raises `StackError`, or is passed to `rejected` and skipped."""
    found = {}
    for name, source in sources(SERVICES).items():
        try:
            found[name] = read(name, source)
        except InapplicableError:
            continue
        except StackError as error:
            if rejected is None:
                raise
            rejected(error)
    return found


def chosen(names: Collection[str]) -> list[Drill]:
    """Load the named drills, accepting `X-down` for `X-gone`. Raises `StackError` for an unknown name."""
    known, found = sources(SERVICES), []
    for requested in names:
        name = requested if requested in known else re.sub(r"-down$", "-gone", requested)
        if name not in known:
            raise StackError(f"there is no drill '{requested}': choose one of {', '.join(known)}")
        found.append(read(name, known[name]))
    return found
