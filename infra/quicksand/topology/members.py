"""Checks that each quorum queue is replicated across a RabbitMQ cluster, and balances the queues' leaders."""

import time
from collections.abc import Iterator

from quicksand.topology.files import Definitions, vhosts_of
from quicksand.topology.management import Management

RECONCILED = "the broker adds what is missing within minutes (rabbitmq-queues grow does at once); then apply again"
SPREAD_SECONDS = 60.0
POLL_SECONDS = 1.0


def missing(count: int, management: Management) -> str:
    """Describe missing brokers, if any.

    All brokers must run, because a new queue is replicated only to running ones.
    """
    if count == 1:
        return ""
    running = [row["name"] for row in management.get("nodes") if row["running"]]
    return "" if len(running) >= count else f"{len(running)} of {count} members run: {', '.join(sorted(running))}"


def under_replicated(definitions: Definitions, count: int, management: Management) -> Iterator[str]:
    """Yield a line for each quorum queue that has fewer than `count` members, or no leader."""
    for vhost in vhosts_of(definitions):
        for queue in management.get("queues", vhost):
            members = queue.get("members", [])
            if queue["type"] == "quorum" and (len(members) < count or not queue.get("leader")):
                state = f"{len(members)} of {count} members, led by {queue.get('leader') or 'nobody'}"
                yield f"queue {queue['name']} in vhost {vhost} has {state}: {RECONCILED}"


def rebalance_leaders(count: int, management: Management) -> None:
    """Rebalance the queues' leaders across the brokers.

    Rebalancing skips a broker that is not ready yet, so it is repeated until every broker leads a queue.
    """
    deadline = time.monotonic() + SPREAD_SECONDS
    while time.monotonic() < deadline:
        management.post("rebalance", "queues", body={})
        time.sleep(POLL_SECONDS)
        if len({queue.get("leader") for queue in management.get("queues") if queue["type"] == "quorum"}) >= count:
            return
