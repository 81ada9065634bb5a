"""Shares the partitions among a service's instances. An instance consumes the partitions whose leases it holds.

A partition moves when an instance joins or stops. Its holder finishes the running batch, closes the queues' channels,
and then gives the lease away. The next holder polls for the lease at short intervals. If an instance dies, the other
instances take over when the leases expire.

An instance that is alone and holds all partitions writes no heartbeats, so that an idle database writes no WAL. Its
membership expires, but its leases stay valid until another instance takes them. A new instance must wait
`GRACE_SECONDS` before taking them. Within this time the holder notices the new instance, and renews its membership.
"""

import asyncio
import math
import time
from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from functools import partial
from hashlib import blake2b
from itertools import product

from chassis.data import Database
from chassis.messaging import metrics
from chassis.messaging.consuming.subscription import Receiver, Subscription
from chassis.messaging.consuming.worker import Worker
from chassis.messaging.events import Contract
from chassis.messaging.partitions import ownership
from chassis.messaging.partitions.ownership import HEARTBEAT_SECONDS, LEASE_SECONDS, Held, Lease, View
from chassis.messaging.partitions.pause import is_backfill
from chassis.runtime import Loop
from chassis.telemetry import get_logger, log_failure

EXPECTING_SECONDS = 0.1  # the poll interval while another instance is about to hand a partition over
# The delay between announcing a stop and handing over, so that the other instances notice the announcement.
NOTICE_SECONDS = 1.5 * HEARTBEAT_SECONDS


class Queues:
    """Opens and closes a partition's queues in all vhosts that the service consumes from."""

    def __init__(self, contract: Contract, worker: Worker, receivers: Sequence[Receiver]) -> None:
        self._contract = contract
        self._worker = worker
        self._receivers = receivers
        self._open: dict[int, list[Subscription]] = {}

    @property
    def connected(self) -> bool:
        return all(receiver.connected for receiver in self._receivers)

    async def open(self, partition: int) -> None:
        """Consume a partition. If there is no connection now, consuming begins with the next connection."""
        queue = self._contract.queue(partition)
        self._open[partition] = [Subscription(receiver.vhost, queue) for receiver in self._receivers]
        await asyncio.gather(*map(Receiver.add, self._receivers, self._open[partition], strict=False))

    async def close(self, partitions: Collection[int]) -> None:
        """Stop consuming these partitions. Returns after the running batch. The broker requeues the rest."""
        closing = [self._open.pop(partition) for partition in partitions if partition in self._open]
        await self._worker.forget({subscription for each in closing for subscription in each})
        for subscriptions in closing:
            await asyncio.gather(*map(Receiver.remove, self._receivers, subscriptions, strict=False))


class Rebalancer:
    """Rebalances partitions for one instance. `name` must differ between instances, and survive a restart."""

    def __init__(self, database: Database, name: str, queues: Queues) -> None:
        self._database = database
        self._name = name
        self._queues = queues
        self._held = Held(name)
        database.shared[Held] = self._held
        self._connected_at = time.monotonic()
        self._stops_at: float | None = None
        self._alone = False
        self._failed_at = -math.inf
        self._heartbeating = Loop("heartbeat", self._heartbeat, HEARTBEAT_SECONDS)
        self._rebalancing = Loop("sharing partitions", self._rebalance, HEARTBEAT_SECONDS)
        self.loops = (self._heartbeating, self._rebalancing)
        self._beat_at = math.inf  # keeps the lease age at 0 until the first heartbeat, because startup may take minutes
        metrics.LEASE_AGE.set_function(lambda: max(0.0, time.monotonic() - self._beat_at))
        for reason in ("free", "given", "lost"):
            metrics.PARTITIONS_TAKEN_TOTAL.labels(reason)

    def leave(self) -> None:
        """Announce that this instance will stop. It hands its partitions over if there are other instances."""
        self._stops_at = time.monotonic() + NOTICE_SECONDS
        self._heartbeating.wake()
        asyncio.get_running_loop().call_later(NOTICE_SECONDS, self._rebalancing.wake)

    async def end(self) -> None:
        """End the membership, and release the remaining leases. Call it after the queues are closed."""
        for loop in self.loops:
            await loop.end()
        try:
            await ownership.leave(self._database, self._name)
        except Exception as error:  # noqa: BLE001  the process stops anyway, and the leases expire
            log_failure("could not give the partitions back", error)

    async def _heartbeat(self) -> None:
        """Renew the membership. After `LEASE_SECONDS` without the broker, report this instance as unavailable."""
        began = time.monotonic()
        self._beat_at = min(self._beat_at, began)
        if self._queues.connected:
            self._connected_at = began
        if self._alone:
            return
        connected = began - self._connected_at < LEASE_SECONDS
        await ownership.beat(self._database, self._name, available=connected and self._stops_at is None)
        self._beat_at = began
        self._rebalancing.wake()

    async def _rebalance(self) -> None:
        """Take the partitions that this instance should hold, and give away those that it should not."""
        began = time.monotonic()
        try:
            view = await ownership.read(self._database)
        except Exception:
            self._failed_at = time.monotonic()
            raise
        for partition in view.leases:
            metrics.PARTITION_HELD.labels(partition).set_function(partial(self._held.__contains__, partition))
        await self._drop({p for p, held in self._held.items() if view.leases.get(p) != Lease(self._name, held)})
        was_alone, self._alone = self._alone, view.live <= {self._name} and view.leases.keys() <= self._held.keys()
        self._held.is_alone = self._alone
        if self._alone:
            self._beat_at = began
        elif was_alone:
            self._heartbeating.wake()
        if self._alone or self._name not in view.live or any(map(is_backfill, view.live)):
            return
        holders = {partition: lease.holder for partition, lease in view.leases.items() if lease.holder in view.live}
        shares = fair_shares(view.active, view.available, holders)
        # Inactive partitions get no new aggregates and little traffic, so they are not balanced: each goes to the
        # holder of an active partition.
        shares |= {p: shares[p % view.active] for p in view.leases if shares and p not in shares}
        await self._take([p for p, member in shares.items() if member == self._name and p not in self._held], view)
        if self._stops_at is None or time.monotonic() >= self._stops_at:
            await self._give(
                {p: target for p, target in shares.items() if holders.get(p) == self._name != target}, view
            )

    async def _drop(self, lost: Collection[int]) -> None:
        """Stop consuming partitions that others have taken over."""
        if lost:
            get_logger().warning("other instances have taken over partitions", partitions=sorted(lost))
            await self._queues.close(lost)
            for partition in lost:
                del self._held[partition]

    async def _take(self, wanted: Collection[int], view: View) -> None:
        """Take these partitions, unless another member has them, or may still renew its expired membership."""
        # Restart the grace period after a database outage, during which the holder could not see this instance.
        steady = self._name in view.steady and time.monotonic() - self._failed_at >= ownership.GRACE_SECONDS
        for partition in wanted:
            lease = view.leases[partition]
            expired = lease.holder not in view.live and steady
            if lease.holder not in (None, self._name) and not expired:
                asyncio.get_running_loop().call_later(EXPECTING_SECONDS, self._rebalancing.wake)
            else:
                generation = await ownership.take(self._database, self._name, partition, lease)
                if generation is not None:
                    self._held[partition] = generation
                    await self._queues.open(partition)
                    reason = {None: "free", self._name: "given"}.get(lease.holder, "lost")
                    metrics.PARTITIONS_TAKEN_TOTAL.labels(reason).inc()

    async def _give(self, targets: Mapping[int, str], view: View) -> None:
        """Finish the running batch, close the queues, and give the leases away."""
        if targets:
            await self._queues.close(targets)
        for partition in targets:  # forget all first, so that a partition can be taken again if giving it away fails
            self._held.pop(partition, None)
        for partition, target in targets.items():
            await ownership.give(self._database, target, partition, view.leases[partition])


def fair_shares(partitions: int, members: Collection[str], holders: Mapping[int, str]) -> dict[int, str]:
    """Return the member that should hold each partition; nothing if there are no members.

    The numbers of partitions per member differ by at most one. Holders keep what they have, up to their share, so that
    a join or a loss moves as few partitions as possible. Rendezvous hashing decides the rest (Thaler and Ravishankar,
    1998). Every instance computes the same shares from the same rows, so that no leader is needed.
    """
    if not members:
        return {}
    least, extra = divmod(partitions, len(members))
    shares: dict[int, str] = {}
    counts: Counter[str] = Counter()

    def rank(pair: tuple[int, str]) -> tuple[bool, bytes]:
        partition, member = pair
        return holders.get(partition) != member, blake2b(f"{partition} {member}".encode()).digest()

    for partition, member in sorted(product(range(partitions), members), key=rank):
        if partition not in shares and counts[member] < least + (extra > 0):
            shares[partition] = member
            counts[member] += 1
            extra -= counts[member] > least
    return shares
