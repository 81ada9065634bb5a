"""Postgres under Patroni and as a plain pair: one fact in one place, and never the one's databases under the other."""

import os
import re
import subprocess
from dataclasses import replace
from pathlib import Path

import pytest

from quicksand.base.passwords import POSTGRES_ROLES
from quicksand.runtimes.native import components, pair, patroni, postgres
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.plan import Plan
from quicksand.runtimes.native.postgres import CONFIGURATION
from quicksand.stack import StackError

KINDS = ("owner", "app")  # of a service's roles: service.sql
PATRONI_SETS = (
    "wal_level",
    "wal_log_hints",
    "hot_standby",
    "max_connections",
    "max_prepared_transactions",
    "max_wal_senders",
    "max_replication_slots",
    "wal_keep_size",
)


def test_patroni_gives_the_server_what_postgresql_conf_says() -> None:
    """These it takes from its own configuration only, whatever the file says."""
    said = dict(re.findall(r"^(\w+) = (\S+)", (CONFIGURATION / "postgresql.conf").read_text(), re.MULTILINE))
    given = dict(re.findall(r"^ {8}(\w+): (\S+)", (CONFIGURATION / "patroni.yml").read_text(), re.MULTILINE))
    assert given == {name: said[name] for name in PATRONI_SETS}


def test_every_role_has_a_password_and_every_password_a_role() -> None:
    own, each = ((CONFIGURATION / name).read_text() for name in ("bootstrap.sql", "services.sql"))
    of_services = {
        f"{name}_{kind}" for name in re.findall(r"^.set service (\w+)$", each, re.MULTILINE) for kind in KINDS
    }
    for found in (
        re.findall(r'head -n 1 "\$SECRETS/(\w+)"', own),
        re.findall(r"^ALTER ROLE (\w+) PASSWORD", own, re.MULTILINE),
    ):
        assert set(found) | of_services == set(POSTGRES_ROLES)


def test_a_node_is_told_its_own_place_and_no_password() -> None:
    plan, layout = Plan(base_port=9000), Layout.of("unit")
    first, second = (patroni.environment(layout, plan, node) for node in postgres.NODES)
    assert first["PATRONI_POSTGRESQL_CONNECT_ADDRESS"] == "127.0.0.1:9004"
    assert second["PATRONI_RESTAPI_CONNECT_ADDRESS"] == "127.0.0.1:9051"
    shared = {"POSTGRES_PEERS", "PATRONI_ETCD3_HOSTS", BINARIES, "BACKUP_NAME", "PGBACKREST_PG1_USER"}
    assert {name for name in first if first[name] == second[name]} == shared
    assert [name for name in first if "PASSWORD" in name] == ["PASSWORDS"]  # the file that has them


BINARIES = "PATRONI_POSTGRESQL_BIN_DIR"


@pytest.mark.parametrize("under_patroni", [True, False])
def test_databases_of_the_other_kind_are_refused_in_one_sentence(layout: Layout, under_patroni: bool) -> None:  # noqa: FBT001  a parameter of the test
    wanted = Plan(patroni=under_patroni)
    other = postgres.nodes(replace(wanted, patroni=not under_patroni))[0]
    postgres.cluster(layout, other).mkdir(parents=True)
    layout.root.parent.chmod(0o755)
    with pytest.raises(StackError, match=f"were made .*{other} and .*quicksand down --volumes --stack unit"):
        components._check_postgres_mode(layout, wanted)


def test_a_plain_pair_gets_no_empty_primary_beside_a_replica_with_data(layout: Layout) -> None:
    (replica := postgres.cluster(layout, postgres.REPLICA)).mkdir(parents=True)
    (replica / "standby.signal").touch()
    with pytest.raises(StackError, match="the primary's data is gone"):
        pair.initialise(layout)


def test_the_leader_stops_after_its_standby_and_etcd_last(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(postgres, "_is_primary", lambda _, node: node == "postgres-2")
    known = ["edge", "order", "room", "rabbitmq", "etcd", "postgres-1", "postgres-2"]
    gone: set[str] = set()
    stopped = []
    for names in components.stages(Plan(), known, kept=True):
        stopped.append(names - gone)
        gone |= names
    assert stopped == [{"room"}, {"edge", "order"}, {"rabbitmq", "postgres-1"}, {"postgres-2"}, {"etcd"}]
    assert components.stages(Plan(), known, kept=False) == [{"postgres-1"}, {"postgres-2"}]


def test_an_unknown_leader_is_said(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(postgres, "_is_primary", lambda *_: False)
    assert postgres.primary_first(Plan()) == postgres.NODES
    assert postgres.primary(Plan(patroni=False)) == postgres.PRIMARY
    with pytest.raises(StackError, match="no Postgres node is the primary"):
        postgres.primary(Plan())


@pytest.fixture
def versions(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A machine with PostgreSQL 15 and 17."""
    for version in ("15", "17"):
        (tmp_path / "installed" / version / "bin").mkdir(parents=True)
        (tmp_path / "installed" / version / "bin" / "postgres").touch()
    monkeypatch.setattr(postgres, "INSTALLED", tmp_path / "installed")
    return tmp_path / "installed"


def test_databases_are_opened_by_the_version_that_made_them_and_refused_without_it(
    layout: Layout, versions: Path
) -> None:
    assert postgres.binaries(layout) == versions / "17" / "bin"
    made = postgres.cluster(layout, "postgres-2") / "PG_VERSION"
    made.parent.mkdir(parents=True)
    made.write_text("15\n")
    assert postgres.binaries(layout) == versions / "15" / "bin"
    made.write_text("18\n")
    with pytest.raises(StackError, match=r"made by PostgreSQL 18, and this machine has 17: install postgresql-18, or"):
        postgres.binaries(layout)


def test_a_node_does_not_touch_the_files_of_another_version(tmp_path: Path) -> None:
    """As in a container whose image was changed."""
    programs = postgres.binaries()
    for secret in ("replicator", "rewinder", "patroni"):
        (tmp_path / secret).write_text("secret")
    places = {"SECRETS": tmp_path, "PASSWORDS": tmp_path / "passwords.yml", "PGDATA": tmp_path}
    variables = {name: str(place) for name, place in places.items()} | {BINARIES: str(programs)}
    command = ["/bin/sh", str(CONFIGURATION / "start.sh"), "echo", "started"]

    def start() -> subprocess.CompletedProcess[str]:
        environment = {"PATH": os.environ["PATH"], **variables}
        return subprocess.run(command, env=environment, capture_output=True, text=True, check=False)

    assert "started" in start().stdout
    (tmp_path / "PG_VERSION").write_text(f"{programs.parent.name}\n")
    assert "started" in start().stdout
    (tmp_path / "PG_VERSION").write_text("99\n")
    done = start()
    assert (done.returncode, done.stdout) == (1, "")
    assert "were made by PostgreSQL 99, and this is " in done.stderr
