"""Makes a cluster of an earlier moment beside the live one, which it does not touch.

pgBackRest copies the base backup. Then a server without a port replays the log up to the moment. Only a cluster that
has come so far gets the name `restored`. start.sh and Patroni put that in the live one's place.
"""

import os
import shlex
import shutil
import signal
import subprocess
import tempfile
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path

from quicksand.archive import node
from quicksand.archive.node import ArchiveError
from quicksand.archive.store import Backup

POLL_SECONDS = 0.2
SPARE_BYTES = 512 * 1024**2  # for the log that is replayed
GB = 1e9
NOT_REACHED = "recovery ended before configured recovery target was reached"


class NotReachedError(ArchiveError):
    """The store's log of this timeline ends before the moment."""


def recover(backup: Backup, moment: str, timelines: Sequence[str], newest: int, script: str) -> None:
    """Make `restored`, as it was at this moment, or as late as can be if that is empty. Raises `ArchiveError`.

    `timelines` are tried in turn. The one that begins afterwards comes after `newest`. `script` is run by psql then.
    """
    with _making() as place:
        if (free := shutil.disk_usage(place.parent).free) < (needed := backup.database_bytes + SPARE_BYTES):
            raise ArchiveError(f"a restore needs {needed / GB:.1f} GB, and the node has {free / GB:.1f}: make room")
        for timeline in timelines:
            with suppress(NotReachedError):
                _copy(backup, place)
                with _reserved(place, newest), _server(backup, place, moment, timeline) as socket:
                    node.sql(script, socket)
                return _announce(place)
        raise NotReachedError(
            f"the archived log ends before {moment}, also if the stack was idle from then on: choose an earlier time,"
            " or for all that was archived: --to latest"
        )


def export() -> None:
    """Write `restored` to standard output, as a tar archive, and delete it."""
    try:
        subprocess.run(["tar", "-c", "-C", node.restored(), "."], check=True)  # noqa: S603, S607  the system's own
    finally:
        shutil.rmtree(node.restored(), ignore_errors=True)


def receive() -> None:
    """Let this node begin with what another one exports, on standard input."""
    with _making() as place:
        subprocess.run(["tar", "-x", "-C", place], check=True)  # noqa: S603, S607  likewise
    succeed()


def succeed() -> None:
    """When the node starts next, `restored` takes the place of its cluster, and it leads."""
    node.live().with_name("retire").touch()


def retire() -> None:
    """When the node starts next, it puts its cluster aside, and copies that of the leader."""
    for name in ("restored", "successor"):
        shutil.rmtree(node.live().with_name(name), ignore_errors=True)
    succeed()


@contextmanager
def _making() -> Iterator[Path]:
    """An empty directory, which becomes `restored` unless the block fails."""
    place = node.live().with_name("restoring")
    for each in (place, node.restored()):
        shutil.rmtree(each, ignore_errors=True)
    place.mkdir(mode=0o700)
    try:
        yield place
        place.rename(node.restored())
    finally:
        shutil.rmtree(place, ignore_errors=True)


def _copy(backup: Backup, place: Path) -> None:
    again = ["--delta"] if any(place.iterdir()) else []
    options = [f"--stanza={backup.stanza}", f"--pg1-path={place}", f"--set={backup.label}", "--type=none", *again]
    node.run("pgbackrest", *options, "--process-max=2", "restore")
    (place / "recovery.signal").touch()


@contextmanager
def _reserved(place: Path, newest: int) -> Iterator[None]:
    """Postgres takes the first number that has no history for its new timeline. Another store may have more of them."""
    files = (place / "pg_wal" / f"{number:08X}.history" for number in range(2, newest + 1))
    made = [file for file in files if not file.exists()]
    for file in made:
        file.touch()
    yield
    for file in made:
        if file.exists() and not file.stat().st_size:  # else it has come from the store meanwhile
            file.unlink()


def _announce(place: Path) -> None:
    """Let the new timeline's history be archived, once the cluster is live."""
    newest = max((place / "pg_wal").glob("*.history"))
    (place / "pg_wal" / "archive_status" / f"{newest.name}.ready").touch()


@contextmanager
def _server(backup: Backup, place: Path, moment: str, timeline: str) -> Iterator[Path]:
    """Inside, it has recovered and takes writes. Gives its socket's directory."""
    configuration = Path(os.environ["PGBACKREST_CONFIG"]).parent
    fetch = shlex.join(["pgbackrest", f"--stanza={backup.stanza}", f"--pg1-path={place}", "archive-get"])
    with tempfile.TemporaryDirectory() as socket, tempfile.TemporaryFile("w+") as log:
        settings = {
            "data_directory": place,
            "config_file": configuration / "postgresql.conf",
            "hba_file": configuration / "pg_hba.conf",
            "ident_file": place / "pg_ident.conf",
            "listen_addresses": "",
            "port": os.environ["PGBACKREST_PG1_PORT"],
            "unix_socket_directories": socket,
            "hot_standby": "off",  # so that it answers when the recovery is over, and not before
            "wal_keep_size": 0,
            "restore_command": fetch.replace("%", "%%") + " %f %p",
            "recovery_target_time": moment,
            "recovery_target_timeline": timeline,
            "recovery_target_action": "promote",
        }
        options = [f"--{name}={value}" for name, value in settings.items()]
        server = subprocess.Popen([node.program("postgres"), *options], stdout=log, stderr=log)  # noqa: S603  no shell
        try:
            while server.poll() is None and not _answers(Path(socket)):
                time.sleep(POLL_SECONDS)
            if server.poll() is not None:
                log.seek(0)
                raise _failure(log.read())
            yield Path(socket)
        finally:
            server.send_signal(signal.SIGINT)
            server.wait()


def _answers(socket: Path) -> bool:
    with suppress(ArchiveError):
        return node.sql("SELECT NOT pg_is_in_recovery()", socket) == "t"
    return False


def _failure(log: str) -> ArchiveError:
    fatal = [line for line in log.splitlines() if ("FATAL" in line or "PANIC" in line) and "postgres@" not in line]
    kind = NotReachedError if NOT_REACHED in log else ArchiveError
    return kind(f"the backup cannot be recovered: {fatal[-1] if fatal else log[-300:]}")
