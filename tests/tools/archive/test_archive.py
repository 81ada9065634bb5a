"""Backups and recovery with a real Postgres and pgBackRest, without a stack.

The slower ones are in tests/failures/restore.
"""

import hashlib
import json
import re
import subprocess
from datetime import UTC, datetime, timedelta

import pytest

from outside.disks import small_disk
from outside.lone_node import NODE, lone_node
from quicksand.base.waiting import until
from quicksand.ops.backup.catalog import survey
from quicksand.ops.backup.nodes import RestoreLock, attached
from quicksand.stack import StackError

pytestmark = pytest.mark.slow

ROWS = "\\connect shop\nSELECT string_agg(CAST(id AS text), ',' ORDER BY id) FROM orders"


@pytest.fixture(scope="module")
def shared():
    with lone_node() as node:
        node.ask("take")
        yield node


@pytest.fixture
def node(shared):
    yield shared
    shared.configure()


def test_a_database_is_there_just_before_it_was_dropped(node):
    node.sql("CREATE DATABASE shop")
    node.sql("CREATE TABLE orders (id int); INSERT INTO orders VALUES (1)", "shop")
    node.ask("take")
    node.sql("INSERT INTO orders VALUES (2); SELECT pg_switch_wal()", "shop")
    moment = node.now()
    node.sql("DROP DATABASE shop")
    node.ask("flush")

    recovered, rows = node.recover(moment, ROWS)

    assert (rows, recovered["dropped"]) == ("1,2", [])
    assert datetime.fromisoformat(recovered["last_commit"]) < moment


def test_a_cancelled_recovery_leaves_no_server_and_no_files(node):
    running = node.place / "restoring" / "postmaster.pid"
    with attached(node, NODE, "recover") as recovery:
        print(node.request(None, "SELECT pg_sleep(600)"), file=recovery.process.stdin, flush=True)
        assert until(running.exists, 60)

    assert recovery.process.returncode == 1
    assert not [*node.place.glob("restor*/")]


def test_a_second_restore_is_rejected_until_the_first_has_ended(node):
    with RestoreLock(node):
        (node.place / "restored").mkdir()
        with pytest.raises(StackError, match="another restore of this stack is in progress"), RestoreLock(node):
            pass
        assert (node.place / "restored").exists()
    assert not (node.place / "restored").exists()
    with RestoreLock(node):
        pass


def test_a_repository_that_cannot_be_listed_is_no_empty_one(node):
    node.configure(f"repo1-path={node.place}/pgbackrest.conf")
    with pytest.raises(StackError, match=r"repository .* cannot be read: .*Not a directory"):
        survey(node)


def test_a_full_disk_is_named_and_the_failure_is_kept_until_a_backup_succeeds(node):
    with small_disk(node.repository, 1), pytest.raises(StackError, match=r"disk of the repository \S+ is full"):
        node.ask("take")
    assert (node.place / "backup.failed").exists()
    node.ask("take")
    assert not (node.place / "backup.failed").exists()


def test_a_passphrase_that_does_not_fit_is_named(node):
    node.configure("repo1-cipher-type=aes-256-cbc", "repo1-cipher-pass=wrong")
    with pytest.raises(StackError, match=r"cannot be decrypted.*repo1-cipher-pass"):
        survey(node).base(None)
    with pytest.raises(StackError, match=r"cannot be decrypted.*repo1-cipher-pass"):
        node.ask("take")


def test_backups_expire_by_age_unless_conf_d_says_otherwise(node):
    def fulls():
        return [one.row["label"] for one in survey(node).backups if one.row["kind"] == "full"]

    node.ask("take-full")
    node.ask("take-full")
    oldest, old, recent = fulls()
    backdate(node, {oldest: 9, old: 8})
    node.ask("take")
    assert fulls() == [old, recent]

    node.configure("repo1-retention-full=1")
    node.ask("take")
    assert fulls() == [recent]


def backdate(node, days):
    """Edit the ends of these backups in pgBackRest's catalog, and its checksum."""
    (file,) = node.repository.glob("backup/*/backup.info")
    text, sections = file.read_text(), {}
    for label, age in days.items():
        stop = int((datetime.now(UTC) - timedelta(days=age)).timestamp())
        text = re.sub(rf'(?m)^({label}=.*"backup-timestamp-stop":)\d+', rf"\g<1>{stop}", text)
    for section, body in re.findall(r"(?m)^\[(.*)\]\n((?:.+\n)*)", text):
        rows = (line.split("=", 1) for line in body.splitlines())
        sections.setdefault(section, {}).update({key: json.loads(value) for key, value in rows})
    before = sections["backrest"].pop("backrest-checksum")
    after = hashlib.sha1(json.dumps(sections, separators=(",", ":")).encode(), usedforsecurity=False).hexdigest()
    file.write_text(text.replace(before, after))


def test_a_node_does_not_give_its_cluster_up_for_a_recovered_one_that_is_gone():
    with lone_node() as node:
        with pytest.raises(StackError, match="the recovered cluster is gone"):
            node.ask("succeed")
        assert not (node.place / "retire").exists()


def test_a_backup_with_a_damaged_page_is_marked_and_an_earlier_one_is_restored():
    with lone_node() as node:
        for command in (("pg_ctl", "stop", "--silent"), ("pg_checksums", "--enable", "--no-sync")):
            subprocess.run(node.words(*command), check=True, stdout=subprocess.DEVNULL)
        node.stop()
        node.start()
        node.ask("take")
        path = node.sql("CREATE TABLE notes AS SELECT 'kept' AS note; CHECKPOINT; SELECT pg_relation_filepath('notes')")
        file = node.place / "cluster" / path
        file.write_bytes(file.read_bytes().replace(b"kept", b"lost"))
        node.ask("take")
        node.ask("flush")

        assert [backup.is_damaged for backup in survey(node).backups] == [False, True]
        assert node.recover(None, "TABLE notes")[1] == "kept"
