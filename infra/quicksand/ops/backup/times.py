"""Parses the target time of a restore, and formats times for output."""

from contextlib import suppress
from datetime import UTC, datetime

from quicksand.stack import StackError


def parse_moment(text: str) -> datetime | None:
    """Parse an ISO 8601 time, in UTC unless it has a zone. Return `None` for `latest`. Raises `StackError`."""
    if text.strip() == "latest":
        return None
    with suppress(ValueError):
        if ":" in text:  # reject a date alone: the user probably forgot to quote the date and time
            moment = datetime.fromisoformat(text.strip().removesuffix("UTC").strip())
            if (moment := moment.replace(tzinfo=moment.tzinfo or UTC)) > (now := datetime.now(UTC)):
                raise StackError(
                    f"{format_time(moment)} has not come yet, it is {format_time(now)}: give a time in UTC,"
                    " or with its zone, as in '2026-12-22 20:30:05+01:00'"
                )
            return moment.astimezone(UTC)
    raise StackError(f"'{text}' is no time: write it as '2026-12-22 19:30:05', which is UTC, or as latest")


def format_time(moment: datetime) -> str:
    return f"{moment.astimezone(UTC):%Y-%m-%d %H:%M:%S} UTC"
