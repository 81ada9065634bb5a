"""Finds the primary once a second, so that the pools abandon a hanging node as soon as another node is promoted.

A frozen server keeps its connections open, and its kernel acknowledges data, so clients wait without an error. So each
node's state is queried over a separate connection, with a timeout. When another node responds as the primary, the
connections to the hanging one are terminated (`Connector.disconnect`).
"""

import asyncio
from collections import Counter
from collections.abc import Sequence
from functools import partial
from typing import Any

import asyncpg

from chassis.data import metrics
from chassis.data.cluster import Cluster, State, query_state
from chassis.data.connect import Connector, Node
from chassis.data.errors import DRIVER_ERRORS
from chassis.data.wakeups import Wakeups
from chassis.runtime import Loop
from chassis.telemetry import get_logger

WATCH_SECONDS = 1.0
# A replica counts as down after this many missed responses in a row. One is not enough, as this process may be busy.
MISSED = 2


class Watch:
    """Terminates connections of these connectors when their node is replaced or hangs.

    Its connection to the primary also receives the `wakeups`.
    """

    timeout_seconds = 1.0  # the timeout for a node's response

    def __init__(self, nodes: Sequence[Node], connectors: Sequence[Connector], cluster: Cluster) -> None:
        self._nodes = nodes
        self._connectors = connectors
        self._cluster = cluster
        self._probes: dict[Node, asyncpg.Connection[Any]] = {}
        self._states: dict[Node, State | None] = {}  # each node's last response
        self._missed: Counter[Node] = Counter()
        self.wakeups = Wakeups()
        self.loops = [Loop("node watch", partial(self._check_node, node), WATCH_SECONDS) for node in nodes]
        for connector in connectors:
            metrics.CONNECTIONS_LEFT_TOTAL.labels(connector.role)  # exports the series as 0 from the start

    async def look(self) -> None:
        """Check all nodes once."""
        await asyncio.gather(*map(self._check_node, self._nodes))

    async def _check_node(self, node: Node) -> None:
        """Check one node. Each node has its own loop, so that a hanging node does not delay the others."""
        state = self._states[node] = await self._probe(node)
        self._missed[node] = 0 if state is not None else self._missed[node] + 1
        if state is not None:
            self._cluster.learn(state)
        primaries = [each for each, found in self._states.items() if self._cluster.is_current_primary(found)]
        for connector in self._connectors:
            connector.primaries = primaries
        # Keep the connections while no primary is known: a hanging node may recover.
        if state is not None and primaries:
            self._disconnect_others(primaries)

    def _disconnect_others(self, primaries: Sequence[Node]) -> None:
        to_disconnect = {
            "primary": [node for node in self._states if node not in primaries],
            "replica": [node for node in self._states if self._missed[node] >= MISSED],
        }
        for connector in self._connectors:
            for node in to_disconnect[connector.role]:
                if ended := connector.disconnect(node):
                    metrics.CONNECTIONS_LEFT_TOTAL.labels(connector.role).inc(ended)
                    get_logger().warning(
                        "closed the connections to a database node that was replaced or hangs",
                        node=f"{node[0]}:{node[1]}",
                        role=connector.role,
                        connections=ended,
                    )

    async def close(self) -> None:
        for probe in self._probes.values():
            probe.terminate()
        self._probes.clear()

    async def _probe(self, node: Node) -> State | None:
        """Return the node's state, or `None` if it does not respond in time."""
        try:
            probe = self._probes.get(node)
            if probe is None or probe.is_closed():
                async with asyncio.timeout(self.timeout_seconds):
                    probe = self._probes[node] = await self._connectors[0].open(node)
            state = await query_state(probe, self.timeout_seconds)
        except DRIVER_ERRORS:
            return None
        if state.primary:
            await self.wakeups.listen(probe, self.timeout_seconds)
        return state
