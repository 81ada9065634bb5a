"""What is decided about backups without a server: when one is due, which one is restored, and what a time means."""

from datetime import UTC, datetime

import pytest

from quicksand.archive.keeper import is_due
from quicksand.archive.node import Leading
from quicksand.archive.store import DAY_SECONDS, Backup
from quicksand.backup.nodes import Stored, Survey, parse_moment
from quicksand.stack import StackError


def stored(ended: int, timeline: int, stanza: str = "shop-1") -> Stored:
    return Stored("postgres-1", {"stanza": stanza, "ended": ended, "timeline": timeline})


def at(seconds: int) -> datetime:
    return datetime.fromtimestamp(seconds, UTC)


def test_a_backup_is_due_at_first_after_a_day_and_on_a_new_timeline() -> None:
    last = [Backup("shop-1", "label", "full", ended=100, timeline=2, database_bytes=1, stored_bytes=1)]
    assert is_due([], Leading(1, 2), 100)
    assert not is_due(last, Leading(1, 2), 100 + DAY_SECONDS)
    assert is_due(last, Leading(1, 2), 101 + DAY_SECONDS)
    assert is_due(last, Leading(1, 3), 101)


def test_the_last_backup_before_the_moment_is_restored_along_the_timeline_that_followed_it() -> None:
    first, second, emptied = stored(100, 1), stored(200, 3), stored(300, 1, "shop-2")
    found = Survey([first, second], "postgres-1", timeline=4)
    assert [found.base(moment) for moment in (at(100), at(199), at(200), None)] == [first, first, second, second]
    assert found.timelines(first, at(150)) == ["current", "3"]
    assert found.timelines(second, at(250)) == ["current", "4"]
    assert Survey([second], "", 0).timelines(second, at(250)) == ["current", "latest"]
    assert Survey([second, emptied], "postgres-1", 1).timelines(second, at(250)) == ["current", "latest"]
    with pytest.raises(StackError, match="the backups begin at 1970-01-01 00:01:40 UTC"):
        found.base(at(99))


@pytest.mark.parametrize(
    "text", ["2026-01-22 19:30:05", "2026-01-22T19:30:05Z", " 2026-01-22 19:30:05 UTC", "2026-01-22 20:30:05+01"]
)
def test_a_time_is_utc_unless_it_has_a_zone(text: str) -> None:
    assert parse_moment(text) == datetime(2026, 1, 22, 19, 30, 5, tzinfo=UTC)


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("2026-01-22", "is no time"),
        ("19:30", "is no time"),
        ("", "is no time"),
        ("2999-01-01 00:00", "has not come yet"),
    ],
)
def test_what_is_no_time_in_the_past_is_refused(text: str, words: str) -> None:
    with pytest.raises(StackError, match=words):
        parse_moment(text)
