"""Recovery and S3 on a Postgres node without a stack. The quicker ones are in tests/tools/archive/test_archive.py."""

import json
import shutil
import subprocess
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta

import pytest

from outside.lone_node import NODE, lone_node
from quicksand.ops.backup.catalog import survey
from quicksand.ops.backup.nodes import attached
from quicksand.ops.backup.restore import FORGET_MARKER, RECORD_LOST_TIME
from quicksand.stack import StackError
from restore.bucket import lines, put

ROWS = "\\connect shop\nSELECT id FROM orders"


@pytest.fixture(scope="module")
def node():
    with lone_node() as node:
        node.ask("take")
        yield node


@pytest.fixture(scope="module")
def in_s3(s3):
    with lone_node(*lines(s3)) as node:
        node.ask("take")
        yield node


def test_a_database_is_there_if_nothing_was_committed_between_the_backup_and_its_drop(node):
    node.sql("CREATE DATABASE shop")
    node.sql("CREATE TABLE orders (id int); INSERT INTO orders VALUES (3)", "shop")
    node.ask("take")
    moment = node.now()
    node.sql("DROP DATABASE shop")
    node.ask("flush")

    assert node.recover(moment, ROWS)[1] == "3"


def test_the_range_ends_with_the_archived_wal_and_a_later_time_is_rejected(node):
    before = node.now()
    node.ask("flush")
    (cluster,) = survey(node).clusters
    assert before - timedelta(seconds=1) < cluster.archived <= datetime.now(UTC)

    with pytest.raises(StackError, match=f"no commit after that time .*--to latest --cluster {cluster.id}$"):
        node.recover(datetime.now(UTC))


def test_unreadable_wal_is_not_taken_for_its_end(node):
    node.ask("flush")
    node.ask("flush")
    last = max(node.repository.glob("archive/*/*/*/*.zst"))
    content = last.read_bytes()
    last.write_bytes(b"damaged")
    try:
        with pytest.raises(StackError, match=f"the archived WAL cannot be read: .*{last.name[:24]}"):
            node.recover(None)
    finally:
        last.write_bytes(content)


def test_latest_says_that_it_ends_in_the_middle_of_a_drop(node):
    node.sql("CREATE DATABASE half; UPDATE pg_database SET datconnlimit = -2 WHERE datname = 'half'")  # its first step
    node.ask("flush")
    assert node.recover(None)[0]["dropped"] == ["half"]


@pytest.mark.parametrize("store", ["local", "s3"])
def test_a_backup_that_a_restore_has_undone_is_not_the_base_for_a_later_time(store, s3):
    with lone_node(*lines(s3 | {"repo1-path": "/undone"} if store == "s3" else {})) as node:
        node.sql("CREATE DATABASE shop")
        node.sql("CREATE TABLE orders (id int); INSERT INTO orders VALUES (1)", "shop")
        node.ask("take")
        moment = node.now()
        node.sql("UPDATE orders SET id = 2", "shop")
        node.ask("take")
        undone = node.now()
        node.ask("flush")
        node.restore(moment)
        node.sql("UPDATE orders SET id = id + 10", "shop")
        later = node.now()
        node.ask("flush")

        assert [node.recover(at, ROWS)[1] for at in (later, None, undone)] == ["11", "11", "2"]


def test_the_wal_that_a_restore_writes_is_archived():
    with lone_node() as node:
        node.sql("CREATE DATABASE shop")
        node.sql("CREATE TABLE orders (id int)", "shop")
        node.ask("take")
        moment = node.now()
        node.ask("flush")
        node.restore(moment, "\\connect shop\n" + 3 * "INSERT INTO orders VALUES (1); SELECT pg_switch_wal();")
        node.sql("INSERT INTO orders VALUES (2)", "shop")
        node.ask("flush")

        assert node.recover(None, ROWS)[1].split() == ["1", "1", "1", "2"]


def test_a_restore_records_the_time_that_it_discards():
    with lone_node() as node:
        node.sql("CREATE DATABASE shop")
        node.sql("CREATE TABLE heartbeat AS SELECT now() - interval '1 day' AS at", "shop")
        node.ask("take")
        kept = node.now()
        node.sql("CREATE TABLE orders (id int)", "shop")
        moment = node.now()
        node.sql("INSERT INTO orders VALUES (1)", "shop")
        lost = node.now()
        node.ask("flush")
        node.restore(moment, FORGET_MARKER.format(forget=RECORD_LOST_TIME, ours="shop"))

        is_lost = "SELECT CAST(current_setting('quicksand.lost_time') AS tstzmultirange) @> timestamptz '{}'"
        assert [node.sql(is_lost.format(at), "shop") for at in (kept, lost, node.now())] == ["f", "t", "f"]


def test_an_abandoned_restore_is_undone_unless_the_node_was_stopped_to_copy_the_leader():
    with lone_node() as node:
        node.ask("retire")
        node.ask("stay")
        assert not (node.place / "retire").exists()

        node.ask("retire")
        node.stop()
        node.ask("stay")
        assert (node.place / "retire").exists()


def test_a_restore_needs_room_for_each_node_on_the_disk(node):
    asked = json.loads(node.request(None, "")) | {"copies": 2}
    asked["backup"]["database_bytes"] = int(0.6 * shutil.disk_usage(node.place).free)
    with pytest.raises(StackError, match=r"a restore needs .* make room"), attached(node, NODE, "recover") as recovery:
        recovery.response(json.dumps(asked))


def test_of_two_first_backups_at_once_only_one_is_full():
    with lone_node() as node, ThreadPoolExecutor() as pool:
        list(pool.map(node.ask, ["take", "take"]))

        assert [backup.row["kind"] for backup in survey(node).backups] == ["full", "diff"]


@pytest.mark.parametrize("store", ["local", "s3"])
def test_backups_go_on_after_a_full_one_was_interrupted(store, s3):
    with lone_node(*lines(s3 | {"repo1-path": "/interrupted"} if store == "s3" else {})) as node:
        node.ask("take")
        (first,) = survey(node).backups
        partial = f"backup/{first.row['stanza']}/{node.now():%Y%m%d-%H%M%S}F/pg_data/PG_VERSION"
        if store == "s3":
            put(s3, f"interrupted/{partial}", b"15")
        else:
            subprocess.run(node.words("install", "-D", "/dev/null", str(node.repository / partial)), check=True)

        node.ask("take")
        node.ask("take")

        assert [backup.row["kind"] for backup in survey(node).backups][::2] == ["full", "diff"]


@pytest.mark.parametrize(
    ("option", "value", "cause"),
    [
        ("repo1-s3-key-secret", "wrong", "403.*SignatureDoesNotMatch"),
        ("repo1-s3-key", "wrong", "403.*InvalidAccessKeyId"),
        ("repo1-s3-bucket", "wrong", "404.*NoSuchBucket"),
        ("repo1-storage-ca-file", "/etc/ssl/certs/ca-certificates.crt", "certificate"),
        ("repo1-cipher-pass", "wrong", "cannot be decrypted.*repo1-cipher-pass"),
    ],
)
def test_a_wrong_setting_is_named(in_s3, s3, option, value, cause):
    in_s3.configure(*lines(s3 | {option: value}), "io-timeout=3")  # pgBackRest retries a connection for so long
    for command in (lambda: survey(in_s3).base(None), lambda: in_s3.ask("take")):
        with pytest.raises(StackError, match=cause) as raised:
            command()
        assert str(raised.value).isprintable()
