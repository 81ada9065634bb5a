"""Runs suites of tests/suites.toml. With TEST_COVERAGE=1, those with `coverage` are measured."""

import argparse
import os
import subprocess

from outside.runner import ROOT, lanes
from outside.runner.measurement import Measurement
from repo_tools.repository import manifest


def main() -> int:
    declared = manifest.load(ROOT / manifest.PATH)
    suites = {manifest.short_name(name): suite for name, suite in declared.suites.items() if name.startswith("test")}
    parser = argparse.ArgumentParser(prog="tests/run", description=__doc__)
    parser.add_argument("names", nargs="*", metavar="SUITE", help=", ".join(suites))
    parser.add_argument("--length", help=f"{', '.join(manifest.LENGTHS)}; the default depends on the suite")
    parser.add_argument("--tests", metavar="ARGUMENTS", help="pytest's arguments, in place of the suite's selection")
    parser.add_argument("--coverage", action="store_true", help="run only unmeasured suites, and print the coverage")
    options = parser.parse_args()
    if unknown := {*options.names} - {*suites}:
        parser.exit(2, f"there is no suite '{min(unknown)}': choose one of {', '.join(suites)}\n")
    # Without make's own variables, or a test that runs make would pass LENGTH= and TESTS= on.
    os.environ.pop("MAKEFLAGS", None)
    os.environ.pop("MAKELEVEL", None)

    measurable = [name for name, suite in suites.items() if suite.coverage]
    names = options.names or (measurable if options.coverage else ["core"])
    on_the_way = os.environ.pop("TEST_COVERAGE", "") == "1" and {*names} <= {*measurable} and not options.tests
    measurement = Measurement() if options.coverage or on_the_way else None
    if measurement and options.coverage:
        names = [name for name in names if not measurement.has_passed(name)]

    status = 0
    for name in names:
        suite = chosen(suites[name], options.length, options.tests)
        if failed := shell(*(declared.needs[need] for need in suite.needs), suite.command):
            return failed
        if measurement:
            status = max(status, measurement.run(name, suite))
        elif not suite.command:
            status = max(status, run(name, suite, last=names == [name]))
        if status == lanes.INTERRUPTED:
            return status
    if measurement:
        report = measurement.report()
        if options.coverage:
            print(report, end="")
    return status


def chosen(suite: manifest.Suite, length: str | None, tests: str | None) -> manifest.Suite:
    lengths = suite.by_length()
    if (found := lengths.get(length or suite.default)) is None:
        raise SystemExit(f"this suite has no length '{length}': choose one of {', '.join(lengths)}")
    return lanes.only(found, tests) if tests else found


def shell(*commands: str) -> int:
    """Runs the commands until one fails, and returns its exit status."""
    statuses = (subprocess.run(["bash", "-pc", command], check=False).returncode for command in commands if command)
    return next(filter(None, statuses), 0)


def run(name: str, suite: manifest.Suite, *, last: bool) -> int:
    """A single pytest process replaces this one, so that it has the terminal and prints as it goes."""
    first, *others = lanes.steps(suite)
    if last and not (others or suite.shared):
        os.execve(first.command[0], first.command, os.environ | first.variables)  # noqa: S606
    return lanes.run(name, suite, {})


if __name__ == "__main__":
    raise SystemExit(main())
