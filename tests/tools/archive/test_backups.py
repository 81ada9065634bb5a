"""What is decided about backups without a server: when one is due, which one is restored, and what a time means."""

from datetime import UTC, datetime
from pathlib import Path

import pytest

from quicksand.archive.keeper import is_due
from quicksand.archive.node import Primary
from quicksand.archive.pgbackrest import option_in
from quicksand.archive.store import DAY_SECONDS, Backup
from quicksand.base import backup_settings
from quicksand.ops.backup.catalog import Cluster, StoredBackup, Survey
from quicksand.ops.backup.times import parse_moment
from quicksand.runtimes.native import patroni
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.plan import Plan
from quicksand.stack import StackError


def stored(ended: int, timeline: int, stanza: str = "shop-1") -> StoredBackup:
    return StoredBackup("postgres-1", {"stanza": stanza, "ended": ended, "timeline": timeline})


def at(seconds: int) -> datetime:
    return datetime.fromtimestamp(seconds, UTC)


def test_a_backup_is_due_at_first_after_a_day_and_on_a_new_timeline() -> None:
    last = [Backup("shop-1", "label", "full", ended=100, timeline=2, lsn="0/1", database_bytes=1, stored_bytes=1)]
    assert is_due([], Primary(1, 2), 100)
    assert not is_due(last, Primary(1, 2), 100 + DAY_SECONDS)
    assert is_due(last, Primary(1, 2), 101 + DAY_SECONDS)
    assert is_due(last, Primary(1, 3), 101)


def test_the_last_backup_before_the_moment_is_restored_along_the_timeline_that_followed_it() -> None:
    first, second = stored(100, 1), stored(200, 3)
    found = Survey([Cluster(1, [first, second])], "postgres-1", timeline=4, running=1)
    assert [found.base(moment) for moment in (at(100), at(199), at(200), None)] == [first, first, second, second]
    assert found.timelines(first, at(150)) == ["current", "3"]
    assert found.timelines(second, at(250)) == ["current", "4"]
    assert Survey([Cluster(1, [second])]).timelines(second, at(250)) == ["current", "latest"]
    with pytest.raises(StackError, match="the backups begin at 1970-01-01 00:01:40 UTC"):
        found.base(at(99))


def test_a_primary_with_its_own_repository_and_no_backup_yet_is_warned_of() -> None:
    earlier, newest = stored(100, 1), stored(200, 1)
    clusters = [Cluster(1, [earlier, newest])]
    (warning,) = Survey(clusters, "postgres-4", timeline=2, running=1).warnings(newest)
    assert "postgres-4 has no backup" in warning
    assert not [*Survey(clusters, "postgres-4", timeline=2, running=1).warnings(earlier)]
    assert not [*Survey(clusters, "postgres-1", timeline=2, running=1).warnings(newest)]


LOST, EMPTY = Cluster(1, [stored(100, 1)], archived=at(250)), Cluster(2, [stored(300, 5, "shop-2")])
UNREADABLE = Cluster(1, [], error="wrong passphrase")


def test_the_timelines_of_another_cluster_do_not_count() -> None:
    found = Survey([LOST, EMPTY], "postgres-1", timeline=6, running=2)
    assert found.timelines(LOST.backups[0], at(200)) == ["current", "latest"]
    assert found.newest_timeline(LOST.backups[0]) == 1


@pytest.mark.parametrize("running", [2, 3, None])
@pytest.mark.parametrize(("lost", "said"), [(LOST, "from .*00:01:40 UTC to .*00:04:10"), (UNREADABLE, "passphrase")])
def test_latest_does_not_guess_between_a_lost_cluster_and_its_empty_successor(running, lost, said) -> None:
    with pytest.raises(StackError, match=f"--cluster 1 .*{said}.*\n  --cluster 2 "):
        Survey([lost, EMPTY], running=running).base(None)


def test_latest_is_the_cluster_that_is_named_or_was_restored() -> None:
    assert Survey([LOST, EMPTY], running=2).base(None, cluster=1).cluster == 1
    assert Survey([LOST, EMPTY], running=2).base(None, cluster=2).cluster == 2
    assert Survey([LOST, EMPTY], running=1).base(None).cluster == 1
    with pytest.raises(StackError, match=r"--cluster 2 .*running; no backup yet"):
        Survey([LOST, Cluster(2, [])], running=2).base(None)
    with pytest.raises(StackError, match="there is no cluster 3"):
        Survey([LOST, EMPTY]).base(None, cluster=3)


def test_a_time_after_the_restore_of_a_lost_cluster_is_not_the_empty_ones() -> None:
    stopped = Cluster(2, EMPTY.backups, archived=at(350))
    assert [Survey([LOST, stopped], running=1).base(at(moment)).cluster for moment in (320, 400)] == [2, 1]


def test_a_time_chooses_the_cluster_and_a_successor_gets_a_warning() -> None:
    found = Survey([LOST, EMPTY], running=2)
    assert not [*found.warnings(found.base(at(200)))]
    assert "this cluster began empty; the one before it is 1" in next(found.warnings(found.base(at(400))))
    with pytest.raises(StackError, match="cluster 1 cannot be read: wrong passphrase"):
        Survey([UNREADABLE, EMPTY], running=2).base(at(200))


@pytest.mark.parametrize(
    ("line", "path"),
    [
        ("repo1-retention-full=30", "/stack/backups"),
        ("# repo1-type=s3", "/stack/backups"),
        ("repo1-path = /mnt/backups", "/mnt/backups"),
        ("repo1-type=s3", None),  # pgBackRest's default, as in containers
    ],
)
def test_the_native_repository_is_the_stacks_unless_the_settings_name_another(tmp_path, line, path) -> None:
    (file := tmp_path / "backup.conf").write_text(f"[global]\r\n{line}\r\n", encoding="utf-8-sig")
    joined = patroni.pgbackrest_conf(Layout(Path("/stack")), Plan(backup_conf=str(file)))
    assert line in joined.splitlines()
    assert (option_in(joined, "repo1-path"), joined.count("repo1-path")) == (path, 1 if path else 0)


@pytest.mark.parametrize("content", ["#[global]\nrepo1-cipher-pass=hush", "[global]\nrepo1-cipher-pass: hush=="])
def test_a_malformed_line_is_named_by_its_number_alone(tmp_path, monkeypatch, content):
    monkeypatch.setenv("BACKUP_CONF", str(file := tmp_path / "backup.conf"))
    file.write_text(content)
    with pytest.raises(StackError, match="line 2: write option=value") as raised:
        backup_settings.file()
    assert "hush" not in str(raised.value)


def test_a_stack_returns_to_the_local_repository_only_when_the_shell_asks(monkeypatch):
    monkeypatch.delenv("BACKUP_CONF", raising=False)
    for previous in ("", f"/another/clone/{backup_settings.DEFAULT}"):
        backup_settings.reject_forgotten(previous)
    with pytest.raises(StackError, match="backups use /secrets/s3"):
        backup_settings.reject_forgotten("/secrets/s3.conf")
    monkeypatch.setenv("BACKUP_CONF", backup_settings.DEFAULT)
    backup_settings.reject_forgotten("/secrets/s3.conf")


@pytest.mark.parametrize(("content", "said"), [(None, "no file"), (b"", "empty"), (b"\xef\xbb\xbf[global]", "mark")])
def test_settings_that_containers_cannot_use_are_rejected(tmp_path, monkeypatch, content, said) -> None:
    monkeypatch.setenv("BACKUP_CONF", str(file := tmp_path / "backup.conf"))
    if content is not None:
        file.write_bytes(content)
    with pytest.raises(StackError, match=said):
        backup_settings.file_for_containers()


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
