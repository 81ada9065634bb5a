"""Makes a publisher republish its outbox if a subscriber has lost a partition's queue or binding.

The broker confirms an event that any queue takes, so the publisher cannot notice such a loss by itself.
"""

from contextlib import suppress

from quicksand.topology.files import Definitions, Row, is_marker
from quicksand.topology.management import Management, ManagementError


def markers(wanted: Definitions, live: Definitions) -> list[Row]:
    """Return the marker queue of each vhost in which a subscriber may have missed events.

    A subscription that no partition has is new. An event that no queue takes waits in the outbox.
    """
    queues = {(row["vhost"], row["name"]) for row in live["queues"]}
    bound = {(row["vhost"], row["routing_key"], row["destination"]) for row in live["bindings"]}
    taken, subscriptions = {binding[:2] for binding in bound}, {_subscription(*binding) for binding in bound}
    missing = {(row["vhost"], row["routing_key"], row["destination"]) for row in wanted["bindings"]} - bound
    damaged = {
        vhost
        for vhost, key, queue in missing
        if _subscription(vhost, key, queue) in subscriptions and ((vhost, key) in taken or (vhost, queue) not in queues)
    }
    return [row for row in live["queues"] if is_marker(row["name"]) and row["vhost"] in damaged]


def _subscription(vhost: str, key: str, queue: str) -> tuple[str, str, str]:
    """Return the vhost, the type and the subscriber of a binding, without its partition."""
    return vhost, key.partition(".")[2], queue.partition(".")[0]


def announce(wanted: Definitions, management: Management) -> None:
    """Delete those markers, and disconnect their publishers. Call this before the import. Raises `ManagementError`.

    A publisher then waits until the import has declared its marker's binding, which comes last, and finds no marker.
    """
    for marker in markers(wanted, management.get("definitions")):
        vhost, publisher = marker["vhost"], marker["name"].partition(".")[0]
        management.delete("queues", vhost, marker["name"])
        for connection in management.get("vhosts", vhost, "connections"):
            if connection["user"] == publisher:
                with suppress(ManagementError):  # it has ended meanwhile
                    management.delete("connections", connection["name"])
        print(f"warning: a subscriber of {publisher} had lost a queue or a binding: {publisher} republishes its outbox")
