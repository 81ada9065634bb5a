"""Runs drills as a subprocess of the control room, which supplies the traffic.

Without arguments, it prints the available faults as JSON. With a name and the traffic's client history, it runs that
drill. `--repair` undoes the fault of a drill that was killed: see `journal`.

Steps are printed as JSON lines. A line on standard input undoes the fault at once. The end of standard input, as when
the control room dies, undoes it and ends the drill.
"""

import argparse
import asyncio
import json
import os
import signal
import sys
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from dataclasses import asdict, replace
from functools import partial
from math import inf
from pathlib import Path
from threading import Thread

from quicksand.clients.command import Parser, sentences
from quicksand.clients.history import record_fault
from quicksand.clients.polling import polls
from quicksand.drill import aftermath
from quicksand.drill.campaign import Campaign
from quicksand.drill.declared import Drill, chosen
from quicksand.drill.extension import extension
from quicksand.drill.faults import Broken, Fault, is_all_ready
from quicksand.drill.journal import Journal
from quicksand.drill.monitor import POLL_SECONDS
from quicksand.drill.offers import component_faults, offers
from quicksand.drill.progress import ENDED, INJECTING, Step, print_json
from quicksand.drill.results import after
from quicksand.load.runs import exclusive_run
from quicksand.load.target import Target
from quicksand.runtimes.remote.agent.stack import with_agent
from quicksand.stack import Stack, StackError, lock

READY_SECONDS = 120.0


def main() -> None:
    parser = Parser(prog="python -m quicksand.drill.controlled", description=__doc__)
    parser.add_argument("name", nargs="?", help="a drill, or what is done to one part")
    parser.add_argument("told", nargs="?", type=Path, help="the client history: a file of JSON lines")
    parser.add_argument("--repair", action="store_true", help="undo the fault that is recorded in ROOM_JOURNAL")
    with sentences():
        _run(parser.parse_args())


def _run(arguments: argparse.Namespace) -> None:
    found, name = Target.find(None), arguments.name
    target = replace(found, stack=with_agent(found.stack))
    if arguments.told is None and not arguments.repair:
        print(json.dumps([asdict(offer) for offer in offers(target.stack)]))
        return
    if not os.environ.get("ROOM_JOURNAL"):
        raise StackError("the control room needs ROOM_JOURNAL: quicksand up sets it")
    journal = Journal(Path(os.environ["ROOM_JOURNAL"]), target.stack)
    if arguments.repair:
        with lock.held(target.stack):
            asyncio.run(journal.repair())
        return
    with lock.held(target.stack), exclusive_run(target.stack.name):
        if name in component_faults():
            asyncio.run(run_component_fault(target, name, component_faults()[name][1], arguments.told, journal))
        else:
            asyncio.run(run_drill(target, chosen([name])[0], arguments.told, journal))


async def run_drill(target: Target, drill: Drill, history: Path, journal: Journal) -> None:
    """Run a drill until its alerts resolve. Raises `StackError` if it is unsupported, or would prove nothing."""
    drill.check(target.stack)
    campaign = Campaign(target, [drill], print_json, interactive=True, inject=partial(_at_work, journal))
    _watch_stdin(campaign.repaired)
    await campaign.run(history, "the control room's traffic")


async def run_component_fault(target: Target, name: str, fault: Broken, history: Path, journal: Journal) -> None:
    """Inject a simple fault for its duration, and wait for the recovery. No symptom or alert is checked."""
    fault.check(target.stack)
    repaired, recovery = asyncio.Event(), extension().recovery(history, target)
    _watch_stdin(repaired)
    await _wait_until_ready(target.stack, name)
    async with recovery.watching():
        record_fault(history, name)
        started = ended = time.time()
        print_json(Step(name, "fault in", f"{INJECTING}: {fault}"))
        async with _at_work(journal, name, fault):
            injected = time.time()
            if fault.lasts:
                with suppress(TimeoutError):
                    await asyncio.wait_for(repaired.wait(), fault.seconds)
                ended = time.time()
        print_json(Step(name, "fault out", ENDED))
        seconds = await recovery.since(ended, injected)
        outcomes, last_steps = await aftermath.follow(target.stack, started, ended)
        seconds = max(seconds, last_steps)
        print_json(Step(name, "recovered", after(seconds), None if seconds == inf else seconds, outcomes))


@asynccontextmanager
async def _at_work(journal: Journal, name: str, fault: Fault) -> AsyncIterator[None]:
    """Report when the repair begins, because a restarted component may serve long before the repair is done."""
    async with journal.at_work(name, fault):
        yield
        if fault.lasts:
            print_json(Step(name, "repairing", "undoing the fault"))


async def _wait_until_ready(stack: Stack, name: str) -> None:
    """Wait until every component is ready, since a second fault could be fatal. Raises `StackError` on timeout."""
    if await asyncio.to_thread(is_all_ready, stack):
        return
    print_json(Step(name, "waiting", "waits until every component is ready"))
    async for _ in polls(READY_SECONDS, POLL_SECONDS):
        if await asyncio.to_thread(is_all_ready, stack):
            return
    raise StackError("a component is not ready, so another fault could be one too many: see quicksand status")


def _watch_stdin(repaired: asyncio.Event) -> None:
    """Watch standard input in a thread: any input sets `repaired`, and end of file interrupts this process."""
    loop = asyncio.get_running_loop()

    def listen() -> None:
        # Bypass `sys.stdin`'s buffer, because Python cannot exit while a thread holds that buffer's lock.
        while os.read(sys.stdin.fileno(), 1024):
            loop.call_soon_threadsafe(repaired.set)
        os.kill(os.getpid(), signal.SIGINT)  # Python handles the signal in the main thread

    Thread(target=listen, daemon=True).start()


if __name__ == "__main__":
    main()
