"""`python -m quicksand.load`: runs a load test, judges or reports it again, compares runs, or estimates capacity.

Exit status of a run: 0 passed, 1 failed, 2 could not run or was interrupted, 3 invalid (it proves nothing).
"""

import argparse
import asyncio
import sys
from pathlib import Path

from chassis import durations
from quicksand.base.errors import StackError
from quicksand.base.project import PROJECT
from quicksand.clients.command import Parser, positive, sentences
from quicksand.load import capacity, compare, results
from quicksand.load.compare import Side
from quicksand.load.interruption import run_cancelling_once
from quicksand.load.plan import Plan
from quicksand.load.profiles import PROFILES
from quicksand.load.report import page
from quicksand.load.run import RunOptions, conclude, run
from quicksand.load.runs import RUNS, exclusive_run, new_directory
from quicksand.load.target import Target
from quicksand.load.verdict import EXIT, Verdict
from quicksand.load.words import SUBJECTS
from quicksand.ops import starting


def main() -> None:
    with sentences():  # prints an expected error as one line, and exits with status 2
        arguments = _parser().parse_args()
        sys.exit(COMMANDS[arguments.command](arguments))


def _run(arguments: argparse.Namespace) -> int:
    profile = PROFILES[arguments.profile]
    options = RunOptions(
        profile=profile,
        directory=new_directory(arguments.id, profile.name),
        rate=arguments.rate,
        seconds=arguments.duration,
        seed=arguments.seed,
        verify_window=arguments.verify_window,
    )
    target = Target.of(starting.with_new_services(arguments.stack))
    with exclusive_run(target.stack.name):
        return _report_verdict(run_cancelling_once(run(target, options)), options.directory.name)


def _verdict(arguments: argparse.Namespace) -> int:
    directory = _run_directory(arguments.run)
    target = Target.find(arguments.stack or Plan.read(directory / "plan.json").stack)
    found = results.read(directory) | results.figures(directory)
    return _report_verdict(asyncio.run(conclude(target, directory, found)), arguments.run)


def _report_verdict(verdict: Verdict, name: str) -> int:
    # Write before printing, which may fail: Ctrl-C also ends a `tee` that reads our output.
    report = page.write(RUNS / name)
    *details, summary = verdict.lines
    print("\n".join(details))
    # A ramp: print its knee, the rate at which the stack saturated.
    if Plan.read(RUNS / name / "plan.json").profile.stops and not verdict.interrupted:
        print(results.knee_in_words(results.read(RUNS / name)["steps"]))
    print(f"report: {report}\n{summary}")
    return EXIT[verdict.outcome]


def _finished_runs() -> list[Path]:
    """Return the directories of the finished runs, the latest last."""
    return sorted((file.parent for file in RUNS.glob(f"*/{results.FILE}")), key=lambda run: run.stat().st_mtime)


def _run_directory(name: str) -> Path:
    finished = _finished_runs()
    if RUNS / name not in finished:
        known = ", ".join(run.name for run in finished[-5:]) or "none yet"
        raise StackError(f"there is no finished run '{name}' in {RUNS}; the latest are: {known}")
    return RUNS / name


def _report(arguments: argparse.Namespace) -> int:
    print(f"report: {page.write(_run_directory(arguments.run))}")
    return 0


def _compare(arguments: argparse.Namespace) -> int:
    a, b = (Side(names, tuple(map(_run_directory, names.split(",")))) for names in (arguments.a, arguments.b))
    rows = compare.compare(a, b)
    print("\n".join(compare.lines(rows, a, b)))
    file = RUNS / f"compare-{a.directories[0].name}-{b.directories[0].name}.html"
    file.write_text(compare.page(rows, a, b))
    print(f"report: {file}")
    return 0


def _capacity(arguments: argparse.Namespace) -> int:
    directory = _run_directory(arguments.run) if arguments.run else _latest("steady", "smoke")
    print("\n".join(capacity.lines(directory, arguments.per_day, arguments.peak_factor)))
    return 0


def _latest(*profiles: str) -> Path:
    """Return the newest uninterrupted run of the first profile, or else of the next profile, and so on."""
    for profile in profiles:
        for directory in reversed(_finished_runs()):
            plan = Plan.read(directory / "plan.json")
            if plan.profile.name == profile and not plan.interrupted:
                return directory
    raise StackError("there is no run to extrapolate from: quicksand load steady")


COMMANDS = {"run": _run, "verdict": _verdict, "report": _report, "compare": _compare, "capacity": _capacity}


def _parser() -> Parser:
    parser = Parser(prog="python -m quicksand.load", description="Load tests: docs/how-to/load-testing.md.")
    commands = parser.add_subparsers(dest="command", required=True, metavar="command")
    runs = commands.add_parser("run", help="run a load profile")
    runs.add_argument("profile", nargs="?", default="smoke", choices=PROFILES, help="load profile (smoke)")
    runs.add_argument("--rate", type=positive, help=f"initial {SUBJECTS}/s (default: a share of the measured capacity)")
    runs.add_argument("--duration", type=durations.positive_seconds, help="total duration, such as 90s or 5m")
    runs.add_argument("--seed", default="1", help="random seed of the virtual users (1)")
    runs.add_argument("--verify-window", action="store_true", help="verify as --live does, since the run began")
    runs.add_argument("--id", help="run name (default: the time and the profile)")
    runs.add_argument("--stack", help="stack name (default: $STACK)")
    again = commands.add_parser("verdict", help="evaluate a run again, against the stack's current data")
    again.add_argument("run")
    again.add_argument("--stack", help="stack name (default: the run's)")
    report = commands.add_parser("report", help="write a run's report again")
    report.add_argument("run")
    both = commands.add_parser("compare", help="compare two runs, or two sets of runs: one,two,three")
    both.add_argument("a")
    both.add_argument("b")
    estimate = commands.add_parser("capacity", help=f"estimate the resources for a number of {SUBJECTS} a day")
    estimate.add_argument(
        f"--{PROJECT.subjects}-per-day", dest="per_day", metavar="NUMBER", type=positive, required=True
    )
    estimate.add_argument("--peak-factor", type=positive, default=4, help="ratio of peak to average rate (4)")
    estimate.add_argument("--run", help="the run to extrapolate from (default: the latest steady run)")
    return parser


if __name__ == "__main__":
    main()
