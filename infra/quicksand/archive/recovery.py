"""Point-in-time recovery into a directory beside the live cluster, which stays untouched.

pgBackRest copies the base backup. Then a temporary Postgres server without a TCP port replays the WAL up to the target
time. Only then is the directory renamed to `restored`. A marker file named `retire` tells the node's start script to
move the live cluster aside at the next start. If the node has `restored`, that directory becomes the live cluster.
"""

import os
import re
import shlex
import shutil
import signal
import subprocess
import tempfile
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from quicksand.archive import node, pgbackrest, store, wal
from quicksand.archive.node import ArchiveError
from quicksand.archive.store import Backup

POLL_SECONDS = 0.2
SPARE_BYTES = 512 * 1024**2  # disk space for the WAL that is replayed
GB = 1e9
# The `restore_command`. Postgres takes every exit status from 1 to 125 for the end of the WAL, but pgBackRest means
# that only by status 1. So higher statuses become 126, which aborts the recovery.
FETCH = "{} %f %p; status=$?; [ $status -le 1 ] || status=126; exit $status"
# Selects half-dropped databases: those marked as invalid, and those in the default tablespace that have no files.
DROPPED = """
    SELECT datname FROM pg_database
    WHERE datconnlimit = -2 OR dattablespace = 1663 AND pg_stat_file('base/' || oid || '/PG_VERSION', true) IS NULL
"""
# Messages to look for in the server's log.
NOT_REACHED = "recovery ended before configured recovery target was reached"
LAST_COMMIT = re.compile(r"last completed transaction was at log time (.+)")
CONSISTENT = re.compile(r"consistent recovery state reached at (\w+/\w+)")
SEGMENT = re.compile(r'restored log file "([0-9A-F]{24})"')
FETCH_ERROR = re.compile(r"ERROR: \[\d+\].*(?:\n(?!\d{4}-).*)*")  # pgBackRest's error, up to Postgres' next log line


class NotReachedError(ArchiveError):
    """The archived WAL of this timeline ends before the target time."""


@dataclass(frozen=True)
class Recovered:
    """The result of a recovery.

    `backup_ended`: the UNIX time at which the base backup ended. `last_commit`: the time of the last replayed commit in
    ISO 8601, or empty. `dropped`: databases whose files are missing. `output`: what the script has printed.
    """

    backup_ended: int
    last_commit: str
    dropped: list[str]
    output: str


def recover(
    backup: Backup, moment: str, timelines: Sequence[str], newest: int, script: str, *, copies: int = 1
) -> Recovered:
    """Recover into `restored` up to the time `moment`, or to the end of the WAL if `moment` is empty.

    `timelines` are tried in order, each from `backup`, or from an earlier backup if `backup` is not on that timeline.
    The new timeline gets a number above `newest`. Afterwards psql runs `script`. The disk must have room for `copies`
    copies of the cluster. Raises `ArchiveError`.
    """
    with _staging_directory() as data_dir:
        if (free := shutil.disk_usage(data_dir.parent).free) < (needed := copies * backup.database_bytes + SPARE_BYTES):
            raise ArchiveError(f"a restore needs {needed / GB:.1f} GB, and the node has {free / GB:.1f}: make room")
        for timeline in timelines[:-1]:
            with suppress(NotReachedError):
                return _recover(_Replay.on(timeline, backup, data_dir, newest), moment, script)
        return _recover(_Replay.on(timelines[-1], backup, data_dir, newest), moment, script)


@contextmanager
def reserved() -> Iterator[None]:
    """Lock this node against other restores. Afterwards, delete `restored` unless it is to replace the live cluster."""
    with ExitStack() as held:
        try:
            held.enter_context(node.locked("restore", wait=False))
        except BlockingIOError:
            raise ArchiveError("another restore of this stack is in progress: wait until it has ended") from None
        yield
        with node.locked("restoring"):
            if not node.live().with_name("retire").exists():
                shutil.rmtree(node.restored(), ignore_errors=True)


def export() -> None:
    """Write `restored` to standard output, as a tar archive, and delete it."""
    try:
        subprocess.run(["tar", "-c", "-C", node.restored(), "."], check=True)  # noqa: S603, S607  the system's tar
    finally:
        shutil.rmtree(node.restored(), ignore_errors=True)


def receive() -> None:
    """Unpack another node's `export` from standard input, and make it this node's cluster at the next start."""
    with _staging_directory() as data_dir:
        subprocess.run(["tar", "-x", "-C", data_dir], check=True)  # noqa: S603, S607  the system's tar
    mark_as_successor()


def mark_as_successor() -> None:
    """Make this node the successor: at the next start, `restored` replaces its cluster, and it becomes the primary.

    Raises `ArchiveError` if `restored` is missing. `reserved` deletes it if the restore command disconnects.
    """
    with node.locked("restoring"):
        if not (node.restored() / "PG_VERSION").exists():
            raise ArchiveError("the recovered cluster is gone, because the connection to this node was lost")
        node.live().with_name("retire").touch()


def mark_for_retirement() -> None:
    """Mark this node to move its cluster aside at the next start, and to copy the primary's."""
    for name in ("restored", "successor"):
        shutil.rmtree(node.live().with_name(name), ignore_errors=True)
    node.live().with_name("retire").touch()


def unmark() -> None:
    """Undo `mark_as_successor` or `mark_for_retirement`, after a restore was abandoned.

    A retiring node whose Postgres has already stopped keeps its marker file and will copy the primary, because the
    primary may have the restored cluster by now.
    """
    if node.restored().exists() or (node.live() / "postmaster.pid").exists():
        node.live().with_name("retire").unlink(missing_ok=True)


@contextmanager
def _staging_directory() -> Iterator[Path]:
    """Yield an empty directory, and rename it to `restored` unless the block fails."""
    data_dir = node.live().with_name("restoring")
    with node.locked("restoring"):  # a cancelled recovery may still be cleaning up
        node.live().with_name("retire").unlink(missing_ok=True)  # left by a restore that was killed
        for each in (data_dir, node.restored()):
            shutil.rmtree(each, ignore_errors=True)
        data_dir.mkdir(mode=0o700)
        try:
            yield data_dir
            data_dir.rename(node.restored())
        finally:
            shutil.rmtree(data_dir, ignore_errors=True)


@dataclass(frozen=True)
class _Replay:
    """A replay of one timeline's WAL onto a backup. `newest` is the highest timeline number that is already in use."""

    backup: Backup
    data_dir: Path
    timeline: str
    newest: int

    @classmethod
    def on(cls, timeline: str, backup: Backup, data_dir: Path, newest: int) -> "_Replay":
        if timeline != "current":
            backup, timeline = store.newest_on(timeline, backup)
        return cls(backup, data_dir, timeline, newest)

    @contextmanager
    def to(self, target: Mapping[str, str]) -> Iterator[tuple[Path, str]]:
        """Run a server on the backup, recovered to this target. Yields its socket directory and its log."""
        _copy(self.backup, self.data_dir)
        settings = {**target, "recovery_target_timeline": self.timeline}
        with _reserve_timelines(self.data_dir, self.newest), _server(self.backup, self.data_dir, settings) as server:
            yield server


def _recover(replay: _Replay, moment: str, script: str) -> Recovered:
    """Replay the WAL up to `moment`. If a database is lost in that replay, replay again to an earlier, exact target.

    Recovery to a time stops only at the first commit after that time, and DROP DATABASE deletes files before it
    commits. So the second replay stops at the last commit before `moment`.
    """
    with replay.to({"recovery_target_time": moment}) as (socket, log):
        if not (moment and node.sql(DROPPED, socket)):
            return _finish(replay.backup, socket, log, script)
    with replay.to(_last_commit_as_target(replay, log)) as (socket, _):
        return _finish(replay.backup, socket, log, script)


def _finish(backup: Backup, socket: Path, log: str, script: str) -> Recovered:
    output, last = node.sql(script, socket), _last_commit(log)
    return Recovered(backup.ended, last.isoformat() if last else "", node.sql(DROPPED, socket).splitlines(), output)


def _last_commit(log: str) -> datetime | None:
    return datetime.fromisoformat(found[1]) if (found := LAST_COMMIT.search(log)) else None


def _last_commit_as_target(replay: _Replay, log: str) -> dict[str, str]:
    if last := _last_commit(log):
        lsn = wal.find(replay.backup.stanza, replay.data_dir, reversed(SEGMENT.findall(log)), last)
        if lsn is None:
            raise ArchiveError(f"a database was dropped right after that time: choose a time before {last}")
        if wal.position(lsn) >= wal.position(CONSISTENT.findall(log)[0]):
            return {"recovery_target_lsn": lsn}
    return {"recovery_target": "immediate"}  # nothing was committed between the backup's end and the target time


def _copy(backup: Backup, data_dir: Path) -> None:
    again = ["--delta"] if any(data_dir.iterdir()) else []
    options = [f"--stanza={backup.stanza}", f"--pg1-path={data_dir}", f"--set={backup.label}", "--type=none", *again]
    pgbackrest.run(*options, "--process-max=2", "restore")
    (data_dir / "recovery.signal").touch()


@contextmanager
def _reserve_timelines(data_dir: Path, newest: int) -> Iterator[None]:
    """Create empty history files up to `newest`, so that Postgres skips timelines used in another repository."""
    files = (data_dir / "pg_wal" / f"{number:08X}.history" for number in range(2, newest + 1))
    made = [file for file in files if not file.exists()]
    for file in made:
        file.touch()
    yield
    for file in made:
        if file.exists() and not file.stat().st_size:  # a non-empty file was fetched from the repository
            file.unlink()


@contextmanager
def _server(backup: Backup, data_dir: Path, target: Mapping[str, str]) -> Iterator[tuple[Path, str]]:
    """Start a server, and wait until it has recovered and accepts writes. Yields its socket directory and log."""
    configuration = Path(os.environ["PGBACKREST_CONFIG"]).parent
    fetch = shlex.join(["pgbackrest", f"--stanza={backup.stanza}", f"--pg1-path={data_dir}", "archive-get"])
    with tempfile.TemporaryDirectory() as socket, tempfile.TemporaryFile("a+", errors="replace") as log:
        settings = {
            "data_directory": data_dir,
            "config_file": configuration / "postgresql.conf",
            "hba_file": configuration / "pg_hba.conf",
            "ident_file": data_dir / "pg_ident.conf",
            "listen_addresses": "",
            "port": os.environ["PGBACKREST_PG1_PORT"],
            "unix_socket_directories": socket,
            "hot_standby": "off",  # accept connections only after the recovery
            "wal_keep_size": 0,
            "archive_mode": "on",  # with an empty command, Postgres keeps the new WAL until the cluster is live
            "archive_command": "",
            "restore_command": FETCH.format(fetch.replace("%", "%%")),
            "lc_messages": "C",
            "recovery_target_action": "promote",
            **target,
        }
        options = [f"--{name}={value}" for name, value in settings.items()]
        server = subprocess.Popen([node.program("postgres"), *options], stdout=log, stderr=log)  # noqa: S603  no shell
        try:
            while server.poll() is None and not _has_recovered(Path(socket)):
                time.sleep(POLL_SECONDS)
            log.seek(0)
            if server.poll() is not None:
                raise _failure(backup, log.read())
            yield Path(socket), log.read()
        finally:
            server.send_signal(signal.SIGINT)
            server.wait()


def _has_recovered(socket: Path) -> bool:
    with suppress(ArchiveError):
        return node.sql("SELECT NOT pg_is_in_recovery()", socket) == "t"
    return False


def _failure(backup: Backup, log: str) -> ArchiveError:
    if unfetched := FETCH_ERROR.search(log):
        return ArchiveError(f"the archived WAL cannot be read: {pgbackrest.cause(unfetched[0])}")
    if NOT_REACHED in log:
        last = f" (the last one is at {at:%Y-%m-%d %H:%M:%S} UTC)" if (at := _last_commit(log)) else ""
        return NotReachedError(
            f"the archived WAL has no commit after that time{last}: choose an earlier time, or for all that was"
            f" archived: --to latest --cluster {backup.stanza.rpartition('-')[2]}"
        )
    fatal = [line for line in log.splitlines() if ("FATAL" in line or "PANIC" in line) and "postgres@" not in line]
    return ArchiveError(f"the backup cannot be recovered: {fatal[-1] if fatal else ' '.join(log[-300:].split())}")
