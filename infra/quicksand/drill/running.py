"""Runs a drill, chaos or a project's own experiment beside a load, with the options that these commands share."""

import argparse
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from quicksand.base.project import PROJECT
from quicksand.clients.command import Parser, positive
from quicksand.drill.safety import confirm_production, run_to_undo
from quicksand.load.arrivals import Phase
from quicksand.load.profiles import PROFILES, Gates, Profile
from quicksand.load.report import page
from quicksand.load.run import Act, RunOptions, run
from quicksand.load.runs import exclusive_run, new_directory
from quicksand.load.target import Target
from quicksand.load.verdict import EXIT, Verdict
from quicksand.observe.boards.kit import Panel

LONGEST_SECONDS = 7200.0
LOAD = 0.33  # the default load, as a share of the measured capacity


def stack_option() -> Parser:
    parser = Parser(add_help=False)
    parser.add_argument("--stack", help="stack name (default: $STACK)")
    return parser


def load_options() -> Parser:
    """Return a parent parser with the arguments that `run_under_load` reads."""
    parser = Parser(add_help=False, parents=[stack_option()])
    parser.add_argument(
        "--rate", type=positive, help=f"{PROJECT.subjects}/s (default: a share of the measured capacity)"
    )
    parser.add_argument("--seed", default="1", help="random seed of the virtual users and faults (1)")
    parser.add_argument("--verify-window", action="store_true", help="verify as --live does, since the run began")
    parser.add_argument("--id", help="run name (default: the time and the drill's name)")
    return parser


def gates() -> Gates:
    """Return a drill's pass criteria. They tolerate failed requests, so the drill's checks and invariants decide."""
    return replace(PROFILES["ramp"].gates, rejected=None)


def run_under_load(
    arguments: argparse.Namespace,
    target: Target,
    name: str,
    act: Act,
    *,
    load: float = LOAD,
    rate: float | None = None,
    panels: Sequence[Panel] = (),
    options: dict[str, Any] | None = None,
) -> Verdict:
    """Run the experiment `act` under load, print what failed, and write the report.

    `load` is a share of the capacity; `rate` sets the load in sagas/s instead. `options` are for the load script.
    Raises `StackError` if the run is not possible, and `SystemExit` after the report of an interrupted one.
    """
    confirm_production(target.stack)
    profile = Profile(name, "as long as the drill takes", (Phase(load, LONGEST_SECONDS),), options or {}, gates=gates())
    directory = new_directory(arguments.id, name)
    window = getattr(arguments, "verify_window", False)  # a project's own parser may lack this option
    with exclusive_run(target.stack.name):
        wanted = RunOptions(
            profile, directory, arguments.rate or rate, seconds=None, seed=arguments.seed, verify_window=window
        )
        verdict = run_to_undo(run(target, wanted, act, panels))
    # Write before printing, which may fail: Ctrl-C also ends a `tee` that reads our output.
    report = page.write(directory)
    failed = [check for check in verdict.checks if not check.ok]
    for line in (*verdict.notes, *failed, *verdict.broken, *verdict.doubts):
        print(line)
    print(f"report: {report}\n{verdict.summary}")
    if verdict.interrupted:
        raise SystemExit(EXIT[verdict.outcome])
    return verdict
