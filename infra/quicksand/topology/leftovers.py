"""What a service that nobody declares any more has left in a broker. Its queues go on filling until they are removed.

The topology job only warns of it. `quicksand retire-service` shows what waits there, and removes it.
"""

from quicksand.topology.files import Definitions, Row


def left(definitions: Definitions, live: Definitions) -> list[str]:
    """The services that only the broker knows: users who may read nothing but what begins with their own name."""
    declared = {owner(row) for rows in definitions.values() for row in rows}
    theirs = {row["user"] for row in live["permissions"] if row["read"] == rf"^{row['user']}\..*$"}
    return sorted(theirs - declared)


def owner(row: Row) -> str:
    """Whose it is: the user's, or the service's after which a queue or a policy is named."""
    name: str = row.get("user") or row.get("destination") or row["name"]
    return name.partition(".")[0]


def warning(service: str) -> str:
    return (
        f"warning: {service} is gone, but its queues are still there and keep filling: quicksand retire-service"
        f" {service} says what waits in them, and removes them"
    )
