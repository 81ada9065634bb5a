"""Reports a sidecar whose database was restored to an earlier state, and the rows whose keys may have been reused."""

from collections.abc import AsyncIterator

from quicksand.base.services import SIDECARS
from quicksand.clients.database import Node
from quicksand.clients.sidecars import RUNBOOK, compare, time_of
from quicksand.ops.doctor.findings import Finding, broken, warning

PAGES = 20  # how many pages of each subscriber's inbox are compared with the sidecar's outbox; `verify` reads all pages


async def findings(node: Node) -> AsyncIterator[Finding]:
    """Check each sidecar (a service on an existing application's database). `node` has a connection per service."""
    for sidecar in SIDECARS:
        found = await compare(node, sidecar, pages=PAGES)
        if found.is_restored:
            yield broken(sidecar, "runs on a restored database, so it neither publishes nor handles events", RUNBOOK)
        if found.lost:
            what = (
                f"its database has gone back in time: it lacks {len(found.lost)} events that subscribers have handled,"
                f" from {time_of(found.lost[0]['id']):%Y-%m-%dT%H:%M:%SZ} on"
            )
            yield broken(sidecar, what, RUNBOOK)
        for subject, entity, key in found.reused:
            yield warning(
                sidecar, f"{entity} {key} may have the key of a lost row, and so its subject {subject}", RUNBOOK
            )
