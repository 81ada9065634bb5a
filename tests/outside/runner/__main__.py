"""Runs suites that have lanes in tests/suites.toml. With TEST_COVERAGE=1, those with `coverage` are measured."""

import argparse
import os

from outside.runner import ROOT, lanes
from outside.runner.measurement import Measurement
from quicksand.dev.repository import manifest


def main() -> int:
    suites = {
        manifest.short_name(name): suite
        for name, suite in manifest.load(ROOT / manifest.PATH).suites.items()
        if suite.lanes
    }
    parser = argparse.ArgumentParser(prog="tests/run", description=__doc__)
    parser.add_argument("names", nargs="*", metavar="SUITE", help=", ".join(suites))
    parser.add_argument("--coverage", action="store_true", help="run only unmeasured suites, and print the coverage")
    options = parser.parse_args()
    if unknown := {*options.names} - {*suites}:
        parser.exit(2, f"there is no suite '{min(unknown)}': choose one of {', '.join(suites)}\n")

    measurable = [name for name, suite in suites.items() if suite.coverage]
    names = options.names or (measurable if options.coverage else ["core"])
    on_the_way = os.environ.pop("TEST_COVERAGE", "") == "1" and {*names} <= {*measurable}
    measurement = Measurement() if options.coverage or on_the_way else None
    if measurement and options.coverage:
        names = [name for name in names if not measurement.has_passed(name)]

    status = 0
    for name in names:
        status = max(status, measurement.run(name, suites[name]) if measurement else lanes.run(name, suites[name], {}))
        if status == lanes.INTERRUPTED:
            return status
    if measurement:
        report = measurement.report()
        if options.coverage:
            print(report, end="")
    return status


if __name__ == "__main__":
    raise SystemExit(main())
