"""What makes our own servers behave as managed ones: a pooler and TLS in front, and a shell for what `check` prints."""

import os
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path

from outside.certificates import Issued
from quicksand.base.checkout import PYTHON
from quicksand.base.ports import HOST
from quicksand.base.waiting import until
from quicksand.runtimes.native import jobs, postgres
from quicksand.runtimes.native.program import installed
from quicksand.runtimes.native.temporary import DIE_WITH_PARENT, INITDB
from quicksand.stack import READY_SECONDS, probes
from simulator.testing import free_port

# How many tables a role may change.
WRITABLE = """
    SELECT count(*) FROM pg_class WHERE relnamespace = CAST('public' AS regnamespace) AND relkind IN ('r', 'p')
    AND has_table_privilege('{}', oid, 'INSERT, UPDATE, DELETE, TRUNCATE')
"""


@contextmanager
def open_directory() -> Iterator[Path]:
    """A directory that Postgres' user may enter, too; pytest's own is closed to it."""
    place = Path(tempfile.mkdtemp(prefix="quicksand-managed-", dir="/tmp"))
    try:
        postgres.own(place)
        yield place
    finally:
        shutil.rmtree(place)


@contextmanager
def serving(port: int, *command: str | Path, user: str | None = None, stop: int = signal.SIGKILL) -> Iterator[None]:
    """This program runs, and listens on the port."""
    words = [*DIE_WITH_PARENT, *map(str, command)]
    with (
        tempfile.TemporaryFile("w+") as log,
        subprocess.Popen(words, stdout=log, stderr=log, cwd="/", user=user, group=user) as server,
    ):
        try:
            until(lambda: server.poll() is not None or probes.listens(port), READY_SECONDS)
            assert server.poll() is None, (log.seek(0), log.read())
            yield
        finally:
            server.send_signal(stop)


@contextmanager
def pooler(
    place: Path, target: int, passwords: Mapping[str, str], *, mode: str = "session", tls: Issued | None = None
) -> Iterator[int]:
    """The port of a PgBouncer in front of the Postgres on the port `target`."""
    port = free_port()
    users, configuration = place / f"users-{port}.txt", place / f"pgbouncer-{port}.ini"
    users.write_text("".join(f'"{user}" "{password}"\n' for user, password in passwords.items()))
    options = {
        "listen_addr": HOST,
        "listen_port": port,
        "unix_socket_dir": "",
        "pool_mode": mode,
        "auth_type": "scram-sha-256",
        "auth_file": users,
        "default_pool_size": 50,
        "max_client_conn": 300,
        "server_login_retry": 1,  # by default, clients wait for 15 s after a failed login: `check` times out
    }
    if tls:
        files = {"client_tls_cert_file": tls.certificate, "client_tls_key_file": tls.key}
        options |= {"client_tls_sslmode": "require", **files}
    lines = "".join(f"{name} = {value}\n" for name, value in options.items())
    configuration.write_text(f"[databases]\n* = host={HOST} port={target}\n[pgbouncer]\n{lines}")
    with serving(port, installed("pgbouncer"), configuration, user=postgres.user()):
        yield port


@dataclass(frozen=True)
class Postgres:
    """A server with a port. Only the test is its superuser, by the socket in `place`."""

    place: Path
    port: int
    command: tuple[str | Path, ...]
    running: ExitStack

    def start(self) -> None:
        self.running.enter_context(serving(self.port, *self.command, user=postgres.user(), stop=signal.SIGQUIT))
        ready = (postgres.binaries() / "pg_isready", "-h", self.place, "-p", str(self.port))
        assert until(lambda: run(*ready, variables={}).returncode == 0, READY_SECONDS)

    def stop(self) -> None:
        """An immediate shutdown: the next start is a crash recovery."""
        self.running.close()

    def sql(self, statement: str, database: str = "postgres") -> str:
        where = ("-h", self.place, "-p", str(self.port), "-U", "postgres", "-d", database)
        done = run(postgres.binaries() / "psql", *where, "-XAtc", statement, variables={})
        assert done.returncode == 0, done.stderr
        return done.stdout.strip()


@contextmanager
def own_postgres(place: Path, hba: str, settings: Mapping[str, str]) -> Iterator[Postgres]:
    """A Postgres with these lines of pg_hba.conf, and otherwise as it is delivered."""
    programs, user, port = postgres.binaries(), postgres.user(), free_port()
    data = place / f"data-{port}"
    initdb = [str(programs / "initdb"), "-D", str(data), *INITDB]
    subprocess.run(initdb, check=True, stdout=subprocess.DEVNULL, cwd="/", user=user, group=user)
    (data / "pg_hba.conf").write_text(f"local all postgres trust\n{hba}\n")
    chosen = {"listen_addresses": HOST, "port": port, "fsync": "off", **settings}
    options = [f"--{name}={value}" for name, value in chosen.items()]
    with ExitStack() as running:
        server = Postgres(place, port, (programs / "postgres", "-D", data, "-k", place, *options), running)
        server.start()
        yield server


def for_postgres(issued: Issued) -> dict[str, str]:
    """The server's settings for this certificate. It refuses a key that others may read."""
    issued.key.chmod(0o600)
    postgres.own(issued.key)
    return {"ssl": "on", "ssl_cert_file": str(issued.certificate), "ssl_key_file": str(issued.key)}


def run(*command: str | Path, variables: Mapping[str, str], stdin: str = "") -> subprocess.CompletedProcess[str]:
    """A program that knows these variables, and nothing else of this shell."""
    return subprocess.run(
        command,
        env={"PATH": os.pathsep.join([str(PYTHON.parent), jobs.PATH]), **variables},
        input=stdin,
        capture_output=True,
        text=True,
        timeout=READY_SECONDS,
        check=False,
    )


def paste(script: str, **variables: str) -> None:
    """Run what `check` has printed."""
    done = run("sh", "-e", variables=variables, stdin=script)
    assert done.returncode == 0, f"{script}\n{done.stdout}{done.stderr}"
