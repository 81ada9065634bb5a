"""Part of invariant 10 (deliveries): a sidecar's database still has each event that subscribers have handled."""

from datetime import datetime

from quicksand.base.services import SIDECARS
from quicksand.clients.database import Node
from quicksand.clients.sidecars import RUNBOOK, compare
from quicksand.verify.report import Result


async def check_sidecars(databases: Node, start: datetime | None = None) -> Result:
    """Report each sidecar whose database has lost events since `start`, or has been restored."""
    result = Result(10, "deliveries")
    for sidecar in SIDECARS:
        found = await compare(databases, sidecar, start=start)
        names = [f"{event['type']} {event['id']} of subject {event['subject']}" for event in found.lost]
        result.blame(f"{sidecar} has lost events that were handled: see the runbook {RUNBOOK}", names)
        if found.is_restored:
            result.blame(f"stopped on a restored database: see the runbook {RUNBOOK}", [sidecar])
    return result
