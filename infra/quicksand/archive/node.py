"""Access to the local Postgres node: its data directories, locks, programs and role."""

import os
import re
import subprocess
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

# Selects the system identifier and the timeline. Returns no row on a standby.
STATE = """
    SELECT system_identifier, CAST(CAST('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8) AS bit(32)) AS int)
    FROM pg_control_system() WHERE NOT pg_is_in_recovery()
"""


class ArchiveError(Exception):
    """A backup or recovery has failed. The message is shown to the user."""


class Primary(NamedTuple):
    """The primary's identity. `cluster` is the system identifier from `initdb`. Each failover starts a `timeline`."""

    cluster: int
    timeline: int


def live() -> Path:
    """Return the data directory of the live cluster, the one that Patroni manages."""
    return Path(os.environ["PGDATA"])


def restored() -> Path:
    """Return the directory where a fully recovered cluster waits to replace the live cluster."""
    return live().with_name("restored")


@contextmanager
def locked(name: str, *, wait: bool = True) -> Iterator[None]:
    """Hold the named file lock on this node. Without `wait`, raises `BlockingIOError` if the lock is taken."""
    import fcntl  # noqa: PLC0415  the tools import this package on Windows, too

    with live().with_name(f"{name}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX | (0 if wait else fcntl.LOCK_NB))
        yield


def operation(site: Path = Path("/tmp")) -> str:  # noqa: S108  the container's own
    """Return "busy: " and the operation that holds the stack's lock here, or an empty string.

    This serves the control room, which cannot enter a container. See `quicksand.stack.lock`.
    """
    probe = subprocess.run(["flock", "-s", "-n", "-E", "9", site, "true"], check=False)  # noqa: S603, S607  the system's flock
    return f"busy: {(site / 'operation').read_text().strip()}" if probe.returncode == 9 else ""


def program(name: str) -> str:
    """Return the path of a PostgreSQL program."""
    return str(Path(os.environ["PATRONI_POSTGRESQL_BIN_DIR"], name))


def version() -> int:
    """Return the major version of the PostgreSQL that this node runs."""
    return int(re.findall(r"\d+", run(program("postgres"), "--version"))[0])


def run(*command: str, stdin: str = "", variables: Mapping[str, str] | None = None) -> str:
    """Run a command and return its output. Raises `ArchiveError` with its stderr if it fails."""
    environment = {**os.environ, **(variables or {})}
    done = subprocess.run(command, input=stdin, env=environment, capture_output=True, errors="replace", check=False)  # noqa: S603  no shell
    if done.returncode != 0:
        raise ArchiveError(f"{Path(command[0]).name} has failed: {' '.join(done.stderr.split())}")
    return done.stdout


def sql(script: str, socket: Path | None = None) -> str:
    """Run SQL with psql as superuser, and return the output. `socket` selects a server other than the live one."""
    variables = {
        "PGHOST": str(socket or os.environ["PGBACKREST_PG1_SOCKET_PATH"]),
        "PGPORT": os.environ["PGBACKREST_PG1_PORT"],
        "PGUSER": "postgres",
        "PGCONNECT_TIMEOUT": "10",
        "PATH": os.pathsep.join([os.environ["PATRONI_POSTGRESQL_BIN_DIR"], os.environ["PATH"]]),
    }
    return run(program("psql"), "-XqAt", "-v", "ON_ERROR_STOP=1", stdin=script, variables=variables).strip()


def primary() -> Primary | None:
    """Return the cluster and timeline if this node is a running primary, or else `None`."""
    if (live() / "standby.signal").exists():
        return None
    try:
        row = sql(STATE)
    except ArchiveError:
        return None
    return Primary(*map(int, row.split("|"))) if row else None
