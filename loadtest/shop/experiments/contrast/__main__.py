"""The command line of `quicksand contrast`, which needs a running native stack.

Exit status: 0 if Quicksand and the minimal saga kept every invariant, 1 if not, 2 if the experiment could not run.
"""

import sys

import uvloop

from quicksand import runtimes
from quicksand.base.services import SERVICES
from quicksand.clients.addresses import Addresses
from quicksand.clients.command import Parser, sentences
from quicksand.clients.tokens import Tokens
from quicksand.stack import Stack
from quicksand.verify import checks
from quicksand.verify.report import Report
from shop.bench.shop import PRICE_CENTS, OrderRequest, Shop
from shop.experiments.contrast import books, scenario
from shop.experiments.contrast.books import Count, lines
from shop.experiments.contrast.orders import draw, initial_stock
from shop.experiments.contrast.running import Baseline, DualWrite, Minimal
from shop.history.client_record import Record

ORDERS = 1600


def main() -> None:
    description = "The same orders and kills for Quicksand, a baseline with a dual write, and the minimal saga."
    parser = Parser(prog="quicksand contrast", description=description)
    parser.add_argument("--seed", type=int, default=1, help="random seed (1)")
    parser.add_argument("--orders", type=int, default=ORDERS, help=f"number of orders ({ORDERS})")
    parser.add_argument("--stack", help="stack name (default: $STACK)")
    arguments = parser.parse_args()
    with sentences():
        ok = uvloop.run(_contrast(runtimes.running(arguments.stack), arguments.seed, arguments.orders))
    sys.exit(0 if ok else 1)


async def _contrast(stack: Stack, seed: int, number: int) -> bool:
    orders = draw(seed, number)
    dual_write = await _baseline(DualWrite, stack, orders)
    minimal = await _baseline(Minimal, stack, orders)
    quicksand, report = await _quicksand(stack, orders)
    verified = report.lines[-1:] if report.ok else report.lines
    print("", *lines(quicksand, dual_write, minimal), "", "verify of Quicksand:", *verified, sep="\n")
    return report.ok and not minimal.violations


async def _baseline(kind: type[Baseline], stack: Stack, orders: list[OrderRequest]) -> Count:
    with kind.running(stack) as baseline:
        baseline.stock(initial_stock(orders), PRICE_CENTS)
        print(f"The {kind.title}:", flush=True)
        async with Shop(stack, baseline.addresses).slow_provider():
            record = await scenario.run(baseline, Tokens.load(stack.name), orders)
            baseline.settle()
        found = await books.read(stack, baseline.database("order"), baseline.addresses)
    return books.count(record.accepted, found, initial_stock(orders))


async def _quicksand(stack: Stack, orders: list[OrderRequest]) -> tuple[Count, Report]:
    print("Quicksand:", flush=True)
    shop = Shop(stack)
    await shop.stock(initial_stock(orders))
    async with shop.slow_provider():
        record = await scenario.run(stack, Tokens.load(stack.name), orders)
    record = Record([*shop.history, *record.lines])
    report = await checks.run(Addresses.load(stack.name), record)
    found = await books.read(stack, SERVICES["order"].database, stack.addresses)
    return books.count(record.accepted, found, initial_stock(orders)), report


if __name__ == "__main__":
    main()
