"""`quicksand explore`. Exit status: 0 without a violation, 1 with one, 2 if the search could not run or finish.

The search plays many histories (simulated executions of all services), and shrinks one for each violated invariant.
"""

import argparse
import asyncio
import math
import os
import secrets
import signal
import sys
from contextlib import AbstractContextManager, nullcontext
from functools import partial

from chassis import durations
from quicksand.base.checkout import located
from quicksand.base.errors import StackError
from quicksand.cli.hints import BESIDE_CONTAINER
from quicksand.clients.command import EXIT_CANNOT_RUN, Parser
from quicksand.explore import actions, report, workers
from quicksand.explore.actions import Workload
from quicksand.explore.player import Player
from quicksand.explore.search import Play, Search
from quicksand.runtimes.native import postgres
from quicksand.runtimes.native.temporary import temporary_postgres
from quicksand.system.host import hosted

SECONDS = 60
FAILURES = 5


def main() -> None:
    parser = _parser()
    arguments = parser.parse_args()
    seed = secrets.randbelow(10**6) if arguments.seed is None else arguments.seed
    further = math.inf if arguments.further is None else arguments.further
    seconds = arguments.seconds or (math.inf if arguments.histories or further < math.inf else SECONDS)
    search = Search(seed, seconds, arguments.histories or math.inf, further, _show_progress, arguments.failures)
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, partial(_interrupt, search))
    if signal.getsignal(signal.SIGHUP) != signal.SIG_IGN:  # keep ignoring SIGHUP under nohup
        signal.signal(signal.SIGHUP, lambda *_: setattr(search, "interrupted", True))
    try:
        if not (workload := actions.load()).actions:
            print(f"nothing to explore: {actions.PLACE} has no action yet")
            return
        _status("starting the services")
        with _postgres() as address:
            count = arguments.workers or asyncio.run(workers.worker_count(address))
            with workers.forked(count, address, workload) if count > 1 else nullcontext() as pool:
                asyncio.run(_run(search, workload, address, pool.play if pool else None))
    except KeyboardInterrupt:
        search.interrupted = True
    except StackError as error:
        _status("")
        parser.exit(EXIT_CANNOT_RUN, f"{error}\n")
    _status("")
    print(report.text(search, parser.prog))
    unfinished = search.interrupted or not search.is_conclusive
    sys.exit(1 if not search.ok else EXIT_CANNOT_RUN if unfinished else 0)


def _postgres() -> AbstractContextManager[str]:
    if address := os.environ.get("TEST_DATABASE_URL"):
        return nullcontext(address)
    try:
        postgres.binaries()
    except StackError as error:
        alternatives = f"or set TEST_DATABASE_URL, or use {BESIDE_CONTAINER['explore']}"
        raise StackError(f"{error}, {alternatives}") from None
    return temporary_postgres()


async def _run(search: Search, workload: Workload, address: str, play: Play | None) -> None:
    async with hosted(address) as host:
        await search.run(Player(host, workload), play)


def _interrupt(search: Search, *_: object) -> None:
    """Stop the search after the running history, or at once on the second signal."""
    if search.interrupted:
        raise KeyboardInterrupt
    search.interrupted = True


def _show_progress(search: Search) -> None:
    if failure := search.shrinking:
        _status(f"history {failure.number:,} fails; shrinking it: {len(failure.shrunk.entries)} steps")
    else:
        counts = f"{search.histories:,} histories, {search.tried['single faults']:,} of {search.singles:,} faults"
        _status(f"exploring {search.phase}, {search.seconds:.0f} s: {counts}, {len(search.failures)} failed")


def _status(line: str) -> None:
    if sys.stderr.isatty():
        print(f"\r\033[K{line}", end="", file=sys.stderr, flush=True)


def _count(minimum: int, text: str) -> int:
    if not text.isdecimal() or int(text) < minimum:
        raise argparse.ArgumentTypeError(f"'{text}' is not a whole number from {minimum} on")
    return int(text)


def _parser() -> Parser:
    about = located(
        "Search the schedules of your sagas for a violated invariant, without a stack: docs/reference/explore.md."
    )
    parser = Parser(prog="quicksand explore", description=about)
    parser.add_argument(
        "--seconds",
        type=durations.positive_seconds,
        help=f"how long to search ({SECONDS}, unless --histories or --further is given)",
    )
    parser.add_argument("--histories", type=partial(_count, 1), metavar="N", help="stop after so many histories")
    parser.add_argument(
        "--further", type=partial(_count, 0), metavar="N", help="stop after all single faults and N more histories"
    )
    parser.add_argument(
        "--failures", type=partial(_count, 1), default=FAILURES, metavar="N", help=f"stop at so many ({FAILURES})"
    )
    parser.add_argument("--seed", type=partial(_count, 0), metavar="N", help="of the further histories (random)")
    parser.add_argument("--workers", type=partial(_count, 1), metavar="N", help="processes (one for each CPU)")
    return parser


if __name__ == "__main__":
    main()
