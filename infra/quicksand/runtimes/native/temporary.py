"""A scratch PostgreSQL, for a service's own tests and for drafting a migration. It starts within a second."""

import shutil
import signal
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path
from typing import Any
from urllib.parse import quote

from quicksand.base.checkout import VENV
from quicksand.base.errors import StackError
from quicksand.base.files import write_atomically
from quicksand.base.waiting import until
from quicksand.runtimes.native import postgres
from quicksand.stack import READY_SECONDS

INITDB = ("--username=postgres", "--auth=trust", "--encoding=UTF8", "--locale=C.UTF-8", "--no-sync")
# Listen only on a Unix socket in a private directory, because every client is a superuser. The data need not be
# durable. The messages are those of a stack's server, whatever the caller's language is.
OPTIONS = ("--listen_addresses=", "--fsync=off", "--lc_messages=C")
DIE_WITH_PARENT = ("setpriv", "--pdeathsig", "QUIT")  # stops the server if the test run is killed
POLL_SECONDS = 0.01


@contextmanager
def temporary_postgres() -> Iterator[str]:
    """Run a server for the block, and yield its URL. Raises `StackError` if PostgreSQL is not installed."""
    try:
        programs, user = postgres.binaries(), postgres.user()
    except StackError:
        raise StackError(
            "this needs a PostgreSQL: on Debian or Ubuntu run make dev, elsewhere start one and set"
            " TEST_DATABASE_URL=postgresql://user:password@host:port"
        ) from None
    # Use /tmp, because the user that Postgres runs as may have no access to TMPDIR.
    folder = Path(tempfile.mkdtemp(prefix="quicksand-postgres-", dir="/tmp"))
    as_server: dict[str, Any] = {"cwd": folder, "user": user, "group": user, "extra_groups": [] if user else None}
    as_server["start_new_session"] = True  # Ctrl-C must not stop the server, which the caller's cleanup may need
    try:
        postgres.own(folder)
        _create_cluster(programs, as_server)
        shutil.copyfile(postgres.CONFIGURATION / "postgresql.conf", folder / "data" / "postgresql.conf")
        command = [*DIE_WITH_PARENT, str(programs / "postgres"), "-D", "data", "-k", str(folder), *OPTIONS]
        with (folder / "log").open("w") as log, subprocess.Popen(command, stderr=log, **as_server) as server:  # noqa: S603  Postgres itself
            try:
                ready = until(lambda: server.poll() is not None or _accepts(folder), READY_SECONDS, POLL_SECONDS)
                assert ready, (folder / "log").read_text()
                assert server.poll() is None, (folder / "log").read_text()
                yield f"postgresql://postgres@{quote(str(folder), safe='')}:5432"
            finally:
                server.send_signal(signal.SIGQUIT)
    finally:
        shutil.rmtree(folder)


def _create_cluster(programs: Path, as_server: dict[str, Any]) -> None:
    """Create the directory `data`. `initdb` runs once for each installed Postgres, because unpacking is much faster."""
    run = partial(subprocess.run, check=True, stdout=subprocess.PIPE, **as_server)
    archive = VENV / f"empty-postgres-{programs.parent.name}.tar"
    with suppress(OSError, subprocess.CalledProcessError), archive.open("rb") as content:
        if archive.stat().st_mtime > (programs / "postgres").stat().st_ctime:
            run(["tar", "-xf", "-"], stdin=content, stderr=subprocess.DEVNULL)
            return
    shutil.rmtree(as_server["cwd"] / "data", ignore_errors=True)  # what a damaged archive has left
    run([programs / "initdb", "-D", "data", *INITDB])
    with suppress(OSError):  # `.venv` may be missing or read-only
        write_atomically(archive, run(["tar", "-cf", "-", "data"]).stdout)


def _accepts(folder: Path) -> bool:
    """Read the server's status as `pg_ctl` does."""
    with suppress(FileNotFoundError):
        return "\nready" in (folder / "data" / "postmaster.pid").read_text()
    return False
