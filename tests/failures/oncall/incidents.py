"""What goes wrong, how it must be named, and the runbook's command that repairs it."""

import asyncio
import shutil
import subprocess
import time
from collections.abc import AsyncIterator, Callable
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from dataclasses import dataclass, replace
from pathlib import Path
from tempfile import TemporaryDirectory

import asyncpg
import pytest

from outside import etcd
from outside.certificates import Authority
from quicksand.base.ports import HOST
from quicksand.base.waiting import until
from quicksand.clients.prometheus import Prometheus
from quicksand.runtimes.native import NativeStack, components
from quicksand.runtimes.native.supervisor import render

Placeholders = dict[str, str]  # what stands for a runbook's words in capitals
Cause = Callable[[NativeStack], AbstractAsyncContextManager[Placeholders]]

RECONNECT = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'order_app'"
MIB = 2**20
POLICY = "one-message"
INDEX = "CREATE INDEX orders_of_customer ON orders (customer, id DESC)"


@dataclass(frozen=True)
class Incident:
    """`named` is in the first line of `doctor`. `repair` selects commands of the runbook that this line names.

    `manual` is a step before them that the runbook describes in words.
    """

    name: str
    cause: Cause
    alert: str
    named: str
    repair: str
    manual: Callable[[NativeStack], object] = lambda _: None


def done(action: Callable[[NativeStack], object]) -> Cause:
    @asynccontextmanager
    async def cause(stack: NativeStack) -> AsyncIterator[Placeholders]:
        await asyncio.to_thread(action, stack)
        yield {"POLICY": POLICY, "STATEMENT": INDEX}

    return cause


def sql(*statements: str) -> Cause:
    return done(lambda stack: [stack.sql(statement, "orders") for statement in statements])


def rabbitmqctl(*words: str) -> Cause:
    return done(lambda stack: stack.control("rabbitmq", *words))


@asynccontextmanager
async def forgotten_lock(stack: NativeStack) -> AsyncIterator[Placeholders]:
    settings = {"application_name": "forgotten", "idle_in_transaction_session_timeout": "0", "lock_timeout": "0"}
    connection = await asyncpg.connect(stack.dsn("payment_owner", "payments"), server_settings=settings)
    try:
        await connection.execute("BEGIN; LOCK TABLE outbox_blocked IN ACCESS EXCLUSIVE MODE")
        yield {"PID": str(connection.get_server_pid())}
    finally:
        connection.terminate()


def restart_with(stack: NativeStack, name: str, **variables: str) -> None:
    """Adds variables to a component, in its supervisor's file. The next `up` removes them."""
    programs = components.supervised(stack.layout, stack.plan)
    programs[name] = replace(programs[name], environment={**programs[name].environment, **variables})
    stack.supervisor.config.write_text(render(stack.layout, programs.values()))
    stack.supervisor.renew(stack.supervisor.read().changed)
    stack.start(name)


@asynccontextmanager
async def odd_replica(stack: NativeStack) -> AsyncIterator[Placeholders]:
    """Somebody has tried a setting on one replica, in its supervisor's file, and has forgotten it."""

    try:
        await asyncio.to_thread(stack.up, replicas=2)
        await asyncio.to_thread(restart_with, stack, "payment-2", QS_EFFECT_CONCURRENCY="2")
        yield {"OPTIONS": "--replicas 2"}
    finally:
        await asyncio.to_thread(stack.up)


def install_certificate(stack: NativeStack, last_day: int = 90) -> Path:
    with TemporaryDirectory() as directory:
        issued = Authority(Path(directory)).issue(days=(-90, last_day))
        return Path(shutil.copy(issued.both, stack.layout.config / "certificate.pem"))


@asynccontextmanager
async def expired_certificate(stack: NativeStack) -> AsyncIterator[Placeholders]:
    """The native runtime has no option for HTTPS, so its edge gets the variables that it has in containers."""
    bind, file = f"{HOST}:{stack.plan.ports['loadtest']}", install_certificate(stack, last_day=-1)
    try:
        await asyncio.to_thread(restart_with, stack, "edge", EDGE_TLS_BIND=bind, EDGE_CERTIFICATE=str(file))
        yield {}
    finally:
        await asyncio.to_thread(restart_with, stack, "edge")


def mount_samples(stack: NativeStack, options: str) -> None:
    subprocess.run(
        ["mount", "-t", "tmpfs", "-o", options, "small", stack.layout.data("prometheus") / "tsdb"], check=True
    )


@asynccontextmanager
async def full_prometheus(stack: NativeStack) -> AsyncIterator[Placeholders]:
    """Prometheus has a volume of its own, as on Kubernetes, and another file fills it."""
    volume, prometheus = stack.layout.data("prometheus") / "tsdb", Prometheus(stack.url("prometheus"))

    def fill() -> None:
        stack.start("prometheus")
        # The volume is new. With the primary's samples alone, the standby would seem to be missing.
        scraped = "min(count_over_time(up[2m])) > 1 and sum(patroni_sync_standby) > 0"
        assert until(lambda: prometheus.at(scraped, time.time()), 180)
        with pytest.raises(OSError, match="No space left"):
            (volume / "ballast").write_bytes(bytes(32 * MIB))

    await asyncio.to_thread(stack.stop, "prometheus")
    mount_samples(stack, "size=32m")
    try:
        await asyncio.to_thread(fill)
        yield {}
    finally:
        await asyncio.to_thread(stack.stop, "prometheus")
        await asyncio.to_thread(subprocess.run, ["umount", volume], check=True)
        await asyncio.to_thread(stack.start, "prometheus")


@asynccontextmanager
async def full_etcd(stack: NativeStack) -> AsyncIterator[Placeholders]:
    """Another client rewrites a key until its revisions have used up a small quota."""

    def fill() -> None:
        restart_with(stack, "etcd", ETCD_QUOTA_BACKEND_BYTES=str(16 * MIB))
        etcd.fill(stack.plan.ports["etcd"])

    try:
        await asyncio.to_thread(fill)
        yield {}
        await asyncio.to_thread(stack.failover)  # which needs writes to etcd
    finally:
        await asyncio.to_thread(restart_with, stack, "etcd")


# Neighbours have different alerts, so that none waits for the end of the one before.
INCIDENTS = (
    Incident(
        "right-revoked",
        sql("REVOKE UPDATE ON stock FROM order_app"),
        alert="SystemicFault",
        named="order: order_app lacks UPDATE on stock",
        repair="GRANT",
    ),
    Incident(
        "operator-policy",
        rabbitmqctl("set_operator_policy", "--vhost", "orders", POLICY, r"^payment\.p00$", '{"max-length": 1}'),
        alert="BrokerDrift",
        named=f"rabbitmq: unexpected operator policy {POLICY} on queue payment.p00",
        repair="clear_operator_policy",
    ),
    Incident(
        "connection-limit",
        sql("ALTER ROLE order_app CONNECTION LIMIT 20"),
        alert="ConnectionLimitLow",
        named="order: order_app may open 20 connections, and its pools need 34",
        repair="ALTER ROLE",
    ),
    Incident(
        "etcd-stopped",
        done(lambda stack: stack.stop("etcd")),
        alert="EtcdAway",
        named="etcd: is stopped",
        repair="start etcd",
    ),
    Incident(
        "read-only",
        sql("ALTER DATABASE orders SET default_transaction_read_only = on", RECONNECT),
        alert="SystemicFault",
        named="order: its database is read-only",
        repair="RESET",
    ),
    Incident(
        "disk-full",
        rabbitmqctl("set_disk_free_limit", "1000000GB"),
        alert="BrokerAlarm",
        named="rabbitmq: takes no messages, because its disk is full",
        repair="set_disk_free_limit",
    ),
    Incident(
        "forgotten-lock",
        forgotten_lock,
        alert="BackendWithoutServer",
        named="(payment_owner, forgotten) holds a lock",
        repair="pg_terminate_backend",
    ),
    Incident(
        "vhost-limit",
        rabbitmqctl("set_vhost_limits", "--vhost", "orders", '{"max-connections": 1}'),
        alert="BrokerDrift",
        named="rabbitmq: unexpected limit max-connections = 1 in vhost orders",
        repair="clear_vhost_limits",
    ),
    Incident(
        "password-expired",
        sql("ALTER ROLE order_app VALID UNTIL '2020-01-01'", RECONNECT),
        alert="SystemicFault",
        named="order: its database role order_app is gone, has expired",
        repair="VALID UNTIL",
    ),
    Incident(
        "redis-stopped",
        done(lambda stack: stack.stop("redis")),
        alert="RedisAway",
        named="redis: is stopped",
        repair="start redis",
    ),
    Incident(
        "index-dropped",
        sql("DROP INDEX orders_of_customer"),
        alert="IndexMissing",
        named=f"order: its database lacks the index orders_of_customer: {INDEX}",
        repair="STATEMENT",
    ),
    Incident(
        "certificate-expired",
        expired_certificate,
        alert="CertificateExpiring",
        named="edge: its certificate has expired",
        repair="restart edge",
        manual=install_certificate,
    ),
    Incident(
        "prometheus-full",
        full_prometheus,
        alert="PrometheusNotIngestingSamples",
        named="prometheus: cannot write to its disk",
        repair="restart prometheus",
        manual=lambda stack: mount_samples(stack, "remount,size=256m"),
    ),
    Incident(
        "etcd-full",
        full_etcd,
        alert="EtcdSpaceLow",
        named="etcd: is out of space",
        repair="admin etcd",
    ),
    Incident(
        "odd-replica",
        odd_replica,
        alert="SettingsDiffer",
        named="payment: its instances differ: QS_EFFECT_CONCURRENCY is 32 in payment, 2 in payment-2",
        repair="quicksand up",
    ),
)
