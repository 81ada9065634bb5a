"""The steps of an upgrade from PostgreSQL 15 to 17, on one node without a stack."""

import json
import shutil
import signal
import subprocess
from contextlib import contextmanager
from dataclasses import replace

import pytest

from major_versions import debian13
from outside.checkout import run
from outside.lone_node import NODE, lone_node
from quicksand.base.errors import StackError
from quicksand.base.waiting import until
from quicksand.ops.backup.catalog import survey
from quicksand.ops.upgrade.postgres import Node, last_primary
from quicksand.runtimes.native import postgres, processes
from quicksand.runtimes.native.reaper import left_in, send
from quicksand.runtimes.native.temporary import INITDB

pytestmark = pytest.mark.long

DATA = """
    CREATE EXTENSION pg_trgm VERSION '1.5';
    CREATE COLLATION aged (provider = icu, locale = 'de', version = '1.0');
    CREATE TABLE names (name text COLLATE aged PRIMARY KEY);
    INSERT INTO names SELECT n FROM generate_series(1, 1000) AS n;
    CREATE TABLE heartbeat AS SELECT 7 AS timeline;
    ALTER SYSTEM SET work_mem = '7MB';
"""
FILES = "SELECT 'names'::regclass::oid, pg_relation_filenode('names_pkey')"


@pytest.fixture
def node(monkeypatch):
    debian13.require_debian12()
    monkeypatch.setattr("outside.lone_node.INITDB", (*INITDB, "--data-checksums"))  # as patroni.yml has it
    with lone_node() as node:
        node.sql('CREATE DATABASE "my app"')
        node.sql(DATA, "my app")
        node.files = node.sql(FILES, "my app").split("|")
        node.stop()  # a crash
        with debian13.installed():
            yield node


@contextmanager
def started(node, name):
    pipe = subprocess.PIPE
    command = node.archive(NODE, f"upgrade-{name}")
    with subprocess.Popen(command, stdin=pipe, stdout=pipe, stderr=subprocess.STDOUT, text=True) as process:
        yield process


def step(node, name, status=0):
    with started(node, name) as process:
        output = process.stdout.read()
        assert process.wait() == status, output
    return output


def shown(node):
    return Node(NODE, **json.loads(step(node, "show")))


def start(node, version):
    """As Patroni's bootstrap does."""
    if (successor := node.place / "successor").exists():
        successor.rename(node.place / "cluster")
    (node.place / "cluster" / "pg_hba.conf").write_text("local all postgres trust")
    programs = postgres.INSTALLED / str(version) / "bin"
    node.variables |= {"PATH": f"{programs}:/usr/bin:/bin", "PATRONI_POSTGRESQL_BIN_DIR": str(programs)}
    node.start()
    assert node.sql("SELECT count(*) FROM names", "my app") == "1000"


def test_the_new_cluster_is_ready_to_serve_and_the_old_one_comes_back(node):
    step(node, "check")
    step(node, "run")
    assert (shown(node).live, shown(node).pending, shown(node).kept) == (0, 17, 15)

    start(node, 17)
    table, index = node.sql(FILES, "my app").split("|")
    assert table == node.files[0], "a sidecar would take its database for a restored dump"
    assert index != node.files[1], "the index was not rebuilt"
    outdated = """
        SELECT name FROM pg_available_extensions WHERE installed_version <> default_version
        UNION SELECT collname FROM pg_collation WHERE collname = 'aged' AND collversion = '1.0'
    """
    assert node.sql(outdated, "my app") == ""
    settings = (
        "TABLE heartbeat; SHOW work_mem; SHOW data_checksums; SELECT count(*) FROM pg_stats WHERE attname = 'name'"
    )
    assert node.sql(f"{settings} AND tablename = 'names'", "my app").split() == ["1", "7MB", "on", "1"]

    node.ask("take")
    found = survey(node)
    old, new = found.clusters
    assert found.base(node.now()).cluster == new.id
    with pytest.raises(StackError, match=f"cluster {old.id} need PostgreSQL 15, and the nodes run 17"):
        found.base(None, old.id)
    node.stop()
    assert "first delete" in step(node, "run", status=1)

    step(node, "undo")
    start(node, 15)
    assert survey(node).base(None).cluster == old.id


def test_what_pg_upgrade_rejects_is_named_and_changes_nothing(node):
    start(node, 15)
    node.sql("CREATE TABLE callbacks (callback regproc)", "my app")
    node.stop()
    assert "public.callbacks.callback" in step(node, "check", status=1)
    assert (shown(node).live, shown(node).kept) == (15, 0)
    start(node, 15)


def test_a_pgbackrest_that_does_not_know_the_new_version_fails_the_check(node):
    run(node.place, "umount", "/usr/bin/pgbackrest")
    try:
        assert "pgBackRest cannot back up PostgreSQL 17" in step(node, "check", status=1)
    finally:
        run(node.place, "mount", "--bind", "/usr/bin/pgbackrest", "/usr/bin/pgbackrest")


@pytest.mark.parametrize("how", ["power failure", "end of the caller"])
@pytest.mark.parametrize("moment", ["cluster/postmaster.pid", "upgrading/postmaster.pid", "upgrading/base/1638?"])
def test_an_interrupted_upgrade_can_be_repeated(node, moment, how):
    step(node, "check")
    with started(node, "run") as process:
        assert until(lambda: any(node.place.glob(moment)), 120, poll_seconds=0.005)
        if how == "power failure":
            processes.kill(process.pid)
            send(left_in(node.place), signal.SIGKILL)
        else:
            process.stdin.close()
        assert process.wait() != 0
    # The command begins with `down`. That ends what is left, and removes the socket's lock, which a zombie would hold.
    send(left_in(node.place), signal.SIGTERM)
    assert until(lambda: not left_in(node.place), 60)
    (node.place / ".s.PGSQL.5432.lock").unlink(missing_ok=True)
    assert (shown(node).live, shown(node).kept) == (15, 0)

    step(node, "check")
    step(node, "run")
    start(node, 17)


def test_a_node_and_an_upgrade_exclude_each_other(node):
    for name in ("replicator", "rewinder", "patroni"):
        (node.place / name).write_text("secret")
    for name in ("start.sh", "passwords.sh"):
        shutil.copy(postgres.CONFIGURATION / name, node.place)
    node.variables |= {"SECRETS": str(node.place), "PASSWORDS": str(node.place / "passwords.yml")}
    start_sh = ("/bin/sh", str(node.place / "start.sh"))

    with subprocess.Popen(node.words(*start_sh, "head", "-n", "1"), stdin=subprocess.PIPE):  # in Patroni's place
        assert until((node.place / "passwords.yml").exists, 60)
        assert "this node runs" in step(node, "run", status=1)

    step(node, "check")
    with started(node, "run") as upgrade:
        assert until((node.place / "upgrading").exists, 60)
        assert "were made by PostgreSQL 17" in run(node.place, *node.words(*start_sh, "true"), status=1)
        assert upgrade.wait() == 0


def test_a_kill_between_the_two_moves_puts_the_old_cluster_back(node):
    step(node, "check")
    step(node, "run")
    (node.place / "successor").rename(node.place / "upgrading")
    assert (shown(node).live, shown(node).pending, shown(node).kept) == (15, 0, 0)
    start(node, 15)


def test_only_the_primary_of_the_newest_timeline_is_upgraded():
    first = Node("first", [15, 17], live=15, kept=0, pending=0, identifier=1, timeline=2, primary=True)
    second = replace(first, name="second")
    assert last_primary([first, replace(second, primary=False)]) == "first"
    assert last_primary([first, replace(second, timeline=3)]) == "second"
    for doubt in ({}, {"timeline": 3, "primary": False}, {"identifier": 2, "primary": False}):
        with pytest.raises(StackError, match="did not stop as a primary and its standby"):
            last_primary([first, replace(second, **doubt)])
