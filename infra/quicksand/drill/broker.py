"""Broker faults that are injected through RabbitMQ's management API, so they need no access to its host."""

import asyncio
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager, suppress
from typing import Literal

from quicksand.base.services import DECLARED, SERVICES
from quicksand.drill.faults import Fault, each, marked, resolve_targets
from quicksand.stack import Stack, StackError
from quicksand.topology.files import read_definitions
from quicksand.topology.management import Management, ManagementError
from quicksand.topology.partitions import with_live_partitions
lazy from quicksand.topology import apply  # it imports the chassis, which does not load on Windows

BROKER, USER, EXCHANGE = "rabbitmq", "topology", "events"
LIMIT = "max-connections"
# Connections are closed twice, this far apart, because the API's list may lack the newest ones.
CLOSE_AGAIN_SECONDS = 2.0


class BrokerFault(Fault):
    @property
    def components(self) -> Sequence[str]:
        return (BROKER,)

    def check(self, stack: Stack) -> None:
        resolve_targets(stack, [BROKER])


class Closed(BrokerFault):
    """A fault: the running broker closes the connections to the services' vhosts, and rejects new ones."""

    closed: Literal["rabbitmq"]

    def __str__(self) -> str:
        return f"{self.closed}: close all connections, and reject new ones"

    @property
    def cuts(self) -> Sequence[tuple[str, str]]:
        return [(service, BROKER) for service in SERVICES]

    @asynccontextmanager
    async def at_work(self, stack: Stack) -> AsyncIterator[None]:
        api, vhosts = _management(stack), [service.vhost for service in DECLARED.values()]
        with marked(stack, "close", BROKER):
            try:
                await each(lambda vhost: api.put("vhost-limits", vhost, LIMIT, body={"value": 0}), vhosts)
                await each(lambda vhost: _close(api, vhost), vhosts)
                await asyncio.sleep(CLOSE_AGAIN_SECONDS)
                await each(lambda vhost: _close(api, vhost), vhosts)
                yield
            finally:
                await self.repair(stack)

    async def repair(self, stack: Stack) -> None:
        api = _management(stack)
        await each(lambda vhost: api.delete("vhost-limits", vhost, LIMIT), [one.vhost for one in DECLARED.values()])


class Unbound(BrokerFault):
    """A fault: a queue loses its binding for the routing key `unbound`."""

    vhost: str
    queue: str
    unbound: str

    def __str__(self) -> str:
        return f"{BROKER}: unbind {self.queue} in {self.vhost} from {self.unbound}"

    @asynccontextmanager
    async def at_work(self, stack: Stack) -> AsyncIterator[None]:
        api = _management(stack)
        with marked(stack, "unbind", BROKER):
            try:
                await each(lambda key: api.delete(*self._path, key), [self.unbound])
                yield
            finally:
                await self.repair(stack)

    async def repair(self, stack: Stack) -> None:
        await each(lambda key: _management(stack).post(*self._path, body={"routing_key": key}), [self.unbound])

    @property
    def _path(self) -> tuple[str, ...]:
        return "bindings", self.vhost, "e", EXCHANGE, "q", self.queue


class Wiped(BrokerFault):
    """A fault: after `after` seconds, the services' vhosts and all their messages are deleted and declared again.

    To the services, this looks like a broker that has started with an empty data directory.
    """

    wiped: Literal["rabbitmq"]
    after: float = 0.0

    def __str__(self) -> str:
        return f"{self.wiped}: delete all queues and messages, and declare the topology again"

    @property
    def lasts(self) -> bool:
        return False

    @asynccontextmanager
    async def at_work(self, stack: Stack) -> AsyncIterator[None]:
        # Spare the vhosts of external publishers, which have no outbox from which to republish.
        vhosts = [service.vhost for service in SERVICES.values()]
        await asyncio.sleep(self.after)
        with marked(stack, "wipe", BROKER):
            await each(lambda _: _wipe(_management(stack), vhosts), [BROKER])
            yield

    async def repair(self, stack: Stack) -> None:
        await each(lambda _: _wipe(_management(stack), ()), [BROKER])


def _wipe(api: Management, vhosts: Sequence[str]) -> None:
    """Delete these vhosts, and declare the whole topology again."""
    definitions = with_live_partitions(read_definitions(), api)
    try:
        for vhost in vhosts:
            api.delete("vhosts", vhost)
    finally:
        errors = apply.import_definitions(definitions, api)
    if errors:
        raise StackError(f"the broker {errors[0]}: quicksand up declares the rest")


def _management(stack: Stack) -> Management:
    return Management(stack.url(BROKER), USER, stack.secret(USER))


def _close(api: Management, vhost: str) -> None:
    for connection in api.get("vhosts", vhost, "connections"):
        with suppress(ManagementError):  # the connection has closed meanwhile
            api.delete("connections", connection["name"])
