"""The command line of `quicksand two-phase`, which needs a running stack. It exits with 2 if it cannot run."""

from collections.abc import Iterator

import uvloop

from quicksand import runtimes
from quicksand.base.errors import StackError
from quicksand.clients.command import Parser, sentences
from quicksand.load.runs import exclusive_run
from quicksand.load.statistics import percentile
from shop.experiments.twophase.run import CUSTOMERS, IN_DOUBT_SECONDS, Outcome, compare
from shop.experiments.twophase.workspace import PRODUCTS, addresses


def main() -> None:
    parser = Parser(prog="quicksand two-phase", description="An order as a two-phase commit and as a saga.")
    parser.add_argument("--stack", help="stack name (default: $STACK)")
    with sentences():
        stack = runtimes.running(parser.parse_args().stack)
        try:
            with exclusive_run(stack.name):
                outcomes = uvloop.run(compare(addresses(stack)))
        except KeyboardInterrupt:
            raise StackError("interrupted: nothing is left in the databases") from None
    print("\n".join(lines(outcomes)))


def lines(outcomes: dict[str, Outcome]) -> Iterator[str]:
    both = outcomes.values()
    yield _line(f"{CUSTOMERS} customers, {PRODUCTS} products", *outcomes)
    yield _line("orders a second", *(f"{each.per_second:.0f}" for each in both))
    for percent in (50, 99):
        yield _line(f"an order, p{percent}", *(_milliseconds(percentile(each.seconds, percent)) for each in both))
    yield "a process is killed with an order of each product half done:"
    yield _line("  products locked afterwards", *(str(each.locked) for each in both))
    yield _line(
        f"  later orders that waited {IN_DOUBT_SECONDS:.0f} s",
        *(f"{each.waiting} of {CUSTOMERS}" for each in both),
    )
    yield _line("  the longest took", *(_milliseconds(each.longest_seconds) for each in both))


def _milliseconds(seconds: float) -> str:
    return f"{1000 * seconds:,.0f} ms"


def _line(name: str, *values: str) -> str:
    return f"{name:36}" + "".join(f"{value:>20}" for value in values)


if __name__ == "__main__":
    main()
