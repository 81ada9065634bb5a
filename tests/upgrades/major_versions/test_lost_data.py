"""Each combination of lost data among etcd and the Postgres nodes: the old data is served, or a node refuses.

Only these three components run, by the steps of `up`. The cases begin with copies of the same data.
"""

import json
import shutil
import subprocess
from base64 import b64encode
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import combinations
from pathlib import Path
from urllib.request import urlopen

import pytest

from quicksand.base.waiting import until
from quicksand.ops.doctor import components
from quicksand.runtimes.native import NativeStack, StackError, free_base, lifecycle, postgres
from quicksand.runtimes.native.plan import Plan
from quicksand.runtimes.native.program import installed
from quicksand.runtimes.native.starting import Start
from quicksand.runtimes.native.steps import run_all
from quicksand.stack import READY_SECONDS, probes

PARTS = ("etcd", "primary", "standby")
SERVERS = ("etcd", *postgres.NODES)
IDENTIFIER = "SELECT system_identifier FROM pg_control_system()"
NOTES = "SELECT string_agg(note, ' ' ORDER BY note) FROM notes"


@dataclass(frozen=True)
class Seed:
    """A copy of the three servers' data. `names` has the component of each of `PARTS`."""

    copy: Path
    names: dict[str, str]
    identifier: str

    def plant(self, stack: NativeStack, *lost: str) -> None:
        erase(stack)
        for part in {*PARTS} - {*lost}:
            copy(self.copy / self.names[part], data(stack, self.names[part]))

    def start_first(self, stack: NativeStack, part: str) -> None:
        """Start etcd and this node alone, and give the node the time to do whatever it would do."""
        node = self.names[part]
        stack.start("etcd")
        stack.launch(node)

        def decided() -> bool:
            return bool(stack.waiting(node)) or probes.http_ok(stack.ports[f"{node}-api"], "/health")

        assert until(decided, READY_SECONDS)


def data(stack: NativeStack, server: str) -> Path:
    return stack.layout.data(server) / ("data" if server == "etcd" else "cluster")


def copy(source: Path, target: Path) -> None:
    subprocess.run(["cp", "-a", source, target], check=True)


def cut_power(stack: NativeStack) -> None:
    for server in SERVERS:
        stack.lose(server)


def erase(stack: NativeStack) -> None:
    cut_power(stack)
    for parent in (*map(stack.layout.data, SERVERS), stack.layout.backups):
        for place in parent.glob("*/"):
            shutil.rmtree(place)
    for node in postgres.NODES:  # a stale reason would let `start_first` return early
        (postgres.directory(stack.layout, node) / "patroni" / "waiting").unlink(missing_ok=True)


def up(stack: NativeStack) -> None:
    steps = Start(stack.layout, stack.plan, stack.programs).steps()
    run_all((step for step in steps if step.name in {*SERVERS, "postgres"}), print)


def reset_etcd(stack: NativeStack) -> None:
    """As the runbook NoPrimary does."""
    etcdctl = [installed("etcdctl"), f"--endpoints=127.0.0.1:{stack.ports['etcd']}"]
    subprocess.run([*etcdctl, "del", "--prefix", "/service/quicksand/"], check=True)


def diagnosis(stack: NativeStack) -> list[str]:
    gone, unready = components.down_and_unready(stack)
    return [f"{one.where} {one.what}" for one in (*gone, *unready) if one.runbook == "NoPrimary"]


@pytest.fixture(scope="module")
def databases() -> Iterator[NativeStack]:
    stack = NativeStack("test-lost-data")
    stack.down(volumes=True)
    try:
        with lifecycle.locked(stack.layout):
            lifecycle.supervise(stack.layout, Plan(free_base()))
        yield stack
    finally:
        stack.down(volumes=True)


@pytest.fixture(autouse=True)
def _logs(databases: NativeStack) -> Iterator[None]:
    """Print what the nodes have logged during a test, for pytest's report of a failure."""
    logs = {log: log.stat().st_size if log.exists() else 0 for log in map(databases.layout.log, postgres.NODES)}
    yield
    for log, size in logs.items():
        print(log.name, log.read_bytes()[size:][-6000:].decode(errors="replace"), sep="\n")


@pytest.fixture(scope="module")
def seeds(databases: NativeStack, tmp_path_factory: pytest.TempPathFactory) -> dict[str, Seed]:
    """`current` is of a power failure. In `behind`, the standby was stopped before the primary's last commit."""

    def seed() -> Seed:
        names, identifier = dict(zip(PARTS, ("etcd", *databases.nodes), strict=True)), databases.sql(IDENTIFIER)
        cut_power(databases)
        place = tmp_path_factory.mktemp("seed")
        for server in SERVERS:
            copy(data(databases, server), place / server)
        return Seed(place, names, identifier)

    up(databases)
    databases.sql("CREATE TABLE notes AS SELECT 'first' AS note")
    current = seed()
    up(databases)
    databases.stop(databases.nodes[1])
    databases.sql("INSERT INTO notes VALUES ('second')")  # returns when Patroni has given up the standby
    return {"current": current, "behind": seed()}


@pytest.mark.parametrize("first", ["primary", "standby"])
@pytest.mark.parametrize("lost", [lost for count in range(4) for lost in combinations(PARTS, count)], ids="+".join)
def test_a_cluster_begins_anew_only_if_all_is_lost(databases: NativeStack, seeds, lost, first) -> None:
    (seed := seeds["current"]).plant(databases, *lost)
    seed.start_first(databases, first)
    if lost == ("primary", "standby"):
        with pytest.raises(StackError, match=f"every node has lost the data of the cluster {seed.identifier}"):
            up(databases)
        assert not databases.has_data
        reset_etcd(databases)
    up(databases)
    if {"primary", "standby"} <= {*lost}:
        assert databases.sql(IDENTIFIER) != seed.identifier
    else:
        assert (databases.sql(IDENTIFIER), databases.sql(NOTES)) == (seed.identifier, "first")


def test_without_etcd_a_standby_that_is_behind_waits_for_the_primary(databases: NativeStack, seeds) -> None:
    (seed := seeds["behind"]).plant(databases, "etcd")
    seed.start_first(databases, "standby")
    assert f"waits for {seed.names['primary']}" in databases.waiting(seed.names["standby"])
    up(databases)
    assert databases.sql(NOTES) == "first second"


def test_a_standby_that_is_behind_takes_over_only_after_a_reset_of_etcd(databases: NativeStack, seeds) -> None:
    (seed := seeds["behind"]).plant(databases, "primary")
    with pytest.raises(StackError, match=f"{seed.names['standby']} may lack its last commits"):
        up(databases)
    reset_etcd(databases)
    up(databases)
    assert databases.sql(NOTES) == "first"


def test_up_and_doctor_name_different_system_identifiers(databases: NativeStack, seeds) -> None:
    erase(databases)
    up(databases)
    other, (_, standby) = databases.sql(IDENTIFIER), databases.nodes
    databases.lose(standby)
    shutil.rmtree(data(databases, standby))
    copy((seed := seeds["current"]).copy / seed.names["primary"], data(databases, standby))

    with pytest.raises(StackError, match=f"is {seed.identifier}, and the cluster's is {other}") as refusal:
        up(databases)
    assert diagnosis(databases) == [str(refusal.value)]

    cut_power(databases)
    shutil.rmtree(data(databases, "etcd"))
    with pytest.raises(StackError, match=r"identifier is \d+, and that of postgres-. is \d+"):
        up(databases)

    cut_power(databases)
    (primary,) = {*postgres.NODES} - {standby}
    data(databases, primary).rename(data(databases, primary).with_name("other"))
    up(databases)
    assert databases.sql(NOTES) == "first"


def test_no_cluster_is_founded_beside_data_that_a_restore_has_moved_aside(databases: NativeStack, seeds) -> None:
    (seed := seeds["current"]).plant(databases, "etcd", "standby")
    live = data(databases, seed.names["primary"])
    live.rename(live.with_name("replaced"))
    with pytest.raises(StackError, match=f"{seed.names['primary']} has data in the directory replaced"):
        up(databases)
    assert not any(data(databases, node).exists() for node in postgres.NODES)

    cut_power(databases)
    live.with_name("replaced").rename(live.with_name("successor"))
    up(databases)
    assert databases.sql(NOTES) == "first"


def test_a_running_node_that_loses_its_data_and_etcd_founds_no_cluster(databases: NativeStack, seeds) -> None:
    (seed := seeds["current"]).plant(databases)
    up(databases)
    primary, standby = databases.nodes
    databases.freeze(standby)
    databases.lose(primary)
    shutil.rmtree(data(databases, standby))
    reset_etcd(databases)
    databases.resume(standby)
    assert until(lambda: f"waits for {primary}" in databases.waiting(standby), READY_SECONDS)
    up(databases)
    assert databases.sql(IDENTIFIER) == seed.identifier


def test_a_first_start_that_was_killed_before_initdb_is_repeated(databases: NativeStack) -> None:
    erase(databases)
    databases.start("etcd")
    key = b64encode(b"/service/quicksand/initialize").decode()  # Patroni writes it before initdb, without a value
    urlopen(f"http://127.0.0.1:{databases.ports['etcd']}/v3/kv/put", json.dumps({"key": key}).encode()).close()
    up(databases)
    assert databases.has_data
