"""A background process on each Postgres node: takes base backups on the primary, and exports the node's metrics.

A backup is due daily, and after each failover: the lost primary may not have archived its last WAL, and on Swarm the
new primary has a different repository. A failed backup is retried, even if a user started it.
"""

import json
import os
import shutil
import sys
import threading
import time
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, HTTPServer

from quicksand.archive import etcd, node, peers, store
from quicksand.archive.node import ArchiveError, Primary
from quicksand.archive.store import DAY_SECONDS, Backup

POLL_SECONDS = 2.0
SETTLE_SECONDS = 30.0  # delay of the backup after a start or a failover, when the node has more urgent work
RETRY_SECONDS = 60.0
METRICS = """\
# HELP backup_age_seconds Since the last base backup ended; since the cluster was made, where it has none.
# TYPE backup_age_seconds gauge
backup_age_seconds {age:.0f}
# HELP backup_log_waiting_seconds How long the oldest finished file of the log has waited to be archived.
# TYPE backup_log_waiting_seconds gauge
backup_log_waiting_seconds {waiting:.0f}
# HELP backup_failed 1 from a failed base backup until the next successful one.
# TYPE backup_failed gauge
backup_failed {failed:d}
# HELP backup_disk_full 1 while the repository is a directory on a disk with less than 16 MiB free.
# TYPE backup_disk_full gauge
backup_disk_full {full:d}
"""
DISK_METRICS = """\
# HELP postgres_disk_free_bytes Space that Postgres can still use on the disk of its data.
# TYPE postgres_disk_free_bytes gauge
postgres_disk_free_bytes{{path={path}}} {usage.free}
# HELP postgres_disk_size_bytes Size of the disk of Postgres' data.
# TYPE postgres_disk_size_bytes gauge
postgres_disk_size_bytes{{path={path}}} {usage.total}
"""


def is_due(backups: list[Backup], primary: Primary, now: float) -> bool:
    """Whether a backup is due. `backups` are those of the primary's cluster, the oldest first."""
    return not backups or backups[-1].timeline != primary.timeline or now - backups[-1].ended > DAY_SECONDS


class Keeper:
    """Schedules this node's backups, and keeps the state for its metrics."""

    def __init__(self) -> None:
        self._primary: Primary | None = None
        self._backups: list[Backup] = []
        self._next_check = 0.0

    def poll(self) -> None:
        """Check the node's role, and take a backup if one is due. Raises `ArchiveError`."""
        if (node.live() / "standby.signal").exists():
            self._primary = None
            store.failure_marker().unlink(missing_ok=True)
        elif self._primary is None or time.monotonic() > self._next_check:
            self._next_check = time.monotonic() + RETRY_SECONDS
            before, self._primary = self._primary, node.primary()
            if self._primary is not None:
                self._keep(self._primary, new=self._primary != before)

    def _keep(self, primary: Primary, *, new: bool) -> None:
        """Take a backup if one is due.

        A `new` primary only prepares the repository, and leaves the backup for later.
        """
        if new:
            self._next_check = time.monotonic() + SETTLE_SECONDS
            store.prepare(primary)
        self._backups = store.list_backups(primary)
        # From version 2.60 on, pgBackRest may refuse to expire beside a damaged backup, and a retry cannot change that.
        is_retry = store.failure_marker().exists() and not any(each.damaged for each in self._backups)
        if not new and (is_due(self._backups, primary, time.time()) or is_retry):
            store.take()
            self._backups = store.list_backups(primary)
            print(f"backups: {self._backups[-1].label} was taken", flush=True)

    def metrics(self) -> str:
        """Return the backup metrics in Prometheus' text format. Empty on a standby."""
        if (primary := self._primary) is None:
            return ""
        now = time.time()
        made = primary.cluster >> 32  # the upper half of the system identifier is the UNIX time of `initdb`
        last = max((each.ended for each in self._backups if not each.damaged), default=made)
        return METRICS.format(
            age=max(0, now - last),
            waiting=now - min(_waiting_since(), default=now),
            failed=store.failure_marker().exists(),
            full=store.disk_is_full(),
        )


def _disk_metrics() -> str:
    """Return the disk metrics, which are also available on a standby and while Postgres is down."""
    volume = node.live().parent  # use the parent, because Patroni deletes the data directory to rebuild a standby
    return DISK_METRICS.format(path=json.dumps(str(volume), ensure_ascii=False), usage=shutil.disk_usage(volume))


def _waiting_since() -> list[float]:
    """Return the UNIX time since which each finished WAL file has waited to be archived."""
    found = []
    for file in (node.live() / "pg_wal" / "archive_status").glob("*.ready"):
        with suppress(FileNotFoundError):  # it was archived just now
            found.append(file.stat().st_mtime)
    return found


def keep(listen: str) -> None:
    """Take backups and serve metrics at `listen` (`host:port`), until the parent process exits."""
    keeper, parent = Keeper(), os.getppid()
    threading.Thread(target=_serve, args=(keeper, listen), daemon=True).start()
    while os.getppid() == parent:
        try:
            keeper.poll()
        except (ArchiveError, OSError, ValueError, LookupError) as error:
            print(f"backups: {error}", file=sys.stderr, flush=True)
        time.sleep(POLL_SECONDS)


def _serve(keeper: Keeper, listen: str) -> None:
    relay = etcd.Relay()
    threading.Thread(target=relay.run, daemon=True).start()

    class Handler(BaseHTTPRequestHandler):
        timeout = 5

        def do_HEAD(self) -> None:
            self.send_response(200)
            self.send_header("Content-Type", "text/plain; version=0.0.4")
            self.end_headers()

        def do_GET(self) -> None:
            self.do_HEAD()
            if self.path == peers.PATH:
                self.wfile.write(json.dumps(peers.own()).encode())
            elif self.path == "/operation":
                self.wfile.write(node.operation().encode())
            else:
                self.wfile.write((_disk_metrics() + keeper.metrics() + relay.metrics).encode(errors="replace"))

        def log_message(self, *_: object) -> None:
            """Do not log scrapes."""

    host, _, port = listen.rpartition(":")
    logged = ""
    while True:
        try:
            HTTPServer((host, int(port)), Handler).serve_forever(poll_interval=DAY_SECONDS)  # never shut down
        # The previous keeper process holds the port until it notices that its parent has exited.
        except OSError as error:
            if str(error) != logged:
                print(f"backups: no metrics at {listen} yet: {error}", file=sys.stderr, flush=True)
            logged = str(error)
        time.sleep(POLL_SECONDS)
