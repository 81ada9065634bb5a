"""Looks at everything at once. What does not answer is shown as gone, and the books as they were last."""

import asyncio
import time
from typing import TypeVar

import aiohttp

from quicksand.failures import Failures
from quicksand.room.databases import Databases
from quicksand.room.edge import Edge
from quicksand.room.figures import Figures
from quicksand.room.lanes import Lanes
from quicksand.room.orders import Orders
from quicksand.room.outside import FAILURES, GRACE_SECONDS, Neighbours
from quicksand.room.places import Places
from quicksand.room.seen import Flow, Instance, Node, Outside, Seen

Server = TypeVar("Server", Node, Outside)
START_SECONDS = 150.0  # what is missing for longer after the room's own start is broken


class Lookout:
    def __init__(self, http: aiohttp.ClientSession, places: Places, failures: Failures) -> None:
        self._failures = failures
        self.databases = Databases(places, failures)
        self.orders = Orders(self.databases)
        self.figures = Figures(http, places, failures)
        self._edge = Edge(http, places.edge_metrics, places.stand_ins)
        self._lanes = Lanes(self.databases)
        self._neighbours = Neighbours(http, places, failures)
        self._flow = Flow()
        self._last: dict[str, Node | Outside] = {}
        self._starting_until = time.monotonic() + START_SECONDS

    async def look(self, curve: str = "") -> Seen:
        """Takes a second or two at most. `curve` is a query whose value becomes the figure `symptom`."""
        (services, requests), nodes, (broker, redis, provider, mails), _ = await asyncio.gather(
            self._ask_edge(), self._read_books(), self._neighbours.look(), self.figures.look(curve)
        )
        seen = Seen(
            services=services,
            requests=requests,
            nodes=[self._steady(node.name, node) for node in nodes],
            broker=self._steady("broker", broker),
            redis=self._steady("redis", redis),
            provider=self._steady("provider", provider),
            mails=self._steady("mails", mails),
            flow=self._flow,
            figures=self.figures.known,
            faults=self.figures.faults,
            drill=self.figures.drill,
            alerts=self.figures.alerts,
        )
        if seen.faults or not (seen.missing or requests is None):
            self._starting_until = 0.0
        seen.starting = time.monotonic() < self._starting_until
        return seen

    def _steady(self, name: str, found: Server) -> Server:
        """One late answer is a busy machine. A server hangs from the second one on."""
        last, self._last[name] = self._last.get(name), found
        return last if found.state == "silent" and isinstance(last, type(found)) and last.state == "ready" else found

    async def _ask_edge(self) -> tuple[dict[str, list[Instance]], float | None]:
        services: dict[str, list[Instance]] = {}
        requests = None
        with self._failures.attempt("Reading the edge's statistics", *FAILURES, grace_seconds=GRACE_SECONDS):
            services, requests = await self._edge.look()
        return services, requests

    async def _read_books(self) -> list[Node]:
        nodes, orders = await self.databases.look(), self.orders
        with self._failures.attempt("Reading the orders", grace_seconds=GRACE_SECONDS):
            shown, pending, todo = await orders.look(), await orders.pending(), await orders.todo()
            lanes, counts = await self._lanes.look(), await orders.count()
            self._flow = Flow(shown, counts, pending, todo, lanes, orders.typical_seconds)
        return nodes
