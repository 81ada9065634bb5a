"""A release under load, and what its clients notice of a fault."""

import asyncio
import time
from collections import Counter
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, nullcontext, suppress
from dataclasses import dataclass
from itertools import pairwise
from pathlib import Path

import pytest

from docker_compose.live.conftest import say
from faults.load import Load
from faults.verdict import verify
from outside.recording import RecordingShop
from outside.rotated import other_than_overload, reasons
from outside.waiting import eventually
from quicksand.base.services import SERVICES
from quicksand.clients.history import record_fault, unknown
from quicksand.runtimes.kubernetes.install import CHART
from quicksand.runtimes.kubernetes.stack import KubernetesStack
from quicksand.stack import StackError
from shop.history.client_record import read

LOW_RATE = 2.0  # orders/s
SKUS = tuple(f"ticket-{number}" for number in range(8))
MANY = 1_000_000
SIMULATORS_NODE = "node-3"  # infra/kubernetes/lab/values.yaml
ENOUGH = 10  # orders that show that the shop accepts them again
PAUSE_SECONDS = 15.0  # clients that retried sooner would need more CPU than the stack
RECOVERY_SECONDS = 600.0
LONG_SECONDS = 5.0
# The stack's methods that begin and end each.
NODE_FAULTS = {"killed": ("lose", "start"), "drained": ("stop", "start"), "partitioned": ("freeze", "resume")}


@dataclass
class Watched:
    stack: KubernetesStack
    load: Load
    shop: RecordingShop
    told: Path
    request: pytest.FixtureRequest
    per_second: float
    _repair_began: float = 0.0

    @asynccontextmanager
    async def fault(self, title: str, *, unnoticed: bool = False) -> AsyncIterator[None]:
        """Inside, something is broken and repaired. Returns when the release is whole, and accepts orders.

        No request may get 500. With `unnoticed`, that method's conditions hold, too.
        """
        began, rejections = time.time(), reasons(self.shop)
        async with self.unnoticed() if unnoticed else nullcontext():
            yield
            await eventually(
                lambda: asyncio.to_thread(self.stack.lacking),
                lambda lacking: not lacking,
                seconds=RECOVERY_SECONDS,
                poll_seconds=5,
            )
            await self.ordered()
            self._report(title, began, rejections)

    def _report(self, title: str, began: float, rejections: Counter[str]) -> None:
        placed = [line for line in read(self.told).placed if line.at >= began]
        times = sorted(line.at - began for line in placed if line.accepted)
        gaps = sorted((after - before, before) for before, after in pairwise([0.0, *times]))
        longest = [each for each in gaps if each[0] > LONG_SECONDS] or gaps[-1:]
        rejected = sum(line.status == 503 for line in placed)
        failed = [line.status for line in placed if unknown(line.status) and line.status != 503]
        shown = ", ".join(f"{gap:.1f} s from {start:.0f}" for gap, start in longest)
        counts = f"of {len(placed)} requests {rejected} rejected, {len(failed)} failed"
        repair = f"repaired from {self._repair_began - began:.0f}, " if self._repair_began > began else ""
        whole = f"{repair}whole after {time.time() - began:.0f} s"
        say(self.request, f"{time.strftime('%T', time.gmtime(began))} {title}: gap {shown}; {counts}; {whole}")
        say(self.request, f"failed: {dict(Counter(failed))}; rejected: {dict(rejections)}")
        assert 500 not in failed

    @asynccontextmanager
    async def unnoticed(self) -> AsyncIterator[None]:
        """Inside, no request may fail, and only overload may be the reason for a 503.

        The load keeps its rate only while the latency is below a second: on two cores, pods that start can leave an
        instance beside them so little CPU that one request takes seconds.
        """
        async with self.load.closed_loop(max(2, self.per_second)):
            began, rejections = time.time(), reasons(self.shop)
            yield
        placed = [line for line in read(self.told).placed if line.at >= began]
        failed = [line for line in placed if unknown(line.status) and line.status != 503]
        assert not failed, failed
        assert not other_than_overload(rejections), rejections

    def repairing(self) -> None:
        """Note for the report that the repair begins."""
        self._repair_began = time.time()

    async def ordered(self) -> None:
        """Wait until some more orders have been accepted."""
        wanted = len(self.load.accepted) + ENOUGH

        async def accepted() -> int:
            return len(self.load.accepted)

        await eventually(accepted, lambda now: now >= wanted, seconds=RECOVERY_SECONDS)

    async def helm(self, *words: str) -> str:
        return await asyncio.to_thread(self.stack.cluster.helm, *words, timeout_seconds=RECOVERY_SECONDS)

    async def upgrade(self, *options: str) -> None:
        await self.helm("upgrade", self.stack.name, str(CHART), "--reuse-values", "--force-conflicts", *options)

    async def replace_pods(self) -> None:
        """Upgrade to a version that replaces every pod of the services and the edge, and wait until it has."""

        def pods() -> set[str]:
            return {pod.name for pod in self.stack.release().pods if pod.workload in {*SERVICES, "edge"}}

        before = pods()
        version = f"pod.annotations.replaces={min(before)}"
        await self.upgrade(f"--set=service.{version}", f"--set=edge.{version}")
        await eventually(lambda: asyncio.to_thread(pods), before.isdisjoint, seconds=RECOVERY_SECONDS, poll_seconds=5)

    def node_of(self, component: str) -> str:
        return self.stack.release().components[component].node

    async def fail_node(self, node: str, fault: str) -> None:
        """Inject one of `NODE_FAULTS`, and repair it when the release works without the node."""
        begin, end = (getattr(self.stack, method) for method in NODE_FAULTS[fault])
        role = "the primary" if self.node_of(self.stack.primary) == node else "a standby"
        async with self.fault(f"{node} {fault}, with {role}"):
            try:
                await asyncio.to_thread(begin, node)
                await self.without(node)
            finally:
                self.repairing()
                await asyncio.to_thread(end, node)

    async def without(self, node: str) -> None:
        """Wait until Kubernetes and Patroni do without the node, and the shop accepts orders if payments work."""

        def primary_node() -> str:
            with suppress(StackError):
                if any(pod.ready for pod in self.stack.release().pods if pod.node == node):
                    return node
                return self.node_of(self.stack.nodes[0])
            return node

        await eventually(lambda: asyncio.to_thread(primary_node), node.__ne__, seconds=RECOVERY_SECONDS, poll_seconds=5)
        if node != SIMULATORS_NODE:
            await self.ordered()


@asynccontextmanager
async def under_load(
    stack: KubernetesStack, shop: RecordingShop, told: Path, request: pytest.FixtureRequest, per_second: float
) -> AsyncIterator[Watched]:
    """Inside, clients send orders at this rate. Afterwards `verify` must pass with their history."""
    for sku in SKUS:
        await shop.stock_up(MANY, sku=sku)
    record_fault(told, "pods replaced, and nodes lost")
    load = Load(shop, told, SKUS, "kubernetes", longest_pause_seconds=PAUSE_SECONDS)
    watched = Watched(stack, load, shop, told, request, per_second)
    async with asyncio.TaskGroup() as group:
        group.create_task(load.run(MANY, per_second))
        await watched.ordered()
        yield watched
        load.stop()
    verdict = await verify(stack.name, told, wait_seconds=RECOVERY_SECONDS)
    say(request, f"{len(load.accepted)} orders: {verdict}")
    assert verdict.ok, f"verify failed\n{verdict}"
