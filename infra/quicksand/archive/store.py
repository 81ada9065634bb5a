"""Takes and lists base backups in pgBackRest's repository, which also holds the WAL since the oldest one.

Each cluster has its own *stanza* there, named after the stack and the cluster's system identifier. The backups are
therefore never displaced by another cluster: a restored copy, or the empty one that starts after all volumes were lost.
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
FULL_SECONDS = 7 * DAY_SECONDS  # interval of full backups; those in between are differential
RETENTION_DAYS = 7  # pgBackRest also keeps the last full backup before them
MIN_FREE_BYTES = 16 * 2**20  # one WAL segment
# Recovery stops at the first commit after its target time, so there has to be one.
COMMIT = "SET synchronous_commit = local; SELECT pg_current_xact_id()"
# `pgbackrest info` exits with 0 if it cannot read the repository. Its JSON has this status then, and this stanza if it
# could not even list the stanzas.
FAILED, NO_STANZA = 99, "[invalid]"
# Some object stores, such as SeaweedFS, keep listing the folder of a full backup that was interrupted and deleted.
# pgBackRest then rejects every differential backup of an earlier full one with this message.
LATER_LABEL = "is not later than latest backup label"
BRANCH = re.compile(r"^(\d+)\s+(\w+/\w+)", re.MULTILINE)  # in a history file: an ancestor timeline and its branch LSN


@dataclass(frozen=True)
class Backup:
    """A base backup. It can restore any time from `ended` (UNIX time) on, on the timelines that contain it.

    `lsn`: the WAL position of its end, on `timeline`. `stored_bytes`: the size of its own files in the repository.
    """

    stanza: str
    label: str
    kind: str
    ended: int
    timeline: int
    lsn: str
    database_bytes: int
    stored_bytes: int


@dataclass(frozen=True)
class Stanza:
    """A cluster's backups, the oldest first.

    `archived`: when its last WAL segment was stored (UNIX time), or 0. `error`: why it cannot be read, or empty.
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
    """Whether the repository is a directory on a full disk. pgBackRest reports that as a missing file, or a timeout."""
    try:
        return shutil.disk_usage(location()).free < MIN_FREE_BYTES
    except OSError:  # an object store, or not created yet
        return False


def failure_marker() -> Path:
    """Return the file that exists from a failed backup until the next successful one, in whichever process."""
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
    """Return the newest backup, up to this one, from which a timeline can be replayed, and the timeline's number.

    `timeline` is a number or "latest". A restore branches off its timeline, so backups taken there after the restored
    time are not part of the new one. Raises `ArchiveError` if no backup fits.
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
        if each.ended <= backup.ended and wal.position(each.lsn) <= left_at.get(each.timeline, ()):
            return each, str(number)
    raise ArchiveError(f"no backup is left from before timeline {number} began: choose another time")


def prepare(primary: Primary) -> None:
    """Create the cluster's stanza if it is missing. Until then, Postgres cannot archive and keeps its WAL."""
    with _exclusive():
        _pgbackrest(primary, "stanza-create")


def take(*, full: bool = False) -> None:
    """Take a base backup, and delete expired ones. Waits for a backup that is in progress."""
    with _exclusive():  # before choosing the kind: the backup in progress may be a full one
        if (primary := node.primary()) is None:
            raise ArchiveError("this node is not the primary, which takes the backups: try again")
        try:
            _require_space()
            _backup(primary, full=full)
        except ArchiveError:
            with suppress(OSError):  # it may be on the same full disk
                failure_marker().touch()
            raise
        failure_marker().unlink(missing_ok=True)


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
    """Wait until the repository has everything that was committed so far. Does nothing on a standby."""
    if primary := node.primary():
        node.sql(COMMIT)
        prepare(primary)
        with _exclusive():
            _pgbackrest(primary, "check")


def _retention() -> list[str]:
    """Return default retention options. In pgbackrest.conf, they would clash with a user's file that sets them."""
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
            ended=row["timestamp"]["stop"] + 1,  # it is rounded down
            timeline=int(row["archive"]["stop"][:8], 16),
            lsn=row["lsn"]["stop"],
            database_bytes=row["info"]["size"],
            stored_bytes=row["info"]["repository"]["delta"],
        )
        for row in info["backup"]
    )
    return sorted(found, key=lambda backup: backup.ended)


def _archived(info: dict[str, Any]) -> int:
    times = [0]
    for archive in info["archive"]:
        if segment := archive["max"]:
            options = (f"--repo={archive['database']['repo-key']}", f"--filter=^{segment}", "--output=json")
            listed = pgbackrest.run(*options, "repo-ls", f"archive/{info['name']}/{archive['id']}/{segment[:16]}")
            times += [file["time"] for file in json.loads(listed).values() if "time" in file]
    return max(times)


def _exclusive() -> AbstractContextManager[None]:
    """Serialise commands with a lock, because pgBackRest rejects a concurrent one."""
    return node.locked("backup")


def _pgbackrest(primary: Primary, *args: str) -> None:
    try:
        pgbackrest.run(f"--stanza={stanza(primary.cluster)}", f"--pg1-path={node.live()}", *args)
    except ArchiveError:
        _require_space()
        raise
