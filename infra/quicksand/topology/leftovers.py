"""Finds services that were removed from the project, but still exist in the broker, where their queues keep filling.

The topology job only warns about them. `quicksand retire-service` shows their queued messages, and removes them.
"""

from quicksand.topology.files import Definitions, Row


def removed_services(definitions: Definitions, live: Definitions) -> list[str]:
    """Return the undeclared services in the broker: users whose read permission covers just their own name's queues."""
    declared = {owner(row) for rows in definitions.values() for row in rows}
    theirs = {row["user"] for row in live["permissions"] if row["read"] == rf"^{row['user']}\..*$"}
    return sorted(theirs - declared)


def owner(row: Row) -> str:
    """Return the user or service that a definition belongs to. Queues and policies are prefixed with its name."""
    name: str = row.get("user") or row.get("destination") or row["name"]
    return name.partition(".")[0]


def warning(service: str) -> str:
    return (
        f"warning: {service} is gone, but its queues are still there and keep filling: quicksand retire-service"
        f" {service} says what waits in them, and removes them"
    )
