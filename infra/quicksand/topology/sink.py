"""A queue that discards the events whose last subscriber is unbound, until their publisher has been replaced.

A publisher learns at its start which of its events have subscribers. If no queue took such an event, an old instance
would hold it back, with all later events of its subject, and raise an alert.
"""

from collections.abc import Sequence

from quicksand.topology.files import Row
from quicksand.topology.management import Management

QUEUE = "topology.dead"  # no service has that name, and the alerts expect no consumer on a queue that ends so
EMPTY = {"durable": True, "arguments": {"x-queue-type": "classic", "x-max-length": 0}}


def replace(broker: Management, bindings: Sequence[Row]) -> None:
    """Give the sink each of these bindings that is the last one of its routing key. Raises `ManagementError`."""
    routed = {(row["vhost"], row["routing_key"]) for row in broker.get("bindings") if row not in bindings}
    for row in bindings:
        if (row["vhost"], row["routing_key"]) not in routed:
            broker.put("queues", row["vhost"], QUEUE, body=EMPTY)
            route = {"routing_key": row["routing_key"]}
            broker.post("bindings", row["vhost"], "e", row["source"], "q", QUEUE, body=route)


def remove(broker: Management) -> None:
    """Delete the sink in every vhost, so that a lost binding is noticed again. Raises `ManagementError`."""
    for row in broker.get("queues", columns="vhost,name", disable_stats="true"):
        if row["name"] == QUEUE:
            broker.delete("queues", row["vhost"], QUEUE)


def has(row: Row) -> bool:
    """Whether this definition is the sink's queue, or a binding of it."""
    return QUEUE in (row.get("name"), row.get("destination"))
