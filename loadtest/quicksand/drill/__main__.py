"""`python -m quicksand.drill`: run drills, or only break what they break; --help lists the commands.

Exit status as of a load test: 0 passed, 1 failed, 2 could not be made, 3 invalid.
"""

import argparse
import asyncio
import sys
from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from itertools import groupby
from typing import get_args

from quicksand.command import Parser, positive, sentences
from quicksand.drill import isolation, pictures
from quicksand.drill.chaos import Faults, chaos
from quicksand.drill.comparison import compare
from quicksand.drill.declared import Drill, Fault, chosen, drills
from quicksand.drill.measuring import MIX, RATE, Measuring
from quicksand.drill.session import Session
from quicksand.errors import StackError
from quicksand.load.arrivals import Phase
from quicksand.load.profiles import PROFILES, Gates, Mix, Profile
from quicksand.load.report import page
from quicksand.load.run import Act, Wish, run
from quicksand.load.runs import RUNS, alone, new_directory
from quicksand.load.target import Target
from quicksand.load.verdict import EXIT, Verdict
from quicksand.observe.boards.kit import Panel
from quicksand.stack import Stack

LONGEST_SECONDS = 7200.0
CHAOS_LOAD = 0.33


def main() -> None:
    arguments = _parser().parse_args()
    with sentences():
        sys.exit(arguments.do(arguments))


def _list(_: argparse.Namespace) -> int:
    mistakes: list[StackError] = []
    for name, drill in drills(mistakes.append).items():
        print(f"{name:<22}{'short  ' if drill.short else '       '}{drill.title}")
    for mistake in mistakes:
        print(mistake, file=sys.stderr)
    return int(bool(mistakes))


def _run(arguments: argparse.Namespace) -> int:
    return _drills(arguments, chosen(arguments.names))


def _short(arguments: argparse.Namespace) -> int:
    return _drills(arguments, [drill for drill in drills().values() if drill.short])


def _without(arguments: argparse.Namespace) -> int:
    (drill,) = chosen([arguments.name])
    if drill.switch is None:
        able = ", ".join(name for name, each in drills().items() if each.switch)
        raise StackError(f"no setting switches off the pattern of '{drill.name}': choose one of {able}")
    target = Target.find(arguments.stack)
    drill.fault.check(target.stack)
    drill.switch.off.check(target.stack)
    act, panel = partial(compare, target, drill, drill.switch), drill.symptom.shown()[1]
    return EXIT[_loaded(arguments, target, f"{drill.name}-without", drill.load, act, panels=[panel]).outcome]


def _all(arguments: argparse.Namespace) -> int:
    """All that this stack can have."""
    stack = Target.find(arguments.stack).stack
    possible = []
    for drill in drills().values():
        try:
            drill.fault.check(stack)
            possible.append(drill)
        except StackError as error:
            print(f"{drill.name} is left out: {error}")
    return _drills(arguments, possible)


def _drills(arguments: argparse.Namespace, wanted: Sequence[Drill]) -> int:
    """Those with the same load are played beside one load test."""
    target = Target.find(arguments.stack)
    for drill in wanted:
        drill.fault.check(target.stack)
    codes = []
    for load, same in groupby(sorted(wanted, key=lambda drill: drill.load), lambda drill: drill.load):
        session = Session(target, list(same))
        names = [drill.name for drill in session.drills]
        name = names[0] if len(names) == 1 else "drills"
        verdict = _loaded(arguments, target, name, load, session.act, panels=session.panels)
        for row in [("DRILL", "SYMPTOM", "ALERTS", "ENDED", "RECOVERED"), *(course.row for course in session.courses)]:
            print(f"{row[0]:<22}" + "".join(f"{cell:>15}" for cell in row[1:]))
        codes.append(EXIT[verdict.outcome])
    return max(codes)


def _fault(arguments: argparse.Namespace) -> int:
    """Only break it: for whoever looks at the dashboards, or has a load of their own."""
    stack = Target.find(arguments.stack).stack
    (drill,) = chosen([arguments.name])
    drill.fault.check(stack)
    asyncio.run(_broken(drill.fault, stack, arguments.seconds))
    return 0


async def _broken(fault: Fault, stack: Stack, seconds: float) -> None:
    print(f"fault in: {fault}", flush=True)
    try:
        async with fault.at_work(stack):
            await asyncio.sleep(seconds if fault.lasts else 0)
    finally:
        print("fault out")


def _chaos(arguments: argparse.Namespace) -> int:
    target = Target.find(arguments.stack)
    act = partial(chaos, target, int(arguments.orders), faults=arguments.faults)
    return EXIT[_loaded(arguments, target, "chaos", CHAOS_LOAD, act).outcome]


def _isolation(arguments: argparse.Namespace) -> int:
    rows = isolation.chosen(arguments.rows)
    target = Target.find(arguments.stack)
    measuring, arguments.rate = Measuring(target, rows), arguments.rate or RATE
    verdict = _loaded(arguments, target, "isolation", CHAOS_LOAD, measuring.act, mix=MIX)
    measuring.conclude(verdict)
    print(f"results: {isolation.RESULTS}; make generate writes docs/isolation.md from them")
    return EXIT[verdict.outcome]


def _pictures(arguments: argparse.Namespace) -> int:
    """For the page, after a run of all drills."""
    print(f"{pictures.draw_all(RUNS / arguments.id)} pictures in {pictures.DIRECTORY}")
    return 0


def gates() -> Gates:
    """What is broken fails: only what a drill declares is judged, and every invariant."""
    return replace(PROFILES["ramp"].gates, rejected=None)


def _loaded(
    arguments: argparse.Namespace,
    target: Target,
    name: str,
    load: float,
    act: Act,
    *,
    panels: Sequence[Panel] = (),
    mix: Mix | None = None,
) -> Verdict:
    """Act beside a load of this share of the capacity, say what failed, and write the report."""
    profile = Profile(name, "as long as the drill takes", (Phase(load, LONGEST_SECONDS),), mix or Mix(), gates=gates())
    directory = new_directory(arguments.id, name)
    with alone(target.stack.name):
        wish = Wish(profile, directory, arguments.rate, seconds=None, seed=arguments.seed)
        verdict = asyncio.run(run(target, wish, act, panels))
    failed = [f"{check.name}: {check.found}, wanted: {check.wanted}" for check in verdict.checks if not check.ok]
    print("\n".join([*failed, *verdict.broken, *verdict.doubts] or ["every invariant holds"]))
    print(f"{verdict.outcome}; report: {page.write(directory)}")
    return verdict


def _parser() -> argparse.ArgumentParser:
    where = Parser(add_help=False)
    where.add_argument("--stack", help="its name (env STACK)")
    shared = Parser(add_help=False, parents=[where])
    shared.add_argument("--rate", type=positive, help="orders a second (a share of what is measured before)")
    shared.add_argument("--seed", default="1", help="the same seed, the same visitors and random faults (1)")
    shared.add_argument("--id", help="the run's name (its time and the drill's)")
    parser = Parser(prog="python -m quicksand.drill", description="Break it on purpose, under load: docs/drills.md.")
    commands = parser.add_subparsers(required=True, metavar="command")

    def command(name: str, do: Callable[[argparse.Namespace], int], words: str, *parents: Parser) -> Parser:
        added = commands.add_parser(name, parents=parents, help=words)
        added.set_defaults(do=do)
        return added

    command("list", _list, "which drills there are")
    command("run", _run, "these drills", shared).add_argument("names", nargs="+")
    command("without", _without, "one with its pattern switched off", shared).add_argument("name")
    command("short", _short, "the short set, in one go", shared)
    command("all", _all, "all of them", shared)
    fault = command("fault", _fault, "only break what this drill breaks", where)
    fault.add_argument("name")
    fault.add_argument("--seconds", type=positive, default=60.0, help="how long, where it lasts at all (60)")
    orders = command("chaos", _chaos, "random faults while so many orders flow", shared)
    orders.add_argument("--orders", type=positive, default=10_000, help="how many are to be accepted (10000)")
    orders.add_argument(
        "--faults", choices=get_args(Faults), default="all", help="gray: only stalls, locks and buggy handlers (all)"
    )
    rows = command("isolation", _isolation, "measure the table of docs/isolation.md, or some of its rows", shared)
    rows.add_argument("rows", nargs="*")
    command("pictures", _pictures, "those of docs/drills.md, from a run of the drills").add_argument("id")
    return parser


if __name__ == "__main__":
    main()
