"""Faults of the broker that its management API makes. They need no access to its machine."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from typing import Literal

from quicksand.drill.faults import Lasting, each, marked, named
from quicksand.services import SERVICES
from quicksand.stack import Stack
from quicksand.topology.management import Management, ManagementError

BROKER, USER, EXCHANGE = "rabbitmq", "topology", "events"
LIMIT = "max-connections"
AGAIN_SECONDS = 2.0  # the list of connections is made from statistics, and may lack the newest


class Closed(Lasting):
    """The broker runs, closes the connections to the services' vhosts, and refuses new ones."""

    closed: Literal["rabbitmq"]

    def __str__(self) -> str:
        return f"{self.closed}: close all connections, and refuse new ones"

    def check(self, stack: Stack) -> None:
        named(stack, [BROKER])

    @asynccontextmanager
    async def at_work(self, stack: Stack) -> AsyncIterator[None]:
        api, vhosts = _management(stack), [service.vhost for service in SERVICES.values()]
        with marked(stack, "close", BROKER):
            try:
                await each(lambda vhost: api.put("vhost-limits", vhost, LIMIT, body={"value": 0}), vhosts)
                await each(lambda vhost: _close(api, vhost), vhosts)
                await asyncio.sleep(AGAIN_SECONDS)
                await each(lambda vhost: _close(api, vhost), vhosts)
                yield
            finally:
                await each(lambda vhost: api.delete("vhost-limits", vhost, LIMIT), vhosts)


class Unbound(Lasting):
    """A queue loses its binding for the routing key `unbound`."""

    vhost: str
    queue: str
    unbound: str

    def __str__(self) -> str:
        return f"{BROKER}: unbind {self.queue} in {self.vhost} from {self.unbound}"

    def check(self, stack: Stack) -> None:
        named(stack, [BROKER])

    @asynccontextmanager
    async def at_work(self, stack: Stack) -> AsyncIterator[None]:
        api, path = _management(stack), ("bindings", self.vhost, "e", EXCHANGE, "q", self.queue)
        with marked(stack, "unbind", BROKER):
            try:
                await each(lambda key: api.delete(*path, key), [self.unbound])
                yield
            finally:
                await each(lambda key: api.post(*path, body={"routing_key": key}), [self.unbound])


def _management(stack: Stack) -> Management:
    return Management(stack.url(BROKER), USER, stack.secret(USER))


def _close(api: Management, vhost: str) -> None:
    for connection in api.get("vhosts", vhost, "connections"):
        with suppress(ManagementError):  # it has ended meanwhile
            api.delete("connections", connection["name"])
