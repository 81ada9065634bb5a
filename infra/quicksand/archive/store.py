"""Takes and lists base backups in pgBackRest's repository, which also holds the WAL since the oldest backup.

Each Postgres cluster has its own *stanza* (section of the repository), named after the stack and the cluster's system
identifier. So a cluster's backups are never displaced by those of another cluster, such as a restored copy, or the
empty cluster that starts after all volumes were lost.
"""

import json
import os
import re
import shutil
import time
from contextlib import AbstractContextManager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from quicksand.archive import node, pgbackrest, wal
from quicksand.archive.node import ArchiveError, Primary

DAY_SECONDS = 86_400
FULL_SECONDS = 7 * DAY_SECONDS  # interval of full backups; the backups in between are differential
RETENTION_DAYS = 7  # pgBackRest also keeps the last full backup from before this period
MIN_FREE_BYTES = 16 * 2**20  # one WAL segment
# Commits an empty transaction. Recovery stops at the first commit after its target time, so such a commit must exist.
COMMIT = "SET synchronous_commit = local; SELECT pg_current_xact_id()"
# `pgbackrest info` exits with 0 even if it cannot read the repository. Its JSON then has the status code `FAILED`, and
# the stanza name `NO_STANZA` if even listing the stanzas failed.
FAILED, NO_STANZA = 99, "[invalid]"
# Some object stores, such as SeaweedFS, keep listing the folder of a full backup that was interrupted and deleted.
# pgBackRest then rejects every differential backup with this message, so a full backup is taken instead.
LATER_LABEL = "is not later than latest backup label"
BRANCH = re.compile(r"^(\d+)\s+(\w+/\w+)", re.MULTILINE)  # in a history file: an ancestor timeline and its branch LSN


@dataclass(frozen=True)
class Backup:
    """A base backup. It can restore any time from `ended` (UNIX time) on, on the timelines that contain the backup.

    `lsn`: the WAL position on `timeline` at which the backup ended. `stored_bytes`: the backup's size in the
    repository, without the files that it shares with earlier backups. `version`: PostgreSQL's major version.
    `damaged`: whether a page has an invalid checksum.
    """

    stanza: str
    label: str
    kind: str
    ended: int
    timeline: int
    lsn: str
    database_bytes: int
    stored_bytes: int
    version: int = 0
    damaged: bool = False


@dataclass(frozen=True)
class Stanza:
    """A cluster's backups, the oldest first.

    `archived`: the UNIX time at which the cluster's last WAL segment was stored, or 0. `error`: why the stanza cannot
    be read, or empty.
    """

    name: str
    backups: list[Backup]
    archived: int
    error: str


def stanza(cluster: int) -> str:
    return f"{os.environ['BACKUP_NAME']}-{cluster}"


def location() -> str:
    """Return the repository's path or URL, for messages."""
    path, kind = pgbackrest.option("repo1-path") or "/var/lib/pgbackrest", pgbackrest.option("repo1-type") or "posix"
    return path if kind == "posix" else f"{kind}://{pgbackrest.option(f'repo1-{kind}-bucket') or ''}{path}"


def disk_is_full() -> bool:
    """Whether the repository is on a full local disk. pgBackRest would only report a missing file or a timeout."""
    try:
        return shutil.disk_usage(location()).free < MIN_FREE_BYTES
    except OSError:  # the repository is an object store, or does not exist yet
        return False


def failure_marker() -> Path:
    """Return the file that exists from a failed backup until the next successful one. All processes share the file."""
    return node.live().with_name("backup.failed")


def stanzas() -> list[Stanza]:
    """Return this stack's stanzas. Raises `ArchiveError` if the repository cannot be read at all."""
    found = []
    for each in _info():
        if each["name"] == NO_STANZA:
            raise ArchiveError(f"the repository {location()} cannot be read: {_error(each)}")
        stack, _, cluster = each["name"].rpartition("-")
        if stack == os.environ["BACKUP_NAME"] and cluster.isdecimal():
            found.append(Stanza(each["name"], _backups(each), _archived(each), _error(each)))
    return found


def list_backups(primary: Primary) -> list[Backup]:
    """Return the running cluster's backups, the oldest first. Raises `ArchiveError` if they cannot be read."""
    (found,) = _info(f"--stanza={stanza(primary.cluster)}")
    if not found["backup"] and (error := _error(found)):
        raise ArchiveError(f"the repository {location()} cannot be read: {error}")
    return _backups(found)


def newest_on(timeline: str, backup: Backup) -> tuple[Backup, str]:
    """Return the newest backup, no later than `backup`, from which `timeline` can be replayed, and the timeline to use.

    `timeline` is a number or "latest". The backup may be an older one, because a restore starts a new timeline at the
    restored time, and later backups of the parent timeline are not on that branch. Raises `ArchiveError` if no backup
    fits.
    """
    (info,) = _info(f"--stanza={backup.stanza}")
    folder = f"archive/{backup.stanza}/{info['archive'][-1]['id']}"
    stored = [int(name[:8], 16) for name in pgbackrest.run("--filter=\\.history$", "repo-ls", folder).split()]
    number = max([backup.timeline, *stored]) if timeline == "latest" else int(timeline)
    if number == backup.timeline or number not in stored:
        return backup, "current"
    history = pgbackrest.run(f"--stanza={backup.stanza}", "repo-get", f"{folder}/{number:08X}.history")
    left_at = {int(parent): wal.position(lsn) for parent, lsn in BRANCH.findall(history)}
    for each in reversed(_backups(info)):
        is_usable = each.ended <= backup.ended and (backup.damaged or not each.damaged)
        if is_usable and wal.position(each.lsn) <= left_at.get(each.timeline, ()):
            return each, str(number)
    raise ArchiveError(f"no backup is left from before timeline {number} began: choose another time")


def prepare(primary: Primary) -> None:
    """Create the cluster's stanza if it is missing. Until then, Postgres cannot archive and keeps its WAL."""
    with _exclusive():
        _pgbackrest(primary, "stanza-create")


def take(*, full: bool = False) -> None:
    """Take a base backup, and delete expired ones. Waits for a backup that is in progress."""
    with _exclusive():  # lock before choosing the kind of backup, because a backup in progress may be a full one
        if (primary := node.primary()) is None:
            raise ArchiveError("this node is not the primary, which takes the backups: try again")
        try:
            _require_space()
            _backup(primary, full=full)
        except ArchiveError:
            with suppress(OSError):  # the marker may be on the same full disk
                failure_marker().touch()
            raise
        failure_marker().unlink(missing_ok=True)
    time.sleep(1 - time.time() % 1)  # `Backup.ended` is rounded up, and any time after this call must be restorable


def _backup(primary: Primary, *, full: bool) -> None:
    fulls = [backup for backup in list_backups(primary) if backup.kind == "full"]
    due = full or not fulls or time.time() - fulls[-1].ended > FULL_SECONDS
    _pgbackrest(primary, "stanza-create")
    try:
        _pgbackrest(primary, f"--type={'full' if due else 'diff'}", *_retention(), "backup")
    except ArchiveError as error:
        if due or LATER_LABEL not in str(error):
            raise
        _pgbackrest(primary, "--type=full", *_retention(), "backup")


def _require_space() -> None:
    if disk_is_full():
        raise ArchiveError(f"the disk of the repository {location()} is full: free space there, or enlarge it")


def flush() -> None:
    """Wait until the WAL of all transactions committed so far is archived. Does nothing on a standby."""
    if primary := node.primary():
        node.sql(COMMIT)
        prepare(primary)
        with _exclusive():
            _pgbackrest(primary, "check")


def _retention() -> list[str]:
    """Return default retention options.

    They are not in pgbackrest.conf, where a user's settings would clash with them.
    """
    if pgbackrest.option("repo1-retention-full"):
        return []
    unit = pgbackrest.option("repo1-retention-full-type") or "time"
    return [f"--repo1-retention-full-type={unit}", f"--repo1-retention-full={RETENTION_DAYS}"]


def _info(*options: str) -> list[dict[str, Any]]:
    found: list[dict[str, Any]] = json.loads(pgbackrest.run(*options, "--output=json", "info"), strict=False)
    return found


def _error(info: dict[str, Any]) -> str:
    statuses = (repository["status"] for repository in info["repo"])
    return "; ".join(pgbackrest.cause(status["message"]) for status in statuses if status["code"] == FAILED)


def _backups(info: dict[str, Any]) -> list[Backup]:
    found = (
        Backup(
            stanza=info["name"],
            label=row["label"],
            kind=row["type"],
            ended=row["timestamp"]["stop"] + 1,  # pgBackRest rounds the time down
            timeline=int(row["archive"]["stop"][:8], 16),
            lsn=row["lsn"]["stop"],
            database_bytes=row["info"]["size"],
            stored_bytes=row["info"]["repository"]["delta"],
            version=int(info["db"][-1]["version"]),
            damaged=bool(row.get("error")),
        )
        for row in info["backup"]
    )
    return sorted(found, key=lambda backup: backup.ended)


def _archived(info: dict[str, Any]) -> int:
    """Return the UNIX time at which the stanza's last WAL segment was stored, or 0."""
    times = [0]
    for archive in info["archive"]:
        if segment := archive["max"]:
            options = (f"--repo={archive['database']['repo-key']}", f"--filter=^{segment}", "--output=json")
            listed = pgbackrest.run(*options, "repo-ls", f"archive/{info['name']}/{archive['id']}/{segment[:16]}")
            times += [file["time"] for file in json.loads(listed).values() if "time" in file]
    return max(times)


def _exclusive() -> AbstractContextManager[None]:
    """Return a lock that serialises pgBackRest's commands, because pgBackRest rejects concurrent ones."""
    return node.locked("backup")


def _pgbackrest(primary: Primary, *args: str) -> None:
    try:
        pgbackrest.run(f"--stanza={stanza(primary.cluster)}", f"--pg1-path={node.live()}", *args)
    except ArchiveError:
        _require_space()
        raise
