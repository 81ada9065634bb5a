"""`quicksand verify`. Exits 0 if every invariant holds, 1 if one is violated, and 2 if they could not be checked."""

import argparse
import asyncio
import json
import sys
from contextlib import nullcontext
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

from chassis import durations
from quicksand.base import text
from quicksand.base.errors import StackError
from quicksand.base.project import PROJECT
from quicksand.clients.addresses import Addresses
from quicksand.clients.command import Parser, sentences
from quicksand.clients.history import stream
from quicksand.verify import checks, live, project
from quicksand.verify.bounds import Bounds
from quicksand.verify.history import history
from quicksand.verify.quiescence import DEFAULT_TIMEOUT_SECONDS
from quicksand.verify.report import UUIDS, Report

WINDOW_SECONDS = 3600
YEAR_SECONDS = 365 * 86_400  # caps the durations: longer than any retention, but too short to overflow a date


def main() -> None:
    parser = _parser()
    arguments = parser.parse_args()
    if not arguments.live and (arguments.since or arguments.overdue):
        parser.error("--since and --overdue need --live")
    with sentences():
        report = asyncio.run(_check(arguments))
    print(json.dumps(report.document, indent=2) if arguments.json else "\n".join(report.lines))
    sys.exit(0 if report.ok else 1)


async def _check(arguments: argparse.Namespace) -> Report:
    bounds = Bounds(arguments.max_unasked, arguments.max_gap_seconds)
    explained = {*arguments.explained, *(_ids(arguments.explained_in) if arguments.explained_in else ())}
    with history(stream(arguments.told), project.store) if arguments.told else nullcontext() as record:
        addresses = Addresses.load(arguments.stack)
        if not arguments.live:
            return await checks.run(addresses, record, wait_seconds=arguments.wait, explained=explained, bounds=bounds)
        return await live.run(
            addresses,
            record,
            since=datetime.now(UTC) - timedelta(seconds=min(arguments.since or WINDOW_SECONDS, YEAR_SECONDS)),
            wait_seconds=arguments.wait or 0,
            overdue_seconds=min(arguments.overdue or DEFAULT_TIMEOUT_SECONDS, YEAR_SECONDS),
            explained=explained,
            bounds=bounds,
        )


def _id(typed: str) -> str:
    """Convert a UUID to lower case, as the database stores it. An id that is not a UUID is returned unchanged."""
    return typed.lower() if UUIDS.fullmatch(typed.lower()) else typed


def _ids(file: Path) -> list[str]:
    try:
        return [id_ for _, line in text.lines(file) for id_ in UUIDS.findall(line.lower())]
    except OSError as error:
        raise StackError(f"cannot read {file}: {error.strerror}") from None


def _parser() -> Parser:
    parser = Parser(prog="quicksand verify", description="Check the invariants: docs/reference/invariants.md.")
    parser.add_argument("--live", action="store_true", help="under load: check the recent sagas that have come to rest")
    duration: dict[str, Any] = {"type": durations.positive_seconds, "metavar": "DURATION"}
    parser.add_argument("--since", **duration, help="the window of --live (default: 1h)")
    parser.add_argument(
        "--overdue", **duration, help="with --live, work that has waited so long is stuck (default: 60s)"
    )
    parser.add_argument(
        "--wait",
        type=durations.seconds,
        metavar="SECONDS",
        help="timeout for quiescence (default: until the backlog has not shrunk for 60 s; with --live, 0)",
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
