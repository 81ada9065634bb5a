"""A Postgres node with pgBackRest and without a stack, for the tests of `quicksand.archive`."""

import json
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime
from pathlib import Path

from quicksand.base.waiting import until
from quicksand.ops.backup.catalog import survey
from quicksand.ops.backup.nodes import attached, run_on_node
from quicksand.runtimes.native import patroni, postgres
from quicksand.runtimes.native.temporary import DIE_WITH_PARENT, INITDB, OPTIONS
from quicksand.stack import READY_SECONDS

NODE = "postgres-1"
PYTHON = "/usr/bin/python3"  # the server's user may not be able to read the tests' own


class LoneNode:
    """Has as much of a `Stack` as `quicksand.ops.backup` needs to run commands on its node."""

    postgres_nodes = (NODE,)

    def __init__(self, place: Path) -> None:
        self.place = place
        self.repository = place / "repository"
        self.variables = {
            "PATH": f"{postgres.binaries()}:/usr/bin:/bin",
            "LANG": "C.UTF-8",
            "PYTHONPATH": str(place),
            "PGDATA": str(place / "cluster"),
            "PATRONI_POSTGRESQL_BIN_DIR": str(postgres.binaries()),
            "BACKUP_NAME": "lone",
            "PGBACKREST_CONFIG": str(place / "pgbackrest.conf"),
            "PGBACKREST_CONFIG_INCLUDE_PATH": str(place / "conf.d"),
            "PGBACKREST_LOCK_PATH": str(place),
            "PGBACKREST_PG1_SOCKET_PATH": str(place),
            "PGBACKREST_PG1_PORT": "5432",
            "PGBACKREST_PG1_USER": "postgres",
            "PGBACKREST_SPOOL_PATH": str(place / "spool"),
        }

    def configure(self, *lines: str) -> None:
        """Replace the user's file in conf.d. The repository is local unless a line says otherwise."""
        local = [] if any("repo1-path" in line for line in lines) else [f"repo1-path={self.repository}"]
        (file := self.place / "conf.d" / "store.conf").write_text("\n".join(["[global]", *local, *lines]))
        postgres.own(file)

    def words(self, *command: str) -> list[str]:
        user = postgres.user()
        owner = [f"--reuid={user}", f"--regid={user}", "--clear-groups"] if user else []
        variables = (f"{name}={value}" for name, value in self.variables.items())
        return [*DIE_WITH_PARENT, *owner, "env", "--ignore-environment", "--chdir=/", *variables, *command]

    def archive(self, _: str, command: str) -> list[str]:
        return self.words(PYTHON, "-m", "quicksand.archive", command)

    def ask(self, command: str) -> str:
        return run_on_node(self, NODE, command)

    def sql(self, script: str, database: str = "postgres") -> str:
        words = self.words("psql", "-XqAt", "-v", "ON_ERROR_STOP=1", "-h", str(self.place), "-U", "postgres", database)
        return subprocess.run(words, input=script, text=True, stdout=subprocess.PIPE, check=True).stdout.strip()

    def now(self) -> datetime:
        return datetime.fromisoformat(self.sql("SELECT clock_timestamp()"))

    def request(self, moment: datetime | None, script: str = "") -> str:
        """What `recover` reads."""
        found = survey(self)
        base = found.base(moment)
        asked = {"backup": base.row, "moment": str(moment or ""), "timelines": found.timelines(base, moment)}
        return json.dumps(asked | {"newest": found.newest_timeline(base), "script": script})

    def recover(self, moment: datetime | None, script: str = "") -> tuple[dict, str]:
        """What `recover` reports, and what the script prints on the recovered cluster."""
        printed = self.place / "printed"
        with attached(self, NODE, "recover") as recovery:
            recovered = json.loads(recovery.response(self.request(moment, f"\\o {printed}\n{script}")))
        return recovered, printed.read_text().strip()

    def start(self) -> None:
        archiving = ("--archive_mode=on", f"--archive_command=sh {self.place}/pgbackrest-push.sh %p")
        command = self.words("postgres", "-k", str(self.place), "--timezone=UTC", *OPTIONS, *archiving)
        self._server = subprocess.Popen(command)
        ready = self.words("pg_isready", "-q", "-h", str(self.place), "-U", "postgres")
        assert until(lambda: not subprocess.run(ready, check=False).returncode, READY_SECONDS)

    def stop(self) -> None:
        self._server.send_signal(signal.SIGQUIT)
        self._server.wait()

    def restore(self, moment: datetime, script: str = "") -> None:
        """Go on from this moment, on a new timeline."""
        self.recover(moment, script)
        self.stop()
        shutil.rmtree(self.place / "cluster")
        (self.place / "restored").rename(self.place / "cluster")
        self.start()


@contextmanager
def lone_node(*settings: str) -> Iterator[LoneNode]:
    """A new cluster that archives its WAL, with these lines in conf.d. It has no backup yet."""
    with tempfile.TemporaryDirectory(prefix="quicksand-node-", dir="/tmp") as directory:  # TMPDIR may be closed
        node = LoneNode(place := Path(directory))
        for name in ("postgresql.conf", "pg_hba.conf", "pgbackrest.conf", "pgbackrest-push.sh"):
            shutil.copy(postgres.CONFIGURATION / name, place)
        shutil.copytree(patroni.ARCHIVE, place / "quicksand" / "archive", ignore=shutil.ignore_patterns("__pycache__"))
        (place / "conf.d").mkdir()
        node.configure(*settings)
        for path in (place, *place.rglob("*")):
            postgres.own(path)
        subprocess.run(node.words("initdb", *INITDB), check=True, stdout=subprocess.DEVNULL)
        try:
            node.start()
            yield node
        finally:
            node.stop()
