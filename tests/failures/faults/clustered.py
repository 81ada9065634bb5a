"""A stack of a test's own whose Postgres nodes are under Patroni, and what its clients see of a failover."""

import asyncio
import os
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from pathlib import Path

import aiohttp

from chassis.data import DatabaseSettings
from chassis.data.database import Database
from chassis.runtime.settings import SecretFile
from faults.conftest import SETTINGS
from faults.load import Load
from faults.system import SKUS, STOCKED
from faults.verdict import verify
from outside.recording import RecordingShop
from outside.waiting import eventually
from quicksand.clients.history import record_fault
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.native import NativeStack, free_base, passwords, postgres
from quicksand.stack import Settings
from shop.history.client_record import read

PER_SECOND = 10.0
REST_SECONDS = 120.0
PAUSE_SECONDS = 0.02


@dataclass
class Clustered:
    """The stack, orders at a steady rate, and a writer that measures for how long nobody could write."""

    stack: NativeStack
    shop: RecordingShop
    load: Load
    told: Path
    per_second: float = PER_SECOND
    longest_gap_seconds: float = 0.0

    def services(self) -> dict[str, int]:
        """The process of each instance: a restart would show."""
        return {name: self.stack.pid(name) for service in SETTINGS for name in self.stack.plan.instances(service)}

    @asynccontextmanager
    async def under_load(self) -> AsyncIterator[None]:
        """Inside, orders flow. At the end everybody who asked has an answer."""
        database = Database(_as_order_service(self.stack))
        async with asyncio.TaskGroup() as group:
            group.create_task(self.load.run(10**6, self.per_second))
            watching = [loop.run() for loop in database.watch.loops]
            writing = [group.create_task(each) for each in (self._write(database), *watching)]
            yield
            self.load.stop()
            for task in writing:
                task.cancel()
        await database.close()

    async def ordered(self, more: int) -> None:
        """Wait until so many more orders have been accepted."""
        wanted = len(self.load.accepted) + more
        await eventually(self._accepted, lambda accepted: accepted >= wanted)

    async def _accepted(self) -> int:
        return len(self.load.accepted)

    async def verified(self) -> None:
        """Everything that was promised is kept: every invariant holds, nothing is parked."""
        verdict = await verify(self.stack.name, self.told, wait_seconds=REST_SECONDS)
        print(f"no commit for {self.longest_gap_seconds:.1f} s; answers: {dict(self.load.answers)}")
        assert verdict.ok, f"verify is red\n{verdict}"
        placed = read(self.told).placed
        accepted = {told.key for told in placed if told.accepted}
        assert {told.key for told in placed} == accepted, "a customer gave up"
        assert verdict.counts("terminal")["accepted"] == len(accepted)

    async def _write(self, database: Database) -> None:
        """Commit one row after the other, as the order service's own role."""
        last = time.monotonic()
        while True:
            if await database.writable():
                now = time.monotonic()
                self.longest_gap_seconds, last = max(self.longest_gap_seconds, now - last), now
            await asyncio.sleep(PAUSE_SECONDS)


@asynccontextmanager
async def clustered(
    name: str,
    told: Path,
    seed: str,
    *,
    settings: Settings = SETTINGS,
    replicas: int = 1,
    skus: tuple[str, ...] = SKUS,
) -> AsyncIterator[Clustered]:
    """Up, with products on the shelf; gone at the end."""
    stack = NativeStack(os.environ.get("FAULTS_STACK", "faults") + name, base_port=free_base())
    try:
        await asyncio.to_thread(stack.up, settings=settings, replicas=replicas)
        async with aiohttp.ClientSession(connector=aiohttp.TCPConnector(limit=500)) as session:
            shop = RecordingShop(session, stack.url("edge"), Tokens.load(stack.name))
            shop.told = told
            record_fault(told, name)
            for sku in skus:
                await shop.stock_up(STOCKED, sku=sku)
            yield Clustered(stack, shop, Load(shop, told, skus, seed), told)
    finally:
        await asyncio.to_thread(stack.down, volumes=True)


def _as_order_service(stack: NativeStack) -> DatabaseSettings:
    password = SecretFile(passwords.directory(stack.layout, "order") / "database_password")
    return DatabaseSettings(hosts=postgres.hosts(stack.plan), name="orders", user="order_app", password=password)
