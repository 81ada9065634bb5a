from quicksand.clients.database import Node

# The states of a service's row after a completed order, and after an aborted one.
OUTCOMES = [
    ("payment", "SELECT id, status FROM payments", {"captured"}, {"declined", "voided"}),
    ("kitchen", "SELECT id, status FROM tickets", {"ready"}, {None, "rejected", "cancelled", "wasted"}),
    ("courier", "SELECT id, status FROM rides", {"paid"}, {None, "refused", "cancelled"}),
]


async def check_outcomes(databases: Node) -> list[str]:
    """A service disagrees with the outcome of an order."""
    orders = await databases["order"].fetch("SELECT id, status FROM orders")
    wrong = []
    for service, query, completed, aborted in OUTCOMES:
        states = dict(await databases[service].fetch(query))
        allowed = {"completed": completed, "cancelled": aborted, "expired": aborted}
        wrong += [
            f"{id_} is {status}, and {states.get(id_)} in {service}"
            for id_, status in orders
            if status in allowed and states.get(id_) not in allowed[status]
        ]
    return wrong
