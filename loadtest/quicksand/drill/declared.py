"""Drills as they are declared: loadtest/drills/<name>.yml, each a sentence of what will happen."""

from collections.abc import AsyncIterator, Callable, Collection
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path

from pydantic import Field

from quicksand import declarations
from quicksand.checkout import CHECKOUT
from quicksand.drill.broker import Closed, Unbound, Wiped
from quicksand.drill.faults import Broken, Cut, Declared, Lasting, Premature, Starved
from quicksand.drill.gray import Buggy, Customer
from quicksand.drill.mistakes import Commanded, Locked, Misconfigured, Misdated
from quicksand.drill.simulated import Simulated
from quicksand.errors import StackError
from quicksand.observe.boards import boards
from quicksand.observe.boards.kit import Board, Panel
from quicksand.stack import Stack

DIRECTORY = CHECKOUT / "loadtest" / "drills"


class Together(Lasting):
    together: tuple["Fault", ...] = Field(min_length=2)

    def __str__(self) -> str:
        return "; ".join(map(str, self.together))

    def check(self, stack: Stack) -> None:
        for one in self.together:
            one.check(stack)

    @asynccontextmanager
    async def at_work(self, stack: Stack) -> AsyncIterator[None]:
        async with AsyncExitStack() as faults:
            for one in self.together:
                await faults.enter_async_context(one.at_work(stack))
            yield


Fault = (
    Broken
    | Starved
    | Cut
    | Premature
    | Buggy
    | Customer
    | Misdated
    | Simulated
    | Commanded
    | Misconfigured
    | Locked
    | Closed
    | Unbound
    | Wiped
    | Together
)


class Symptom(Declared):
    """What is seen first: `query` gives a series as soon as it is there, and the panel of this title shows it."""

    query: str
    panel: str

    def shown(self) -> tuple[Board, Panel]:
        """The panel, and the dashboard that has it. Raises `StackError` where no dashboard has it."""
        for board in boards():
            for panel in board.panels:
                if panel.title == self.panel:
                    return board, panel
        raise StackError(f"no dashboard has a panel '{self.panel}': see grafana/quicksand/observe/boards")


class Switch(Declared):
    """The pattern is off where the service has this setting.

    `query` gives a number when the fault has lasted for `seconds`, and `shows` says of what. `measured`: what it was in
    a run, with the pattern and without it, for the page.
    """

    service: str
    setting: str
    value: str
    seconds: float = 60.0
    query: str
    shows: str
    measured: tuple[float, float] | None = None

    @property
    def off(self) -> Misconfigured:
        return Misconfigured(service=self.service, settings={self.setting: self.value})


class Drill(Declared):
    """One of them. Everything but `load` (a share of the capacity) and `recovery` (seconds) is for people or above.

    `alerts` must fire and end; an objective's are named like `SagasInTimeBurning (lab)`. Of `A or B` one is enough:
    runtimes differ. Where there are none, the fault is over before anybody has to be called. `recovery`: how long after
    the fault orders are completed again as fast as ever; with a `stand_in` after its beginning, because others do the
    work meanwhile. `measured`: what it was in a run, for the page. `short`: part of `make drills`. `holds`: why nothing
    is lost; `without`: what would be, else; `switch`: how to see that. `button`: what the control room's button for it
    says, and `seen` what it shows then.
    """

    name: str
    title: str
    pattern: str
    question: str
    fault: Fault
    symptom: Symptom
    alerts: tuple[str, ...] = ()
    recovery: float
    measured: float | None = None
    stand_in: bool = False
    holds: str
    without: str
    switch: Switch | None = None
    button: str | None = None
    seen: str | None = None
    load: float = Field(default=0.33, gt=0)
    short: bool = False

    @property
    def alert_names(self) -> set[str]:
        """Every alert that may count."""
        return {name for alert in self.alerts for name in alert.split(" or ")}

    def silent(self, fired: Collection[str]) -> list[str]:
        """The expected alerts that are not among these."""
        return [alert for alert in self.alerts if not set(alert.split(" or ")) & set(fired)]


def read(file: Path) -> Drill:
    """Raises `StackError` naming what is wrong in the file."""
    return declarations.validated(Drill, declarations.load(file), file, name=file.stem)


def files() -> dict[str, Path]:
    """By the drill's name."""
    return {file.stem: file for file in sorted(DIRECTORY.glob("*.yml"))}


def drills(rejected: Callable[[StackError], None] | None = None) -> dict[str, Drill]:
    """All of them. A wrong file raises `StackError`; with `rejected` it is reported there and left out."""
    found = {}
    for name, file in files().items():
        try:
            found[name] = read(file)
        except StackError as error:
            if rejected is None:
                raise
            rejected(error)
    return found


def chosen(names: Collection[str]) -> list[Drill]:
    """Those of these names. Raises `StackError` naming those there are."""
    known = files()
    for name in names:
        if name not in known:
            raise StackError(f"there is no drill '{name}': choose one of {', '.join(known)}")
    return [read(known[name]) for name in names]
