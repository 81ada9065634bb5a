"""`check` fails where the service would: on a Redis cluster, a strict CA check, or without WAL positions."""

import asyncio
import ssl
from contextlib import contextmanager

import pytest
import urllib3.connection
from pydantic import SecretStr

from chassis.cache import RedisSettings
from chassis.check import collector, database, redis
from chassis.check.findings import lines
from chassis.data import Database, DatabaseSettings, consistency
from chassis.data.database import HEARTBEAT
from chassis.schema.migrations import upgrade
from outside.certificates import Authority
from outside.collector import Collector
from outside.managed import open_directory, own_postgres, paste, run, serving
from quicksand.base.ports import HOST
from quicksand.base.waiting import until
from quicksand.runtimes.native.program import installed
from simulator.testing import free_port

# As Aurora does unless its wal_level is logical. Postgres ignores a new body of a built-in function, so it is renamed.
REFUSE = """
    ALTER FUNCTION pg_catalog.pg_current_wal_lsn RENAME TO hidden;
    CREATE FUNCTION pg_catalog.pg_current_wal_lsn() RETURNS pg_lsn LANGUAGE plpgsql AS $$ BEGIN
        RAISE object_not_in_prerequisite_state USING MESSAGE = 'wal_level must be set to ''logical''';
    END $$
"""


@contextmanager
def redis_server(*options):
    port = free_port()
    with serving(port, installed("redis-server"), "--bind", HOST, "--port", str(port), "--save", "", *options):

        def ask(*words):
            return run("redis-cli", "-h", HOST, "-p", str(port), *words, variables={}).stdout

        ask("ACL", "SETUSER", "order", "on", ">right", "~order:*", *redis.RIGHTS.split())
        yield RedisSettings(host=HOST, port=port, user="order", password=SecretStr("right"), timeout_seconds=2), ask


@pytest.mark.parametrize("slots", ["all", "none"])
async def test_a_redis_cluster_is_named(tmp_path, slots):
    cluster = ("--cluster-enabled", "yes", "--cluster-port", str(free_port()), "--dir", tmp_path)
    with redis_server(*cluster) as (settings, ask):
        if slots == "all":
            ask("CLUSTER", "ADDSLOTSRANGE", "0", "16383")
            assert until(lambda: "cluster_state:ok" in ask("CLUSTER", "INFO"), 60)
        [finding] = await redis.check("order", settings)
    assert (finding.ok, "is a Redis Cluster" in finding.sentence) == (False, True)


async def test_a_redis_without_memory_for_the_rate_limiter_is_named():
    with redis_server() as (settings, ask):
        assert (await redis.check("order", settings))[0].ok
        assert until(lambda: not ask("KEYS", "*").strip(), 60), "what the check writes expires"
        ask("CONFIG", "SET", "maxmemory", "1")
        [finding] = await redis.check("order", settings)
    assert (finding.ok, "maxmemory" in finding.sentence) == (False, True)


@pytest.mark.parametrize("signal", ["traces", "logs"])
async def test_a_ca_that_the_exporter_rejects_is_named(tmp_path, monkeypatch, signal):
    """From Python 3.13 on, urllib3 verifies strictly. Here it does so on every version."""
    usual = urllib3.connection.create_urllib3_context
    strict = {"verify_flags": ssl.VERIFY_X509_STRICT}
    monkeypatch.setattr(urllib3.connection, "create_urllib3_context", lambda **options: usual(**options | strict))
    for name in collector.OVERRIDING:
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("no_proxy", "*")
    found = {}
    for key_usage in (True, False):
        authority = Authority(tmp_path, key_usage=key_usage)
        monkeypatch.setenv("OTEL_EXPORTER_OTLP_CERTIFICATE", str(authority.file))
        with Collector(tls=authority.issue().serving()) as there:
            [found[key_usage]] = await collector.check(signal, f"https://{HOST}:{there.port}")
    assert (found[True].ok, found[False].ok) == (True, False)
    assert "key usage" in found[False].sentence


async def test_a_collectors_error_status_is_named(monkeypatch):
    monkeypatch.setenv("no_proxy", "*")
    with Collector() as there:
        [finding] = await collector.check("traces", f"http://{HOST}:{there.port}/wrong")
    assert (finding.ok, "responds with 404" in finding.sentence) == (False, True)


@pytest.fixture(scope="module")
def server():
    with open_directory() as place, own_postgres(place, "host all all samenet scram-sha-256", {}) as server:
        server.sql("CREATE ROLE admin LOGIN CREATEROLE CREATEDB PASSWORD 'admin'")
        (place / "postgres").mkdir()
        for name in ("order_app", "order_owner", "verifier"):
            (place / "postgres" / name).write_text("right\n")
        yield server


def settings(server, name, user="order_app"):
    return DatabaseSettings(hosts=f"{HOST}:{server.port}", name=name, user=user, password=SecretStr("right"))


async def repaired(server, name, check=database.check, *more, user="order_app"):
    """Paste what `check` prints, and return what it has said."""
    script = "\n".join(lines("order", await check("order", settings(server, name, user), *more)))
    paste(script, SECRETS=str(server.place), POSTGRES_ADMIN=f"postgresql://admin:admin@{HOST}:{server.port}/postgres")
    return script


async def test_other_roles_cannot_connect_to_a_services_database(server):
    server.sql("CREATE ROLE neighbour LOGIN")
    may_connect = "SELECT has_database_privilege('neighbour', 'closed', 'CONNECT')"
    await repaired(server, "closed")
    assert server.sql(may_connect) == "f"
    server.sql("GRANT CONNECT ON DATABASE closed TO PUBLIC")
    assert "every role may connect to closed" in await repaired(server, "closed")
    assert server.sql(may_connect) == "f"


async def test_a_database_of_another_owner_stays_open(server):
    server.sql("CREATE DATABASE shared OWNER admin")
    await repaired(server, "shared")
    assert "MISSING" not in await repaired(server, "shared")
    assert server.sql("SELECT has_database_privilege('public', 'shared', 'CONNECT')") == "t"


async def test_without_wal_positions_a_read_after_a_write_goes_to_the_primary(server):
    await repaired(server, "aurora")
    server.sql(REFUSE, "aurora")
    assert "does not report WAL positions (wal_level must be set" in await repaired(server, "aurora")
    said = await repaired(server, "aurora")
    assert ("MISSING" in said, "reads after a write go to the primary" in said) == (False, True)

    await asyncio.to_thread(upgrade, "order", Database(settings(server, "aurora", "order_owner")))
    ours = Database(settings(server, "aurora"))
    try:
        async with ours.command() as transaction:
            await transaction.execute(HEARTBEAT)
        assert transaction.position is not None
        assert consistency.needed(ours.token(transaction), ours.cluster.identifier) == consistency.PRIMARY_ONLY
    finally:
        await ours.close()

    await repaired(server, "aurora", database.check_reader, "postgres/verifier", user="verifier")
    observer = f"postgresql://verifier:right@{HOST}:{server.port}/aurora"
    assert run("psql", observer, "-XAtc", "SELECT pg_current_wal_lsn()", variables={}).stdout == "0/0\n"
