"""Every kind of secret is replaced while orders flow, and nobody is locked out: neither a customer nor a connection."""

import asyncio
from collections import Counter
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from pathlib import Path

import pytest

from chassis.cache import Redis, RedisSettings
from chassis.data import DatabaseSettings
from chassis.data.cluster import Cluster
from chassis.data.connect import Connector, NoNodeError
from chassis.messaging.link import BrokerSettings, Link
from chassis.runtime.settings import SecretFile
from faults.clustered import clustered
from outside.rotated import BUSY, reasons
from outside.waiting import eventually
from quicksand.base.passwords import FILES
from quicksand.base.ports import HOST
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.native import NativeStack, passwords, postgres
from quicksand.stack.rotation import KINDS, rotate

ORDERS = 10
REDIS_SECONDS = 5.0  # this machine may be busy
PAUSE_SECONDS = 0.05
PER_SECOND = 4.0


@asynccontextmanager
async def connecting(stack: NativeStack) -> AsyncIterator[Counter[str]]:
    """Inside, somebody opens one connection after the other to each server, as the order service. None is refused."""
    own, opened = passwords.directory(stack.layout, "order"), Counter[str]()
    database, broker, redis = (SecretFile(own / f"{name}_password") for name in ("database", "broker", "redis"))

    async def to_postgres() -> None:
        hosts = postgres.hosts(stack.plan)
        settings = DatabaseSettings(hosts=hosts, name="orders", user="order_app", password=database)
        connector = Connector(settings, "primary", Cluster())
        while True:
            with suppress(NoNodeError):  # it was too busy to answer in time
                await (await connector.connect()).close()
                opened["postgres"] += 1
            await asyncio.sleep(PAUSE_SECONDS)

    async def to_rabbitmq() -> None:
        settings = BrokerSettings(host=HOST, port=stack.ports["rabbitmq"], user="order", password=broker)
        while True:
            with suppress(TimeoutError):  # likewise
                await (await Link.opened(settings, "orders", "publish")).close()
                opened["rabbitmq"] += 1
            await asyncio.sleep(PAUSE_SECONDS)

    async def to_redis() -> None:
        address = {"host": HOST, "port": stack.ports["redis"], "timeout_seconds": REDIS_SECONDS}
        settings = RedisSettings.model_validate(address | {"user": "order", "password": redis})
        while True:
            client = Redis(settings)
            await client.call(lambda redis: redis.ping())
            await client.close()
            opened["redis"] += 1
            await asyncio.sleep(PAUSE_SECONDS)

    async with asyncio.TaskGroup() as group:
        tasks = [group.create_task(each) for each in (to_postgres(), to_rabbitmq(), to_redis())]
        yield opened
        for task in tasks:
            task.cancel()


@pytest.mark.long
async def test_secrets_are_replaced_while_orders_flow_and_nobody_is_locked_out(tmp_path: Path) -> None:
    async with clustered("-rotation", tmp_path / "told.jsonl", "rotation") as system:
        stack, services = system.stack, system.services()
        before = {user: stack.secret(user) for user in FILES}
        system.per_second = PER_SECOND
        refused = reasons(system.shop)
        for statement in ("ALTER SYSTEM SET log_statement = 'ddl'", "SELECT pg_reload_conf()"):
            await asyncio.to_thread(stack.sql, statement)

        async with system.under_load():
            await system.ordered(ORDERS)
            async with connecting(stack) as opened:
                await asyncio.to_thread(rotate, stack, KINDS)
                system.shop.tokens = Tokens.load(stack.name)
                known = opened.copy()
                await eventually(lambda: asyncio.sleep(0, opened - known), lambda more: len(more) == len(known))
            await system.ordered(ORDERS)
            print(f"{len(system.load.accepted)} orders, {sum(opened.values())} connections, refused: {refused}")
            assert set(system.load.answers) <= {202, 503}
            await asyncio.to_thread(stack.sql, "CREATE TEMPORARY TABLE audited ()")
            logged = stack.layout.log(stack.primary).read_text()
            assert ("audited" in logged, stack.secret("order_app") in logged) == (True, False)
            assert refused.keys() <= BUSY
            assert system.services() == services

            # The servers start with the new passwords, too, and so does whoever hands over the lead.
            await asyncio.to_thread(stack.restart, "rabbitmq")
            await asyncio.to_thread(stack.restart, "redis")
            await asyncio.to_thread(stack.failover)
            await system.ordered(ORDERS)

        assert not before.items() & {user: stack.secret(user) for user in FILES}.items()
        await system.verified()
