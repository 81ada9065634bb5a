"""`quicksand bench`, on a running stack. It exits with `verify`'s status, so a run that loses an order fails."""

import argparse
import math
import sys
from pathlib import Path

import uvloop

from quicksand import runtimes
from quicksand.clients.command import Parser, sentences
from shop.bench import curves, disk, latency
from shop.bench.report import lines
from shop.bench.run import ROUNDS, run, verify


def _rate(text: str) -> float:
    try:
        rate = float(text)
    except ValueError:
        rate = math.nan
    if not 0.1 <= rate <= 10_000:
        raise argparse.ArgumentTypeError(f"{text!r} is not a rate: give orders per second, from 0.1 to 10000")
    return rate


def _delay(text: str) -> int:
    if not (text.isdecimal() and int(text) <= disk.MAX_DELAY_MS):
        raise argparse.ArgumentTypeError(f"{text!r} is not a delay: give milliseconds, from 0 to {disk.MAX_DELAY_MS}")
    return int(text)


def main() -> None:
    parser = Parser(prog="quicksand bench", description="Throughput, CPU per order, and latency under load.")
    parser.add_argument("--orders", type=int, default=6000, help="number of orders (6000)")
    parser.add_argument("--concurrency", type=int, default=64, help="concurrent orders (64)")
    parser.add_argument("--rounds", type=int, default=ROUNDS, help=f"rounds, for median and range ({ROUNDS})")
    parser.add_argument(
        "--rates",
        type=_rate,
        nargs="*",
        default=latency.RATES,
        metavar="RATE",
        help=f"orders/s at which latency is measured; none skips that ({' '.join(f'{r:g}' for r in latency.RATES)})",
    )
    parser.add_argument("--chart", type=Path, metavar="FILE.svg", help="draw latency against throughput into this file")
    parser.add_argument(
        "--no-edge", action="store_true", help="order directly from one instance, as with the baselines"
    )
    parser.add_argument("--disk-delay", type=_delay, metavar="MS", help="delay each flush of Postgres' WAL by this")
    parser.add_argument("--stack", help="stack name (default: $STACK)")
    arguments = parser.parse_args()
    if arguments.chart and not (arguments.rates and arguments.chart.parent.is_dir()):
        parser.error("--chart needs at least one rate, and a file in a directory that exists")
    with sentences():
        stack = runtimes.running(arguments.stack)
        sizes = arguments.orders, arguments.concurrency, arguments.rounds
        with disk.delayed(stack, arguments.disk_delay) as delay_ms:
            if delay_ms:
                print(f"each flush of Postgres' WAL is delayed by {delay_ms:g} ms (--disk-delay)", flush=True)
            results, history = uvloop.run(run(stack, *sizes, arguments.rates, edge=not arguments.no_edge))
        print("\n".join(lines(results, arguments.concurrency)), flush=True)
        if arguments.chart:
            arguments.chart.write_text(curves.chart(results.curves))
        sys.exit(verify(stack, history))


if __name__ == "__main__":
    main()
