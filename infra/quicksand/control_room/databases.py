"""Polls and queries the Postgres nodes as the read-only role `verifier`. Queries prefer an up-to-date standby."""

import asyncio
import math
import os
import time
from collections import defaultdict, deque
from typing import TYPE_CHECKING

import asyncpg

from quicksand.base.errors import StackError
from quicksand.base.failures import Failures
from quicksand.base.services import HOSTED, SERVICES, SIDECARS
from quicksand.control_room.places import Places
from quicksand.control_room.snapshot import Node
lazy from quicksand.clients.servers import sidecar_databases

if TYPE_CHECKING:
    from chassis.data import DatabaseSettings

ROLE = "verifier"
TIMEOUT_SECONDS = 1.0
RATE_POLLS = 20  # polls over which the commit rate is averaged; Postgres updates its counters in bursts
NEW_PRIMARY_SECONDS = 60.0  # how long a promoted node is shown as new
MAX_LAG_SECONDS = 2.5  # a standby with more replication lag is avoided; the heartbeat row is written once a second
FAILURES = (OSError, TimeoutError, asyncpg.PostgresError, asyncpg.InterfaceError, asyncpg.InternalClientError)
STATE_QUERY = """
    SELECT NOT pg_is_in_recovery() AS leads, (SELECT extract(epoch FROM at)::float8 FROM heartbeat) AS beat,
           (SELECT sum(xact_commit)::float8 FROM pg_stat_database) AS commits
"""

type Connection = asyncpg.Connection[asyncpg.Record]


class AwayError(StackError):
    """A Postgres node cannot be queried."""


class NodeTimeoutError(AwayError):
    """A Postgres node has not responded within the timeout."""


class Server:
    """One Postgres node. Connections are opened on demand, and again after a failure."""

    def __init__(self, name: str, address: str, password: str) -> None:
        self.name = name
        self._host, _, port = address.rpartition(":")
        self._port = int(port)
        self._password = password
        self._connections: dict[str, Connection] = {}
        self._locks: defaultdict[str, asyncio.Lock] = defaultdict(asyncio.Lock)

    async def ask(self, service: str, query: str, *arguments: object) -> list[asyncpg.Record]:
        """Query a service's database. Raises `AwayError` if the query fails or times out."""
        async with self._locks[service]:
            try:
                async with asyncio.timeout(TIMEOUT_SECONDS):
                    connection = self._connections.get(service) or await self._connect(service)
                    return await connection.fetch(query, *arguments)
            except FAILURES as error:
                if broken := self._connections.pop(service, None):
                    broken.terminate()
                kind = NodeTimeoutError if isinstance(error, TimeoutError) else AwayError
                raise kind(f"{self.name} does not respond: {str(error) or type(error).__name__}") from None

    async def check_port(self) -> None:
        """Check that the node's port accepts a connection. Raises `AwayError` otherwise."""
        try:
            async with asyncio.timeout(TIMEOUT_SECONDS):
                _, writer = await asyncio.open_connection(self._host, self._port)
        except OSError as error:
            raise AwayError(f"{self.name} does not respond: {str(error) or type(error).__name__}") from None
        writer.close()

    async def _connect(self, service: str) -> Connection:
        connection = self._connections[service] = await asyncpg.connect(
            host=self._host,
            port=self._port,
            user=ROLE,
            password=self._password,
            database=SERVICES[service].database,
            ssl=False,
            server_settings={"application_name": "control room", "jit": "off"},
        )
        return connection

    def close(self) -> None:
        for connection in self._connections.values():
            connection.terminate()
        self._connections.clear()


class ApplicationServer(Server):
    """The Postgres of an existing application, which holds a sidecar's database. Any of its nodes may be used."""

    def __init__(self, sidecar: str, settings: DatabaseSettings) -> None:
        super().__init__(f"the database of {sidecar}", settings.hosts, settings.password.get_secret_value())
        self._settings = settings

    async def _connect(self, service: str) -> Connection:
        connection = self._connections[service] = await asyncpg.connect(
            host=[host for host, _ in self._settings.nodes],
            port=[port for _, port in self._settings.nodes],
            user=self._settings.user,
            password=self._password,
            database=self._settings.name,
            ssl=self._settings.tls_context() or False,
        )
        return connection


def _application_servers(password: str) -> dict[str, Server]:
    return {name: ApplicationServer(name, each) for name, each in sidecar_databases(os.environ, password, {}).items()}


class Databases:
    def __init__(self, places: Places, failures: Failures) -> None:
        self._failures = failures
        password = places.password(ROLE)
        self._servers = [Server(name, address, password) for name, address in places.nodes.items()]
        self._sidecar_servers = _application_servers(password) if SIDECARS else {}
        self._ranked = self._servers  # the preferred node first
        self._unavailable: set[str] = set()
        self._primary = ""
        self._caught_up: dict[str, float] = {}  # when each standby last had the newest heartbeat
        self._promoted_until = 0.0  # the monotonic time until which the primary is shown as newly promoted
        self._commits: defaultdict[str, deque[tuple[float, float]]] = defaultdict(lambda: deque(maxlen=RATE_POLLS))

    async def look(self) -> list[Node]:
        """Poll the nodes for their state, role and replication lag, and rank them for queries."""
        polled = await asyncio.gather(*map(self._poll_node, self._servers))
        heartbeats = {node.name: beat for node, beat in polled if node.state == "ready"}
        nodes = [node for node, _ in polled]
        has_primary = any(node.leads for node in nodes)
        for node in nodes:
            if node.name in heartbeats and not node.leads:
                node.behind = self._lag(
                    node.name, max(heartbeats.values()) - heartbeats[node.name], has_primary=has_primary
                )
        self._track_primary(nodes)
        rank = {
            node.name: (node.state != "ready", node.behind > MAX_LAG_SECONDS, bool(node.leads), node.name)
            for node in nodes
        }
        self._unavailable = {node.name for node in nodes} - heartbeats.keys()
        self._ranked = sorted(self._servers, key=lambda server: rank[server.name])
        return nodes

    async def ask(self, service: str, query: str, *arguments: object) -> list[asyncpg.Record]:
        """Query a service's database. Raises `AwayError` if no node responds.

        A node that times out is skipped until the next `look`, so that later queries do not wait for that node too.
        """
        if service in self._sidecar_servers:
            return await self._sidecar_servers[service].ask(service, query, *arguments)
        *preferred, last = [server for server in self._ranked if server.name not in self._unavailable] or self._ranked[
            :1
        ]
        for server in preferred:
            try:
                return await server.ask(service, query, *arguments)
            except AwayError as error:
                if isinstance(error, NodeTimeoutError):
                    self._unavailable.add(server.name)
        return await last.ask(service, query, *arguments)

    def close(self) -> None:
        for server in (*self._servers, *self._sidecar_servers.values()):
            server.close()
        self._primary = ""

    def _lag(self, name: str, seconds: float, *, has_primary: bool) -> float:
        """Return a standby's lag, given that its heartbeat is `seconds` older than the newest heartbeat.

        An idle primary writes no heartbeats, so the difference jumps when writes resume. The lag is therefore capped at
        the time since the standby was last up to date.
        """
        now = time.monotonic()
        if has_primary and not seconds:
            self._caught_up[name] = now
        return min(seconds, now - self._caught_up.get(name, -math.inf))

    def _track_primary(self, nodes: list[Node]) -> None:
        if primary := next((node for node in nodes if node.leads), None):
            if self._primary not in {"", primary.name}:
                self._promoted_until = time.monotonic() + NEW_PRIMARY_SECONDS
            self._primary = primary.name
            primary.took_over = time.monotonic() < self._promoted_until

    async def _poll_node(self, server: Server) -> tuple[Node, float]:
        """Return the node's state, and the UNIX time in its heartbeat row (0 if unknown)."""
        activity = f"Checking {server.name}"
        try:
            if not HOSTED:  # all services are sidecars, so this node has no database that `verifier` may connect to
                await server.check_port()
                return Node(server.name, "ready", leads=None), 0.0
            [row] = await server.ask(next(iter(HOSTED)), STATE_QUERY)
        except (AwayError, ValueError) as error:
            # Only log it; the page shows the node's state.
            self._failures.report(activity, error, grace_seconds=math.inf)
            self._commits.pop(server.name, None)
            return Node(server.name, "silent" if isinstance(error, NodeTimeoutError) else "gone"), 0.0
        self._failures.clear(activity)
        samples = self._commits[server.name]
        samples.append((time.monotonic(), row["commits"]))
        (then, before), (now, commits) = samples[0], samples[-1]
        rate = max(0.0, commits - before) / max(1.0, now - then)
        return Node(server.name, "ready", leads=row["leads"], commits=rate), row["beat"] or 0.0
