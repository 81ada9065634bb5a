"""Polls all components concurrently into one snapshot. While Postgres is down, the last data on sagas is kept."""

import asyncio
import time

import aiohttp

from quicksand.base.failures import Failures
from quicksand.base.project import PROJECT
from quicksand.control_room.databases import Databases
from quicksand.control_room.edge import EdgePoller
from quicksand.control_room.extension import Extension
from quicksand.control_room.external import ExternalPoller
from quicksand.control_room.figures import PrometheusPoller
from quicksand.control_room.outside import FAILURES, GRACE_SECONDS, HealthChecks
from quicksand.control_room.places import Places
from quicksand.control_room.snapshot import Flow, Instance, Lane, Node, Outside, Seen

START_SECONDS = 150.0  # for this long after the control room's start, a missing component counts as starting


class Poller:
    def __init__(self, http: aiohttp.ClientSession, places: Places, failures: Failures, extension: Extension) -> None:
        self._failures = failures
        self.databases = Databases(places, failures)
        self.subjects = extension.subjects(self.databases)
        self.figures = PrometheusPoller(http, places, failures, extension.figures)
        self._edge = EdgePoller(http, places.edge_metrics, places.stand_ins)
        self._health = HealthChecks(http, places, failures, extension.checks)
        self._external = ExternalPoller(http, places, failures)
        self._flow = Flow()
        self._last: dict[str, Node | Outside] = {}
        self._starting_until = time.monotonic() + START_SECONDS

    async def look(self, curve: str = "") -> Seen:
        """Return a snapshot, within about two seconds. `curve` is an optional PromQL query for a drill's chart."""
        (services, requests), nodes, (broker, redis, simulators), (external, depths), _ = await asyncio.gather(
            self._read_edge(),
            self._read_flow(),
            self._health.look(),
            self._external.look(),
            self.figures.look(curve),
        )
        for name, waits in depths.items():
            self._flow.lanes.setdefault(name, Lane([], [])).waits = waits
        snapshot = Seen(
            services=services,
            requests=requests,
            nodes=[self._debounced(node.name, node) for node in nodes],
            broker=self._debounced("broker", broker),
            redis=self._debounced("redis", redis),
            simulators={name: self._debounced(f"simulator {name}", found) for name, found in simulators.items()},
            external=external,
            flow=self._flow,
            figures=self.figures.known,
            faults=self.figures.faults,
            drill=self.figures.drill,
            alerts=self.figures.alerts,
        )
        if snapshot.faults or not (snapshot.missing or requests is None):
            self._starting_until = 0.0
        snapshot.starting = time.monotonic() < self._starting_until
        return snapshot

    def _debounced[Server: (Node, Outside)](self, name: str, latest: Server) -> Server:
        """Return a server's latest state, but ignore a single timeout, which a busy host may cause."""
        last, self._last[name] = self._last.get(name), latest
        return last if latest.state == "silent" and isinstance(last, type(latest)) and last.state == "ready" else latest

    async def _read_edge(self) -> tuple[dict[str, list[Instance]], float | None]:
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
