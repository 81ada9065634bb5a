"""The command line: exit status 0 when every invariant holds, 1 when one does not, 2 when they could not be checked."""

import argparse
import asyncio
import json
import re
import sys
from contextlib import nullcontext
from pathlib import Path

from chassis import durations
from quicksand.base import text
from quicksand.base.errors import StackError
from quicksand.base.project import PROJECT
from quicksand.clients.addresses import Addresses
from quicksand.clients.command import Parser, sentences
from quicksand.clients.history import stream
from quicksand.verify import checks, project
from quicksand.verify.bounds import Bounds
from quicksand.verify.history import history
from quicksand.verify.report import Report

ID = re.compile(r"\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b")


def main() -> None:
    arguments = _parser().parse_args()
    with sentences():
        report = asyncio.run(_check(arguments))
    print(json.dumps(report.document, indent=2) if arguments.json else "\n".join(report.lines))
    sys.exit(0 if report.ok else 1)


async def _check(arguments: argparse.Namespace) -> Report:
    bounds = Bounds(arguments.max_unasked, arguments.max_gap_seconds)
    explained = {*arguments.explained, *(_ids(arguments.explained_in) if arguments.explained_in else ())}
    with history(stream(arguments.told), project.store) if arguments.told else nullcontext() as record:
        addresses = Addresses.load(arguments.stack)
        return await checks.run(addresses, record, wait_seconds=arguments.wait, explained=explained, bounds=bounds)


def _id(typed: str) -> str:
    """A UUID as it is stored, in lower case. An event's id may have any other form."""
    return typed.lower() if ID.fullmatch(typed.lower()) else typed


def _ids(file: Path) -> list[str]:
    try:
        return [id_ for _, line in text.lines(file) for id_ in ID.findall(line.lower())]
    except OSError as error:
        raise StackError(f"cannot read {file}: {error.strerror}") from None


def _parser() -> Parser:
    parser = Parser(prog="quicksand verify", description="Check the invariants: docs/reference/invariants.md.")
    parser.add_argument(
        "--wait",
        type=durations.seconds,
        metavar="SECONDS",
        help="timeout for quiescence (default: until the backlog has not shrunk for 60 s)",
    )
    parser.add_argument("--told", type=Path, metavar="FILE", help="the client history: a load test's JSON lines")
    parser.add_argument(
        "--explained",
        action="append",
        type=_id,
        default=[],
        metavar="ID",
        help=f"an event that was parked or republished on purpose, or its {PROJECT.subject}",
    )
    parser.add_argument(
        "--explained-in",
        type=Path,
        metavar="FILE",
        help="like --explained, for every id in this file, such as those lost in a restore",
    )
    unasked = f"fail if more {PROJECT.subjects} were cancelled unexpectedly, as the project's invariants count them"
    parser.add_argument("--max-unasked", type=int, metavar=PROJECT.subjects.upper(), help=unasked)
    gap = "fail if no client was served for longer than this (needs --told)"
    parser.add_argument("--max-gap-seconds", type=durations.seconds, metavar="SECONDS", help=gap)
    parser.add_argument("--stack", help="stack name (default: $STACK, unless addresses are set)")
    parser.add_argument("--json", action="store_true", help="print the report as JSON, with every violation")
    return parser


if __name__ == "__main__":
    main()
