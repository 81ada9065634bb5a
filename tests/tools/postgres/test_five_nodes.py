"""Five nodes as a StatefulSet runs them: real Patroni, Postgres and pgBackRest, each node with its own repository."""

import json
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from datetime import datetime
from pathlib import Path

import pytest

from quicksand.base.checkout import PACKAGE
from quicksand.base.passwords import POSTGRES_ROLES
from quicksand.base.waiting import until
from quicksand.failover import Node
from quicksand.ops.backup import restore
from quicksand.ops.backup.nodes import run_on_node
from quicksand.runtimes.native import patroni, postgres
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.program import installed
from quicksand.runtimes.native.temporary import DIE_WITH_PARENT
from quicksand.runtimes.remote import network_faults
from quicksand.stack import probes
from simulator.testing import free_port

pytestmark = [pytest.mark.slow, pytest.mark.timeout(600)]

WAIT_SECONDS = 180
IMAGE_PATHS = r"(?<= )/(etc/quicksand|var/lib/postgresql|run/postgresql|tmp)"
STREAMING = "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND application_name LIKE 'postgres-%'"


class Pod:
    """The image's files, variables and entry point, in a directory."""

    def __init__(self, place: Path, etcd: int) -> None:
        self.place, self.port, api = place, free_port(), free_port()
        self.api, self.hold = Node(f"http://127.0.0.1:{api}"), place / "data" / "hold"
        self.python = str(patroni.interpreter(Layout.of("unit")))
        self.variables = {
            "PATH": f"{postgres.binaries()}:/usr/bin:/bin",
            "PYTHONPATH": place,
            "SECRETS": place / "secrets",
            "PASSWORDS": place / "patroni" / "30-passwords.yml",
            "PGDATA": place / "data" / "cluster",
            "POSTGRES_CLIENTS": "192.0.2.0/24, 2001:db8::/32",
            "POSTGRES_BOOTSTRAP_ON_PROMOTE": "1",
            "PATRONI_NAME": place.name,
            "PATRONI_ETCD3_HOSTS": f"127.0.0.1:{etcd}",
            "PATRONI_POSTGRESQL_BIN_DIR": postgres.binaries(),
            **{f"PATRONI_RESTAPI_{name}": f"127.0.0.1:{api}" for name in ("LISTEN", "CONNECT_ADDRESS")},
            **{f"PATRONI_POSTGRESQL_{name}": f"127.0.0.1:{self.port}" for name in ("LISTEN", "CONNECT_ADDRESS")},
            "BACKUP_NAME": "five",
            "BACKUP_METRICS": f"127.0.0.1:{free_port()}",
            "PGBACKREST_CONFIG": place / "pgbackrest.conf",
            "PGBACKREST_CONFIG_INCLUDE_PATH": place / "conf.d",
            "PGBACKREST_LOCK_PATH": place,
            "PGBACKREST_PG1_SOCKET_PATH": place,
            "PGBACKREST_PG1_PORT": self.port,
            "PGBACKREST_PG1_USER": "postgres",
            "PGBACKREST_SPOOL_PATH": place / "spool",
        }
        self._install()

    def _install(self) -> None:
        place, ignored = self.place, shutil.ignore_patterns("tests", "__pycache__")
        shutil.copytree(postgres.CONFIGURATION, place, ignore=ignored)
        shutil.copytree(patroni.ARCHIVE, place / "quicksand" / "archive", ignore=ignored)
        shutil.copy(PACKAGE / "runtimes" / "native" / "reaper.py", place)
        for name in ("data", "secrets", "patroni", "conf.d"):
            (place / name).mkdir()
        for role in (*POSTGRES_ROLES, "patroni"):
            (place / "secrets" / role).write_text(f"first-{role}")
        (place / "secrets" / "backup_conf").write_text(f"[global]\nrepo1-path={place}/repository\n")
        own = re.sub(IMAGE_PATHS, str(place), (place / "patroni.yml").read_text())
        (place / "patroni" / "10-patroni.yml").write_text(own)
        for path in (place, *place.rglob("*")):
            postgres.own(path)
        (place / "conf.d" / "backup_conf.conf").symlink_to(place / "backup_conf")

    def words(self, *command: str) -> list[str]:
        user = postgres.user()
        owner = [f"--reuid={user}", f"--regid={user}", "--clear-groups"] if user else []
        variables = (f"{name}={value}" for name, value in self.variables.items())
        return [*DIE_WITH_PARENT, *owner, "env", "--ignore-environment", "--chdir=/", *variables, *command]

    def start(self) -> None:
        reaper = (self.python, f"{self.place}/reaper.py", f"{self.place}/data")
        entry = (self.python, f"{self.place}/renew_settings.py", "-m", "patroni", f"{self.place}/patroni")
        self.process = subprocess.Popen(self.words(*reaper, "/bin/sh", f"{self.place}/start.sh", *entry))

    def stop(self) -> None:
        self.process.terminate()
        self.process.wait()

    def sql(self, query: str, connection: str = "") -> str:
        """Empty if it fails."""
        to = f"host={self.place} port={self.port} user=postgres dbname=postgres {connection}"
        words = self.words("psql", "-XqAtc", query, to)
        return subprocess.run(words, capture_output=True, text=True, check=False).stdout.strip()

    def accepts(self, role: str, password: str, database: str) -> bool:
        return self.sql("SELECT 1", f"host=127.0.0.1 user={role} password={password} dbname={database}") == "1"


class StatefulSet:
    """Has as much of a `Stack` as a restore needs. A pod cannot be stopped: it restarts, and is held."""

    name, runtime = "five", "kubernetes"

    def __init__(self, pods: list[Pod]) -> None:
        self.pods = {pod.place.name: pod for pod in pods}
        self.postgres_nodes = tuple(self.pods)

    def primary(self) -> Pod:
        """When all the others stream from it, one of them synchronously."""
        pods = self.pods.values()
        assert until(lambda: any(pod.api.leads() and pod.sql(STREAMING) == "4" for pod in pods), WAIT_SECONDS, 1)
        assert until(lambda: any(pod.api.follows_synchronously() for pod in pods), WAIT_SECONDS, 1)
        return next(pod for pod in pods if pod.api.leads())

    def sql(self, query: str, database: str) -> str:
        return self.primary().sql(query, f"dbname={database}")

    def archive(self, node: str, command: str) -> list[str]:
        return self.pods[node].words(self.pods[node].python, "-m", "quicksand.archive", command)

    def stop_node(self, node: str) -> None:
        self.pods[node].hold.touch()
        self.pods[node].stop()
        self.pods[node].start()

    def start_node(self, node: str) -> None:
        (pod := self.pods[node]).hold.unlink()
        assert until(lambda: pod.api.leads() or pod.sql("SELECT pg_is_in_recovery()") == "t", WAIT_SECONDS, 0.5)

    def reopening(self) -> Callable[[], None]:
        return self.close

    def close(self) -> None:
        """It has no services."""

    def components(self) -> list[object]:
        return []

    def control(self, *_: str) -> str:
        return "[]"


@pytest.fixture(scope="module")
def cluster() -> Iterator[StatefulSet]:
    with ExitStack() as running:
        place = Path(running.enter_context(tempfile.TemporaryDirectory(prefix="quicksand-five-", dir="/tmp")))
        postgres.own(place)  # TMPDIR may be closed to the server's user
        port, peers = free_port(), f"http://127.0.0.1:{free_port()}"
        options = {f"{name}-client-urls": f"http://127.0.0.1:{port}" for name in ("listen", "advertise")}
        options |= {"listen-peer-urls": peers, "data-dir": f"{place}/etcd", "log-level": "error"}
        words = [*DIE_WITH_PARENT, installed("etcd"), *(f"--{name}={value}" for name, value in options.items())]
        running.callback(running.enter_context(subprocess.Popen(words)).terminate)
        assert until(lambda: probes.http_ok(port, "/health"), WAIT_SECONDS)
        pods = [Pod(place / f"postgres-{number}", port) for number in range(1, 6)]
        peers = ",".join(f"{pod.place.name}={pod.variables['BACKUP_METRICS']}" for pod in pods)
        for pod in pods:
            pod.variables["POSTGRES_PEERS"] = peers
            pod.start()
            running.callback(pod.stop)
        yield StatefulSet(pods)


def failover(pod: Pod, *options: str) -> str:
    command = [sys.executable, "-m", "quicksand.failover", *options]
    variables = {"SECRETS": str(pod.place / "secrets"), "PYTHONPATH": str(PACKAGE.parent)}
    return subprocess.run(command, env=variables, stdout=subprocess.PIPE, text=True, check=True).stdout


def test_the_named_networks_may_connect_wherever_the_nodes_own_may(cluster: StatefulSet) -> None:
    query = """SELECT json_object_agg(address, rules) FROM (
        SELECT address, array_agg(concat(database, user_name, auth_method) ORDER BY line_number) AS rules
        FROM pg_hba_file_rules WHERE type = 'host' GROUP BY address) grouped"""
    rules = json.loads(cluster.primary().sql(query))
    assert rules == dict.fromkeys(("samenet", "192.0.2.0", "2001:db8::"), rules["samenet"])


def test_only_the_primary_hands_over(cluster: StatefulSet) -> None:
    old = cluster.primary()
    (standby,) = [pod for pod in cluster.pods.values() if pod.api.follows_synchronously()]
    assert "not the primary" in failover(standby, "--hand-over", "--node", standby.api.url)
    assert old.api.leads()

    failover(old, "--hand-over", "--node", old.api.url)
    assert standby.api.leads()


def test_a_new_primary_creates_an_added_services_database_and_keeps_the_other_passwords(cluster: StatefulSet) -> None:
    old = cluster.primary()
    for pod in cluster.pods.values():
        with (pod.place / "services.sql").open("a") as services:
            services.write("\\set service added\n\\set database additions\n\\ir service.sql\n")
        for role in ("added_app", "added_owner", "order_app", "order_owner"):
            (secret := pod.place / "secrets" / role).write_text("second")
            postgres.own(secret)

    failover(old, *(f"--node={pod.api.url}" for pod in cluster.pods.values()))

    assert (new := cluster.primary()) is not old
    assert until(lambda: new.sql("SELECT count(rolpassword) FROM pg_authid WHERE rolname ~ '^added_'") == "2", 60, 1)
    assert new.sql("SELECT has_database_privilege('added_app', 'additions', 'CONNECT')") == "t"
    for role in ("order_app", "order_owner"):
        assert new.accepts(role, f"first-{role}", "orders")


def test_a_reached_stack_finds_the_roles_and_counts_every_standby_as_ready(cluster: StatefulSet, monkeypatch) -> None:
    monkeypatch.setenv("POSTGRES_NODES", ",".join(cluster.pods))
    monkeypatch.setattr(network_faults, "_patroni", lambda name: cluster.pods[name].api)  # in place of DNS
    primary, stack = cluster.primary(), network_faults.ReachedStack("five")
    assert stack.nodes[0] == primary.place.name
    assert cluster.pods[stack.nodes[1]].api.follows_synchronously()
    assert until(lambda: all(map(stack.is_ready, cluster.pods)), WAIT_SECONDS)
    assert "restart" in stack.actions("postgres-5")


@pytest.mark.long
def test_a_restore_replaces_the_databases_of_nodes_that_are_held(cluster: StatefulSet) -> None:
    old = cluster.primary()
    old.sql("CREATE TABLE notes AS SELECT 'kept' AS note")
    run_on_node(cluster, old.place.name, "take")
    assert (old.place / "repository" / "backup").exists()  # as $SECRETS/backup_conf says
    moment = old.sql("SELECT clock_timestamp() FROM pg_sleep(1.1)")
    old.sql("DROP TABLE notes")

    restore.in_place(cluster, restore.Target(datetime.fromisoformat(moment)), print)

    cluster.primary()
    assert [pod.sql("TABLE notes") for pod in cluster.pods.values()] == ["kept"] * 5
