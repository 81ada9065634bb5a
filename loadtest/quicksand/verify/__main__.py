"""The command line: exit status 0 when every invariant holds, 1 when one does not, 2 when they could not be checked."""

import argparse
import asyncio
import json
import sys
from contextlib import nullcontext
from pathlib import Path

from quicksand import text
from quicksand.command import Parser, sentences
from quicksand.errors import StackError
from quicksand.verify import checks, client_record
from quicksand.verify.addresses import Addresses
from quicksand.verify.endings import Bounds
from quicksand.verify.history import history
from quicksand.verify.mails import ORDER_ID
from quicksand.verify.report import Report


def main() -> None:
    arguments = _parser().parse_args()
    with sentences():
        report = asyncio.run(_check(arguments))
    print(json.dumps(report.document, indent=2) if arguments.json else "\n".join(report.lines))
    sys.exit(0 if report.ok else 1)


async def _check(arguments: argparse.Namespace) -> Report:
    bounds = Bounds(arguments.max_unasked, arguments.max_gap_seconds)
    explained = {*arguments.explained, *(_ids(arguments.explained_in) if arguments.explained_in else ())}
    with history(client_record.stream(arguments.told)) if arguments.told else nullcontext() as record:
        addresses = Addresses.load(arguments.stack)
        return await checks.run(addresses, record, wait_seconds=arguments.wait, explained=explained, bounds=bounds)


def _ids(file: Path) -> list[str]:
    try:
        return [id_ for _, line in text.lines(file) for id_ in ORDER_ID.findall(line)]
    except OSError as error:
        raise StackError(f"cannot read {file}: {error.strerror}") from None


def _parser() -> Parser:
    parser = Parser(prog="python -m quicksand.verify", description="Check the invariants: docs/verify.md.")
    parser.add_argument("--wait", type=float, default=60, metavar="SECONDS", help="how long to wait for rest (60)")
    parser.add_argument("--told", type=Path, metavar="FILE", help="what clients were told: a generator's JSON lines")
    parser.add_argument(
        "--explained",
        action="append",
        default=[],
        metavar="ID",
        help="parked or republished on purpose: it or its order",
    )
    parser.add_argument(
        "--explained-in",
        type=Path,
        metavar="FILE",
        help="the same for every id in this file, such as what reconcile has printed after a restore",
    )
    unasked = "red if more orders ended badly although nobody asked"
    parser.add_argument("--max-unasked", type=int, metavar="ORDERS", help=unasked)
    gap = "red if for longer no order was accepted, or none confirmed, while clients waited (with --told)"
    parser.add_argument("--max-gap-seconds", type=float, metavar="SECONDS", help=gap)
    parser.add_argument("--stack", help="a stack's name (env STACK, where no addresses are set)")
    parser.add_argument("--json", action="store_true", help="the report as a JSON document, with every name in it")
    return parser


if __name__ == "__main__":
    main()
