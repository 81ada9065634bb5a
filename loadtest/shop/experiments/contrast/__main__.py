"""The command line: quicksand contrast [--seed 1] [--orders 2000]; a native stack must be up.

Exit status 0 when every order of ours ended as it should, 1 when one did not, 2 when it could not be tried.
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
from shop.bench.shop import PRICE_CENTS, Shop, Wanted
from shop.experiments.contrast import books, scenario, workspace
from shop.experiments.contrast.books import Count, lines
from shop.experiments.contrast.orders import draw, shelf
from shop.experiments.contrast.running import usual_way
from shop.history.client_record import Record

ORDERS = 1600


def main() -> None:
    words = "The same orders and kills for Quicksand and a baseline with a dual write."
    parser = Parser(prog="quicksand contrast", description=words)
    parser.add_argument("--seed", type=int, default=1, help="random seed (1)")
    parser.add_argument("--orders", type=int, default=ORDERS, help=f"number of orders ({ORDERS})")
    parser.add_argument("--stack", help="stack name (default: $STACK)")
    arguments = parser.parse_args()
    with sentences():
        ok = uvloop.run(_contrast(runtimes.running(arguments.stack), arguments.seed, arguments.orders))
    sys.exit(0 if ok else 1)


async def _contrast(stack: Stack, seed: int, number: int) -> bool:
    orders = draw(seed, number)
    theirs = await _usual_way(stack, orders)
    ours, report = await _quicksand(stack, orders)
    print(
        "\n".join(
            ["", *lines(ours, theirs), "", "verify of Quicksand:", *(report.lines[-1:] if report.ok else report.lines)]
        )
    )
    return report.ok


async def _usual_way(stack: Stack, orders: list[Wanted]) -> Count:
    with usual_way(stack) as usual:
        usual.stock(shelf(orders), PRICE_CENTS)
        print("The baseline:", flush=True)
        async with Shop(stack, usual.addresses).slow_provider():
            record = await scenario.run(usual, Tokens.load(stack.name), orders)
            usual.settle()
        found = await books.read(stack, workspace.ORDERS, usual.addresses)
    return books.count(record.accepted, found, shelf(orders))


async def _quicksand(stack: Stack, orders: list[Wanted]) -> tuple[Count, Report]:
    print("Quicksand:", flush=True)
    shop = Shop(stack)
    await shop.stock(shelf(orders))
    async with shop.slow_provider():
        record = await scenario.run(stack, Tokens.load(stack.name), orders)
    record = Record([*shop.told, *record.lines])
    report = await checks.run(Addresses.load(stack.name), record)
    found = await books.read(stack, SERVICES["order"].database, stack.addresses)
    return books.count(record.accepted, found, shelf(orders)), report


if __name__ == "__main__":
    main()
