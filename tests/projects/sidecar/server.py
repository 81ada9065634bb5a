"""An application's own Postgres, with passwords and default settings. Its administrator is no superuser."""

import os
import secrets
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import psutil

from quicksand.base.waiting import until
from quicksand.runtimes.native import postgres

PASSWORD = secrets.token_hex()
# The last two tables have names that the chassis uses, too.
SETUP = f"""
    CREATE ROLE django LOGIN PASSWORD '{PASSWORD}';
    CREATE ROLE administrator LOGIN CREATEROLE PASSWORD '{PASSWORD}' IN ROLE django;
    CREATE DATABASE library OWNER django;
    REVOKE ALL ON DATABASE library FROM PUBLIC;
    \\connect library django
    CREATE TABLE members AS SELECT 'ann' AS name;
    CREATE TABLE alembic_version AS SELECT 'e2412789c190' AS version_num;
"""


class Server:
    def __init__(self, directory: Path, port: int, addresses: str, programs: Path) -> None:
        self.directory, self.port, self._addresses, self.programs = directory, port, addresses, programs

    def url(self, role: str = "django") -> str:
        return f"postgresql://{role}:{PASSWORD}@127.0.0.1:{self.port}/library"

    def sql(self, script: str, role: str = "django") -> str:
        return self.run("psql", "-XqAt", "-v", "ON_ERROR_STOP=1", self.url(role), stdin=script)

    def run(self, program: str, *arguments: str, stdin: str = "") -> str:
        command = [self.programs / program, *arguments]
        done = subprocess.run(command, input=stdin, capture_output=True, text=True, check=False, **self._as_owner())
        assert done.returncode == 0, done.stderr
        return done.stdout.strip()

    def start(self) -> None:
        options = ["-D", "data", "-k", self.directory, "-p", str(self.port), "-h", self._addresses]
        with (self.directory / "log").open("a") as log:
            self._process = subprocess.Popen([self.programs / "postgres", *options], stderr=log, **self._as_owner())
        ready = [self.programs / "pg_isready", "-q", "-h", self.directory, "-p", str(self.port)]
        assert until(lambda: subprocess.call(ready) == 0, 120), (self.directory / "log").read_text()

    def kill(self) -> None:
        parent = psutil.Process(self._process.pid)
        parent.suspend()
        children = parent.children()
        for process in (*children, parent):
            process.kill()
        self._process.wait()
        psutil.wait_procs(children, 10)

    def require_tls(self, issued, *networks: str) -> None:
        data = self.directory / "data"
        shutil.copy(issued.both, data / "server.pem")
        (data / "server.pem").chmod(0o600)
        postgres.own(data / "server.pem")
        with (data / "postgresql.conf").open("a") as file:
            file.write("ssl = on\nssl_cert_file = 'server.pem'\nssl_key_file = 'server.pem'\n")
        admitted = "".join(f"hostssl all all {network} scram-sha-256\n" for network in ("samenet", *networks))
        (data / "pg_hba.conf").write_text(f"local all all trust\nlocal replication all trust\n{admitted}")
        self.kill()
        self.start()

    def start_standby(self) -> None:
        """An asynchronous one, which has no TCP port."""
        primary = ("-h", str(self.directory), "-p", str(self.port), "-U", "postgres")
        self.run("pg_basebackup", *primary, "-D", "standby", "-R", "-c", "fast", "-N")
        self.run("pg_ctl", "-D", "standby", "-l", "standby.log", "-o", f"-k {self.directory} -p 1 -h ''", "start")

    def stop_standby(self) -> None:
        if (self.directory / "standby" / "postmaster.pid").exists():
            self.run("pg_ctl", "-D", "standby", "stop")

    def fail_over(self) -> None:
        """The standby takes the primary's address. If it is running, it receives all commits first."""
        self.run("pg_ctl", "-D", "data", "stop")
        self._process.wait()
        self.stop_standby()
        shutil.rmtree(self.directory / "data")
        (self.directory / "standby").rename(self.directory / "data")
        self.start()
        self.run("pg_ctl", "-D", "data", "promote")

    def _as_owner(self) -> dict:
        user = postgres.user()
        environment = os.environ | {"PGSSLCERT": "absent"}  # ours may be closed to the server's user
        return {
            "cwd": self.directory,
            "env": environment,
            "user": user,
            "group": user,
            "extra_groups": [] if user else None,
        }


@contextmanager
def running(port: int, addresses: str, programs: Path | None = None) -> Iterator[Server]:
    directory = Path(tempfile.mkdtemp(prefix="quicksand-application-", dir="/tmp"))
    postgres.own(directory)
    server = Server(directory, port, addresses, programs or postgres.binaries())
    server.run("initdb", "-D", "data", "--username=postgres", "--encoding=UTF8", "--locale=C.UTF-8", "--no-sync")
    (server.directory / "data" / "pg_hba.conf").write_text("local all all trust\nhost all all samenet scram-sha-256\n")
    server.start()
    try:
        server.run("psql", "-X", "-h", str(server.directory), "-p", str(port), "-U", "postgres", stdin=SETUP)
        yield server
    finally:
        server.stop_standby()
        server.kill()
        shutil.rmtree(server.directory)
