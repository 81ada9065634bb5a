"""`python -m quicksand.drill`: runs drills, or only injects their faults. --help lists the commands.

The exit status is that of a load test: 0 passed, 1 failed, 2 could not run or was interrupted, 3 invalid.
"""

import argparse
import asyncio
import runpy
import sys
from collections.abc import Callable, Iterable, Sequence
from functools import partial
from itertools import groupby
from typing import get_args

from chassis import durations
from quicksand.base.errors import StackError
from quicksand.base.project import PROJECT
from quicksand.cli.commands import COMMANDS, Command
from quicksand.clients.command import Parser, positive, sentences
from quicksand.drill import pictures, published, results
from quicksand.drill.campaign import Campaign
from quicksand.drill.chaos import Faults, chaos
from quicksand.drill.comparison import compare
from quicksand.drill.declared import Drill, chosen, drills
from quicksand.drill.extension import scenario
from quicksand.drill.faults import Fault
from quicksand.drill.progress import ENDED
from quicksand.drill.running import load_options, run_under_load, stack_option
from quicksand.drill.safety import confirm_production, run_to_undo
from quicksand.load.profiles import PROFILES
from quicksand.load.runs import RUNS
from quicksand.load.target import Target
from quicksand.load.verdict import EXIT
from quicksand.ops import starting
from quicksand.stack import Stack


def main() -> None:
    if command := _project_commands().get("".join(sys.argv[1:2])):
        sys.argv[1:2] = command.runs.split()[1:]
        runpy.run_module(command.module, run_name="__main__", alter_sys=True)
        return
    arguments = _parser().parse_args()
    with sentences():  # prints an expected error as one line, and exits with status 2
        sys.exit(arguments.do(arguments))


def _project_commands() -> dict[str, Command]:
    """Return the project's own `drill NAME` commands, by NAME."""
    own = (command for command in COMMANDS.values() if command.module.partition(".")[0] == PROJECT.package)
    return {command.name.removeprefix("drill "): command for command in own if command.name.startswith("drill ")}


def _list(_: argparse.Namespace) -> int:
    from quicksand.drill import listing  # noqa: PLC0415  an entry point: runpy warns if it is imported already

    return listing.show()


def _run(arguments: argparse.Namespace) -> int:
    return _run_drills(arguments, chosen(arguments.names))


def _short(arguments: argparse.Namespace) -> int:
    return _run_drills(arguments, _supported(arguments, [drill for drill in drills().values() if drill.short]))


def _without(arguments: argparse.Namespace) -> int:
    """Run a drill twice: with its resilience pattern, and with the setting (`switch`) that turns the pattern off."""
    (drill,) = chosen([arguments.name])
    if drill.switch is None:
        switchable = ", ".join(name for name, each in drills().items() if each.switch)
        raise StackError(f"no setting switches off the pattern of '{drill.name}': choose one of {switchable}")
    target = Target.of(starting.with_new_services(arguments.stack))
    drill.fault.check(target.stack)
    drill.switch.off.check(target.stack)
    act, panel = partial(compare, target, drill, drill.switch), drill.symptom.shown()[1]
    return EXIT[
        run_under_load(arguments, target, f"{drill.name}-without", act, load=drill.load, panels=[panel]).outcome
    ]


def _all(arguments: argparse.Namespace) -> int:
    return _run_drills(arguments, _supported(arguments, drills().values()))


def _supported(arguments: argparse.Namespace, wanted: Iterable[Drill]) -> list[Drill]:
    """Return the drills that this stack supports. Prints why each other one is left out."""
    stack = Target.find(arguments.stack).stack
    possible = []
    for drill in wanted:
        try:
            drill.check(stack)
            possible.append(drill)
        except StackError as error:
            print(f"{drill.name} is left out: {error}")
    return possible


def _run_drills(arguments: argparse.Namespace, wanted: Sequence[Drill]) -> int:
    """Run the drills, grouped by load level: each group shares one load test. Returns the worst exit status."""
    target = Target.of(starting.with_new_services(arguments.stack))
    for drill in wanted:
        drill.check(target.stack)
    codes = []

    def load_of(drill: Drill) -> tuple[float, float]:
        return drill.load, arguments.rate or drill.rate or 0

    for (load, rate), same in groupby(sorted(wanted, key=load_of), load_of):
        campaign = Campaign(target, list(same))
        name = campaign.drills[0].name if len(campaign.drills) == 1 else "drills"
        try:
            verdict = run_under_load(
                arguments, target, name, campaign.act, load=load, rate=rate or None, panels=campaign.panels
            )
        finally:
            if campaign.results:
                unfinished = campaign.results.keys() - campaign.checks.keys()
                print("\n".join(results.table(campaign.drills, campaign.results, unfinished)))
        codes.append(EXIT[verdict.outcome])
    return max(codes)


def _fault(arguments: argparse.Namespace) -> int:
    """Inject a drill's fault without load, for a user who watches the dashboards or brings their own load."""
    stack = Target.find(arguments.stack).stack
    (drill,) = chosen([arguments.name])
    drill.fault.check(stack)
    confirm_production(stack)
    run_to_undo(_hold_fault(drill.fault, stack, arguments.seconds))
    return 0


async def _hold_fault(fault: Fault, stack: Stack, seconds: float) -> None:
    async with fault.at_work(stack):
        print(f"injected the fault: {fault}", flush=True)
        await asyncio.sleep(seconds if fault.lasts else 0)
    print(ENDED)


def _chaos(arguments: argparse.Namespace) -> int:
    profile, lasting = scenario(arguments.scenario)
    options = PROFILES[profile].options if profile else None
    target = Target.of(starting.with_new_services(arguments.stack))
    for fault in lasting:
        fault.check(target.stack)
    act = partial(chaos, target, int(arguments.sagas), faults=arguments.faults, lasting=lasting)
    return EXIT[run_under_load(arguments, target, "chaos", act, options=options).outcome]


def _pictures(arguments: argparse.Namespace) -> int:
    print(f"{pictures.draw_all(RUNS / arguments.id)} pictures in {pictures.DIRECTORY}")
    return 0


def _publish(arguments: argparse.Namespace) -> int:
    failed = published.update(RUNS / arguments.id)
    _pictures(arguments)
    print(f"results in {published.FILE}" + (f", except those that failed: {', '.join(failed)}" if failed else ""))
    return int(bool(failed))


def _parser() -> argparse.ArgumentParser:
    where, shared = stack_option(), load_options()
    parser = Parser(prog="python -m quicksand.drill", description="Fault injection under load: docs/how-to/drills.md.")
    commands = parser.add_subparsers(required=True, metavar="command")

    def command(name: str, do: Callable[[argparse.Namespace], int], summary: str, *parents: Parser) -> Parser:
        added = commands.add_parser(name, parents=parents, help=summary)
        added.set_defaults(do=do)
        return added

    command("list", _list, "list the drills")
    command("run", _run, "run these drills", shared).add_argument("names", nargs="+")
    command("without", _without, "run a drill with its pattern disabled", shared).add_argument("name")
    command("short", _short, "run the short set", shared)
    command("all", _all, "run all drills", shared)
    fault = command("fault", _fault, "inject a drill's fault, without load", where)
    fault.add_argument("name")
    fault.add_argument(
        "--seconds", type=durations.positive_seconds, default=60.0, help="duration of a lasting fault (60)"
    )
    random = command("chaos", _chaos, f"inject random faults until enough {PROJECT.subjects} were accepted", shared)
    random.add_argument(
        f"--{PROJECT.subjects}",
        dest="sagas",
        metavar="NUMBER",
        type=positive,
        default=10_000,
        help="when to stop (10000)",
    )
    random.add_argument(
        "--faults", choices=get_args(Faults), default="all", help="gray: only stalls, locks and buggy handlers (all)"
    )
    random.add_argument("--scenario", metavar="NAME", help="a load and lasting faults that the project declares")
    command("pictures", _pictures, "draw each drill's panel into docs/drills, from a run").add_argument("id")
    command("publish", _publish, "write a run's results and pictures into docs/drills").add_argument("id")
    for word, own in _project_commands().items():
        commands.add_parser(word, help=own.does)
    return parser


if __name__ == "__main__":
    main()
