"""The checks that services bring along, in `services/<name>/checks/*.py`. Each service's checks are one invariant.

A check is an `async def check_..(databases)`. It gets a read-only connection to each service's database, by the
service's name, and returns whatever breaks the rule. The first line of its docstring says what is wrong with those.

To compare them with the outside world, a check takes one of `OUTSIDE`, too. It runs only where that is available.
"""

import inspect
import runpy
from collections.abc import Awaitable, Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

import asyncpg

from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from quicksand.base.services import EXTERNAL
from quicksand.clients.database import Node
from quicksand.verify.report import Result

FIRST_NUMBER = 17  # lower ones are for the generic invariants and the project's
OUTSIDE = (
    "addresses",  # on a stack: its `Addresses`, with the simulators' URLs
    "fake",  # in the in-process system: `System.fake`
)

Check = Callable[..., Awaitable[Iterable[object]]]


async def check_own(
    databases: Node, services: Path = CHECKOUT / "services", first: int = FIRST_NUMBER, **outside: object
) -> list[Result]:
    """A result for each service that has checks. Raises `StackError` if one of them cannot be run."""
    results: list[Result] = []
    for service in [*databases, *EXTERNAL]:
        if files := sorted((services / service).glob("checks/[!_]*.py")):
            result = Result(first + len(results), service, {"checks": 0})
            for file in files:
                await _run(file, databases, outside, result)
            results.append(result)
    return results


async def _run(file: Path, databases: Node, outside: Mapping[str, object], result: Result) -> None:
    with _naming(str(file)):
        defined = runpy.run_path(str(file))
    checks: dict[str, Check] = {name: each for name, each in defined.items() if name.startswith("check_")}
    for name, check in checks.items():
        with _naming(f"{name} in {file}"):
            others = [*inspect.signature(check).parameters.values()][1:]
            needed = {each.name for each in others if each.name in OUTSIDE and each.default is each.empty}
            if not needed <= outside.keys():
                continue
            wrong = [shown(each) for each in await check(databases, **{key: outside[key] for key in needed})]
        result.blame((inspect.getdoc(check) or name).splitlines()[0].removesuffix("."), wrong)
        result.counts["checks"] += 1


@contextmanager
def _naming(what: str) -> Iterator[None]:
    try:
        yield
    except Exception as error:
        raise StackError(f"{what} could not be run: {type(error).__name__}: {error}") from error


def shown(found: object) -> str:
    if isinstance(found, asyncpg.Record):
        return ", ".join(f"{column} {value}" for column, value in found.items())
    return str(found)
