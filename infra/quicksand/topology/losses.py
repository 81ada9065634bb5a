"""Makes a publisher republish its outbox if a subscriber has lost a queue or a binding.

The broker confirms an event that any queue takes, so the publisher cannot notice such a loss by itself. A subscription
that is lost in all partitions looks like a new one, so the broker keeps a record of those that were bound.
"""

from collections.abc import Sequence
from contextlib import suppress

from quicksand.topology.files import Definitions, Row, is_marker, vhosts_of
from quicksand.topology.management import Management, ManagementError
from quicksand.topology.partitions import FIRST

RECORD = "quicksand-subscriptions-{}"  # a global parameter for each vhost, with a word `SUBSCRIBER:TYPE` for each


def markers(wanted: Definitions, live: Definitions) -> list[Row]:
    """Return the marker queue of each vhost in which a subscriber may have missed events.

    A subscription is new if no partition and no record has it. An event that no queue takes waits in the outbox.
    """
    queues = {(row["vhost"], row["name"]) for row in live["queues"]}
    bound = {(row["vhost"], row["routing_key"], row["destination"]) for row in live["bindings"]}
    taken, subscriptions = {binding[:2] for binding in bound}, {_subscription(*binding) for binding in bound}
    subscriptions |= {(vhost, word) for vhost in vhosts_of(wanted) for word in _recorded(live, vhost)}
    missing = {(row["vhost"], row["routing_key"], row["destination"]) for row in wanted["bindings"]} - bound
    damaged = {
        vhost
        for vhost, key, queue in missing
        if _subscription(vhost, key, queue) in subscriptions and ((vhost, key) in taken or (vhost, queue) not in queues)
    }
    return [row for row in live["queues"] if is_marker(row["name"]) and row["vhost"] in damaged]


def _subscription(vhost: str, key: str, queue: str) -> tuple[str, str]:
    """Return the vhost of a binding, and its subscriber and type as one word, without its partition."""
    return vhost, f"{queue.partition('.')[0]}:{key.partition('.')[2]}"


def _words(bindings: Sequence[Row], vhost: str) -> set[str]:
    rows = (row for row in bindings if row["vhost"] == vhost and row["routing_key"].startswith(f"{FIRST}."))
    return {_subscription(vhost, row["routing_key"], row["destination"])[1] for row in rows}


def _recorded(live: Definitions, vhost: str) -> set[str]:
    rows = live.get("global_parameters", [])
    return {word for row in rows if row["name"] == RECORD.format(vhost) for word in row["value"].split()}


def unrecorded(wanted: Definitions, live: Definitions) -> list[str]:
    """Return the vhosts whose record differs from the wanted subscriptions."""
    return [vhost for vhost in vhosts_of(wanted) if _recorded(live, vhost) != _words(wanted["bindings"], vhost)]


def record(wanted: Definitions, management: Management) -> None:
    """Record the wanted subscriptions that are bound. Call this after the import. Raises `ManagementError`."""
    live = management.get("definitions")
    for vhost in unrecorded(wanted, live):
        _store(management, vhost, _words(wanted["bindings"], vhost) & _words(live["bindings"], vhost))


def forget(bindings: Sequence[Row], management: Management) -> None:
    """Remove the subscriptions of these bindings from the record, so that their end is no loss."""
    for vhost in {row["vhost"] for row in bindings}:
        _store(management, vhost, _recorded(management.get("definitions"), vhost) - _words(bindings, vhost))


def _store(management: Management, vhost: str, words: set[str]) -> None:
    management.put("global-parameters", RECORD.format(vhost), body={"value": " ".join(sorted(words))})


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
