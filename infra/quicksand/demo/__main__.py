"""`quicksand demo`: send sample requests, show the events that each has caused, then verify the invariants.

Starts the stack first if it is not running, as `up` does. It fails if a saga does not end as the demo expects, if
an event is parked, or if `verify` fails.
"""

import asyncio
import inspect
import io
import os
import sys
import tempfile
from collections.abc import Awaitable, Callable
from contextlib import suppress
from functools import partial
from pathlib import Path
from uuid import UUID

import aiohttp

from quicksand import runtimes
from quicksand.base.addresses import DASHBOARDS
from quicksand.base.errors import DeclarationError, StackError
from quicksand.base.frontends import FRONTENDS
from quicksand.base.ports import HOST
from quicksand.base.project import PROJECT
from quicksand.base.services import ROOM, SERVICES
from quicksand.clients import broker, database, history
from quicksand.clients.addresses import Addresses
from quicksand.clients.command import Parser, sentences
from quicksand.clients.tokens import Tokens
from quicksand.demo.chain import TIMEOUT_SECONDS, Chain, Chains
from quicksand.demo.stage import Demo, breakable_stack
from quicksand.demo.status import status_line
from quicksand.load.probe import Probe
from quicksand.load.script import FILE, NO_SUCCESSFUL_END, failure, is_outcome, script
from quicksand.load.target import Target
from quicksand.ops import starting
from quicksand.stack import remembered
from quicksand.verify import checks

REQUEST_SECONDS = 15
MAX_SAGAS = 20  # the most sagas to play from the load script while waiting for one to succeed
FOLDER = f"loadtest/{PROJECT.package}"
# Reported as bugs in the project's demo.
PROJECT_ERRORS = (AttributeError, LookupError, NameError, TypeError, ValueError)

Play = Callable[[Demo], Awaitable[None]]


def main() -> None:
    parser = Parser(prog="quicksand demo", description=__doc__)
    parser.add_argument("--stack", help="stack name (default: $STACK, unless addresses are set)")
    name = parser.parse_args().stack
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(line_buffering=True)
    with sentences(), tempfile.TemporaryDirectory(prefix="quicksand-demo-") as directory:
        history_file = Path(directory) / "told.jsonl"
        play = _find_play(name, history_file)
        if name or not os.environ.get("EDGE_URL"):  # a stack that is given by its addresses is not started
            with status_line() as report:
                starting.unless_running(name, report)
        sys.exit(asyncio.run(_demonstrate(name, play, history_file)))


def _find_play(name: str | None, history_file: Path) -> Play:
    """Return the project's demo, or else a default that plays its load script.

    Raises `StackError` if it has neither.
    """
    if not SERVICES:
        raise StackError("this project has no service yet: add one with quicksand new-service NAME")
    if module := PROJECT.module("demo"):
        play: Play | None = getattr(module, "play", None)
        if play is None or not inspect.iscoroutinefunction(play):
            raise DeclarationError(f"{FOLDER}/demo needs a function: async def play(demo: Demo)")
        return play
    script()  # reports a missing or invalid load script before a stack is started
    return partial(_play_one_saga, name, history_file)


async def _play_one_saga(name: str | None, history_file: Path, demo: Demo) -> None:
    """Play sagas of the load script until one succeeds. The script may also start sagas that are meant to fail."""
    print(f"One saga of the load script; {FOLDER}/demo.py can play others")
    probe, wanted, shown = Probe(Target.find(name), history_file), script().successful_ends, set[UUID]()
    for _ in range(MAX_SAGAS):
        if not await probe.once(TIMEOUT_SECONDS):
            observed = f" ({'; '.join(probe.observed)})" if probe.observed else ""
            raise StackError(
                f"the load script completed no saga within {TIMEOUT_SECONDS} s{observed}:"
                f" let {FILE} take it to one of its ENDS, or see quicksand doctor"
            )
        created = [line.id for line in history.stream(history_file) if isinstance(line, history.Command) and line.id]
        chains = [await demo.chains.complete(one) for one in await demo.chains.subjects(created) if one not in shown]
        if wanted and not chains:
            raise StackError(f"no saga was found: the response to START in {FILE} must have its subject as `id`")
        shown.update(chain.subject for chain in chains)
        print(*chains, sep="\n")
        if not wanted:
            print(f"WARNING: {NO_SUCCESSFUL_END}, so any outcome passes\n")
        if not wanted or any(map(_has_succeeded, chains)):
            return
    raise StackError(f"none of {MAX_SAGAS} sagas of the load script ended with {' or '.join(wanted)}")


def _has_succeeded(chain: Chain) -> bool:
    """Whether the saga's first final event (one in the load script's `ENDS`) means success.

    Load tests use this rule.
    """
    ends = [step.type for step in chain.steps if is_outcome(step.type, script().ends)]
    return bool(ends) and is_outcome(ends[0], script().successful_ends)


async def _demonstrate(name: str | None, play: Play, history_file: Path) -> int:
    addresses, timeout = Addresses.load(name), aiohttp.ClientTimeout(total=REQUEST_SECONDS)
    stack = breakable_stack(addresses, name or remembered.name_or_default())
    with history.Recorder(history_file) as recorder:
        async with database.connect(addresses) as databases, aiohttp.ClientSession(timeout=timeout) as http:
            chains = Chains(databases.primary, broker.subscriptions())
            try:
                await play(Demo(addresses, Tokens.load(name), http, recorder, chains, stack))
            except PROJECT_ERRORS as error:
                raise StackError(failure(error, "the demo")) from error
    print("quicksand verify")
    report = await checks.run(addresses, history.stream(history_file))
    print("\n".join(line for line in report.lines if not line.startswith("ok ")))
    if addresses.edge.startswith(f"http://{HOST}:"):  # inside a container, the edge has a name that no browser resolves
        down = f"quicksand down --stack {name}" if name else "quicksand down"
        print(f"\nThe stack keeps running; stop it with: {down}")
        pages = _pages(name, addresses.edge)
        for url, what in pages.items():
            print(f"  {url:<{max(map(len, pages))}}    {what}")
    return 0 if report.ok else 1


def _pages(name: str | None, edge: str) -> dict[str, str]:
    """Return the pages to open next, as URL -> description: the front ends, the control room and the dashboards."""
    pages = {edge + one.path: one.description for one in FRONTENDS.values()}
    with suppress(StackError):  # a remote stack has no runtime on this host to ask
        stack = runtimes.running(name)
        if has_room := ROOM in stack.names():
            pages[edge] = "the control room: inject a fault"
        if dashboards := stack.addresses.get("GRAFANA_URL", edge + DASHBOARDS if has_room else ""):
            pages[dashboards] = "the dashboards"
    return pages or {edge: "the edge"}


if __name__ == "__main__":
    main()
