"""The system under attack: its stack, its outside world, and the rest to which it must come."""

import asyncio
from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager
from functools import partial
from pathlib import Path

import aiohttp

from faults.byhand import ByHand
from faults.load import TOKENS, Load
from faults.verdict import Verdict, verify
from outside.books import Books
from outside.provider import Provider
from outside.recording import RecordingShop
from quicksand.base.ports import HOST, split_instance
from quicksand.base.services import SERVICES
from quicksand.clients.history import record_fault
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.native import NativeStack, rabbitmq
from quicksand.topology.management import Management
from shop.history.client_record import read

REST_SECONDS = 90.0
# Where rest is required, the wait only guards against a hang. While the disk is slow, a backlog drains at one order a
# second, because the simulators flush each call, and this stack's calls time out after 0.5 s.
HANG_SECONDS = 600.0
SKUS = tuple(f"ticket-{number}" for number in range(8))
STOCKED = MANY = 1_000_000


class System:
    """One stack with two replicas of each service."""

    def __init__(self, stack: NativeStack, session: aiohttp.ClientSession, books: Books, per_second: float) -> None:
        self.stack = stack
        self.session = session
        self.books = books
        self.per_second = per_second
        self.shop = RecordingShop(session, stack.url("edge"), Tokens.load(stack.name))
        self.provider = Provider(session, stack.url("provider"))
        self.broker = Management(stack.url("rabbitmq"), "topology", stack.secret("topology"))
        self._told = Path()
        self.seed = ""
        self.at_rest = False

    @property
    def told(self) -> Path:
        """The record of what clients were told in this test."""
        return self._told

    def recorded(self, file: Path, name: str) -> None:
        """A test of this name begins, with a record of its own. It is about a fault, which may explain a good deal."""
        self._told = self.shop.told = file
        record_fault(file, name)

    def undisturbed(self) -> None:
        """This test breaks nothing that the outside world's logs would not show: no copy of a mail is explained."""
        lines = [line for line in self._told.read_text().splitlines(keepends=True) if '"fault"' not in line]
        self._told.write_text("".join(lines))

    def replicas(self, service: str) -> list[str]:
        """Its instances."""
        return self.stack.plan.instances(service)

    @property
    def everything(self) -> list[str]:
        """Every instance of every service."""
        return [name for service in SERVICES for name in self.replicas(service)]

    def load(self, *, skus: tuple[str, ...] = SKUS, named: str = "") -> Load:
        """A stream of orders, to be run; the same one for the same seed."""
        return Load(self.shop, self.told, skus, self.seed + named)

    async def placed(self, orders: int, *, tokens: Mapping[str, int] = TOKENS) -> Load:
        """So many orders at a third of the capacity, every one of them accepted in the end."""
        load = self.load()
        await load.run(orders, self.per_second, tokens)
        assert len(load.accepted) == orders, f"{orders - len(load.accepted)} customers gave up: {load.answers}"
        return load

    @asynccontextmanager
    async def ordering(self, least: int, *, tokens: Mapping[str, int] = TOKENS) -> AsyncIterator[Load]:
        """Inside, orders flow at a third of the capacity; at the end so many or more were sent, every one accepted."""
        load = self.load()
        async with asyncio.TaskGroup() as group:
            group.create_task(load.run(MANY, self.per_second, tokens))
            yield load
            load.stop(least=least)
        accepted = {wish.key for wish in load.accepted.values()}
        assert {told.key for told in read(self.told).placed} == accepted, f"customers gave up: {load.answers}"
        assert len(accepted) >= least

    async def verdict(
        self,
        *,
        wait_seconds: float = REST_SECONDS,
        explained: tuple[str, ...] = (),
        bounds: tuple[str, ...] = (),
    ) -> Verdict:
        """What `verify` says; `bounds`: --max-unasked and --max-gap-seconds."""
        verdict = await verify(
            self.stack.name, self.told, wait_seconds=wait_seconds, explained=explained, bounds=bounds
        )
        self.at_rest = verdict.at_rest
        return verdict

    async def verified(self, *, explained: tuple[str, ...] = (), bounds: tuple[str, ...] = ()) -> Verdict:
        """The same, and it must be green."""
        verdict = await self.verdict(wait_seconds=HANG_SECONDS, explained=explained, bounds=bounds)
        assert verdict.ok, f"verify is red\n{verdict}"
        return verdict

    @asynccontextmanager
    async def by_hand(
        self, component: str, *, fault: str = "", mutant: str = "", alone: bool = False
    ) -> AsyncIterator[ByHand]:
        """Inside, this replica is run by hand. The others come after it, and get their share, or never.

        At the end the supervised ones are in their places again.
        """
        service, _ = split_instance(component)
        process = ByHand(self.stack, component, fault=fault, mutant=mutant)
        await self.gone(*self.replicas(service))
        others = [name for name in self.replicas(service) if name != component and not alone]
        try:
            await process.start()
            async with asyncio.TaskGroup() as group:
                group.create_task(self.ready(*others))  # meanwhile this one is alone
                yield process
        finally:
            await process.stop()
            await self.ready(*self.replicas(service))

    @asynccontextmanager
    async def told_otherwise(self, settings: Mapping[str, Mapping[str, str]]) -> AsyncIterator[None]:
        """Inside, the services have these settings on top of their usual ones."""
        plan = self.stack.plan
        up = partial(self.stack.up, replicas=plan.replicas, patroni=plan.patroni)
        changed = {service: {**plan.settings[service], **settings.get(service, {})} for service in SERVICES}
        await asyncio.to_thread(up, settings=changed)
        try:
            yield
        finally:
            await asyncio.to_thread(up, settings=plan.settings)

    async def gone(self, *components: str) -> None:
        """Kill these, and let their supervisor not start them again."""
        await asyncio.gather(*(asyncio.to_thread(self.stack.lose, component) for component in components))

    async def ready(self, *components: str) -> None:
        """Start what does not run, and wait until these serve."""
        await asyncio.gather(*(asyncio.to_thread(self.stack.start, component) for component in components))

    async def degraded(self, instance: str) -> list[str]:
        """What it says that it lacks and can do without for a while."""
        async with self.session.get(f"http://{HOST}:{self.stack.ports.internal(instance)}/readyz") as answer:
            names: list[str] = (await answer.json())["degraded"]
            return names

    async def applied_topology(self) -> None:
        """Let the topology job bring the broker back to what is declared."""
        await asyncio.to_thread(rabbitmq.apply_topology, self.stack.layout, self.stack.plan)

    def purge(self, vhost: str, queue: str) -> None:
        """Throw away what is ready in a queue."""
        self.broker.delete("queues", vhost, queue, "contents")
