"""A scratch PostgreSQL, for a service's own tests and for drafting a migration. It starts in a second or two."""

import shutil
import signal
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any
from urllib.parse import quote

from quicksand.base.errors import StackError
from quicksand.base.waiting import until
from quicksand.runtimes.native import postgres
from quicksand.stack import READY_SECONDS

INITDB = ("--username=postgres", "--auth=trust", "--encoding=UTF8", "--locale=C.UTF-8", "--no-sync")
# Listen only on a Unix socket in a private directory, because every client is a superuser. The data need not be
# durable. The messages are those of a stack's server, whatever the caller's language is.
OPTIONS = ("--listen_addresses=", "--fsync=off", "--lc_messages=C")
DIE_WITH_PARENT = ("setpriv", "--pdeathsig", "QUIT")  # stops the server if the test run is killed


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
        subprocess.run([programs / "initdb", "-D", "data", *INITDB], check=True, stdout=subprocess.DEVNULL, **as_server)  # noqa: S603  Postgres itself
        shutil.copyfile(postgres.CONFIGURATION / "postgresql.conf", folder / "data" / "postgresql.conf")
        command = [*DIE_WITH_PARENT, str(programs / "postgres"), "-D", "data", "-k", str(folder), *OPTIONS]
        with (folder / "log").open("w") as log, subprocess.Popen(command, stderr=log, **as_server) as server:  # noqa: S603  Postgres itself
            try:
                ready = until(lambda: server.poll() is not None or _accepts(programs, folder), READY_SECONDS)
                assert ready, (folder / "log").read_text()
                assert server.poll() is None, (folder / "log").read_text()
                yield f"postgresql://postgres@{quote(str(folder), safe='')}:5432"
            finally:
                server.send_signal(signal.SIGQUIT)
    finally:
        shutil.rmtree(folder)


def _accepts(programs: Path, folder: Path) -> bool:
    return not subprocess.run([programs / "pg_isready", "-q", "-h", folder, "-U", "postgres"], check=False).returncode  # noqa: S603  Postgres itself
