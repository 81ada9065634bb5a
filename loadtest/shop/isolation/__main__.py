"""`quicksand drill isolation`: measure the table of docs/concepts/fault-isolation.md, or some of its rows."""

import sys

from quicksand.clients.command import Parser, sentences
from quicksand.drill.running import load_options, run_under_load
from quicksand.load.target import Target
from quicksand.load.verdict import EXIT
from shop.isolation import table
from shop.isolation.measuring import MIX, RATE, Measuring


def main() -> None:
    parser = Parser(prog="python -m shop.isolation", description=__doc__, parents=[load_options()])
    parser.add_argument("rows", nargs="*")
    arguments = parser.parse_args()
    with sentences():
        rows = table.chosen(arguments.rows)
        target = Target.find(arguments.stack)
        measuring, arguments.rate = Measuring(target, rows), arguments.rate or RATE
        verdict = run_under_load(arguments, target, "isolation", measuring.act, options=MIX)
        measuring.conclude(verdict)
        print(f"results: {table.RESULTS}; quicksand generate writes docs/reference/measurements.md from them")
        sys.exit(EXIT[verdict.outcome])


if __name__ == "__main__":
    main()
