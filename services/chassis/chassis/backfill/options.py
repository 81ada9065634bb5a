"""The command line of a backfill."""

import argparse
from dataclasses import dataclass
from datetime import UTC, datetime

ABOUT = "let a subscriber handle past events, in sequence per subject; repeat the command to resume it"


class BackfillError(Exception):
    """The backfill cannot start or continue. The message says what to do."""


@dataclass(frozen=True)
class Options:
    """The options of a backfill. `add_arguments` describes each."""

    since: datetime | None = None
    dry_run: bool = False
    late: bool = False
    rebuild: bool = False
    empty: str = ""
    yes: bool = False
    force: bool = False

    def __post_init__(self) -> None:
        if not self.rebuild and (self.empty or self.force):
            raise BackfillError("--empty and --force belong to --rebuild: add that, or leave them out")
        if self.since and not 0 <= self.since.timestamp() <= datetime.now(UTC).timestamp():
            raise BackfillError("--since: choose a time between 1970 and now")


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("service", help="the subscriber")
    parser.add_argument("--since", type=parse_time, help="leave out the events before a time: 2026-01-31T12:00:00Z")
    parser.add_argument("--dry-run", action="store_true", help="count the events, and change nothing")
    parser.add_argument("--yes", action="store_true", help="confirm: the handlers' events, effects and timers are real")
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--late", action="store_true", help="also handle events after later ones of their subject")
    mode.add_argument("--rebuild", action="store_true", help="empty the tables of a read model, and replay all events")
    mode.add_argument("--pause", action="store_true", help="only pause the consumers until the next backfill")
    mode.add_argument("--cancel", action="store_true", help="give up an unfinished backfill, and end the pause")
    rebuild = parser.add_argument_group("with --rebuild")
    rebuild.add_argument("--empty", default="", metavar="TABLE,..", help="the tables that only event handlers fill")
    rebuild.add_argument("--force", action="store_true", help="accept the loss of what the replay does not restore")


def parse_time(value: str) -> datetime:
    try:
        time = datetime.fromisoformat(value)
    except ValueError:
        raise argparse.ArgumentTypeError(f"'{value}' is not a time such as 2026-01-31T12:00:00Z") from None
    if time.tzinfo is None:
        raise argparse.ArgumentTypeError("the time zone is missing, as in 2026-01-31T12:00:00Z")
    return time


def format_time(time: datetime) -> str:
    return time.astimezone(UTC).isoformat().replace("+00:00", "Z")
