"""Finds services that were removed from the project but still have queues in the broker, which keep filling.

The topology job only warns about such services. `quicksand retire-service` shows the queued messages, and removes the
queues.
"""

from quicksand.topology.files import Definitions, Row


def removed_services(definitions: Definitions, live: Definitions) -> list[str]:
    """Return the services that only the broker knows. A service is a user who may read just the queues `<user>.*`."""
    declared = {owner(row) for rows in definitions.values() for row in rows}
    theirs = {row["user"] for row in live["permissions"] if row["read"] == rf"^{row['user']}\..*$"}
    return sorted(theirs - declared)


def owner(row: Row) -> str:
    """Return the user or service that a definition belongs to. Queue and policy names begin with the service's name."""
    name: str = row.get("user") or row.get("destination") or row["name"]
    return name.partition(".")[0]


def warning(service: str) -> str:
    return (
        f"warning: {service} is gone, but its queues are still there and keep filling: quicksand retire-service"
        f" {service} says what waits in them, and removes them"
    )
