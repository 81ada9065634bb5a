"""Polls all parts of the stack concurrently into one snapshot. If the databases are down, the last flow is kept."""

import asyncio
import time
from typing import TypeVar

import aiohttp

from quicksand.base.failures import Failures
from quicksand.base.project import PROJECT
from quicksand.control_room.databases import Databases
from quicksand.control_room.edge import Edge
from quicksand.control_room.extension import Extension
from quicksand.control_room.external import External
from quicksand.control_room.figures import Figures
from quicksand.control_room.outside import FAILURES, GRACE_SECONDS, Neighbours
from quicksand.control_room.places import Places
from quicksand.control_room.seen import Flow, Instance, Lane, Node, Outside, Seen

Server = TypeVar("Server", Node, Outside)
START_SECONDS = 150.0  # after the control room's start; a part that is missing for longer counts as broken


class Lookout:
    def __init__(self, http: aiohttp.ClientSession, places: Places, failures: Failures, extension: Extension) -> None:
        self._failures = failures
        self.databases = Databases(places, failures)
        self.subjects = extension.subjects(self.databases)
        self.figures = Figures(http, places, failures, extension.figures)
        self._edge = Edge(http, places.edge_metrics, places.stand_ins)
        self._neighbours = Neighbours(http, places, failures, extension.checks)
        self._external = External(http, places, failures)
        self._flow = Flow()
        self._last: dict[str, Node | Outside] = {}
        self._starting_until = time.monotonic() + START_SECONDS

    async def look(self, curve: str = "") -> Seen:
        """Return a snapshot, within about two seconds. `curve` is a PromQL query for the figure `symptom`."""
        (services, requests), nodes, (broker, redis, simulators), (external, depths), _ = await asyncio.gather(
            self._ask_edge(),
            self._read_flow(),
            self._neighbours.look(),
            self._external.look(),
            self.figures.look(curve),
        )
        for name, waits in depths.items():
            self._flow.lanes.setdefault(name, Lane([], [])).waits = waits
        seen = Seen(
            services=services,
            requests=requests,
            nodes=[self._steady(node.name, node) for node in nodes],
            broker=self._steady("broker", broker),
            redis=self._steady("redis", redis),
            simulators={name: self._steady(f"simulator {name}", found) for name, found in simulators.items()},
            external=external,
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
        """Ignore a server's first timeout, which a busy host may cause. It counts as hanging from the second one."""
        last, self._last[name] = self._last.get(name), found
        return last if found.state == "silent" and isinstance(last, type(found)) and last.state == "ready" else found

    async def _ask_edge(self) -> tuple[dict[str, list[Instance]], float | None]:
        services: dict[str, list[Instance]] = {}
        requests = None
        with self._failures.attempt("Reading the edge's statistics", *FAILURES, grace_seconds=GRACE_SECONDS):
            services, requests = await self._edge.look()
        return services, requests

    async def _read_flow(self) -> list[Node]:
        nodes = await self.databases.look()
        with self._failures.attempt(f"Reading the {PROJECT.subjects}", grace_seconds=GRACE_SECONDS):
            self._flow = await self.subjects.look()
        return nodes
