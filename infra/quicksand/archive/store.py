"""pgBackRest's repository: base backups, and the log since the oldest one.

Each cluster has a *stanza* of its own there, named after the stack and the cluster's identifier. So the empty cluster
that comes up after all volumes were lost never displaces the backups of the one before. Nor does a copy beside.
"""

import fcntl
import json
import os
import time
from dataclasses import dataclass

from quicksand.archive import node
from quicksand.archive.node import ArchiveError, Leading

DAY_SECONDS = 86_400
FULL_SECONDS = 7 * DAY_SECONDS  # between two full backups; the others hold what differs from the last full one
# Recovery stops at the first commit after its time, so there has to be one.
COMMIT = "SET synchronous_commit = local; SELECT pg_current_xact_id()"


@dataclass(frozen=True)
class Backup:
    """A base backup. Any moment from `ended` (UNIX time) on can be restored with it. `stored_bytes`: its own files."""

    stanza: str
    label: str
    kind: str
    ended: int
    timeline: int
    database_bytes: int
    stored_bytes: int


def stanza(cluster: int) -> str:
    return f"{os.environ['BACKUP_NAME']}-{cluster}"


def backups() -> list[Backup]:
    """Those of this stack, of all its clusters, the oldest first."""
    found = [
        Backup(
            stanza=each["name"],
            label=row["label"],
            kind=row["type"],
            ended=row["timestamp"]["stop"] + 1,  # it is rounded down
            timeline=int(row["archive"]["stop"][:8], 16),
            database_bytes=row["info"]["size"],
            stored_bytes=row["info"]["repository"]["delta"],
        )
        for each in json.loads(node.run("pgbackrest", "--output=json", "info"))
        if each["name"].rpartition("-")[0] == os.environ["BACKUP_NAME"]
        for row in each["backup"]
    ]
    return sorted(found, key=lambda backup: backup.ended)


def of(leading: Leading) -> list[Backup]:
    """Those of the cluster that runs."""
    return [backup for backup in backups() if backup.stanza == stanza(leading.cluster)]


def prepare(leading: Leading) -> None:
    """Make the stanza, unless it is there. Until then Postgres keeps its log."""
    _pgbackrest(leading, "stanza-create")


def take(*, full: bool = False) -> None:
    """Take a base backup, and delete what has expired with it. Waits for one that is under way."""
    if (leading := node.leading()) is None:
        raise ArchiveError("this node does not lead, and only the leading one takes backups: try again")
    fulls = [backup for backup in of(leading) if backup.kind == "full"]
    due = full or not fulls or time.time() - fulls[-1].ended > FULL_SECONDS
    prepare(leading)
    _pgbackrest(leading, f"--type={'full' if due else 'diff'}", "backup")


def flush() -> None:
    """Return when the store has everything that was committed until now. Does nothing on a node that does not lead."""
    if leading := node.leading():
        node.sql(COMMIT)
        prepare(leading)
        _pgbackrest(leading, "check")


def _pgbackrest(leading: Leading, *words: str) -> None:
    """One at a time: pgBackRest itself would refuse the second."""
    with node.live().with_name("backup.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        node.run("pgbackrest", f"--stanza={stanza(leading.cluster)}", f"--pg1-path={node.live()}", *words)
