"""What goes wrong, how it must be named, and the runbook's command that repairs it."""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from dataclasses import dataclass

from quicksand.stack import Stack

Placeholders = dict[str, str]  # what stands for a runbook's words in capitals
Cause = Callable[[Stack], AbstractAsyncContextManager[Placeholders]]

RECONNECT = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'order_app'"
POLICY = "one-message"


@dataclass(frozen=True)
class Incident:
    """`named` is in the first line of `doctor`. `repair` is in one command of the runbook that this line names."""

    name: str
    cause: Cause
    alert: str
    named: str
    repair: str


def done(action: Callable[[Stack], object]) -> Cause:
    @asynccontextmanager
    async def cause(stack: Stack) -> AsyncIterator[Placeholders]:
        await asyncio.to_thread(action, stack)
        yield {"POLICY": POLICY}

    return cause


def sql(*statements: str) -> Cause:
    return done(lambda stack: [stack.sql(statement, "orders") for statement in statements])


def rabbitmqctl(*words: str) -> Cause:
    return done(lambda stack: stack.control("rabbitmq", *words))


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
        named="order: order_app may open 20 connections, and its pools need 31",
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
)
