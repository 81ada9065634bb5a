"""Loads and runs the checks in `services/<name>/checks/*.py`. A service's checks together count as one invariant.

An engine's `checks` count as those of its service. A file of the service replaces the engine's file of the same name.

A check is an `async def check_..(databases)`. It gets a read-only connection to each service's database, keyed by
service name, and returns the violations. The first line of the check's docstring is their heading in the report.

A check that needs external systems also takes a parameter from `OUTSIDE`, and runs only where that is available.
`verify --live` runs only the checks that take a parameter from `LIVE`. A complete run passes `None` for those
parameters. A check that cannot compare here raises `UncheckedError`.
"""

import inspect
import runpy
from collections.abc import Awaitable, Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import asyncpg

from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from quicksand.base.services import EXTERNAL, SERVICES
from quicksand.clients.database import Node
from quicksand.verify.report import Result, UncheckedError

FIRST_NUMBER = 17  # lower numbers are reserved for the built-in invariants and the project-wide invariants
OUTSIDE = (
    "addresses",  # available on a running stack: the stack's `Addresses`, with the simulators' URLs
    "fake",  # available in the in-process simulation: the method `System.fake`
)
LIVE = (
    "subjects",  # the ids of up to 500 quiescent sagas
    "since",  # the start of the time window. A check without `subjects` also sees sagas that are in flight
)


@dataclass(frozen=True)
class Check:
    """One check function of a service. `needs` names the function's parameters from `OUTSIDE` and `LIVE`."""

    name: str
    file: Path
    function: Callable[..., Awaitable[Iterable[object]]]
    needs: frozenset[str]

    @property
    def is_live(self) -> bool:
        """Whether `verify --live` runs it."""
        return "fake" not in self.needs and not self.needs.isdisjoint(LIVE)

    async def run(self, databases: Node, arguments: Mapping[str, object], result: Result) -> None:
        """Run the check, and add its violations to `result`. Raises `StackError` if it cannot be run."""
        with _reporting_errors(f"{self.name} in {self.file}"):
            try:
                found = await self.function(databases, **{name: arguments[name] for name in self.needs})
            except UncheckedError as error:
                result.unchecked.add(str(error) or self.name)
                return
            wrong = [describe(each) for each in found]
        result.blame((inspect.getdoc(self.function) or self.name).splitlines()[0].removesuffix("."), wrong)


async def check_own(
    databases: Node, services: Path = CHECKOUT / "services", first: int = FIRST_NUMBER, **outside: object
) -> list[Result]:
    """Run all checks over all data, and return a result per service. Raises `StackError` if a check cannot be run."""
    arguments = dict.fromkeys(LIVE) | outside
    results = []
    for number, (service, checks) in enumerate(load(databases, services).items(), first):
        runnable = [check for check in checks if check.needs <= arguments.keys()]
        results.append(Result(number, service, {"checks": len(runnable)}, asked=bool(runnable)))
        for check in runnable:
            await check.run(databases, arguments, results[-1])
    return results


def load(names: Iterable[str], services: Path = CHECKOUT / "services") -> dict[str, list[Check]]:
    """Load the checks of these services and of the external ones. Raises `StackError` for an invalid file."""
    found = {name: [check for file in _files(name, services) for check in _read(file)] for name in [*names, *EXTERNAL]}
    return {name: checks for name, checks in found.items() if checks}


def _files(service: str, services: Path) -> list[Path]:
    engine = SERVICES[service].engine_folder if service in SERVICES else None
    folders = filter(None, [engine, services / service])
    return [*{file.name: file for folder in folders for file in sorted(folder.glob("checks/[!_]*.py"))}.values()]


def _read(file: Path) -> Iterator[Check]:
    with _reporting_errors(str(file)):
        defined = runpy.run_path(str(file))
    for name, function in defined.items():
        if name.startswith("check_"):
            with _reporting_errors(f"{name} in {file}"):
                others = [*inspect.signature(function).parameters.values()][1:]
            required = {each.name for each in others if each.default is each.empty}
            yield Check(name, file, function, frozenset(required & {*OUTSIDE, *LIVE}))


@contextmanager
def _reporting_errors(what: str) -> Iterator[None]:
    try:
        yield
    except Exception as error:
        raise StackError(f"{what} could not be run: {type(error).__name__}: {error}") from error


def describe(found: object) -> str:
    if isinstance(found, asyncpg.Record):
        return ", ".join(f"{column} {value}" for column, value in found.items())
    return str(found)
